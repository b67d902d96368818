/**
 * Measures a shadow drill and a DR promotion over a poor WAN. Each trial has its own lab site. Calls run until the primary
 * site loses power, and two people then promote through the panel's API.
 */
import { once } from 'node:events';
import type { Operation } from '#ops/runner/plan.js';
import { DrSite, failuresOf, findingOf, SLOW, type DrPanel } from '#test/support/box/dr-site.js';
import { clock } from '#test/support/box/test-box.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { untilAnswered, untilWritable } from './dr/promotion-times.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'dr';
export const metrics: Metrics = {
  firstCallMs: {
    unit: 'ms',
    help: 'target 30,000: from the second confirmation until a caller hears an agent at the DR site',
  },
  storeWritableMs: {
    unit: 'ms',
    help: 'target 10,000: from the second confirmation until the store accepts a write',
  },
  lostCdrs: {
    unit: 'calls',
    help: 'target 0: calls that ended more than 2 s before the loss and have no closed CDR',
  },
  shadowDrillMs: { unit: 'ms', help: 'target 180,000: duration of a shadow drill' },
  reportedRpoMs: { unit: 'ms', help: "the RPO in the promotion's report" },
  failbackMs: { unit: 'ms', help: 'duration of the failback, once the old nodes have rejoined' },
};
export const trials = { full: 5, quick: 1 };

/** In each direction. */
const WAN = { delayMs: 100, lossPercent: 2 };
const CALLS_BEFORE = 6;
const SAFE_MS = 2000;
/** One agent may be busy with the callback to a caller who was cut off. */
const EXTENSIONS = ['8005', '8006'];
const TRIAL_MS = 150_000;

function assertPassed(operation: Operation): Operation {
  if (operation.state !== 'passed') throw new Error(`${operation.kind}: ${failuresOf(operation).join('; ')}`);
  return operation;
}

const durationOf = ({ startedWallMs, endedWallMs = NaN }: Operation): number => endedWallMs - startedWallMs;

async function runShadowDrill(panel: DrPanel): Promise<Operation> {
  const { operationId } = await panel.call<{ operationId: string }>('drills/shadow', {});
  return waitFor(
    'the shadow drill has ended',
    async () => {
      const operation = await panel.call<Operation>(`operations/${operationId}`);
      return operation.endedWallMs === undefined ? notYet(operation.steps) : operation;
    },
    { deadlineMs: 300_000, intervalMs: 1000 },
  );
}

/** Returns the callers whose calls ended long enough before the power cut. */
async function callUntilPowerCut(site: DrSite): Promise<readonly string[]> {
  const ended: { caller: string; endedMs: number }[] = [];
  while (ended.length < CALLS_BEFORE)
    ended.push({ caller: (await site.talk()).caller, endedMs: clock.monotonicMs() });
  const lostMs = clock.monotonicMs();
  await site.cutPower();
  return ended.filter(({ endedMs }) => lostMs - endedMs > SAFE_MS).map(({ caller }) => caller);
}

async function measurePromotion(site: DrSite, panel: DrPanel, { add }: BenchContext): Promise<void> {
  const callers = await callUntilPowerCut(site);
  await site.untilSiteIsSilent();
  const approve = await panel.request('promote');
  const confirmedMs = clock.monotonicMs();
  await approve();
  const [writableMs, { heardMs }] = await Promise.all([untilWritable(site), untilAnswered(site)]);
  add('storeWritableMs', writableMs - confirmedMs);
  add('firstCallMs', heardMs - confirmedMs);
  const closed = await site.query("SELECT caller FROM calls WHERE end_reason <> 'siteLost'");
  add('lostCdrs', callers.filter((caller) => !closed.some(([one]) => String(one).endsWith(caller))).length);
  const promotion = await panel.until(
    'the promotion has ended',
    ({ endedWallMs }) => endedWallMs !== undefined,
  );
  add('reportedRpoMs', Number(findingOf(assertPassed(promotion), 'rpoMs')));
}

async function measureFailback(site: DrSite, { add }: BenchContext): Promise<void> {
  await Promise.all(['a', 'b'].map((id) => site.box.powerOn(id)));
  await waitFor(
    'the old nodes have rejoined',
    async () => {
      const { peers } = await site.box.requestNode('d', 'drStatus');
      return peers.every(({ report }) => report?.isStoreReady === true) || notYet(peers);
    },
    SLOW,
  );
  add('failbackMs', durationOf(assertPassed(await site.operate('failback'))));
}

async function runTrial(site: DrSite, context: BenchContext): Promise<void> {
  const { add, log } = context;
  await site.start();
  const panel = await site.openPanel();
  await site.box.wan('dr', WAN);
  log('the site is up');
  const drill = await runShadowDrill(panel);
  if (drill.state === 'passed') add('shadowDrillMs', durationOf(drill));
  log(`shadow drill ${drill.state} ${failuresOf(drill).join('; ')}`);
  await measurePromotion(site, panel, context);
  log('promoted');
  await measureFailback(site, context);
}

export async function run(context: BenchContext): Promise<void> {
  const { remainingMs, signal } = context;
  for (let trial = 1; trial <= context.trials && !signal.aborted; trial += 1) {
    if (trial > 1 && remainingMs() < TRIAL_MS) return;
    const site = await DrSite.create({ extensions: EXTENSIONS });
    await Promise.race([runTrial(site, context), once(signal, 'abort')]).finally(() => site.stop());
  }
}
