/** The vocabulary of "Test this line", which call control performs and the panel directs and shows. */
import type { Diagnosis } from './diagnosis.js';
import type { TelephonyTrunk } from './telephony.js';

export const LINE_STEPS = [
  'reachability',
  'registration',
  'callOut',
  'callIn',
  'audio',
  'keys',
  'forwarded',
] as const;
export type LineStep = (typeof LINE_STEPS)[number];

/** What one request to call control does. `call` covers four steps with one call. */
export const LINE_STAGES = ['reachability', 'registration', 'call', 'forwarded'] as const;
export type LineStage = (typeof LINE_STAGES)[number];

/** What only a line test can find. */
export const LINE_FINDINGS = [
  'certificate',
  'noOptions',
  'notNeeded',
  'notGranted',
  'oneRegistration',
  'nodeLeftOut',
  'lineFull',
  'notSent',
  'notReturned',
  'sourceNotAllowed',
  'otherTrunk',
  'mediaNotAllowed',
  'notMeasured',
  'keysLost',
] as const;

export const LINE_TRIALS = [
  'national',
  'e164',
  'nationalCallerId',
  'e164CallerId',
  'account',
  'diversion',
  'hospital',
] as const;
export type LineTrial = (typeof LINE_TRIALS)[number];

/** The settings with which a refused test call is repeated. They apply to that one call. */
export const TRIAL_SETTINGS: Readonly<Record<LineTrial, Partial<TelephonyTrunk>>> = {
  national: { numberFormat: 'national' },
  e164: { numberFormat: 'e164' },
  nationalCallerId: { callerIdFormat: 'national' },
  e164CallerId: { callerIdFormat: 'e164' },
  account: { ownCallerId: 'account' },
  diversion: { forwardedCallerId: 'diversion' },
  hospital: { forwardedCallerId: 'hospital' },
};

export interface LineStepResult {
  readonly step: LineStep;
  readonly state: 'passed' | 'failed' | 'untested';
  readonly diagnosis?: Diagnosis;
  readonly finding?: (typeof LINE_FINDINGS)[number];
  /** The address, trunk or node that the finding is about. */
  readonly subject?: string;
  /** The SIP status of a refusal. */
  readonly status?: number;
  readonly lossPercent?: number;
  /** The SIP trace of a step that has failed. */
  readonly traceId?: string;
}
