/**
 * Tests the emergency key as a caller would: dials a number, listens until a prompt names the key, presses it, and
 * expects to be queued as an emergency. Each call runs in an isolated copy of call control (wiring/key-test.ts).
 * A spoken emergency is tested in the same way.
 */
import type { KeyTestResult, SpeechTestResult } from '#cluster/contracts/call-control.js';
import { RESERVED_KEYS } from '#cluster/rules/flows/model/flow-steps.js';
import { findNumberRule } from '#cluster/base/telephone-number.js';
import { findAnnouncedKey } from '#cluster/rules/speech/model/emergency-key.js';
import { departmentHours } from '#cluster/base/hospital-calendar.js';
import type { CallState } from '../calls/model/call-types.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';

export interface IsolatedCall {
  /** Undefined once the call has ended, or if it was rejected. */
  state(): CallState | undefined;
  /** The IDs of the prompts that have been played. */
  readonly heard: readonly string[];
  /** Whether the ACD has the call as an emergency. */
  isEmergency(): boolean;
  /** Whether the call was ended because its department is closed or busy. */
  hasEndedUnserved(): boolean;
  press(key: string): void;
  say(text: string): void;
  /** Lets virtual time pass, in which half a prompt is played. */
  wait(): Promise<void>;
}

export interface KeyTestOptions {
  readonly routing: () => RoutingConfig;
  readonly recognise: (audio: string) => Promise<Omit<SpeechTestResult, 'isEmergency'>>;
  readonly dial: (routing: RoutingConfig, number: string) => IsolatedCall;
}

type Outcome = KeyTestResult['outcome'];

/** Ten minutes, which is enough for a silent caller to leave a flow. */
const WAITS_MAX = 2400;
/** How long the caller listens for the key after the flow. This is less than the shortest maximum wait of a queue. */
const PATIENCE_WAITS = 32;
const NUMBER_LENGTH = 13;
const NEVER_OPEN = { weekly: [], exceptions: [] };

const isInFlow = ({ application }: CallState): boolean => application?.name === 'ivr';

/** Completes a prefix with nines. */
function completeNumber(pattern: string): string {
  return pattern.endsWith('*')
    ? pattern.replace('*', '9').padEnd(pattern.startsWith('+') ? NUMBER_LENGTH : 2, '9')
    : pattern;
}

function findHeardKey({ heard }: IsolatedCall): string | undefined {
  return heard.map(findAnnouncedKey).findLast((key) => key !== undefined);
}

async function pressKey(call: IsolatedCall): Promise<Outcome> {
  const key = findHeardKey(call);
  call.press(key ?? RESERVED_KEYS.emergency);
  await call.wait();
  if (!call.isEmergency()) return 'ignored';
  return key === undefined ? 'unannounced' : 'ok';
}

/** @returns Undefined if the flow passes the call on before it names the key. */
async function pressInFlow(call: IsolatedCall): Promise<Outcome | undefined> {
  for (let waits = 0; waits < WAITS_MAX; waits += 1) {
    await call.wait();
    const state = call.state();
    if (state === undefined) break;
    if (!isInFlow(state)) return undefined;
    if (findHeardKey(call) !== undefined) return pressKey(call);
  }
  return call.heard.length === 0 ? undefined : 'unannounced';
}

/**
 * Presses the key in the queue, the mailbox or the closing announcement.
 * @returns Undefined if the flow ends or transfers the call.
 */
async function pressAfterFlow(call: IsolatedCall, asksForAgent: boolean): Promise<Outcome | undefined> {
  let patience = PATIENCE_WAITS;
  let hasAsked = !asksForAgent;
  for (let waits = 0; waits < WAITS_MAX; waits += 1) {
    await call.wait();
    const state = call.state();
    if (state === undefined) {
      // A call that has ended can still be playing an announcement, but takes no key.
      return call.hasEndedUnserved() ? 'ignored' : undefined;
    }
    // The key was offered before the transfer, and the destination is not Wardline's to test.
    if (Object.keys(state.ringing).length > 0) return undefined;
    if (!isInFlow(state)) {
      patience -= 1;
      if (patience === 0 || findHeardKey(call) === RESERVED_KEYS.emergency) return pressKey(call);
    } else if (!hasAsked && call.heard.length > 0) {
      hasAsked = true;
      call.press(RESERVED_KEYS.agent);
    }
  }
  return undefined;
}

export class KeyTest {
  readonly #options: KeyTestOptions;

  constructor(options: KeyTestOptions) {
    this.#options = options;
  }

  /** Speaks in a call to the first number that has a flow, or else to the first that is no emergency number. */
  async say(audio: string): Promise<SpeechTestResult> {
    const { dial, recognise } = this.#options;
    const result = await recognise(audio);
    const routing = this.#options.routing();
    const ordinary = routing.numbers.filter(({ isEmergency }) => !isEmergency);
    const rule = ordinary.find(({ flowId }) => flowId !== undefined) ?? ordinary[0];
    const call = dial(routing, completeNumber(rule?.number ?? '+*'));
    await call.wait();
    const wasEmergency = call.isEmergency();
    call.say(result.heard);
    await call.wait();
    return { ...result, isEmergency: call.isEmergency() && !wasEmergency };
  }

  /** @param pattern The number of a routing rule. */
  async run(pattern: string): Promise<readonly KeyTestResult[]> {
    const { dial } = this.#options;
    const routing = this.#options.routing();
    const number = completeNumber(pattern);
    const rule = findNumberRule(routing.numbers, number);
    const ownId = (rule ?? routing.otherwise)?.departmentId;
    // The number's own department is closed even if it has no business hours yet.
    const callAt = (time: 'day' | 'night'): IsolatedCall => {
      const departments = routing.departments.map(({ hours, ...open }) =>
        time === 'night' && ((hours ?? departmentHours(routing, open.id)) !== undefined || open.id === ownId)
          ? { ...open, hours: NEVER_OPEN }
          : open,
      );
      return dial({ ...routing, departments, calendar: [] }, number);
    };
    if (rule?.isEmergency === true) {
      const call = callAt('night');
      await call.wait();
      await pressKey(call);
      return [{ place: 'emergencyNumber', outcome: call.isEmergency() ? 'ok' : 'ignored' }];
    }
    const hasFlow = rule?.flowId !== undefined;
    const menu = hasFlow ? await pressInFlow(callAt('day')) : undefined;
    const queue = await pressAfterFlow(callAt('day'), true);
    const afterHours = (await pressAfterFlow(callAt('night'), false)) ?? (await pressInFlow(callAt('night')));
    const missed = hasFlow ? 'unannounced' : 'ignored';
    const results = [
      { place: 'menu', outcome: menu },
      { place: 'queue', outcome: queue ?? (menu === undefined ? missed : undefined) },
      { place: 'afterHours', outcome: afterHours ?? missed },
    ] as const;
    return results.flatMap(({ place, outcome }) => (outcome === undefined ? [] : { place, outcome }));
  }
}
