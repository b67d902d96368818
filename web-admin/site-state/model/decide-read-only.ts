/** Determines why changes cannot be saved at present, so that pages can warn before the user starts editing. Pure. */
import type { SiteSnapshot } from '../site-snapshot.js';

export interface ReadOnlyReason {
  /**
   * The reason:
   * - `isolated`: the serving node is isolated or fenced.
   * - `providers`, `nodes`: the primary site or the listed nodes do not respond.
   * - `store`: most nodes respond, but their stores do not.
   */
  readonly code: 'isolated' | 'primarySite' | 'nodes' | 'store';
  readonly nodes: readonly string[];
}

/** Returns the reason why changes cannot be saved, or undefined if they can. */
export function decideReadOnly({ nodes, alarms, node }: SiteSnapshot): ReadOnlyReason | undefined {
  const codes = alarms.map(({ code }) => code);
  if (alarms.some(({ code, params }) => ['isolated', 'fenced'].includes(code) && params['node'] === node))
    return { code: 'isolated', nodes: [node] };
  if (codes.includes('storeUnavailable')) return { code: 'store', nodes: [] };
  if (!codes.includes('noQuorum')) return undefined;
  const offline = nodes.filter(({ state }) => state === 'silent').map(({ nodeId }) => nodeId);
  return { code: codes.includes('primarySiteDown') ? 'primarySite' : 'nodes', nodes: offline };
}
