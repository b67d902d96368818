/**
 * Serialises a dialog for the partner node. The format is JSON, so that a partner one release older or newer can read
 * it: unknown fields are ignored and missing ones get defaults.
 *
 * Snapshots contain phone numbers and SDP with SRTP keys. They must only cross the encrypted link and must never be
 * logged.
 */
import type { Fields } from '#cluster/base/json.js';
import type { SipFlow } from '../transport/sip-flow.js';
import { Dialog, type DialogFields, type SessionDescription } from './dialog.js';
import type { SessionTimer } from './session-timer.js';

/**
 * Incremented when the format changes. Readers accept any version: an older engine continues the dialog with the fields
 * it knows, which is better than dropping the call.
 */
export const SNAPSHOT_VERSION = 1;

/** A 2xx that is waiting for its ACK. */
export interface UnacknowledgedSuccess {
  readonly bytes: string;
  readonly flow: SipFlow;
  readonly transactionId: string;
}

export interface DialogSnapshot {
  readonly v: number;
  readonly gen: number;
  readonly dialog: DialogFields;
  readonly success?: UnacknowledgedSuccess;
}

/**
 * Serialises a dialog as JSON.
 * @param gen Current ownership generation of the dialog's service address.
 */
export function writeDialogSnapshot(
  dialog: Dialog,
  gen: number,
  success: UnacknowledgedSuccess | undefined,
): string {
  return JSON.stringify({ v: SNAPSHOT_VERSION, gen, dialog: dialog.toFields(), ...(success && { success }) });
}

function bad(field: string): never {
  throw new TypeError(`invalid dialog snapshot: field "${field}" is missing or malformed`);
}

function fieldsOf(value: unknown, field: string): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : bad(field);
}

function text(fields: Fields, field: string): string {
  const value = fields[field];
  return typeof value === 'string' ? value : bad(field);
}

function number(fields: Fields, field: string): number {
  const value = fields[field];
  return typeof value === 'number' && Number.isFinite(value) ? value : bad(field);
}

function oneOf<T extends string>(fields: Fields, field: string, ...values: readonly T[]): T {
  const value = fields[field];
  return values.find((one) => one === value) ?? bad(field);
}

function texts(fields: Fields, field: string): readonly string[] {
  const value = fields[field];
  if (!Array.isArray(value) || value.some((one) => typeof one !== 'string')) bad(field);
  return value as string[];
}

/**
 * Validates a flow read from a snapshot.
 * @throws TypeError naming the invalid field.
 */
export function parseFlow(value: unknown): SipFlow {
  const fields = fieldsOf(value, 'flow');
  const protocol = oneOf(fields, 'protocol', 'udp', 'tcp', 'tls');
  const { serverName, edgeAddress } = fields;
  // Drop the connection ID, which belongs to the other node, and keep the protocol and addresses.
  return {
    protocol,
    isReliable: protocol !== 'udp',
    localAddress: text(fields, 'localAddress'),
    localPort: number(fields, 'localPort'),
    remoteAddress: text(fields, 'remoteAddress'),
    remotePort: number(fields, 'remotePort'),
    ...(typeof serverName === 'string' ? { serverName } : {}),
    ...(typeof edgeAddress === 'string' ? { edgeAddress } : {}),
  };
}

function parseTimer(value: unknown): SessionTimer | undefined {
  if (value === undefined) return undefined;
  const fields = fieldsOf(value, 'sessionTimer');
  return {
    interval: number(fields, 'interval'),
    isRefresher: fields['isRefresher'] === true,
    deadlineWallMs: number(fields, 'deadlineWallMs'),
  };
}

function parseDescription(value: unknown): SessionDescription | undefined {
  if (value === undefined) return undefined;
  const fields = fieldsOf(value, 'sdp');
  return { contentType: text(fields, 'contentType'), body: text(fields, 'body') };
}

/** An unknown state is treated as confirmed. */
function parseState(fields: Fields): DialogFields['state'] {
  const state = text(fields, 'state');
  return state === 'early' || state === 'confirmedNoAck' ? state : 'confirmed';
}

function parseFields(fields: Fields): DialogFields {
  return {
    id: text(fields, 'id'),
    kind: oneOf(fields, 'kind', 'INVITE', 'SUBSCRIBE'),
    role: oneOf(fields, 'role', 'uas', 'uac'),
    addressId: text(fields, 'addressId'),
    callId: text(fields, 'callId'),
    localTag: text(fields, 'localTag'),
    localParty: text(fields, 'localParty'),
    createdWallMs: number(fields, 'createdWallMs'),
    isSecure: fields['isSecure'] === true,
    state: parseState(fields),
    remoteTag: text(fields, 'remoteTag'),
    remoteParty: text(fields, 'remoteParty'),
    localSeq: number(fields, 'localSeq'),
    remoteSeq: fields['remoteSeq'] === undefined ? undefined : number(fields, 'remoteSeq'),
    inviteSeq: number(fields, 'inviteSeq'),
    remoteTarget: text(fields, 'remoteTarget'),
    localContact: text(fields, 'localContact'),
    routeSet: texts(fields, 'routeSet'),
    flow: parseFlow(fields['flow']),
    isNated: fields['isNated'] === true,
    supportsUpdate: fields['supportsUpdate'] === true,
    sessionTimer: parseTimer(fields['sessionTimer']),
    localSdp: parseDescription(fields['localSdp']),
    remoteSdp: parseDescription(fields['remoteSdp']),
    appTags: texts(fields, 'appTags'),
    payload: fields['payload'] === undefined ? '' : text(fields, 'payload'),
  };
}

/**
 * Parses a dialog snapshot completely or not at all.
 * @throws TypeError or SyntaxError if the record is invalid.
 */
export function parseDialogSnapshot(record: string): DialogSnapshot {
  const fields = fieldsOf(JSON.parse(record), 'record');
  const v = number(fields, 'v');
  const dialog = parseFields(fieldsOf(fields['dialog'], 'dialog'));
  const gen = number(fields, 'gen');
  if (fields['success'] === undefined) return { v, gen, dialog };
  const success = fieldsOf(fields['success'], 'success');
  const { bytes, transactionId } = {
    bytes: text(success, 'bytes'),
    transactionId: text(success, 'transactionId'),
  };
  return { v, gen, dialog, success: { bytes, transactionId, flow: parseFlow(success['flow']) } };
}
