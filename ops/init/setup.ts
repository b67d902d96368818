/**
 * Runs the steps that make this machine a node, and saves the progress before and after each of them.
 *
 * The machine is not changed until the progress file holds the whole plan, including the site's secrets and the join
 * key. After an interruption there is therefore either nothing to undo, or enough to finish. The PIN and the
 * administrator's password stay in memory: a step that has lost them fails, and the wizard asks again.
 */
import type { Clock } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { Problem } from '#cluster/schema/problems.js';
import { membershipErrors } from '../membership/errors.js';
import type { Answers, Credentials, FirstNodeAnswers, JoinAnswers } from './answers.js';
import type { ReleaseProgress, SetupProblem, SetupResult, SetupStep, SetupView, StepId } from './contract.js';
import type { Application, Membership, SetupMachine } from './machine-port.js';
import { splitHint } from '#cluster/base/text-table.js';

/** On a machine that joins, the site's release continues from what the release of the image has saved (ADR 62). */
export interface Progress {
  readonly steps: readonly SetupStep[];
  /** Every step has had its turn, so a restart does not run the failed ones again. */
  readonly hasEnded: boolean;
  /** Only on a machine that joins. */
  readonly application?: Application;
  /** On a machine that joins, only once it is admitted. */
  readonly membership?: Membership;
  readonly result: SetupResult;
}

export interface SetupOptions {
  readonly machine: SetupMachine;
  /** What `save` was last given, before this process started. */
  readonly saved: Progress | undefined;
  /** Replaces the progress file durably. Undefined deletes it. */
  readonly save: (progress: Progress | undefined) => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

/** The later steps need these, and a machine without them is not a node. */
const ESSENTIAL: ReadonlySet<StepId> = new Set(['admission', 'configuration', 'services']);
/** After a power cut, the node that created the token may start later than this machine. */
const SPONSOR_WAIT_MS = 5 * MINUTE_MS;
const SPONSOR_RETRY_MS = 5000;

export function toProblem(error: unknown): SetupProblem {
  const { code, message, action, retryable, details } = isOperatingError(error)
    ? error
    : membershipErrors.SETUP_STEP_FAILED({ problem: describeErrorChain(error) });
  const fields = details['problems'] as Problem[] | undefined;
  return { code, message, action, retryable, ...(fields && { fields: fields.map(splitHint) }) };
}

function planSteps(ids: readonly (StepId | undefined)[]): SetupStep[] {
  return ids.flatMap((id) => (id === undefined ? [] : { id, state: 'pending' as const }));
}

export class Setup {
  readonly #options: SetupOptions;
  #progress: Progress | undefined;
  #credentials: Credentials = {};
  #problem: SetupProblem | undefined;
  #waiting: SetupView['waiting'];
  #release: SetupView['release'];
  #isPlanning = false;
  #running: Promise<void> | undefined;
  /** Tells the request that has started a join whether the site has accepted the token. */
  #applicant: { readonly resolve: () => void; readonly reject: (error: unknown) => void } | undefined;

  constructor(options: SetupOptions) {
    this.#options = options;
    this.#progress = options.saved;
  }

  get view(): SetupView {
    const { steps = [], result = {}, membership, application } = this.#progress ?? {};
    const hasKeysStep = steps.some(({ id }) => id === 'keys');
    return {
      phase: this.#phase,
      problem: this.#problem,
      waiting: this.#waiting,
      isApplying: this.#applicant !== undefined,
      release: this.#release,
      steps,
      offersCeremony: application !== undefined && membership?.hasVault === true && !hasKeysStep,
      isVaultHost: membership?.isVaultHost,
      mayFinish:
        this.#phase === 'done' && steps.every(({ id, state }) => state === 'done' || !ESSENTIAL.has(id)),
      result,
    };
  }

