/** Sends requests to a phone through the nodes with which it is registered. */
import { askNode, callNodesOf } from '../../platform/config-versions/call-nodes.js';
import type { Parts } from './feature.js';
import type { Answers } from './schemas.js';

type NodeParts = Pick<Parts, 'commands' | 'live' | 'peers' | 'settings'>;

/** Asks every reachable node. An error of this node, such as an unknown ID, fails the request. */
export async function askAll<T>(
  parts: NodeParts,
  ask: (node: string) => Promise<readonly T[]>,
): Promise<readonly T[]> {
  const nodes = callNodesOf(parts).filter(({ isUp }) => isUp);
  const asked = nodes.map(({ id }) => (id === parts.settings.node ? ask(id) : ask(id).catch(() => [])));
  return (await Promise.all(asked)).flat();
}

export function probePhone(parts: NodeParts, id: string): Promise<Answers> {
  return askAll(parts, async (node) => {
    const answers = await askNode(parts, node, 'calls', 'testDevice', { kind: 'phone', id });
    return answers.map((answer) => ({ ...answer, node }));
  });
}

/** Uses the first node with which the phone is registered, so that it is told only once. */
export async function askToResync(parts: NodeParts, id: string): Promise<Answers> {
  for (const { id: node } of callNodesOf(parts).filter(({ isUp }) => isUp)) {
    const asked = askNode(parts, node, 'calls', 'resyncPhone', { id });
    const answers = await (node === parts.settings.node ? asked : asked.catch(() => []));
    if (answers.length > 0) return answers.map((answer) => ({ ...answer, node }));
  }
  return [];
}
