/**
 * Upgrades one machine, or rolls it back. Every method reads the machine's phase before it acts, because the upgrade
 * stops the panel that runs it, and another node or release resumes it.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import type { UpgradePhase, UpgradeRequest, UpgradeStatus } from '#cluster/contracts/upgrade.js';
import type { Findings, StepContext } from '#ops/runner/plan.js';
import { upgradeErrors } from '#ops/upgrade/errors.js';
import { placeSelfTest, retryFor } from '../drills/drill-site.js';
import {
  ALL_RISKS,
  assertRestartIsSafe,
  NodeDrain,
  SHARED_FAULTS,
  type RestartRisk,
} from '../machines/node-drain.js';
import { listFaults, type UpgradeServices } from './readiness.js';

/** For a download over a WAN, or for a server that has lost power and must boot. */
export const PHASE_MS = 20 * 60_000;
/** With the self-test, this is well within the time after which a machine rolls back by itself. */
export const RECOVERY_MS = 4 * 60_000;
const SELF_TEST_MS = 30_000;
const FINISH_MS = 60_000;
const POLL_INTERVAL_MS = 1000;

/** The faults or risks that were accepted at the start, such as `a: recorder`. */
function listKnown({ findings }: StepContext, name: 'knownFaults' | 'knownRisks'): readonly string[] {
  const text = findings['checkUpgrade']?.[name];
  return typeof text === 'string' ? text.split(', ') : [];
}

export class MachineUpgrade {
  readonly hostId: string;
  readonly isFullNode: boolean;
  readonly #services: UpgradeServices;

  constructor(services: UpgradeServices, hostId: string) {
    this.hostId = hostId;
    this.isFullNode = services.site
      .snapshot()
      .nodes.some((one) => one.nodeId === hostId && one.role === 'full');
    this.#services = services;
  }

  /** Has the machine fetch, verify and install the package. No service restarts. */
  async install(context: StepContext): Promise<void> {
    await this.#until(context, ['installed'], () => this.#advance(context, 'install'));
  }

  async drain(context: StepContext, mayBeBroken = false): Promise<Findings> {
    const { clock, poll } = this.#services.site;
    const { signal } = context;
    // The previous machine has only just returned.
    await retryFor(clock, RECOVERY_MS, signal, async () => {
      assertRestartIsSafe(await poll(signal), this.hostId, this.#acceptedRisks(context));
    });
    return this.#drainOf(context).drain(signal, mayBeBroken);
  }

  async activate(context: StepContext): Promise<Findings> {
    const { release } = await this.#until(context, ['trial', 'confirmed'], async () => {
      const status = await this.#read();
      if (this.#phaseOf(context, status) !== 'installed') return status;
      if (this.isFullNode) await this.#drainOf(context).assertIdle(context.signal);
      return this.#advance(context, 'activate');
    });
    return { release };
  }

  /** Confirms the release once every service runs and a call has audio both ways. */
  async selfTest(context: StepContext): Promise<Findings> {
    const { site } = this.#services;
    await this.#waitUntilHealthy(context, ['trial', 'confirmed']);
    if (this.isFullNode)
      await retryFor(site.clock, SELF_TEST_MS, context.signal, () => placeSelfTest(site, this.hostId));
    await this.#until(context, ['confirmed'], () => this.#advance(context, 'confirm'));
    return this.isFullNode ? { hasTwoWayAudio: true } : {};
  }

  async resume(context: StepContext): Promise<Findings> {
    const wasDraining = listKnown(context, 'knownFaults').includes(`${this.hostId}: draining`);
    const areCallsMoved = context.findings[`drainForUpgrade:${this.hostId}`]?.['areCallsMoved'] !== false;
    await this.#drainOf(context).resume(context.signal, wasDraining, areCallsMoved);
    return {};
  }

  /** Returns the machine to the previous release. Its calls move away first, and `resume` brings them back. */
  async rollBack(context: StepContext): Promise<void> {
    const { clock } = this.#services.site;
    const phase = this.#phaseOf(context, await retryFor(clock, PHASE_MS, context.signal, () => this.#read()));
    if (this.isFullNode && (phase === 'trial' || phase === 'confirmed')) await this.drain(context, true);
    await this.#until(context, ['rolledBack', 'finished'], () => this.#advance(context, 'rollBack'));
    await this.#waitUntilHealthy(context, ['rolledBack', 'finished']);
  }

