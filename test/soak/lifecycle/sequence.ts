/** Draws the life of a site from a seed. Every step is one that the guides allow at that point. Pure. */
import { seededRng, type Rng } from '#cluster/base/rng.js';

/** `d` is the DR node. */
export type NodeId = 'a' | 'b' | 'd';

export type Change = Readonly<
  | { kind: 'join' | 'replace' | 'remove' | 'readdress'; node: NodeId }
  | { kind: 'drill'; drill: 'nodeFailover' | 'fullSite'; node: NodeId }
  /** The primary site keeps running in an override, returns after a power cut, and loses its disks in a fire. */
  | { kind: 'promote'; cause: 'override' | 'powerCut' | 'fire' }
  | { kind: 'failback' }
>;

export type Fault = Readonly<
  /** The Raft stream to the node stops once this much of it has been sent. */
  | { kind: 'pause'; node: NodeId; afterKbytes: number; durationMs: number }
  | { kind: 'powerCut'; node: NodeId; afterMs: number; durationMs: number }
>;

export interface Step {
  readonly change: Change;
  /** Strikes while the change is in progress. */
  readonly fault?: Fault | undefined;
}

interface Shape {
  readonly running: readonly NodeId[];
  /** The members that a fire has destroyed, until they are replaced or removed. */
  readonly burnt: readonly NodeId[];
  readonly isPromoted: boolean;
}

export const NODE_IDS: readonly NodeId[] = ['a', 'b', 'd'];
const KIND_COUNT = 7;

/**
 * The first entries of a young log say that A is the only voter. An empty A that has received just those must not
 * elect itself during the pause (ADR 55).
 */
export const OPENING: readonly Step[] = [
  { change: { kind: 'join', node: 'b' } },
  {
    change: { kind: 'replace', node: 'a' },
    fault: { kind: 'pause', node: 'a', afterKbytes: 120, durationMs: 4000 },
  },
];

const without = (nodes: readonly NodeId[], node: NodeId): readonly NodeId[] =>
  nodes.filter((one) => one !== node);

function listChanges({ running, burnt, isPromoted }: Shape): readonly Change[] {
  const each = (kind: 'join' | 'replace' | 'remove' | 'readdress', nodes: readonly NodeId[]): Change[] =>
    nodes.map((node) => ({ kind, node }));
  const primaries = without([...running, ...burnt], 'd');
  const isPair = primaries.length === 2;
  if (burnt.length > 0) return [...each('replace', burnt), ...each('remove', isPair ? burnt : [])];

  const changes = [
    ...each(
      'join',
      NODE_IDS.filter((node) => !running.includes(node)),
    ),
    ...each('readdress', running),
    ...each('replace', isPair || isPromoted ? primaries : []),
    ...each('remove', isPair ? primaries : []),
  ];
  if (isPromoted) return [...changes, { kind: 'failback' }];
  if (isPair) for (const node of primaries) changes.push({ kind: 'drill', drill: 'nodeFailover', node });
  if (!running.includes('d')) return changes;
  if (isPair) changes.push({ kind: 'drill', drill: 'fullSite', node: 'd' });
  for (const cause of ['override', 'powerCut', 'fire'] as const) changes.push({ kind: 'promote', cause });
  return [...changes, ...each('replace', ['d']), ...each('remove', ['d'])];
}

function shapeAfter(shape: Shape, change: Change): Shape {
  const { running, burnt } = shape;
  switch (change.kind) {
    case 'join':
    case 'replace':
      return {
        ...shape,
        running: [...without(running, change.node), change.node],
        burnt: without(burnt, change.node),
      };
    case 'remove':
      return { ...shape, running: without(running, change.node), burnt: without(burnt, change.node) };
    case 'promote':
      return change.cause === 'fire'
        ? { running: ['d'], burnt: without(running, 'd'), isPromoted: true }
        : { ...shape, isPromoted: true };
    case 'failback':
      return { ...shape, isPromoted: false };
    case 'readdress':
    case 'drill':
      return shape;
  }
}

function drawFault(rng: Rng, { running }: Shape, change: Change): Fault | undefined {
  // A power cut is drawn more often, because it becomes a pause on a site that is too small for it.
  const kind = rng.pick(['none', 'pause', 'powerCut', 'powerCut', 'powerCut'] as const);
  if (kind === 'none' || (change.kind === 'promote' && change.cause !== 'override')) return undefined;
  const isAdmission = change.kind === 'join' || change.kind === 'replace';
  const staying = isAdmission || change.kind === 'remove' ? without(running, change.node) : running;
  // Another machine must be left to take the emergency calls.
  if (kind === 'powerCut' && staying.length > 1 && change.kind !== 'promote')
    return {
      kind,
      node: rng.pick(staying),
      afterMs: rng.integer(0, 20_000),
      durationMs: rng.integer(1000, 10_000),
    };
  if (!isAdmission && staying.length === 1) return undefined;
  return {
    kind: 'pause',
    node: isAdmission ? change.node : rng.pick(staying),
    afterKbytes: rng.integer(10, 400),
    durationMs: rng.integer(300, 8000),
  };
}

/** The site begins as the single node A. A longer sequence of the same seed begins with the shorter one. */
export function planSequence(seed: string, length: number): readonly Step[] {
  const rng = seededRng(seed);
  const steps = [...OPENING];
  let shape: Shape = { running: ['a', 'b'], burnt: [], isPromoted: false };
  const done = new Set<Change['kind']>();
  while (steps.length < length) {
    // Each round has every kind of change. If none of those left is possible, the site first grows or fails back.
    if (done.size === KIND_COUNT) done.clear();
    const possible = listChanges(shape);
    const due = possible.filter(({ kind }) => !done.has(kind));
    const enabling = possible.filter(({ kind }) => kind === 'join' || kind === 'failback');
    const change = rng.pick([due, enabling].find((changes) => changes.length > 0) ?? possible);
    done.add(change.kind);
    steps.push({ change, fault: drawFault(rng, shape, change) });
    shape = shapeAfter(shape, change);
  }
  return steps;
}

export function describeStep({ change, fault }: Step): string {
  const text = Object.values(change).join(' ');
  if (fault === undefined) return text;
  const duration = `for ${String(fault.durationMs)} ms`;
  return fault.kind === 'pause'
    ? `${text}, pausing the Raft stream to ${fault.node} ${duration} after ${String(fault.afterKbytes)} kB`
    : `${text}, cutting the power of ${fault.node} ${duration} after ${String(fault.afterMs)} ms`;
}
