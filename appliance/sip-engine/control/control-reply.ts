/**
 * Formats messages to applications with the same fields as drachtio-server. drachtio-srf reads fields by position, so
 * empty fields must be present. Pure: IDs and times are passed in.
 *
 * The protocol has no escaping, so a hostile Call-ID or reason phrase containing `|` or a line break would shift all
 * later fields. Every field passes through `toWireField`, and dialog IDs come from `controlDialogId`, so the ID that is
 * sent, received back and stored is always the same string.
 */
import { codeAt } from '../message/code-at.js';
import type { Rng } from '#cluster/base/rng.js';
import type { ControlReply } from './control-framing.js';

/**
 * Returns a random (version 4) UUID (RFC 9562 5.4). Use a cryptographic `Rng`: transaction IDs grant control of calls.
 */
export function uuidV4(rng: Rng): string {
  const bytes = Buffer.from(rng.bytes(16));
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  const hex = bytes.toString('hex');
  const [first, second] = [hex.slice(0, 8), hex.slice(8, 12)];
  return `${first}-${second}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`;
}

/** Percent-encodes `|` and control characters. Idempotent. */
export function toWireField(text: string): string {
  let clean = '';
  let start = 0;
  for (let index = 0; index < text.length; index += 1) {
    const code = codeAt(text, index);
    if (code >= 0x20 && code !== 0x7c) continue;
    clean += `${text.slice(start, index)}%${code.toString(16).toUpperCase().padStart(2, '0')}`;
    start = index + 1;
  }
  return start === 0 ? text : clean + text.slice(start);
}

/**
 * Builds the dialog ID that applications use. It is deterministic, so any node can compute it. drachtio-srf relies on
 * the format.
 * @param uacTag From tag of the side that sent the INVITE or SUBSCRIBE: the remote tag as UAS, the local tag as UAC.
 */
export function controlDialogId(callId: string, uacTag: string): string {
  return `${toWireField(callId)};from-tag=${toWireField(uacTag)}`;
}

const DAY_SECONDS = 86_400;

function two(number: number): string {
  return number < 10 ? `0${String(number)}` : String(number);
}

/**
 * Formats a time as HH:MM:SS.uuuuuu in UTC.
 * @param wallMs Milliseconds since 1970. The fraction supplies the microseconds.
 */
export function wireTime(wallMs: number): string {
  const wholeMs = Math.floor(wallMs);
  const microseconds = (wholeMs % 1000) * 1000 + Math.floor((wallMs - wholeMs) * 1000);
  const seconds = Math.floor(wholeMs / 1000) % DAY_SECONDS;
  const [hour, minute] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  return `${two(hour)}:${two(minute)}:${two(seconds % 60)}.${String(microseconds).padStart(6, '0')}`;
}

/** Where and when a message was sent or received. */
export interface WireMeta {
  readonly source: 'network' | 'application';
  readonly bytes: number;
  /** Empty for an ACK to a UAS and for echoed non-INVITE responses. `unknown` while DNS resolution is pending. */
  readonly protocol: 'udp' | 'tcp' | 'tls' | 'unknown' | '';
  /** The remote address for received messages and echoed responses; the local address for echoed requests. */
  readonly address: string;
  readonly port: number;
  /** Wall-clock time in milliseconds. */
  readonly atMs: number;
}

type SipText = string | Uint8Array;

function line(...fields: readonly string[]): string {
  let text = toWireField(fields[0] ?? '');
  for (let index = 1; index < fields.length; index += 1) text += `|${toWireField(fields[index] ?? '')}`;
  return text;
}

function metaFields(meta: WireMeta): string[] {
  const { source, bytes, protocol, address, port, atMs } = meta;
  return [source, String(bytes), protocol, address, String(port), wireTime(atMs)];
}

export interface NewRequestNotice {
  readonly meta: WireMeta;
  readonly transactionId: string;
  /** The local address that received the request. drachtio-srf exposes it as `req.receivedOn`. */
  readonly localAddress: string;
  readonly localPort: number;
  readonly sip: SipText;
}

/** Formats a new request from the network (13 fields; the dialog ID and session token are empty). */
export function writeNewRequest(messageId: string, notice: NewRequestNotice): ControlReply {
  const { meta, transactionId, localAddress, localPort, sip } = notice;
  const endpoint = [localAddress, String(localPort), ''];
  return { line: line(messageId, 'sip', ...metaFields(meta), transactionId, '', ...endpoint), sip };
}

export interface DialogNotice {
  readonly meta: WireMeta;
  readonly transactionId: string;
  /** Empty for an out-of-dialog response and for the CANCEL of an unanswered INVITE. */
  readonly dialogId: string;
  readonly sip: SipText;
}

/** Formats an incoming in-dialog request, CANCEL, ACK or PRACK, or a response to the application's request. */
export function writeDialogMessage(messageId: string, notice: DialogNotice): ControlReply {
  const { meta, transactionId, dialogId, sip } = notice;
  return { line: line(messageId, 'sip', ...metaFields(meta), transactionId, dialogId, ''), sip };
}

/**
 * Reports that the engine itself has ended a dialog or withdrawn an INVITE. `sip` is its BYE or CANCEL.
 */
export function writeUnsolicited(
  messageId: string,
  notice: Omit<DialogNotice, 'transactionId'>,
): ControlReply {
  const meta = { ...notice.meta, source: 'application' } as const;
  return writeDialogMessage(messageId, { ...notice, meta, transactionId: 'unsolicited' });
}

