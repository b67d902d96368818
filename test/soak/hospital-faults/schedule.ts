/** Plans the faults of a run from its seed. Pure. */
import { HOUR_MS } from '#cluster/base/durations.js';
import { seededRng, type Rng } from '#cluster/base/rng.js';

type Outage = Readonly<{ node: string; forMs: number }>;

export type Fault = Readonly<
  /** The clients send a burst of requests this long before the fault, so that it interrupts some of them. */
  { leadMs: number } & (
    | ({ kind: 'kill' | 'pause' | 'fullDisk' } & Outage)
    | { kind: 'crash'; node: string; service: string }
    /** `store` cuts the node off from the other nodes, while the clients still reach it. */
    | ({ kind: 'partition'; cut: 'cable' | 'store' } & Outage)
    | ({ kind: 'clockStep'; offsetMs: number } & Outage)
    /** The WAN fails `wanCutMs` before the primary site loses power, so that the DR replica lacks records. */
    | { kind: 'promotion'; areDisksLost: boolean; wanCutMs: number }
    | { kind: 'failback' }
  )
>;

export type Length = 'quick' | 'full';

const LEAD_MS_MAX = 600;
/** The shortest outage outlasts an election. */
const OUTAGE_MS = { quick: [4000, 7000], full: [4000, 25_000] } as const;
/** A quick run has one fault of each kind, and one at the standby site would interrupt no request. */
const NODES = { quick: ['a', 'b'], full: ['a', 'a', 'b', 'b', 'd'] } as const;
const SERVICES = ['business', 'admin', 'rqlited', 'recorder'];
/** More than a claim or a peer token lasts, and more than a session. */
const OFFSETS_MS = [150_000, -150_000, HOUR_MS, -HOUR_MS];

function shuffle<T>(rng: Rng, items: readonly T[]): readonly T[] {
  const left = [...items];
  return items.flatMap(() => left.splice(rng.integer(0, left.length - 1), 1));
}

function planRound(rng: Rng, length: Length, areDisksLost: boolean): readonly Fault[] {
  const drawLeadMs = (): number => rng.integer(0, LEAD_MS_MAX);
  const drawOutageMs = (): number => rng.integer(OUTAGE_MS[length][0], OUTAGE_MS[length][1]);
  const drawOutage = () => ({ node: rng.pick(NODES[length]), forMs: drawOutageMs(), leadMs: drawLeadMs() });
  // The stated RPO excludes the writes that follow a WAN outage.
  const wanCutMs = areDisksLost ? 0 : drawOutageMs();
  return shuffle<readonly Fault[]>(rng, [
    [{ kind: 'kill', ...drawOutage() }],
    [{ kind: 'crash', node: rng.pick(NODES[length]), service: rng.pick(SERVICES), leadMs: drawLeadMs() }],
    [{ kind: 'partition', cut: rng.pick(['cable', 'store'] as const), ...drawOutage() }],
    [{ kind: 'pause', ...drawOutage() }],
    [{ kind: 'fullDisk', ...drawOutage() }],
    [{ kind: 'clockStep', offsetMs: rng.pick(OFFSETS_MS), ...drawOutage() }],
    [
      { kind: 'promotion', areDisksLost, wanCutMs, leadMs: drawLeadMs() },
      { kind: 'failback', leadMs: drawLeadMs() },
    ],
  ]).flat();
}

/**
 * Each round has every kind of fault once. A full run has three rounds, in one of which the primary site's disks are
 * lost. A quick run has one of the three.
 */
export function planSchedule(seed: string, length: Length): readonly Fault[] {
  const rng = seededRng(`schedule ${seed}`);
  return shuffle(rng, [false, false, true])
    .slice(0, length === 'quick' ? 1 : undefined)
    .flatMap((areDisksLost) => planRound(rng, length, areDisksLost));
}

export function describeFault({ kind, ...details }: Fault): string {
  return [kind, ...Object.entries(details).map(([name, value]) => `${name}=${String(value)}`)].join(' ');
}