  get #phase(): SetupView['phase'] {
    if (this.#progress === undefined) return 'new';
    if (this.#waiting !== undefined) return 'waiting';
    return this.#running === undefined ? 'done' : 'installing';
  }

  /** Resolves when no step is running. */
  async settle(): Promise<void> {
    await this.#running;
  }

  /** Shows why the answers file cannot be used. */
  refuse(error: unknown): void {
    this.#problem = toProblem(error);
  }

  /** Continues a setup that was interrupted. */
  resume(credentials: Credentials): void {
    if (this.#progress?.hasEnded === false) this.retry(credentials);
  }

  /**
   * Starts the setup, and returns once the answers have been accepted.
   * @throws SETUP_IN_PROGRESS, and the errors of the checks. The machine is then unchanged.
   */
  async install(answers: Answers): Promise<void> {
    const isJoin = 'join' in answers;
    const credentials = isJoin ? { ...(answers.keys && { keys: answers.keys }) } : answers;
    if (this.#isPlanning) throw membershipErrors.SETUP_IN_PROGRESS();
    if (this.#progress !== undefined) {
      if (isJoin !== (this.#progress.application !== undefined)) throw membershipErrors.SETUP_IN_PROGRESS();
      this.retry(credentials);
      return;
    }
    this.#isPlanning = true;
    try {
      await this.#save(await (isJoin ? this.#planJoin(answers) : this.#planFirstNode(answers)));
    } finally {
      this.#isPlanning = false;
    }
    this.#problem = undefined;
    this.#credentials = {};
    this.retry(credentials);
    if (isJoin) await new Promise<void>((resolve, reject) => (this.#applicant = { resolve, reject }));
  }

  /** Runs the steps that are not done, unless they are running already. */
  retry(credentials: Credentials): void {
    this.#credentials = { ...this.#credentials, ...credentials };
    if (this.#progress === undefined || this.#running !== undefined) return;
    this.#running = this.#run()
      .catch((error: unknown) => {
        // The progress could not be saved, as on a full disk. A retry starts from what was.
        this.#options.log.error({ err: error }, 'cannot save the progress of the setup');
        this.#problem = toProblem(error);
        this.#applicant?.reject(error);
        this.#applicant = undefined;
      })
      .finally(() => {
        this.#running = undefined;
      });
  }

  async #planFirstNode(answers: FirstNodeAnswers): Promise<Progress> {
    const { keys, administrator, trunk } = answers;
    const steps = planSteps([
      'configuration',
      'services',
      keys && 'keys',
      administrator && 'administrator',
      'testCall',
      trunk && 'trunkCall',
    ]);
    return { steps, hasEnded: false, ...(await this.#options.machine.planFirstNode(answers)) };
  }

  async #planJoin({ join }: JoinAnswers): Promise<Progress> {
    return {
      steps: planSteps(['admission', 'configuration', 'services']),
      hasEnded: false,
      application: await this.#options.machine.prepareApplication(join),
      result: {},
    };
  }

  async #save(progress: Progress | undefined): Promise<void> {
    await this.#options.save(progress);
    this.#progress = progress;
  }

  #get(): Progress {
    if (this.#progress === undefined) throw new Error('the setup has not been started');
    return this.#progress;
  }

  #saveStep(step: SetupStep, change: Partial<Progress> = {}): Promise<void> {
    const progress = this.#get();
    const steps = progress.steps.map((one) => (one.id === step.id ? step : one));
    return this.#save({ ...progress, ...change, steps, result: { ...progress.result, ...change.result } });
  }

  async #run(): Promise<void> {
    const { log } = this.#options;
    this.#problem = undefined;
    // After a power cut the services are still starting, and repeating their step waits for them.
    const steps = this.#get().steps.map(({ id, state }): SetupStep => {
      return { id, state: state === 'done' && id !== 'services' ? 'done' : 'pending' };
    });
    await this.#save({ ...this.#get(), steps, hasEnded: false });
    for (let id = await this.#findNextStep(); id !== undefined; id = await this.#findNextStep()) {
      await this.#saveStep({ id, state: 'running' });
      log.info({ step: id }, 'setup step started');
      const outcome = await this.#perform(id).then(
        (change) => ({ change }),
        (error: unknown) => ({ error }),
      );
      this.#waiting = undefined;
      this.#release = undefined;
      if ('change' in outcome) {
        await this.#saveStep({ id, state: 'done' }, outcome.change);
        continue;
      }
      log.warn({ step: id, err: outcome.error }, 'setup step failed');
      if (id === 'admission') return this.#startOver(outcome.error);
      await this.#saveStep({ id, state: 'failed', problem: toProblem(outcome.error) });
      if (ESSENTIAL.has(id)) break;
    }
    await this.#save({ ...this.#get(), hasEnded: true });
    if (this.#get().steps.every(({ id, state }) => state === 'done' || id === 'trunkCall'))
      this.#credentials = {};
  }

  /** A machine that joins learns only with its admission whether it has a vault, so that step is added late. */
  async #findNextStep(): Promise<StepId | undefined> {
    if (this.view.offersCeremony && this.#credentials.keys !== undefined)
      await this.#save({ ...this.#get(), steps: [...this.#get().steps, ...planSteps(['keys'])] });
    return this.#get().steps.find(({ state }) => state === 'pending')?.id;
  }

  /** A machine that was not admitted is no member, and can take another token. */
  async #startOver(error: unknown): Promise<void> {
    await this.#save(undefined);
    // The request that started the join reports the error, if it is still open.
    if (this.#applicant === undefined) this.#problem = toProblem(error);
    this.#applicant?.reject(error);
    this.#applicant = undefined;
  }

  /** Returns what the step adds to the progress. */
  async #perform(id: StepId): Promise<Partial<Progress>> {
    const { machine } = this.#options;
    const { application, membership } = this.#get();
    if (membership === undefined) {
      if (application === undefined) throw new Error('the progress has neither a membership nor a token');
      return { membership: await this.#awaitAdmission(application) };
    }
    const { keys, administrator } = this.#credentials;
    const { node } = membership;
    if (id === 'keys') return { result: await machine.holdCeremony(node, keys) };
    if (id === 'administrator') return { result: await machine.createAdministrator(node, administrator) };
    if (id === 'configuration') await machine.saveMembership(membership);
    if (id === 'services') await machine.startServices(node);
    if (id === 'testCall') await machine.placeTestCall(node);
    if (id === 'trunkCall') await machine.placeTrunkCall(node);
    return {};
  }

  async #awaitAdmission(application: Application): Promise<Membership> {
    const { machine, clock } = this.#options;
    let endMs = clock.monotonicMs() + SPONSOR_WAIT_MS;
    const onAccepted = (): void => {
      this.#applicant?.resolve();
      this.#applicant = undefined;
    };
    const onProgress = (release: ReleaseProgress): void => {
      this.#release = release;
      endMs = clock.monotonicMs() + SPONSOR_WAIT_MS;
      onAccepted();
    };
    for (;;) {
      try {
        await machine.ensureRelease(application, onProgress);
        return await machine.awaitAdmission(application, (hostId, words) => {
          this.#waiting = { hostId, words };
          onAccepted();
        });
      } catch (error) {
        // A person who has just entered the token wants the error at once.
        const isPatient = this.#applicant === undefined && clock.monotonicMs() < endMs;
        if (!isPatient || !isOperatingError(error, 'PKI_PEER_UNREACHABLE')) throw error;
        await clock.sleep(SPONSOR_RETRY_MS);
      }
    }
  }
}
