/** Decides from the nodes' observations whether a step of the phone check has passed, and if not, why. Pure. */
import type { PhoneObservations, PhoneStep } from '#cluster/contracts/phone-check.js';

/** Each has a text that names the setting to look at. */
export const PHONE_FINDINGS = [
  'notRegistered',
  'unreachable',
  'encryption',
  'refused',
  'forwarded',
  'notAnswered',
  'noMedia',
  'hungUp',
  'noAudio',
  'notConfirmed',
  'noHold',
  'notResumed',
  'notDialled',
  'cutShort',
  'noTransfer',
  'resyncRefused',
  'notFetched',
  'nodeSilent',
] as const;
type PhoneFinding = (typeof PHONE_FINDINGS)[number];

export interface Verdict {
  /** False while waiting may still change it. */
  readonly isFinal: boolean;
  /** Undefined if the step has passed. */
  readonly finding?: PhoneFinding;
}

const PASSED: Verdict = { isFinal: true };
const failed = (finding: PhoneFinding): Verdict => ({ isFinal: true, finding });
const waiting = (finding: PhoneFinding): Verdict => ({ isFinal: false, finding });

function explainStatus({ status = 0, wasRinging = false }: PhoneObservations): PhoneFinding {
  if (status === 404) return 'notRegistered';
  if (status === 500) return 'noMedia';
  if ([415, 488, 606].includes(status)) return 'encryption';
  if (status >= 300 && status < 400) return 'forwarded';
  if (wasRinging && [408, 480].includes(status)) return 'notAnswered';
  return [408, 503].includes(status) ? 'unreachable' : 'refused';
}

function judgeEcho({ wasEchoed = false, isConfirmed = false }: PhoneObservations): Verdict {
  if (!wasEchoed) return waiting('noAudio');
  return isConfirmed ? PASSED : waiting('notConfirmed');
}

/**
 * @param seen The observations of the node that has the call, with what any node has seen dialled.
 * @param expected What the installer is asked to dial.
 */
export function judgeStep(
  step: Exclude<PhoneStep, 'resync'>,
  seen: PhoneObservations,
  expected: string | undefined,
): Verdict {
  if (seen.dialled !== undefined) return seen.dialled === expected ? PASSED : failed('cutShort');
  // The installer may hang up the check call in order to dial a code.
  if (step === 'login' || step === 'emergency') return waiting('notDialled');
  if (seen.call === 'failed') return failed(explainStatus(seen));
  if (seen.call === 'calling') return waiting(seen.wasRinging === true ? 'notAnswered' : 'unreachable');
  if (seen.call === 'none') return failed('hungUp');
  if (step === 'call') return PASSED;
  if (step === 'transfer') return waiting('noTransfer');
  if (step === 'echo' || seen.hold === 'resumed') return judgeEcho(seen);
  return waiting(seen.hold === 'held' ? 'notResumed' : 'noHold');
}
