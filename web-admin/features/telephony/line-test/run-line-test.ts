/** Directs a line test: each stage on each node, and then the trials that look for a setting which the carrier accepts. */
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import {
  LINE_STEPS,
  type LineStage,
  type LineStep,
  type LineStepResult,
  type LineTrial,
} from '#cluster/schema/line-test.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';

interface LineTestOptions {
  readonly trunk: TelephonyTrunk;
  /** An error of the first node fails the test. Any other node may be down, or run a release without line tests. */
  readonly nodes: readonly string[];
  /** The nodes from whose service addresses the site calls, whether or not they can be asked. */
  readonly homeNodeIds: readonly string[];
  readonly ask: (node: string, stage: LineStage, trial?: LineTrial) => Promise<readonly LineStepResult[]>;
  readonly clock: Clock;
}

interface TestedStep extends LineStepResult {
  /** The nodes that have had this result. */
  readonly nodes: readonly string[];
  /** A setting with which the refused call got through. */
  readonly suggestion?: LineTrial;
}

/** A scheduled test call may be in the way, for up to 10 s on each trunk that is down. */
const BUSY = { waitMs: 1000, waitsMax: 30 };
const RANKS = { passed: 0, untested: 1, failed: 2 };

/** Lists the settings that could cure a refusal, the least intrusive first. Passwords are never tried twice. */
function planTrials(trunk: TelephonyTrunk, { step, diagnosis }: LineStepResult): readonly LineTrial[] {
  const { numberFormat, callerIdFormat = numberFormat, forwardedCallerId, ownCallerId, user } = trunk;
  if (step === 'forwarded' && diagnosis !== undefined && !['password', 'noAudio'].includes(diagnosis))
    return (['diversion', 'hospital'] as const).filter((policy) => policy !== forwardedCallerId);
  if (diagnosis === 'number') return [numberFormat === 'e164' ? 'national' : 'e164'];
  if (diagnosis !== 'callerId' && diagnosis !== 'forbidden') return [];
  const format = callerIdFormat === 'e164' ? 'nationalCallerId' : 'e164CallerId';
  return user === undefined || ownCallerId === 'account' ? [format] : [format, 'account'];
}

/** Whether the carrier has refused a call, or has not delivered it. */
function isUndelivered(results: readonly LineStepResult[]): boolean {
  return results.some(({ step, state }) => (step === 'callOut' || step === 'callIn') && state === 'failed');
}

/**
 * Many IMS networks keep one registration for an account, and refuse calls from any other address. A node therefore calls
 * just after its partner has registered. A call that gets through only after the node's own registration proves it.
 */
export async function callAfterPartner(
  node: string,
  partner: string,
  ask: LineTestOptions['ask'],
): Promise<readonly LineStepResult[]> {
  const callAfter = async (registered: string): Promise<readonly LineStepResult[]> => {
    await ask(registered, 'registration');
    return ask(node, 'call');
  };
  const results = await callAfter(partner);
  if (!isUndelivered(results) || results.some(({ diagnosis }) => diagnosis === 'password')) return results;
  const isCured = (await callAfter(node)).some(({ step, state }) => step === 'callIn' && state === 'passed');
  // The third call rules out a passing fault.
  return isCured && isUndelivered(await callAfter(partner))
    ? results.map(({ step }) =>
        step === 'callOut'
          ? { step, state: 'failed', finding: 'oneRegistration' }
          : { step, state: 'untested' },
      )
    : results;
}

class LineTestRun {
  readonly #options: LineTestOptions;
  readonly #steps = new Map<LineStep, TestedStep>();
  #waits = 0;

  constructor(options: LineTestOptions) {
    this.#options = options;
  }

