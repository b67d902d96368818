/**
 * The plan of a rolling upgrade (docs/adr/0062). A failure or an abort undoes it, which returns every machine to the
 * previous release. The new release resumes the old one's operation, so the step IDs and parameters must not change.
 */
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { Findings, Plan, Step, StepContext } from '#ops/runner/plan.js';
import { retryFor } from '../drills/drill-site.js';
import { checkCalls } from '../drills/health-check.js';
import { DRAIN_MS } from '../machines/node-drain.js';
import type { UpgradeCheck } from '#ops/upgrade/upgrade-check-port.js';
import { MachineUpgrade, PHASE_MS, RECOVERY_MS } from './machine-upgrade.js';
import { assertMayUpgrade, describeAll, readReadiness, type UpgradeServices } from './readiness.js';

const CHECK_MS = 3 * 60_000;
const TEST_CALLS_MS = 30_000;
/** Enough for a rollback. The steps have shorter limits of their own, with more helpful errors. */
const MACHINE_STEP_MS = DRAIN_MS + 2 * PHASE_MS + 3 * RECOVERY_MS;

const checkStep = (id: string, run: Step['run']): Step => ({ id, deadlineMs: CHECK_MS, run });

async function checkUpgrade(services: UpgradeServices, { params }: StepContext): Promise<Findings> {
  const { release = '', isOverride } = params;
  const readiness = await readReadiness(services);
  assertMayUpgrade(readiness, release, isOverride === 'true');
  const { machines, hasRecentDrill } = readiness;
  const [knownFaults, knownRisks] = [describeAll(machines, 'faults'), describeAll(machines, 'risks')];
  return {
    hasRecentDrill,
    ...(knownFaults === '' ? {} : { knownFaults }),
    ...(knownRisks === '' ? {} : { knownRisks }),
  };
}

/** A self-test call and, if the site has scheduled test calls, an emergency call through the carrier. */
function placeTestCalls({ site }: UpgradeServices, node: string, context: StepContext): Promise<Findings> {
  return retryFor(site.clock, TEST_CALLS_MS, context.signal, () => checkCalls(site, node, context));
}

/** A test call that fails already says nothing about the new release, so an override skips it. */
function testCallsBefore(services: UpgradeServices, node: string): Step {
  return checkStep(`testCallsBefore:${node}`, (context) =>
    placeTestCalls(services, node, context).catch((error: unknown) => {
      if (!isOperatingError(error) || context.params['isOverride'] !== 'true') throw error;
      return { overriddenFailure: describeErrorChain(error) };
    }),
  );
}

function machineSteps(services: UpgradeServices, machine: MachineUpgrade): readonly Step[] {
  const { hostId } = machine;
  const step = (id: string, run: Step['run']): Step => ({
    id: `${id}:${hostId}`,
    deadlineMs: MACHINE_STEP_MS,
    run,
  });
  const switchAndTest = [
    {
      ...step('switchRelease', (context) => machine.activate(context)),
      undo: (context: StepContext) => machine.rollBack(context),
    },
    step('selfTestRelease', (context) => machine.selfTest(context)),
  ];
  if (!machine.isFullNode) return switchAndTest;
  return [
    {
      ...step('drainForUpgrade', (context) => machine.drain(context)),
      undo: async (context) => {
        await machine.resume(context);
      },
    },
    ...switchAndTest,
    step('resumeAfterUpgrade', (context) => machine.resume(context)),
    // A node needs its service address for a call through the carrier.
    checkStep(`testCallsAfter:${hostId}`, (context) =>
      context.findings[`testCallsBefore:${hostId}`]?.['overriddenFailure'] === undefined
        ? placeTestCalls(services, hostId, context)
        : Promise.resolve({}),
    ),
  ];
}

async function finishUpgrade(
  { site }: UpgradeServices,
  machines: readonly MachineUpgrade[],
  context: StepContext,
): Promise<Findings> {
  const results = await Promise.all(machines.map((machine) => machine.finish(context)));
  const locked = (await site.vaults.refresh()).filter(({ status }) => status?.state === 'sealed');
  return {
    isCleanedUp: results.every(Boolean),
    ...(locked.length === 0
      ? {}
      : { sealedVaults: locked.map(({ hostId }) => hostId.toUpperCase()).join(', ') }),
  };
}

/** Its parameters are also the details of the audit entry; routes.ts sets them. */
export function upgradePlan(services: UpgradeServices, checks: Readonly<Record<string, UpgradeCheck>>): Plan {
  return {
    steps: ({ upgradeHosts = '', upgradeChecks = '' }) => {
      const listOf = (text: string): string[] => text.split(' ').filter((word) => word !== '');
      const machines = listOf(upgradeHosts).map((hostId) => new MachineUpgrade(services, hostId));
      // The other release may not have the same checks.
      const names = listOf(upgradeChecks);
      return [
        checkStep('checkUpgrade', (context) => checkUpgrade(services, context)),
        ...machines
          .filter(({ isFullNode }) => isFullNode)
          .map(({ hostId }) => testCallsBefore(services, hostId)),
        ...names.map((name) =>
          checkStep(`${name}Before`, async (context) => (await checks[name]?.before(context)) ?? {}),
        ),
        {
          id: 'installRelease',
          deadlineMs: MACHINE_STEP_MS,
          run: async (context) => {
            // No installation may still be requested when the undo starts.
            const results = await Promise.allSettled(machines.map((machine) => machine.install(context)));
            for (const result of results) if (result.status === 'rejected') throw result.reason;
            return {};
          },
          undo: async (context) => {
            await finishUpgrade(services, machines, context);
          },
        },
        ...machines.flatMap((machine) => machineSteps(services, machine)),
        ...names.map((name) =>
          checkStep(
            `${name}After`,
            async (context) =>
              (await checks[name]?.after(context, context.findings[`${name}Before`] ?? {})) ?? {},
          ),
        ),
        {
          ...checkStep('finishUpgrade', (context) => finishUpgrade(services, machines, context)),
          isPointOfNoReturn: true,
        },
      ];
    },
  };
}
