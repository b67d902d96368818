/**
 * The life of a site on installed nodes: a seeded sequence of joins, replacements, removals, new addresses, drills,
 * promotions and failbacks, with pauses and power cuts, under writes and calls. A trial is one step of the sequence.
 */
import { randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { parseBenchArguments } from '#test/bench/bench-arguments.js';
import type { Metrics } from '#test/bench/figures.js';
import { withCleanUp, type BenchContext } from '#test/bench/frame.js';
import { isPastRelease } from '#test/support/containers/build-past-release.js';
import { clock, ContainerSite } from '#test/support/containers/container-site.js';
import { Operator } from '#test/support/containers/operator.js';
import { logArchive } from '#test/support/daemon-logs.js';
import { projectRoot } from '#test/support/project-files.js';
import { scaledMs } from '#test/support/slowness.js';
import { Callers } from './lifecycle/callers.js';
import { ADDRESSES, ChangingSite } from './lifecycle/changing-site.js';
import { Machine } from './lifecycle/machine.js';
import { describeStep, OPENING, planSequence, type Step } from './lifecycle/sequence.js';
import { StaffMember } from './lifecycle/staff-member.js';
import { Traffic } from './lifecycle/traffic.js';

export const name = 'lifecycle';
export const metrics: Metrics = {
  admitToService: { unit: 's', help: 'from Admit until the machine is in service, without a power cut' },
  emergencyWait: { unit: 's', help: 'the longest wait of each step until a phone rang' },
  emergencyExternal: {
    unit: 'calls',
    help: 'emergency calls of each step that rang only the external number',
  },
  acknowledged: { unit: 'entries', help: 'tickets that a panel has acknowledged' },
};
/** The time ends a run first. */
export const trials = { full: 100, quick: 10 };

/** No step begins with less time left. */
const STEP_MS = { full: scaledMs(15 * MINUTE_MS), quick: scaledMs(3.5 * MINUTE_MS) };
export const deadlineMs = 60 * MINUTE_MS + STEP_MS.full;
export const quickMs = scaledMs(10 * MINUTE_MS);

interface Scene {
  readonly site: ChangingSite;
  readonly traffic: Traffic;
}

async function installFirstNode(
  context: BenchContext,
  containers: ContainerSite,
  farm: UaFarm,
): Promise<Scene> {
  const { release = 'current' } = parseBenchArguments(process.argv.slice(2));
  if (release !== 'current' && !isPastRelease(release))
    throw new Error(`--release: ${release} is not a past release`);
  const built = await containers.buildPackage(release);
  context.log(`install ${built.version}`);
  const first = await containers.addMachine('a1', ADDRESSES.a[0], built);
  const founder = await Operator.initialise(containers, first);
  const callers = new Callers(farm);
  await callers.prepare(founder);
  const [operator, approver] = [new StaffMember(founder), new StaffMember(await founder.addColleague())];
  const site = new ChangingSite(
    { ...context, containers, built, founder, operator, approver },
    new Machine('a', first),
  );
  return {
    site,
    traffic: new Traffic({ ...context, site, callers, writer: approver, staff: [operator, approver] }),
  };
}

/** Returns the violations. A failed step or a damaged store ends the run, because the next step would build on it. */
async function runSteps(
  context: BenchContext,
  { site, traffic }: Scene,
  steps: readonly Step[],
): Promise<readonly string[]> {
  const violations: string[] = [];
  traffic.start();
  await traffic.untilServed();
  for (const [index, step] of steps.entries()) {
    if (index >= OPENING.length && context.remainingMs() < STEP_MS[context.quick ? 'quick' : 'full']) break;
    const title = `step ${String(index + 1)}, ${describeStep(step)}`;
    context.log(title);
    const fatal: string[] = [];
    try {
      await site.perform(step);
      await site.settle();
      await traffic.untilServed();
    } catch (error) {
      context.log(`  ${String(error)}`);
      fatal.push(String(error));
    }
    fatal.push(...(await traffic.checkStores()));
    if (step === OPENING.at(-1) && !site.hasPaused) fatal.push('the pause has not happened');
    violations.push(...[...fatal, ...traffic.checkEmergencies()].map((problem) => `${title}: ${problem}`));
    if (fatal.length > 0) break;
  }
  return violations;
}

export async function run(outer: BenchContext): Promise<void> {
  const seed = process.env['WARDLINE_SEED'] ?? randomBytes(4).toString('hex');
  const logs =
    logArchive ?? `${projectRoot}/artefacts/soak-logs/${encodeURIComponent(seed)}-${String(Date.now())}`;
  const end = new AbortController();
  const context: BenchContext = {
    ...outer,
    signal: AbortSignal.any([outer.signal, end.signal]),
    // The journals have the time of day.
    log: (line) => outer.log(`${new Date().toTimeString().slice(0, 8)} ${line}`),
  };
  // Every activity of the traffic sleeps on it.
  setMaxListeners(20, context.signal);
  outer.log(`WARDLINE_SEED=${seed}`);
  await withCleanUp(async (defer) => {
    const containers = await ContainerSite.start();
    defer(() => containers.stop(logs));
    const farm = await UaFarm.start(containers.router, clock);
    defer(() => farm.stop());
    defer(() => end.abort());
    const scene = await installFirstNode(context, containers, farm);
    const violations = await runSteps(context, scene, planSequence(seed, context.trials));
    const { rows, commits, emergencies } = scene.traffic;
    context.add('acknowledged', rows.length);
    const originWallMs = clock.wallMs() - clock.monotonicMs();
    await mkdir(logs, { recursive: true });
    await writeFile(
      `${logs}/evidence.json`,
      JSON.stringify({ originWallMs, rows, commits, emergencies, losses: scene.site.losses }),
    );
    if (violations.length > 0)
      throw new Error(
        [...violations, `WARDLINE_SEED=${seed}; the journals and the evidence are in ${logs}`].join('\n'),
      );
  });
  if (logArchive === undefined) await rm(logs, { recursive: true });
}
