/**
 * Names what is wrong with a line or a call, from SIP responses and media figures. Pure. Call records and the line test
 * share these codes, and the panel has an explanation and a fix for each.
 *
 * Carriers use 403 for nearly everything, so a status alone says little. The evidence is taken in order of its strength:
 * the carrier's own words, its Q.850 cause, and then the status together with what we know about the request.
 */

/** The diagnoses of signalling that an administrator or the carrier has to act on. */
const LINE_FAULTS = [
  'unreachable',
  'password',
  'domain',
  'account',
  'notRegistered',
  'sourceAddress',
  'callerId',
  'forwardedCallerId',
  'number',
  'barred',
  'forbidden',
  'codec',
  'congestion',
  'carrierFault',
  'rejected',
  'noTrunk',
  'noRoute',
  'notAllowed',
  'noCapacity',
  'phoneUnreachable',
  'dropped',
  'sessionLost',
  'mediaTimeout',
] as const;
export const AUDIO_FAULTS = [
  'noAudio',
  'audioRejected',
  'audioStopped',
  'packetLoss',
  'jitter',
  'delay',
] as const;
/** The line works, and the other party did not take the call. */
export const CALLEE_RESULTS = ['busy', 'noAnswer', 'declined'] as const;

export const DIAGNOSES = [...LINE_FAULTS, ...AUDIO_FAULTS, ...CALLEE_RESULTS] as const;
export type Diagnosis = (typeof DIAGNOSES)[number];

export function isFault(diagnosis: string): boolean {
  return !CALLEE_RESULTS.some((result) => result === diagnosis);
}

/** A carrier's final response other than 2xx. */
export interface Refusal {
  readonly method: 'INVITE' | 'REGISTER' | 'OPTIONS';
  /** 408 if there was no response. */
  readonly status: number;
  /** The reason phrase and the Warning and Reason headers. It may contain a patient's number. */
  readonly text?: string | undefined;
  /** Whether the refused request carried our credentials. */
  readonly wasAuthenticated?: boolean | undefined;
  /** Whether our own SIP engine generated the response, because the request could not be delivered. */
  readonly isLocal?: boolean | undefined;
  /** Whether the callee's phone had rung. Some carriers end an unanswered call with 408. */
  readonly hasRung?: boolean | undefined;
  /** Whether the call was placed for an external caller. */
  readonly isForwarded?: boolean | undefined;
  /** Undefined if the trunk does not register. */
  readonly isRegistered?: boolean | undefined;
}

const TEXT_LENGTH_MAX = 400;

/** The first match wins: "Caller ID is unauthorized" is not about the password. */
const PHRASES: readonly (readonly [RegExp, Diagnosis])[] = [
  [/caller|calling (?:party|number|line)|\b(?:cli|clid|ani|pai)\b|\ba-number|asserted|diversion/, 'callerId'],
  [/(?:invalid|bad|fake|use) from|from (?:user|number|header)|origination number|主叫/, 'callerId'],
  [/domain|realm|relaying|roaming not allowed|not served/, 'domain'],
  [/not registered|unregistered|must register|register first|or registered|未注册/, 'notRegistered'],
  [/password|credential|bad auth|auth\w{0,12} (?:fail|error|reject)|鉴权|密码/, 'password'],
  [/\bacl\b|\bip\b|source address|(?:unknown|untrusted|wrong) source/, 'sourceAddress'],
  [/(?:channel|call|cps|session) limit|concurrent|too many calls|no circuit/, 'congestion'],
  [/balance|credit|funds|barred|barring|suspended|disabled|service plan|欠费|停机/, 'barred'],
  [/(?:destination|called|dialled|dialed) number|空号/, 'number'],
  [/user unknown|(?:unknown|invalid) (?:user|account|identity)|identit\w{1,3} (?:mis|don)/, 'account'],
];

type CodeTable = readonly (readonly [Diagnosis, ...codes: readonly number[]])[];