  async run(): Promise<readonly TestedStep[]> {
    await this.#runStage('reachability');
    await this.#runStage('registration');
    if (this.#hasPassed('registration')) await this.#runStage('call');
    // Unless an ordinary call comes back with audio, a failure would say nothing about forwarding.
    if (this.#steps.get('audio')?.lossPercent !== undefined) await this.#runStage('forwarded');
    this.#reviewReachability();
    this.#reviewNodes();
    return LINE_STEPS.map((step) => this.#steps.get(step) ?? { step, state: 'untested', nodes: [] });
  }

  #hasPassed(step: LineStep): boolean {
    return this.#steps.get(step)?.state === 'passed';
  }

  /** Keeps each step's worst result. Stops at the first failure, because a carrier may lock an account after several. */
  async #runStage(stage: LineStage): Promise<void> {
    for (const node of this.#options.nodes) {
      let results = stage === 'call' ? await this.#call(node) : await this.#ask(node, stage);
      // The measurement has little time to spare, so a moment's load on a node can cut it short.
      if (results.some(({ finding }) => finding === 'notMeasured')) results = await this.#ask(node, stage);
      for (const result of results) {
        const known = this.#steps.get(result.step);
        if (known?.state === result.state)
          this.#steps.set(result.step, { ...known, nodes: [...known.nodes, node] });
        else if (known === undefined || RANKS[result.state] > RANKS[known.state])
          this.#steps.set(result.step, {
            ...result,
            ...(await this.#tryOthers(node, stage, result)),
            nodes: [node],
          });
      }
      if (results.some(({ state }) => state === 'failed')) return;
    }
  }

  #call(node: string): Promise<readonly LineStepResult[]> {
    const { trunk, nodes } = this.#options;
    const partner = nodes.find((one) => one !== node);
    return trunk.kind !== 'registering' || trunk.line !== undefined || partner === undefined
      ? this.#ask(node, 'call')
      : callAfterPartner(node, partner, this.#ask.bind(this));
  }

  async #tryOthers(node: string, stage: LineStage, result: LineStepResult): Promise<Partial<TestedStep>> {
    const { trunk } = this.#options;
    // The same request was accepted from the other node, so only its source can be wrong.
    if (result.status === 403 && stage === 'call' && this.#hasPassed('callOut'))
      return { diagnosis: 'sourceAddress' };
    for (const trial of planTrials(trunk, result)) {
      const [first, second] = await this.#ask(node, stage, trial);
      if ((second ?? first)?.state === 'passed') return { suggestion: trial };
    }
    // Our own number is unknown in both formats, and no registration has proved the domain (RFC 3261 21.4.5).
    const isDomain =
      stage === 'call' && result.status === 404 && trunk.kind === 'static' && trunk.domain !== undefined;
    return isDomain ? { diagnosis: 'domain' } : {};
  }

  /** A carrier that takes a call is reachable, even if it ignores OPTIONS. */
  #reviewReachability(): void {
    const probe = this.#steps.get('reachability');
    if (probe?.diagnosis === undefined || !this.#hasPassed('callOut')) return;
    const { diagnosis, ...rest } = probe;
    const { step, nodes } = rest;
    const isProbed = this.#options.trunk.optionsEverySeconds > 0;
    this.#steps.set(step, isProbed ? { ...rest, finding: 'noOptions' } : { step, nodes, state: 'passed' });
  }

  /** Without a dedicated line the carrier sees each service address, so one node's call says nothing about the other's. */
  #reviewNodes(): void {
    const { trunk, homeNodeIds } = this.#options;
    const callOut = this.#steps.get('callOut');
    if (callOut?.state !== 'passed' || trunk.line !== undefined) return;
    // After a failure the other node is not asked.
    if ([...this.#steps.values()].some(({ step, state }) => state === 'failed' && step !== 'reachability'))
      return;
    const subject = homeNodeIds.find((id) => !callOut.nodes.includes(id))?.toUpperCase();
    if (subject !== undefined)
      this.#steps.set('callOut', { ...callOut, state: 'untested', finding: 'nodeLeftOut', subject });
  }

  async #ask(node: string, stage: LineStage, trial?: LineTrial): Promise<readonly LineStepResult[]> {
    const { ask, nodes, clock } = this.#options;
    for (;;) {
      try {
        return await ask(node, stage, trial);
      } catch (error) {
        if (isOperatingError(error, 'CALLS_TEST_IN_PROGRESS') && this.#waits < BUSY.waitsMax)
          this.#waits += 1;
        else if (node === nodes[0]) throw error;
        else return [];
      }
      await clock.sleep(BUSY.waitMs);
    }
  }
}

/** Returns all seven steps, in order. */
export function runLineTest(options: LineTestOptions): Promise<readonly TestedStep[]> {
  return new LineTestRun(options).run();
}
