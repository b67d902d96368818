/** Leads the installer through the steps of "Check this phone", and writes each result into its entry as it comes. */
import type { Clock } from '#cluster/base/clock.js';
import { dialStringOf, type PhoneObservations, type PhoneStep } from '#cluster/contracts/phone-check.js';
import { judgeStep, type Verdict } from './model/judge-step.js';
import type { StepResult } from './schemas.js';

export interface CheckedPhone {
  /** The serving nodes. */
  readonly nodes: readonly string[];
  /** See `checkPhone` in the contract of call control. */
  follow(node: string, step: PhoneStep | undefined, hasCall: boolean): Promise<PhoneObservations>;
  /** @returns The phone's SIP status; undefined if it is not registered. */
  resync(): Promise<number | undefined>;
  /** When the phone last fetched its file; 0 if never. */
  readFetchedWallMs(): Promise<number>;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

interface Seat {
  readonly extension: string;
  readonly featureCodes: Parameters<typeof dialStringOf>[2];
  /** Only a provisioned phone has one. */
  readonly mac?: string;
}

type Outcome = Verdict & Pick<StepResult, 'status' | 'dialled'>;

const POLL_MS = 250;
const STEP_MS = 40_000;
/** Some models restart before they fetch their file. */
const FETCH_MS = 120_000;

/** Each node calls in turn, and the last call stays up for the steps that need one. */
export function planSteps(nodes: readonly string[], { extension, featureCodes, mac }: Seat): StepResult[] {
  const entry = (step: PhoneStep, node = nodes.at(-1) ?? ''): StepResult => {
    const dial = dialStringOf(step, extension, featureCodes);
    const state = step === 'resync' && mac === undefined ? 'skipped' : 'pending';
    return { step, node, state, ...(dial !== undefined && { dial }) };
  };
  return [
    ...nodes.flatMap((node) => [entry('call', node), entry('echo', node)]),
    ...(['hold', 'emergency', 'transfer', 'login', 'resync'] as const).map((step) => entry(step)),
  ];
}

/** Returns the first final outcome, or the last one when the time is up. */
async function poll(
  { clock, signal }: CheckedPhone,
  forMs: number,
  read: () => Promise<Outcome>,
): Promise<Outcome> {
  const endMs = clock.monotonicMs() + forMs;
  for (;;) {
    const outcome = await read().catch((): Outcome => ({ isFinal: false, finding: 'nodeSilent' }));
    if (outcome.isFinal || clock.monotonicMs() >= endMs) return outcome;
    await clock.sleep(POLL_MS, signal);
  }
}

async function endCalls(phone: CheckedPhone): Promise<void> {
  await Promise.allSettled(phone.nodes.map((node) => phone.follow(node, undefined, false)));
}

async function runResync(phone: CheckedPhone): Promise<Outcome> {
  let beforeWallMs: number | undefined;
  let status: number | undefined;
  await endCalls(phone);
  return poll(phone, FETCH_MS, async () => {
    beforeWallMs ??= await phone.readFetchedWallMs();
    status ??= await phone.resync();
    if (status === undefined) return { isFinal: true, finding: 'notRegistered' };
    if (status >= 300) return { isFinal: true, finding: 'resyncRefused', status };
    const isFetched = (await phone.readFetchedWallMs()) !== beforeWallMs;
    return isFetched ? { isFinal: true } : { isFinal: false, finding: 'notFetched' };
  });
}

async function runStep(phone: CheckedPhone, { step, node, dial }: StepResult): Promise<Outcome> {
  if (step === 'resync') return runResync(phone);
  // The previous node hangs up first, so that the phone is free.
  if (step === 'call') await endCalls(phone);
  return poll(phone, STEP_MS, async () => {
    const others = phone.nodes.filter((one) => one !== node);
    const [own, ...watched] = await Promise.all([
      phone.follow(node, step, step !== 'login'),
      ...others.map((one) => phone.follow(one, step, false)),
    ]);
    const dialled = [own, ...watched].find((seen) => seen.dialled !== undefined)?.dialled;
    const facts = {
      ...(dialled !== undefined && { dialled }),
      ...(own.status !== undefined && { status: own.status }),
    };
    return { ...judgeStep(step, { ...own, ...facts }, dial), ...facts };
  });
}

/** Whether a step needs the call that an earlier step has failed to set up. */
function lacksCall({ step, node }: StepResult, steps: readonly StepResult[]): boolean {
  const hasFailed = steps.some((one) => one.step === 'call' && one.node === node && one.state === 'failed');
  return hasFailed && step !== 'login' && step !== 'resync';
}

/** @throws The reason of the abort. */
export async function runSteps(phone: CheckedPhone, steps: readonly StepResult[]): Promise<void> {
  try {
    for (const entry of steps) {
      phone.signal.throwIfAborted();
      if (lacksCall(entry, steps)) entry.state = 'skipped';
      if (entry.state === 'skipped') continue;
      entry.state = 'running';
      const { isFinal: _isFinal, ...result } = await runStep(phone, entry);
      Object.assign(entry, result, { state: result.finding === undefined ? 'passed' : 'failed' });
    }
  } finally {
    for (const entry of steps) if (entry.state === 'running') entry.state = 'pending';
    await endCalls(phone);
  }
}