/** ITU-T Q.850 table 1. Gateways add 21, 31 and 127 to any refusal, so those say nothing. */
const CAUSES: CodeTable = [
  ['number', 1, 2, 3, 5, 22, 28],
  ['busy', 17],
  ['noAnswer', 18, 19, 20],
  ['congestion', 34, 42, 44, 47],
  ['carrierFault', 27, 38, 41],
  ['barred', 8, 52, 53],
  ['codec', 58, 65, 88],
];

const STATUSES: CodeTable = [
  ['barred', 402],
  ['number', 404, 410, 484, 485, 604],
  ['codec', 415, 488, 606],
  ['callerId', 428, 433, 438],
  ['noAnswer', 480, 487],
  ['busy', 486, 600],
  ['declined', 603, 607],
];

function lookUp(table: CodeTable, code: number | undefined): Diagnosis | undefined {
  return table.find(([, ...codes]) => code !== undefined && codes.includes(code))?.[0];
}

/** Returns the Q.850 cause of a Reason header (RFC 3326), which may have one value for each protocol. */
export function findQ850Cause(text = ''): number | undefined {
  const bare = text.slice(0, TEXT_LENGTH_MAX).replaceAll(/"[^"]*"|[ \t]/g, '');
  const cause = /Q\.850(?:;text=)?;cause=(\d{1,3})/i.exec(bare)?.[1];
  return cause === undefined ? undefined : Number(cause);
}

