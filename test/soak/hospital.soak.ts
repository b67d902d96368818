/**
 * A hospital's day in about 22 minutes. Every kind of traffic runs while the site goes through a node failure, a rolling
 * upgrade, a WAN outage and a DR drill. Afterwards, what the callers, patients and other systems have seen is compared with
 * what the site has stored. A failed check does not end the run; all failures are reported at its end.
 */
import { once } from 'node:events';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { LabChat } from '#ops/tooling/lab/chat/lab-chat.js';
import { seedDemo, startDemoAgents } from '#ops/tooling/lab/demo/lab-demo.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import type { Metrics } from '#test/bench/figures.js';
import type { BenchContext } from '#test/bench/frame.js';
import { clock, makeTestBox, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { waitFor } from '#test/support/wait.js';
import { checkAudit, readLogErrors } from './hospital/audit.js';
import { Calls } from './hospital/calls.js';
import { Campaigns } from './hospital/campaigns.js';
import { Conversations } from './hospital/conversations.js';
import { Day, SLOW, type Traffic } from './hospital/day.js';
import { cutWan, failNode, runDrill, untilInSync } from './hospital/events.js';
import { HisTraffic } from './hospital/his-traffic.js';
import { LabUpgrade } from './hospital/lab-upgrade.js';
import { checkRecordings } from './hospital/recordings.js';

export const name = 'hospital';
export const metrics: Metrics = {
  calls: { unit: 'calls', help: 'inbound calls, each with one CDR' },
  connectedCalls: { unit: 'calls', help: 'calls in which the caller heard an agent' },
  emergencyCalls: { unit: 'calls', help: 'emergency calls that were connected' },
  ivrCalls: { unit: 'calls', help: 'calls that the IVR answered' },
  silenceMs: { unit: 'ms', help: 'longest time without audio in each connected call' },
  recordings: { unit: 'calls', help: 'recordings that were played' },
  missingAudioMs: { unit: 'ms', help: "the agent's audio that a caller heard and the recording lacks" },
  chats: { unit: 'chats', help: 'web chats that an agent answered' },
  smsReceived: { unit: 'messages', help: 'SMS from patients' },
  smsSent: { unit: 'messages', help: 'SMS of the broadcast that were delivered' },
  automatedCalls: { unit: 'calls', help: 'campaign calls that reached the carrier' },
  hisMessages: { unit: 'messages', help: 'registrations from the HIS' },
  callNotes: { unit: 'messages', help: 'call notes that reached the HIS' },
  auditEntries: { unit: 'entries', help: 'entries of the verified audit logs' },
};
export const trials = { full: 1, quick: 1 };
export const deadlineMs = 40 * 60_000;
export const quickMs = 12 * 60_000;

/** The time before each event, and after the last. */
const STEADY_MS = { full: 150_000, quick: 2000 };
/** The broadcast must outlast the day, which takes less than this. */
const DAY_SECONDS_MAX = { full: 1800, quick: quickMs / 1000 };

type Event = readonly [name: string, run: () => Promise<void>];

async function liveThrough(
  day: Day,
  events: readonly Event[],
  traffic: readonly Traffic[],
  campaigns: Campaigns,
) {
  const steady = (): Promise<void> => clock.sleep(STEADY_MS[day.length], day.context.signal);
  await steady();
  for (const [event, run] of events) {
    const before = await Promise.all(traffic.map(async (one) => one.count()));
    await day.step('start automated calls', () => campaigns.callPatients());
    await day.step(event, run);
    await steady();
    for (const [index, one] of traffic.entries()) {
      // Calls arrive at random, and a quick run's pause can pass without one.
      const hasGrown = async () => (await one.count()) > (before[index] ?? 0);
      await waitFor(`${one.name} continue`, hasGrown, SLOW).catch(() => undefined);
      const count = (await one.count()) - (before[index] ?? 0);
      day.expectAtLeast(`${one.name} during and after the ${event}`, count, 1);
    }
  }
}

async function runDay(day: Day, upgrade: LabUpgrade, cleanUps: (() => Promise<void>)[]): Promise<void> {
  const { box } = day;
  await box.start();
  await untilInSync(day);
  day.log('the site is up');
  const his = new LabHis(box, clock);
  const chat = new LabChat(box, clock);
  const calls = new Calls(day);
  const stopAgents = new AbortController();
  cleanUps.push(
    async () => stopAgents.abort(),
    () => calls.close(),
    () => chat.stop(),
    () => his.stop(),
  );
  await seedDemo(box, ['articles']);
  startDemoAgents(box, clock, stopAgents.signal);
  const campaigns = await Campaigns.prepare(day, his, calls, DAY_SECONDS_MAX[day.length]);
  const traffic = [
    calls,
    new Conversations(day, his, await chat.start()),
    new HisTraffic(day, his),
    campaigns,
  ];
  const panel = await day.openPanel();
  for (const one of traffic) await one.start();
  day.startTraffic();

  const events: readonly Event[] = [
    ['node failure', () => calls.talkThrough(() => failNode(day))],
    ['upgrade', () => calls.talkThrough(() => upgrade.run(day, panel))],
    ['WAN outage', () => cutWan(day)],
    ['DR drill', () => runDrill(day, panel)],
  ];
  await liveThrough(day, events, traffic, campaigns);
  day.endTraffic();
  await Promise.all(traffic.map((one) => day.step(`finish ${one.name}`, () => one.finish())));

  for (const one of traffic) await day.step(`check ${one.name}`, () => one.check());
  await day.step('play the recordings', () => checkRecordings(day, panel, calls));
  await day.step('verify the audit log', () => checkAudit(day));
  await day.step('read the logs', async () =>
    day.expectNone('defects in the logs', await readLogErrors(day)),
  );
}

export async function run(context: BenchContext): Promise<void> {
  const upgrade = await LabUpgrade.prepare();
  const { box, warnings } = makeTestBox({
    calls: parseExampleCalls(parseSite(labSite()), true, true),
    site: RELAXED_TIMERS,
    hasDemoLogin: true,
    hasPublicListener: true,
    releaseOf: (hostId) => upgrade.releaseOf(hostId),
  });
  const day = new Day(box, context);
  const cleanUps: (() => Promise<void>)[] = [];
  await day.step('the day', async () => {
    await Promise.race([runDay(day, upgrade, cleanUps), once(context.signal, 'abort')]);
    context.signal.throwIfAborted();
  });
  day.expectNone('services that crashed', warnings);
  day.endTraffic();
  for (const cleanUp of [...cleanUps, () => box.stop(), () => upgrade.remove()]) await cleanUp();
  day.assertPassed();
}
