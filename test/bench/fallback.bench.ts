/**
 * Measures the time to ringing for emergency calls that call control does not answer (continuity rule 19b). In each
 * trial a carrier calls node a in three situations: call control on a is killed, it is stalled, and it is stalled on
 * both nodes.
 */
import type { Box } from '#ops/tooling/lab/box.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { withBenchBox } from '#test/support/box/bench-box.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { clock, findHolders, SERVICE_ADDRESSES, SITE_NODES, until } from '#test/support/box/test-box.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'fallback';
export const metrics: Metrics = {
  killedRingMs: {
    unit: 'ms',
    help: 'time from INVITE to ringing after call control is killed, via the restarted process or the partner',
  },
  hungRingMs: {
    unit: 'ms',
    help: 'time from INVITE to ringing via the partner while call control is stalled',
  },
  outsideRingMs: {
    unit: 'ms',
    help: 'time from INVITE to ringing at the external number while call control is stalled on both nodes',
  },
  lostCalls: { unit: 'calls', help: 'calls per trial that never rang' },
};
export const trials = { full: 6, quick: 2 };

const CALLS = 10;
const CALL_INTERVAL_MS = 100;
const RING_TIMEOUT_MS = 6000;
/** Duration of a stall. Must stay below the watchdog timeout of 10 s. */
const STALL_MS = 8000;
const TRIAL_MS_MAX = 60_000;

export async function run(context: BenchContext): Promise<void> {
  await withBenchBox(largeHospital(4, 1), async (box, _phones, trunk) => {
    await trunk.open({
      agent: 'carrier',
      address: '10.77.0.20',
      port: 5060,
      rtpEvery: 0,
      server: { address: SERVICE_ADDRESSES.a, port: 5060 },
    });
    for (let trial = 1; trial <= context.trials; trial += 1) {
      if (context.signal.aborted || context.remainingMs() < TRIAL_MS_MAX) return;
      let lost = 0;
      await box.killService('a', 'calls');
      lost += await measure(context, trunk, 'killedRingMs');
      lost += await whileHung(box, ['a'], () => measure(context, trunk, 'hungRingMs'));
      lost += await whileHung(box, SITE_NODES, () => measure(context, trunk, 'outsideRingMs'));
      context.add('lostCalls', lost);
      context.log(`trial ${String(trial)} of ${String(context.trials)}`);
    }
  });
}

/**
 * Moves each service address back to its home node. An overloaded host can cause a failover, and a partner that holds
 * no address does not ring any seat.
 */
async function failBack(box: Box): Promise<void> {
  const holders = await findHolders(box);
  for (const [index, homeNodeId] of SITE_NODES.entries())
    if (holders[index] !== homeNodeId) await box.move(homeNodeId, homeNodeId);
}

async function whileHung(box: Box, nodes: readonly string[], act: () => Promise<number>): Promise<number> {
  await until('call control responds and has no calls', () => isQuiet(box), 30_000);
  await failBack(box);
  const stalls = Promise.all(nodes.map((node) => box.freezeService(node, 'calls', STALL_MS)));
  await until('call control is frozen', () => areFrozen(box, nodes), 2000);
  const lost = await act();
  await stalls;
  return lost;
}

async function isQuiet(box: Box): Promise<boolean> {
  const calls = await Promise.all(SITE_NODES.map((node) => box.requestCallControl(node, 'calls')));
  return calls.every((list) => list.length === 0);
}

async function areFrozen(box: Box, nodes: readonly string[]): Promise<boolean> {
  const seen = await Promise.all(nodes.map((node) => box.inspect(node)));
  return seen.every(({ services }) => services.find((one) => one.name === 'calls')?.isFrozen === true);
}

/**
 * Places `CALLS` emergency calls and records the time to ringing of each.
 * @returns The number of calls that never rang.
 */
async function measure(context: BenchContext, trunk: UaFarm, metric: string): Promise<number> {
  const ids: string[] = [];
  for (let count = 0; count < CALLS; count += 1) {
    ids.push(await trunk.call('carrier', '01065129120', `1390000${String(1000 + count)}`));
    await clock.sleep(CALL_INTERVAL_MS);
  }
  const placed = async (): Promise<readonly CallReport[]> =>
    (await trunk.calls('carrier')).filter(({ id }) => ids.includes(id));
  const hasRung = ({ times }: CallReport): boolean => times.ringing !== undefined;
  await until('all calls ring', async () => (await placed()).every(hasRung), RING_TIMEOUT_MS).catch(
    () => undefined,
  );
  const calls = await placed();
  for (const { times } of calls)
    if (times.ringing !== undefined) context.add(metric, times.ringing - (times.invite ?? times.ringing));
  for (const id of ids) await trunk.command({ do: 'hangUp', call: id });
  return calls.filter((call) => !hasRung(call)).length;
}