  /** Has the machine delete the package. Returns false if it has not responded; the next upgrade then cleans up. */
  finish(context: StepContext): Promise<boolean> {
    return retryFor(this.#services.site.clock, FINISH_MS, context.signal, async () => {
      const phase = this.#phaseOf(context, await this.#advance(context, 'finish'));
      if (phase !== 'finished') throw this.#notReady(phase ?? 'installing');
      return true;
    }).catch(() => false);
  }

  /** An override does not cover a partner that fails during the upgrade. */
  #acceptedRisks(context: StepContext): readonly RestartRisk[] {
    return ALL_RISKS.filter((risk) => listKnown(context, 'knownRisks').includes(`${this.hostId}: ${risk}`));
  }

  #drainOf(context: StepContext): NodeDrain {
    return new NodeDrain(this.#services.site, this.hostId, this.#acceptedRisks(context));
  }

  #read(): Promise<UpgradeStatus> {
    return this.#services.host('upgradeStatus', { hostId: this.hostId });
  }

  #advance({ operationId, params }: StepContext, goal: UpgradeRequest['goal']): Promise<UpgradeStatus> {
    const { release: version = '', upgradeSource: source = '' } = params;
    return this.#services.host('advanceUpgrade', {
      hostId: this.hostId,
      attemptId: operationId,
      version,
      source,
      goal,
    });
  }

  #phaseOf({ operationId }: StepContext, { attempt }: UpgradeStatus): UpgradePhase | undefined {
    return attempt?.attemptId === operationId ? attempt.phase : undefined;
  }

  #notReady(problem: string): Error {
    return upgradeErrors.UPGRADE_NOT_READY({ hostId: this.hostId, problem });
  }

  async #waitUntilHealthy(context: StepContext, phases: readonly UpgradePhase[]): Promise<void> {
    const { hostId } = this;
    const known = listKnown(context, 'knownFaults');
    const isAccepted = (fault: string): boolean =>
      known.includes(`${hostId}: ${fault}`) || (known.length > 0 && SHARED_FAULTS.includes(fault));
    const read = async (): Promise<UpgradeStatus> => {
      const status = await this.#read();
      if (!phases.some((phase) => phase === this.#phaseOf(context, status))) return status;
      const snapshot = await this.#services.site.poll(context.signal);
      const faults = listFaults(snapshot, hostId, status).filter((fault) => !isAccepted(fault));
      if (faults.length > 0) throw this.#notReady(faults.join(', '));
      return status;
    };
    await this.#until(context, phases, read, RECOVERY_MS);
  }

  /**
   * Repeats `ask` until the machine is in one of the phases.
   * @throws At once if it cannot get there, and otherwise the last error after `forMs`.
   */
  async #until(
    context: StepContext,
    phases: readonly UpgradePhase[],
    ask: () => Promise<UpgradeStatus>,
    forMs = PHASE_MS,
  ): Promise<UpgradeStatus> {
    const { clock } = this.#services.site;
    const { hostId } = this;
    const endMs = clock.monotonicMs() + forMs;
    for (;;) {
      try {
        const status = await ask();
        const phase = this.#phaseOf(context, status);
        if (phase !== undefined && phases.includes(phase)) return status;
        const problem = status.attempt?.problem ?? 'on request';
        if (phase === 'failed') throw upgradeErrors.UPGRADE_INSTALL_FAILED({ hostId, problem });
        if (phase === 'rolledBack') throw upgradeErrors.UPGRADE_ROLLED_BACK({ hostId, problem });
        throw this.#notReady(phase ?? 'installing');
      } catch (error) {
        const isFinal = !isOperatingError(error) || (error.code.startsWith('UPGRADE_') && !error.retryable);
        if (isFinal || clock.monotonicMs() >= endMs) throw error;
      }
      await clock.sleep(POLL_INTERVAL_MS, context.signal);
    }
  }
}