/** IDs of a reply: `messageId` is the engine's own, and `requestId` is the ID of the application's command. */
export interface AnswerIds {
  readonly messageId: string;
  readonly requestId: string;
}

function answer(ids: AnswerIds, outcome: 'OK' | 'NO' | 'NOK', fields: readonly string[]): string {
  return line(ids.messageId, 'response', ids.requestId, outcome, ...fields);
}

/** Success reply to `route`, `remove_route`, `payload` and `forget`. The reply to `ping` adds the field `pong`. */
export function writeOk(ids: AnswerIds, ...fields: readonly string[]): ControlReply {
  return { line: answer(ids, 'OK', fields) };
}

/** Rejects the connection, which is then closed. */
export function writeNo(ids: AnswerIds, text: string): ControlReply {
  return { line: answer(ids, 'NO', [text]) };
}

/**
 * Rejects one command.
 * @param text The error text. Where drachtio-srf matches on it, the wording is part of the protocol.
 */
export function writeNok(ids: AnswerIds, text: string): ControlReply {
  return { line: answer(ids, 'NOK', [text]) };
}

export interface ControlGreeting {
  /** External endpoints, as `proto/ip:port`. */
  readonly hostports: readonly string[];
  readonly localHostports: readonly string[];
  /** vN.N.N. drachtio-srf sends pings only to v0.8.2 or later. */
  readonly version: string;
}

export function writeAuthenticated(ids: AnswerIds, greeting: ControlGreeting): ControlReply {
  const { hostports, version, localHostports } = greeting;
  return writeOk(ids, hostports.join(','), version, localHostports.join(','));
}

export interface RequestEcho {
  readonly meta: WireMeta;
  /** A CANCEL gets its own ID, under which no response is ever delivered. */
  readonly transactionId: string;
  /** The message exactly as sent. drachtio-srf takes the tags, CSeq, Call-ID and Contact from it. */
  readonly sip: SipText;
}

/** Confirms that the application's request (including ACK, PRACK and CANCEL) was sent. */
export function writeRequestEcho(ids: AnswerIds, echo: RequestEcho): ControlReply {
  const { meta, transactionId, sip } = echo;
  return { line: answer(ids, 'OK', [...metaFields(meta), transactionId, 'Msg sent:', '']), sip };
}

export interface ResponseEcho extends RequestEcho {
  /** Empty for the response to a BYE and for requests that do not create a dialog. */
  readonly dialogId: string;
}

/** Confirms that the application's response was sent. */
export function writeResponseEcho(ids: AnswerIds, echo: ResponseEcho): ControlReply {
  const { meta, transactionId, dialogId, sip } = echo;
  return {
    line: answer(ids, 'OK', [...metaFields(meta), transactionId, dialogId, '', 'Msg sent:', '']),
    sip,
  };
}

/** Reports one final response from downstream. `writeProxyDone` follows the last one. */
export function writeProxyResponse(ids: AnswerIds, meta: WireMeta, sip: SipText): ControlReply {
  return { line: answer(ids, 'OK', [...metaFields(meta), '', '', 'continue']), sip };
}

export function writeProxyDone(ids: AnswerIds): ControlReply {
  return writeOk(ids, 'done');
}

export interface CdrNotice {
  readonly source: WireMeta['source'];
  readonly atMs: number;
  readonly sip: SipText;
}

/** Formats a `cdr:attempt` event. `sip` is the INVITE. */
export function writeCdrAttempt(messageId: string, notice: CdrNotice): ControlReply {
  return { line: line(messageId, 'cdr:attempt', notice.source, wireTime(notice.atMs)), sip: notice.sip };
}

export type CdrRole = 'uac' | 'uas' | 'proxy-uac' | 'proxy-uas';

/** Formats a `cdr:start` event. `sip` is the 200 response. */
export function writeCdrStart(messageId: string, notice: CdrNotice, role: CdrRole): ControlReply {
  return { line: line(messageId, 'cdr:start', notice.source, wireTime(notice.atMs), role), sip: notice.sip };
}

/**
 * Formats a `cdr:stop` event. `sip` is the BYE, the final response, or the INVITE if it was cancelled.
 * @param reason For example call-rejected, call-canceled, normal-release or session-expired.
 */
export function writeCdrStop(messageId: string, notice: CdrNotice, reason: string): ControlReply {
  return { line: line(messageId, 'cdr:stop', notice.source, wireTime(notice.atMs), reason), sip: notice.sip };
}

/** Encodes JSON as one field. `|` can only occur inside a JSON string, where its escape is equivalent. */
function jsonField(value: unknown): string {
  return ((JSON.stringify(value) as string | undefined) ?? 'null').replaceAll('|', '\\u007c');
}

/**
 * Reply to `adopt` and `take` (the data an application needs to rebuild the dialog) and to `read` (the data an engine
 * needs).
 */
export function writeAdopted(ids: AnswerIds, snapshot: unknown): ControlReply {
  return writeOk(ids, jsonField(snapshot));
}

/** Reply to `dialogs`: the orphaned dialogs with the requested tag. */
export function writeDialogList(ids: AnswerIds, dialogIds: readonly string[]): ControlReply {
  return writeOk(ids, jsonField(dialogIds));
}