function findByPhrase({ text = '' }: Refusal): Diagnosis | undefined {
  // A Warning starts with the name of a host, which may contain any of the words.
  const words = text
    .slice(0, TEXT_LENGTH_MAX)
    .replaceAll(/\b3\d\d \S+ "/g, '"')
    .toLowerCase();
  return PHRASES.find(([pattern]) => pattern.test(words))?.[1];
}

function diagnoseRegistration(refusal: Refusal): Diagnosis | undefined {
  const { method, status, wasAuthenticated } = refusal;
  const said = findByPhrase(refusal);
  if (said !== undefined) return ['callerId', 'number', 'notRegistered'].includes(said) ? 'account' : said;
  if (method === 'OPTIONS' || ![403, 404, 604].includes(status)) return undefined;
  // A registrar challenges only for the domains that it serves (RFC 3261 10.3).
  if (wasAuthenticated !== true) return 'domain';
  return status === 403 ? 'password' : 'account';
}

function diagnoseInvite(refusal: Refusal): Diagnosis | undefined {
  const { status, text, isRegistered, isForwarded } = refusal;
  const usual = lookUp(CAUSES, findQ850Cause(text)) ?? lookUp(STATUSES, status);
  const said = findByPhrase(refusal);
  // In "480 User not registered" or "404 Unknown user", the user is the callee.
  if (usual !== undefined && (said === 'notRegistered' || said === 'account')) return usual;
  if (said !== undefined) return said;
  if (isRegistered === false && (status === 403 || status === 404)) return 'notRegistered';
  if (usual !== undefined || status !== 403) return usual;
  // A registration proves the password, the domain and our address, which leaves the caller ID.
  return isRegistered === true || isForwarded === true ? 'callerId' : 'forbidden';
}

export function diagnoseRefusal(refusal: Refusal): Diagnosis {
  const { method, status, isLocal, isForwarded } = refusal;
  if (status === 401 || status === 407) return 'password';
  if (isLocal === true && status !== 480) return 'unreachable';
  const found = method === 'INVITE' ? diagnoseInvite(refusal) : diagnoseRegistration(refusal);
  if (found !== undefined) return found === 'callerId' && isForwarded === true ? 'forwardedCallerId' : found;
  if (status === 408) return refusal.hasRung === true ? 'noAnswer' : 'unreachable';
  return status >= 500 && status < 600 ? 'carrierFault' : 'rejected';
}

/** Diagnoses the failure of an INVITE to one of the hospital's own phones. */
export function diagnosePhoneRefusal(status: number): Diagnosis {
  if ([404, 408, 430, 503].includes(status)) return 'phoneUnreachable';
  const found = lookUp(STATUSES, status);
  return found === 'busy' || found === 'noAnswer' || found === 'codec' ? found : 'declined';
}

const OWN_STATUSES: CodeTable = [
  ['notAllowed', 403],
  ['noRoute', 404, 480],
  ['codec', 415, 488],
];

/** Diagnoses the status with which Wardline itself has rejected a call. */
export function diagnoseOwnRefusal(status: number): Diagnosis {
  return lookUp(OWN_STATUSES, status) ?? 'noCapacity';
}

/**
 * Diagnoses the end of a leg by the other party or by a timeout.
 * @returns Undefined for an ordinary hang-up.
 */
export function diagnoseHangUp(end: {
  /** The Reason header of the BYE. */
  readonly text?: string | undefined;
  readonly isLost?: boolean;
  readonly isAbnormal?: boolean;
}): Diagnosis | undefined {
  const text = end.text?.slice(0, TEXT_LENGTH_MAX) ?? '';
  if (/(?:rtp|rtcp|media)[ _-]?(?:time[ -]?out|inactiv|broken)|no (?:rtp|media)/i.test(text))
    return 'mediaTimeout';
  const cause = findQ850Cause(text);
  if (end.isLost === true || cause === 102) return 'sessionLost';
  // Many mobile networks send 31, "normal, unspecified", for every hang-up.
  return end.isAbnormal === true && cause !== 31 ? 'dropped' : undefined;
}

/** What was measured of one party's audio. A figure that could not be measured is undefined. */
export interface AudioFigures {
  readonly codec?: string | undefined;
  /** RTP packets accepted from the party. */
  readonly packets?: number | undefined;
  /** Packets that came from another address than the agreed one, or could not be decrypted. */
  readonly rejectedPackets?: number | undefined;
  /** Whether a steady stream ended long before the call did, or had a long gap. */
  readonly hasStopped?: boolean | undefined;
  readonly lossPercent?: number | undefined;
  readonly jitterMs?: number | undefined;
  readonly roundTripMs?: number | undefined;
}

/** Below this, many users are dissatisfied (ITU-T G.107 annex B, R = 70). */
export const POOR_MOS = 3.6;

/** @returns Undefined if nothing that was measured is wrong. */
export function diagnoseAudio(figures: AudioFigures): Diagnosis | undefined {
  const { packets, rejectedPackets = 0, lossPercent = 0, jitterMs = 0, roundTripMs = 0 } = figures;
  if (packets === 0) return rejectedPackets > 0 ? 'audioRejected' : 'noAudio';
  if (figures.hasStopped === true) return 'audioStopped';
  if (lossPercent >= 3) return 'packetLoss';
  if (jitterMs >= 50) return 'jitter';
  return roundTripMs >= 500 ? 'delay' : undefined;
}

/** Equipment impairment factors (ITU-T G.113 appendix I). The other codecs are at least as good as G.711. */
const IMPAIRMENTS: Readonly<Record<string, number>> = { G729: 11, G723: 15, GSM: 20, AMR: 5, iLBC: 11 };
/** Between G.113's values for G.711 without loss concealment (4.3) and with it (25.1), since we cannot tell which applies. */
const LOSS_ROBUSTNESS = 10;

/**
 * Estimates the mean opinion score with a simplified E-model (ITU-T G.107). Unknown delay and jitter count as none.
 * @returns 1.0 to 4.4; undefined if the loss is unknown.
 */
export function estimateMos(figures: AudioFigures): number | undefined {
  const { codec = '', lossPercent, jitterMs = 0, roundTripMs = 0 } = figures;
  if (figures.packets === 0 || figures.hasStopped === true) return 1;
  if (lossPercent === undefined) return undefined;
  // A packet holds 20 ms, and an adaptive jitter buffer about four times the mean jitter.
  const delayMs = 20 + roundTripMs / 2 + 4 * jitterMs;
  const ofDelay = 0.024 * delayMs + 0.11 * Math.max(0, delayMs - 177.3);
  const ofCodec = IMPAIRMENTS[codec] ?? 0;
  const ofLoss = ((95 - ofCodec) * lossPercent) / (lossPercent + LOSS_ROBUSTNESS);
  const rating = Math.max(0, 93.2 - ofDelay - ofCodec - ofLoss);
  const mos = 1 + 0.035 * rating + 7e-6 * rating * (rating - 60) * (100 - rating);
  return Math.max(1, Math.round(mos * 10) / 10);
}
