/** What the panel and call control exchange during "Check this phone". The panel orders the steps and judges them. */

export const PHONE_STEPS = ['call', 'echo', 'hold', 'emergency', 'transfer', 'login', 'resync'] as const;
export type PhoneStep = (typeof PHONE_STEPS)[number];

/** What a node has seen of the phone. All but `call` start afresh with each step. */
export interface PhoneObservations {
  /** This node's check call. */
  readonly call: 'none' | 'calling' | 'up' | 'failed';
  /** Why the call has failed: a SIP status, 404 without a registration, or 500 without a media session. */
  readonly status?: number;
  readonly wasRinging?: boolean;
  /** Whether audio has arrived from the phone, and was sent back. */
  readonly wasEchoed?: boolean;
  /** Whether the installer has pressed 1. In the hold step, only a press after the resume counts. */
  readonly isConfirmed?: boolean;
  readonly hold?: 'held' | 'resumed';
  /** What the phone has sent of the step's code or number. It never holds anything else, such as a real PIN. */
  readonly dialled?: string;
}

/** Returns what the installer dials in a step; undefined if nothing. */
export function dialStringOf(
  step: PhoneStep,
  extension: string,
  codes: Readonly<Record<'login' | 'emergency', string>>,
): string | undefined {
  if (step === 'transfer') return extension;
  if (step === 'login') return `${codes.login}*1234*5678`;
  return step === 'emergency' ? codes.emergency : undefined;
}
