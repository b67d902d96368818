/**
 * JSON records that let the partner resume our transactions when it takes over a service address: pending INVITEs, and
 * final responses to INVITEs that await their ACK. Other transactions (REGISTER, OPTIONS, BYE) are short, and their
 * senders retry them.
 *
 * Messages are stored with one character per byte (stored-message.ts). They contain patients' numbers and names, so
 * records must only cross the encrypted link between the nodes and must never be logged.
 */
import type { Fields } from '#cluster/base/json.js';
import type { CancelProgress } from './invite-client-state.js';
import type { StoredMessage } from './stored-message.js';

/** An incoming INVITE without a final response. */
export interface PendingInviteServerRecord {
  readonly kind: 'pendingInviteServer';
  readonly key: string;
  /** The key uses the RFC 2543 format. */
  readonly hasOldKey: boolean;
  readonly request: StoredMessage;
  /** The last provisional response. Without one, `lastStatus` is 0. */
  readonly response?: StoredMessage;
  readonly lastStatus: number;
}

/** An outgoing INVITE without a final response. */
export interface PendingInviteClientRecord {
  readonly kind: 'pendingInviteClient';
  readonly key: string;
  readonly request: StoredMessage;
  /** 0 if no response has arrived. */
  readonly lastStatus: number;
  readonly cancel: CancelProgress;
  readonly isProxied: boolean;
}

/** A final response to an INVITE. A 2xx is retransmitted by its dialog. */
export interface RecentInviteFinalRecord {
  readonly kind: 'recentInviteFinal';
  readonly key: string;
  readonly hasOldKey: boolean;
  readonly response: StoredMessage;
  readonly lastStatus: number;
  /** Wall-clock milliseconds since 1970. The nodes agree on it as closely as NTP allows. */
  readonly expiresWallMs: number;
  /** The response's To tag, for an RFC 2543 key. */
  readonly answeredTag?: string;
}

export type TransactionRecord =
  | PendingInviteServerRecord
  | PendingInviteClientRecord
  | RecentInviteFinalRecord;

function badRecord(field: string, expected: string): never {
  throw new TypeError(`invalid transaction record: field "${field}" is not ${expected}`);
}

function text(fields: Fields, field: string): string {
  const value = fields[field];
  return typeof value === 'string' ? value : badRecord(field, 'text');
}

function number(fields: Fields, field: string): number {
  const value = fields[field];
  return typeof value === 'number' && Number.isFinite(value) ? value : badRecord(field, 'a number');
}

function flag(fields: Fields, field: string): boolean {
  const value = fields[field];
  return typeof value === 'boolean' ? value : badRecord(field, 'true or false');
}

function status(fields: Fields, min: number, max: number): number {
  const value = number(fields, 'lastStatus');
  const isRight = Number.isInteger(value) && value >= min && value <= max;
  return isRight ? value : badRecord('lastStatus', `from ${String(min)} to ${String(max)}`);
}

/** Reads the status of an unanswered INVITE: 0, or 100 to 199. */
function pendingStatus(fields: Fields): number {
  return fields['lastStatus'] === 0 ? 0 : status(fields, 100, 199);
}

function cancelProgress(fields: Fields): CancelProgress {
  const value = fields['cancel'];
  return value === 'none' || value === 'wanted' || value === 'sent'
    ? value
    : badRecord('cancel', 'none, wanted or sent');
}

/**
 * Validates a record received from the partner.
 * @throws TypeError naming the invalid field.
 */
export function parseTransactionRecord(value: unknown): TransactionRecord {
  if (typeof value !== 'object' || value === null) badRecord('kind', 'there');
  const fields = value as Fields;
  const key = text(fields, 'key');
  switch (fields['kind']) {
    case 'pendingInviteServer': {
      const response = fields['response'] === undefined ? {} : { response: text(fields, 'response') };
      const [request, hasOldKey] = [text(fields, 'request'), flag(fields, 'hasOldKey')];
      return {
        kind: 'pendingInviteServer',
        key,
        hasOldKey,
        request,
        lastStatus: pendingStatus(fields),
        ...response,
      };
    }
    case 'pendingInviteClient': {
      const [cancel, isProxied] = [cancelProgress(fields), flag(fields, 'isProxied')];
      const [request, lastStatus] = [text(fields, 'request'), pendingStatus(fields)];
      return { kind: 'pendingInviteClient', key, request, lastStatus, cancel, isProxied };
    }
    case 'recentInviteFinal': {
      const tag = fields['answeredTag'] === undefined ? {} : { answeredTag: text(fields, 'answeredTag') };
      const [response, hasOldKey] = [text(fields, 'response'), flag(fields, 'hasOldKey')];
      const [lastStatus, expiresWallMs] = [status(fields, 200, 699), number(fields, 'expiresWallMs')];
      return { kind: 'recentInviteFinal', key, hasOldKey, response, lastStatus, expiresWallMs, ...tag };
    }
    default:
      return badRecord('kind', 'a known transaction kind');
  }
}
