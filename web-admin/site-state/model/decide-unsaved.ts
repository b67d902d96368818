/** Why nothing that people change could be saved now, for every page on which somebody is about to. Pure. */
import type { LivePicture } from '../site-snapshot.js';

export interface Unsaved {
  /** island: the node that serves has been switched on alone, or is fenced. house, nodes: these do not answer. store: most do, without theirs. */
  readonly code: 'island' | 'house' | 'nodes' | 'store';
  readonly nodes: readonly string[];
}

/** @returns undefined: it would be saved */
export function decideUnsaved({ nodes, alarms, node }: LivePicture): Unsaved | undefined {
  const codes = alarms.map(({ code }) => code);
  if (alarms.some(({ code, params }) => ['island', 'fenced'].includes(code) && params['node'] === node))
    return { code: 'island', nodes: [node] };
  if (codes.includes('storesAway')) return { code: 'store', nodes: [] };
  if (!codes.includes('noQuorum')) return undefined;
  const away = nodes.filter(({ state }) => state === 'silent').map(({ nodeId }) => nodeId);
  return { code: codes.includes('houseSilent') ? 'house' : 'nodes', nodes: away };
}
