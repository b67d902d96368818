/** Determines why changes cannot be saved at present, so that pages can warn before the user starts editing. Pure. */
import type { SiteSnapshot } from '../site-snapshot.js';

export interface ReadOnlyReason {
  /**
   * The reason:
   * - `island`: the serving node is isolated or fenced.
   * - `house`, `nodes`: the primary site or the listed nodes do not respond.
   * - `store`: most nodes respond, but their stores do not.
   */
  readonly code: 'island' | 'house' | 'nodes' | 'store';
  readonly nodes: readonly string[];
}

/** Returns the reason why changes cannot be saved, or undefined if they can. */
export function decideReadOnly({ nodes, alarms, node }: SiteSnapshot): ReadOnlyReason | undefined {
  const codes = alarms.map(({ code }) => code);
  if (alarms.some(({ code, params }) => ['island', 'fenced'].includes(code) && params['node'] === node))
    return { code: 'island', nodes: [node] };
  if (codes.includes('storesAway')) return { code: 'store', nodes: [] };
  if (!codes.includes('noQuorum')) return undefined;
  const away = nodes.filter(({ state }) => state === 'silent').map(({ nodeId }) => nodeId);
  return { code: codes.includes('houseSilent') ? 'house' : 'nodes', nodes: away };
}
