/**
 * Decides which well-formed requests the engine rejects before any application sees them. Pure. Malformed requests are
 * rejected by message/check-message.ts.
 */
import type { Dialog } from '../../dialog/dialog.js';
import { isTooShort, type SessionTimerPolicy } from '../../dialog/session-timer.js';
import type { Replaces } from '../../message/header-values.js';
import type { SipMessage } from '../../message/sip-message.js';
import { SipSyntaxError } from '../../message/sip-syntax-error.js';
import type { ApplicationHeader } from '../application-message.js';

export interface Rejection {
  readonly status: number;
  readonly reason: string;
  readonly headers?: readonly ApplicationHeader[];
}

/** Extensions that the engine implements, or that only need support in the application. */
const SUPPORTED_EXTENSIONS = new Set([
  '100rel',
  'timer',
  'replaces',
  'norefersub',
  'path',
  'outbound',
  'gruu',
  'histinfo',
  'tdialog',
  'join',
  'eventlist',
  'from-change',
  'answermode',
  'privacy',
  'resource-priority',
  'explicitsub',
  'nosub',
]);

/** RFC 3261 8.2.2.3 and 20.33: a request that requires an unknown extension is rejected with 420. */
function decideExtensions(request: SipMessage): Rejection | undefined {
  const unknown = request.require.filter((tag) => !SUPPORTED_EXTENSIONS.has(tag));
  if (unknown.length === 0) return undefined;
  return {
    status: 420,
    reason: 'Bad Extension',
    headers: [{ name: 'Unsupported', value: unknown.join(', ') }],
  };
}

function decideSession(request: SipMessage, policy: SessionTimerPolicy): Rejection | undefined {
  const { method } = request;
  if (method !== 'INVITE' && method !== 'UPDATE') return undefined;
  const offer = { offered: request.sessionExpires, isSupported: request.supported.includes('timer') };
  if (!isTooShort(offer, policy)) return undefined;
  const headers = [{ name: 'Min-SE', value: String(policy.minSe) }];
  return { status: 422, reason: 'Session Interval Too Small', headers };
}

/** Validates the dialog that Replaces refers to (RFC 3891 3). */
function decideReplaces({ request, findDialog, isOurTag }: RejectionInput): Rejection | undefined {
  const { replaces } = request;
  if (replaces === undefined) return undefined;
  if (request.method !== 'INVITE') return { status: 400, reason: 'Replaces in a request other than INVITE' };
  const dialog = findDialog(replaces);
  // The dialog is between other parties. A proxying application may forward the request to them.
  if (dialog === undefined && !isOurTag(replaces.toTag)) return undefined;
  if (dialog === undefined || dialog.kind !== 'INVITE') {
    return { status: 481, reason: 'Call/Transaction Does Not Exist' };
  }
  if (dialog.state !== 'early') return replaces.earlyOnly ? { status: 486, reason: 'Busy Here' } : undefined;
  // An early dialog may be replaced only if we initiated it.
  return dialog.role === 'uac' ? undefined : { status: 481, reason: 'Call/Transaction Does Not Exist' };
}

export interface RejectionInput {
  readonly request: SipMessage;
  readonly isMerged: boolean;
  readonly policy: SessionTimerPolicy;
  readonly findDialog: (replaces: Replaces) => Dialog | undefined;
  readonly isOurTag: (tag: string) => boolean;
}

/** @returns The rejection, or undefined if the request may be passed to an application. */
export function decideRejection(input: RejectionInput): Rejection | undefined {
  const { request, isMerged, policy } = input;
  if (isMerged) return { status: 482, reason: 'Loop Detected' };
  try {
    return decideExtensions(request) ?? decideSession(request, policy) ?? decideReplaces(input);
  } catch (error) {
    if (!(error instanceof SipSyntaxError)) throw error;
    return { status: 400, reason: 'Bad Request' };
  }
}
