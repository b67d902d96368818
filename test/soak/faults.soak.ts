/**
 * Injects one random fault after another into a site with calls in several states: a node or service failure, a pulled
 * cable, a planned move, or two faults in a row on one node. Connected, held and queued calls must survive, and the
 * site must resynchronise. The run stops at the first fault that loses a call and reports that fault.
 */
import { randomBytes } from 'node:crypto';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { RESTARTABLE } from '#firmware-config/schema/restartable.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { Metrics } from '#test/bench/figures.js';
import type { BenchContext } from '#test/bench/frame.js';
import { withBenchBox } from '#test/support/box/bench-box.js';
import { clock, isEverythingInSync, SITE_NODES, type SiteNodeId } from '#test/support/box/test-box.js';
import { Ward, type Scene } from '#test/support/box/ward.js';
import { waitFor } from '#test/support/wait.js';

export const name = 'faults';
export const metrics: Metrics = {
  faults: { unit: 'calls', help: 'calls in progress at each fault' },
  healedMs: {
    unit: 'ms',
    help: 'time from the end of a fault until all parties have audio, checked every second',
  },
};
export const trials = { full: 300, quick: 10 };
export const deadlineMs = 3 * 60 * 60_000;

const SIZE = { talking: 9, held: 2, ringing: 0, queued: 2 };
const SERVICES = [...RESTARTABLE.filter((name) => name !== 'admin'), 'keepalived', 'node'];
/** Stall durations, from unnoticeable to longer than the supervisor's watchdog timeout. */
const STALL_MS = [60, 200, 600, 2000, 6000, 12_000] as const;
const SECOND_MS_MAX = 1000;
const LISTEN_MS = 700;
const EXPIRES_SECONDS = 60;
/** A phone may notice its lost connections only when it re-registers, after half of `EXPIRES_SECONDS`. */
const RECOVERY_TIMEOUT_MS = 40_000;
const TRIAL_MS_MAX = 120_000;

interface Fault {
  readonly words: string;
  readonly run: (box: Box) => Promise<void>;
}

function other(node: SiteNodeId): SiteNodeId {
  return node === 'a' ? 'b' : 'a';
}

function drawFault(rng: Rng): Fault {
  const node = rng.pick(SITE_NODES);
  const service = rng.pick(SERVICES);
  const stallMs = rng.pick(STALL_MS);
  const afterMs = rng.integer(0, SECOND_MS_MAX);
  const forMs = `for ${String(stallMs)} ms`;
  const later = `${String(afterMs)} ms later`;
  return rng.pick<Fault>([
    { words: `${service} on ${node} crashes`, run: (box) => box.killService(node, service) },
    {
      words: `${service} on ${node} stalls ${forMs}`,
      run: (box) => box.freezeService(node, service, stallMs),
    },
    { words: `${node} stalls ${forMs}`, run: (box) => box.freeze(node, stallMs) },
    {
      words: `${service} on ${node} crashes, and ${later} node ${node} fails`,
      run: async (box) => {
        await box.killService(node, service);
        await clock.sleep(afterMs);
        await box.kill(node);
        await box.powerOn(node);
      },
    },
    {
      words: `${service} on ${node} crashes, and ${later} the address of ${other(node)} fails back`,
      run: async (box) => {
        await box.killService(node, service);
        await clock.sleep(afterMs);
        await box.move(other(node), other(node)).catch(() => undefined);
      },
    },
    {
      words: `${node} is disconnected from the network ${forMs}`,
      run: async (box) => {
        await box.unplug(node);
        await clock.sleep(stallMs);
        await box.plug(node);
      },
    },
    {
      words: `the nodes are partitioned ${forMs}`,
      run: async (box) => {
        await box.partition('a', 'b');
        await clock.sleep(stallMs);
        await box.heal();
      },
    },
  ]);
}

/** Returns a description of every party that has lost its call or receives no audio. */
async function findBrokenCalls(ward: Ward, { talking, held, queued }: Scene): Promise<readonly string[]> {
  const snapshot = async () => ({ patients: await ward.patients(), seats: await ward.seats() });
  const before = await snapshot();
  await clock.sleep(LISTEN_MS);
  const now = await snapshot();
  const judge = (side: 'patients' | 'seats', number: string): readonly string[] => {
    const [was, is] = [before[side].get(number), now[side].get(number)];
    if (is?.progress !== 'up') return [`${number}: lost by ${side}`];
    return is.audio.received > (was?.audio.received ?? 0) ? [] : [`${number}: nothing heard by ${side}`];
  };
  return [
    ...talking.flatMap((number) => [...judge('patients', number), ...judge('seats', number)]),
    ...[...held, ...queued].flatMap((number) => judge('patients', number)),
  ];
}

/**
 * Waits until every party receives audio again.
 * @returns The time this took, in milliseconds.
 * @throws Error that lists the affected parties if the timeout expires.
 */
async function waitForRecovery(ward: Ward, scene: Scene, when: string): Promise<number> {
  const startMs = clock.monotonicMs();
  for (;;) {
    const broken = await findBrokenCalls(ward, scene);
    const passedMs = clock.monotonicMs() - startMs;
    if (broken.length === 0) return passedMs;
    if (passedMs > RECOVERY_TIMEOUT_MS) throw new Error(`${when}: ${broken.join(', ')}`);
  }
}

async function injectFault(box: Box, ward: Ward, scene: Scene, fault: Fault): Promise<number> {
  await fault.run(box);
  const healedMs = await waitForRecovery(ward, scene, fault.words);
  await box.failBackAll();
  await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 40_000 });
  await waitForRecovery(ward, scene, `${fault.words}, after the nodes were back in sync`);
  return healedMs;
}

export async function run(context: BenchContext): Promise<void> {
  const seed = process.env['WARDLINE_SEED'] ?? randomBytes(4).toString('hex');
  context.log(`WARDLINE_SEED=${seed}`);
  const rng = seededRng(seed);
  await withBenchBox(Ward.hospital(SIZE), async (box, phones, trunk) => {
    const ward = new Ward(box, phones, trunk, SIZE);
    await ward.open(EXPIRES_SECONDS);
    const scene = await ward.arrange();
    for (let count = 1; count <= context.trials; count += 1) {
      if (context.signal.aborted || context.remainingMs() < TRIAL_MS_MAX) break;
      const fault = drawFault(rng);
      const healedMs = await injectFault(box, ward, scene, fault);
      context.add('healedMs', healedMs);
      context.add('faults', SIZE.talking + SIZE.held + SIZE.queued);
      context.log(`${String(count)}: ${fault.words}: ${(healedMs / 1000).toFixed(1)} s`);
    }
  });
}
