/**
 * Registers 500 phones, one for every desk of a hospital, over UDP, TCP and TLS at both service addresses. After a node
 * failure it measures how soon a called phone rings and how much the registration rate rises.
 */
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { withBenchBox } from '#test/support/box/bench-box.js';
import { largeHospital, largeSeats, PASSWORD, type LargeSeat } from '#test/support/box/large-hospital.js';
import { clock, isEverythingInSync, SERVICE_ADDRESSES, type SiteNodeId } from '#test/support/box/test-box.js';
import { inGroups } from '#test/support/sip/in-groups.js';
import { waitFor } from '#test/support/wait.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'phones';
export const metrics: Metrics = {
  ringMs: { unit: 'ms', help: 'time until a phone rings when called after the node failure' },
  unreached: { unit: 'phones', help: 'called phones that did not ring within 5 s' },
  registerRatio: {
    unit: '',
    help: 'registrations in the 30 s after the node failure, as a multiple of those in the 30 s before',
  },
};
export const trials = { full: 5, quick: 1 };
export const quickMs = 6 * 60_000;

const PHONES = 500;
const CALLED = 25;
const PHONE_ADDRESSES = 16;
const PROTOCOLS = ['udp', 'tcp', 'tls'] as const;
const AT_ONCE = 20;
/** Phones refresh their registration after half of this time. */
const EXPIRES_SECONDS = 60;
const WINDOW_MS = 30_000;
const CALL_INTERVAL_MS = 40;
const RING_TIMEOUT_MS = 5000;
const TRIAL_MS_MAX = 120_000;

async function plugIn(phones: UaFarm, { extension, node }: LargeSeat, index: number): Promise<void> {
  const protocol = PROTOCOLS[index % PROTOCOLS.length] ?? 'udp';
  const port = protocol === 'tls' ? 5061 : 5060;
  const other: SiteNodeId = node === 'a' ? 'b' : 'a';
  await phones.open({
    agent: extension,
    password: PASSWORD,
    protocol,
    rtpEvery: 0,
    address: `10.77.0.${String(100 + (index % PHONE_ADDRESSES))}`,
    server: { address: SERVICE_ADDRESSES[node], port },
    backup: { address: SERVICE_ADDRESSES[other], port },
  });
  const status = await phones.register(extension, EXPIRES_SECONDS);
  if (status !== 200) throw new Error(`${extension} cannot register: ${String(status)}`);
}

/** Calls a sample of the phones, each from a different phone registered at the surviving node. */
async function callSome(context: BenchContext, phones: UaFarm, seats: readonly LargeSeat[]): Promise<void> {
  const callers = seats.filter(({ node }, index) => node === 'b' && index % PROTOCOLS.length === 0);
  const called = seats.filter((seat) => !callers.includes(seat));
  const step = Math.floor(called.length / CALLED);
  const calls: { readonly id: string; readonly to: string }[] = [];
  for (let count = 0; count < CALLED; count += 1) {
    const [from, to] = [callers[count], called[count * step]];
    if (from === undefined || to === undefined) break;
    calls.push({ id: await phones.call(from.extension, to.extension), to: to.extension });
    await clock.sleep(CALL_INTERVAL_MS);
  }
  await clock.sleep(RING_TIMEOUT_MS);
  let unreached = 0;
  for (const { id, to } of calls) {
    const { times, agent } = await phones.report(id);
    const sentMs = times.invite ?? 0;
    // Ignore calls between the same two phones from an earlier trial.
    const rungMs = (await phones.calls(to))
      .filter(({ caller, isIncoming }) => isIncoming && caller === agent)
      .map(({ times: { invite = 0 } }) => invite)
      .find((inviteMs) => inviteMs >= sentMs);
    if (rungMs === undefined) unreached += 1;
    else context.add('ringMs', rungMs - sentMs);
    await phones.command({ do: 'hangUp', call: id });
  }
  context.add('unreached', unreached);
}

export async function run(context: BenchContext): Promise<void> {
  await withBenchBox(largeHospital(PHONES, 1), async (box, phones) => {
    const seats = largeSeats(PHONES);
    const { failures } = await inGroups(
      seats.map((seat, index) => ({ seat, index })),
      AT_ONCE,
      ({ seat, index }) => plugIn(phones, seat, index),
    );
    for (const failure of failures) throw new Error(failure);
    context.log(`${String(PHONES)} phones are registered`);
    let registered = 0;
    phones.onEvent(({ event }) => {
      if (event === 'registered') registered += 1;
    });
    for (let trial = 1; trial <= context.trials; trial += 1) {
      if (context.signal.aborted || context.remainingMs() < TRIAL_MS_MAX) return;
      registered = 0;
      await clock.sleep(WINDOW_MS);
      const usual = registered;
      registered = 0;
      const endMs = clock.monotonicMs() + WINDOW_MS;
      await box.kill('a');
      await callSome(context, phones, seats);
      await clock.sleep(endMs - clock.monotonicMs());
      context.add('registerRatio', registered / usual);
      await box.powerOn('a');
      await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 60_000 });
      context.log(`node failure ${String(trial)} of ${String(context.trials)}`);
    }
  });
}
