/**
 * Parses application messages into typed commands. A message is the line `id|verb|field|...`, followed for some verbs
 * by CRLF and a body. Empty fields are significant and nothing is escaped. An embedded SIP message is not parsed,
 * except for its first word, which distinguishes responses and CANCEL from other requests.
 *
 * Wardline extensions, which drachtio-srf never sends: `adopt`, `dialogs` and `payload` (replacing a crashed
 * application); `read`, `take` and `forget` (moving a dialog to another service address); `elsewhere` (an INVITE that
 * the application cannot serve); `keep` (a session whose audio flows). Extension messages are only ever sent to an application that requested them.
 */
import { codeAt } from '../message/code-at.js';
import { isUtf8 } from 'node:buffer';
import {
  CONTROL_TEXTS,
  invalidRequestUriText,
  unknownCancelText,
  unknownProxyText,
} from './control-texts.js';

/** Every command carries an ID that the reply must echo. */
interface Addressed {
  readonly id: string;
}

export interface AuthenticateCommand extends Addressed {
  readonly type: 'authenticate';
  readonly secret: string;
  /** Deduplicated, with empty tags removed. */
  readonly tags: readonly string[];
}

export interface PingCommand extends Addressed {
  readonly type: 'ping';
}

export interface RouteCommand extends Addressed {
  readonly type: 'route';
  /** A method in lower case, or `cdr:attempt`, `cdr:start`, `cdr:stop`. */
  readonly verb: string;
}

export interface RemoveRouteCommand extends Addressed {
  readonly type: 'removeRoute';
  readonly verb: string;
}

export interface SipResponseCommand extends Addressed {
  readonly type: 'sipResponse';
  readonly transactionId: string;
  readonly text: string;
}

export interface SipCancelCommand extends Addressed {
  readonly type: 'sipCancel';
  /** The transaction of the INVITE that the engine sent for the application. */
  readonly transactionId: string;
  readonly text: string;
}

export interface SipInDialogCommand extends Addressed {
  readonly type: 'sipInDialogRequest';
  readonly dialogId: string;
  /** The request, which may also be an ACK or PRACK. The Request-URI may be `sip:placeholder`. */
  readonly text: string;
}

export interface SipNewCommand extends Addressed {
  readonly type: 'sipNewRequest';
  readonly text: string;
  /** Outbound proxy. */
  readonly nextHopUri?: string;
}

export interface ProxyCommand extends Addressed {
  readonly type: 'proxy';
  readonly transactionId: string;
  readonly remainInDialog: boolean;
  readonly fullResponse: boolean;
  readonly followRedirects: boolean;
  readonly simultaneous: boolean;
  readonly provisionalTimeoutMs?: number;
  readonly finalTimeoutMs?: number;
  /** At least one destination. */
  readonly destinations: readonly string[];
  /** `METHOD first-destination` and the headers to be added. */
  readonly text: string;
}

export interface AdoptCommand extends Addressed {
  readonly type: 'adopt';
  readonly dialogId: string;
}

export interface ListDialogsCommand extends Addressed {
  readonly type: 'dialogs';
  readonly tag: string;
  /** Service addresses whose dialogs are listed. Empty selects all. */
  readonly homeNodeIds: readonly string[];
  /** Method that created the dialogs (INVITE, SUBSCRIBE). Empty selects all. */
  readonly kind: string;
}

export interface StorePayloadCommand extends Addressed {
  readonly type: 'payload';
  readonly dialogId: string;
  /** At most `DIALOG_PAYLOAD_BYTES_MAX` bytes of UTF-8. An empty body deletes the stored payload. */
  readonly body: string;
}

export interface ReadDialogCommand extends Addressed {
  readonly type: 'read';
  readonly dialogId: string;
}

export interface TakeDialogCommand extends Addressed {
  readonly type: 'take';
  readonly addressId: string;
  readonly record: string;
}

export interface ForgetDialogCommand extends Addressed {
  readonly type: 'forget';
  readonly dialogId: string;
}

/**
 * Controls the fallback route of an INVITE. `elsewhere` starts the fallback now; `serving` postpones it and must be
 * repeated before the timeout.
 */
export interface FallbackCommand extends Addressed {
  readonly type: 'elsewhere' | 'serving';
  /** The transaction of an incoming INVITE. */
  readonly transactionId: string;
}

/** Wardline extensions to the drachtio protocol. */
/** For a short time, a missing ACK or session refresh does not end the dialog. */
export interface KeepDialogCommand extends Addressed {
  readonly type: 'keep';
  readonly dialogId: string;
}

export type DialogCommand =
  | KeepDialogCommand
  | AdoptCommand
  | ListDialogsCommand
  | StorePayloadCommand
  | ReadDialogCommand
  | TakeDialogCommand
  | ForgetDialogCommand;

/** Commands that the connection handles itself. */
export type ConnectionCommand = AuthenticateCommand | PingCommand | RouteCommand | RemoveRouteCommand;

/** Commands that are passed to the engine core. */
export type EngineCommand =
  | SipResponseCommand
  | SipCancelCommand
  | SipInDialogCommand
  | SipNewCommand
  | ProxyCommand
  | FallbackCommand
  | DialogCommand;

export type ControlCommand = ConnectionCommand | EngineCommand;

/**
 * Thrown for a payload that is not a valid command. Outcome NO closes the connection, as in drachtio-server; NOK
 * rejects only this command. The message is sent to the application verbatim.
 */
export class ControlParseError extends Error {
  override readonly name = 'ControlParseError';
  readonly id: string;
  readonly outcome: 'NO' | 'NOK';

  constructor(id: string, outcome: 'NO' | 'NOK', message: string) {
    super(message);
    this.id = id;
    this.outcome = outcome;
  }
}

export const DIALOG_PAYLOAD_BYTES_MAX = 16 * 1024;
/** A UUID has 36 characters. The ID is echoed in replies, so its length is bounded. */
const ID_CHARACTERS_MAX = 128;
const NAME_CHARACTERS_MAX = 128;
const TAGS_MAX = 32;
const DESTINATIONS_MAX = 64;
/** One day. No transaction lives longer, and the value in milliseconds remains a safe integer. */
const TIMEOUT_MS_MAX = 86_400_000;

interface Message {
  readonly id: string;
  /** The fields after the verb. */
  readonly fields: readonly string[];
  readonly text: string;
}

function rejectCommand(message: Message, problem: string): never {
  throw new ControlParseError(message.id, 'NOK', problem);
}

function hasControlCharacter(line: string): boolean {
  for (let index = 0; index < line.length; index += 1) {
    if (codeAt(line, index) < 0x20) return true;
  }
  return false;
}

function parseTags(message: Message, list: string): string[] {
  const tags = [...new Set(list.split(',').map((tag) => tag.trim()))].filter((tag) => tag !== '');
  const isTooMuch = tags.length > TAGS_MAX || tags.some((tag) => tag.length > NAME_CHARACTERS_MAX);
  if (isTooMuch) throw new ControlParseError(message.id, 'NO', 'too many tags, or a tag that is too long');
  return tags;
}

function parseAuthenticate(message: Message): AuthenticateCommand {
  const [secret = '', tags = ''] = message.fields;
  return { type: 'authenticate', id: message.id, secret, tags: parseTags(message, tags) };
}

function verbOf(message: Message): string {
  const verb = (message.fields[0] ?? '').toLowerCase();
  if (verb === '' || verb.length > NAME_CHARACTERS_MAX) rejectCommand(message, 'a route needs one method');
  return verb;
}

/** Returns the first word of the start line. Methods are case-sensitive (RFC 3261 7.1). */
function firstWord(text: string): string {
  const lineEnd = text.indexOf('\r\n');
  const line = lineEnd < 0 ? text : text.slice(0, lineEnd);
  const wordEnd = line.indexOf(' ');
  return wordEnd < 0 ? line : line.slice(0, wordEnd);
}

/**
 * The ID that is present determines the command: a transaction ID (response or CANCEL), a dialog ID (in-dialog request)
 * or neither (new request). If both are present, the transaction ID is used only for responses and CANCEL.
 */
function parseSip(message: Message): ControlCommand {
  const { id, text } = message;
  const [transactionId = '', dialogId = '', nextHopUri = ''] = message.fields;
  const word = firstWord(text);
  if (word === '') rejectCommand(message, invalidRequestUriText(''));
  if (word === 'SIP/2.0') {
    if (transactionId === '') rejectCommand(message, CONTROL_TEXTS.unknownTransaction);
    return { type: 'sipResponse', id, transactionId, text };
  }
  if (word === 'CANCEL') {
    if (transactionId === '') rejectCommand(message, unknownCancelText(''));
    return { type: 'sipCancel', id, transactionId, text };
  }
  if (dialogId !== '') return { type: 'sipInDialogRequest', id, dialogId, text };
  if (transactionId !== '') rejectCommand(message, 'only a response or a CANCEL can name a transaction');
  return { type: 'sipNewRequest', id, text, ...(nextHopUri === '' ? {} : { nextHopUri }) };
}

/** Parses `2s` or `1500ms`. Returns undefined for an empty string. */
function parseTimeoutMs(message: Message, text: string): number | undefined {
  if (text === '') return undefined;
  const unitMs = text.endsWith('ms') ? 1 : text.endsWith('s') ? 1000 : 0;
  const digits = text.slice(0, unitMs === 1 ? -2 : -1);
  const value = unitMs > 0 && /^[0-9]{1,8}$/.test(digits) ? Number(digits) : NaN;
  if (!(value * unitMs <= TIMEOUT_MS_MAX))
    rejectCommand(message, `no timeout like 2s or 1500ms: ${text.slice(0, 40)}`);
  return value * unitMs;
}

function parseDestinations(message: Message, fields: readonly string[]): readonly string[] {
  const isGood = fields.length > 0 && fields.length <= DESTINATIONS_MAX && !fields.includes('');
  if (!isGood)
    rejectCommand(message, `proxy needs 1 to ${String(DESTINATIONS_MAX)} destinations, none of them empty`);
  return fields;
}

function parseProxy(message: Message): ProxyCommand {
  const [transactionId = '', remain, full, follow, forking, provisional = '', final = '', ...rest] =
    message.fields;
  if (transactionId === '') rejectCommand(message, unknownProxyText(''));
  const provisionalTimeoutMs = parseTimeoutMs(message, provisional);
  const finalTimeoutMs = parseTimeoutMs(message, final);
  return {
    type: 'proxy',
    id: message.id,
    transactionId,
    remainInDialog: remain === 'remainInDialog',
    fullResponse: full === 'fullResponse',
    followRedirects: follow === 'followRedirects',
    simultaneous: forking === 'simultaneous',
    ...(provisionalTimeoutMs === undefined ? {} : { provisionalTimeoutMs }),
    ...(finalTimeoutMs === undefined ? {} : { finalTimeoutMs }),
    destinations: parseDestinations(message, rest),
    text: message.text,
  };
}

function dialogIdOf(message: Message): string {
  const dialogId = message.fields[0] ?? '';
  if (dialogId === '') rejectCommand(message, CONTROL_TEXTS.unknownDialogToAdopt);
  return dialogId;
}

function parseListDialogs(message: Message): ListDialogsCommand {
  const [tag = '', homeNodeIds = '', kind = ''] = message.fields;
  return {
    type: 'dialogs',
    id: message.id,
    tag,
    homeNodeIds: homeNodeIds === '' ? [] : homeNodeIds.split(','),
    kind,
  };
}

function parsePayload(message: Message): StorePayloadCommand {
  const dialogId = dialogIdOf(message);
  if (Buffer.byteLength(message.text, 'utf8') > DIALOG_PAYLOAD_BYTES_MAX) {
    rejectCommand(message, `the payload of a dialog has at most ${String(DIALOG_PAYLOAD_BYTES_MAX)} bytes`);
  }
  return { type: 'payload', id: message.id, dialogId, body: message.text };
}

const PARSERS = new Map<string, (message: Message) => ControlCommand>([
  ['authenticate', parseAuthenticate],
  ['ping', ({ id }) => ({ type: 'ping', id })],
  ['route', (message) => ({ type: 'route', id: message.id, verb: verbOf(message) })],
  ['remove_route', (message) => ({ type: 'removeRoute', id: message.id, verb: verbOf(message) })],
  ['sip', parseSip],
  ['proxy', parseProxy],
  ['elsewhere', ({ id, fields }) => ({ type: 'elsewhere', id, transactionId: fields[0] ?? '' })],
  ['serving', ({ id, fields }) => ({ type: 'serving', id, transactionId: fields[0] ?? '' })],
  ['adopt', (message) => ({ type: 'adopt', id: message.id, dialogId: dialogIdOf(message) })],
  ['dialogs', parseListDialogs],
  ['payload', parsePayload],
  ['read', (message) => ({ type: 'read', id: message.id, dialogId: dialogIdOf(message) })],
  ['take', ({ id, fields, text }) => ({ type: 'take', id, addressId: fields[0] ?? '', record: text })],
  ['keep', (message) => ({ type: 'keep', id: message.id, dialogId: dialogIdOf(message) })],
  ['forget', (message) => ({ type: 'forget', id: message.id, dialogId: dialogIdOf(message) })],
]);

/**
 * Parses one message from an application.
 * @param payload One frame without its length prefix.
 * @throws ControlParseError for any invalid input; no other error is thrown.
 */
export function parseControlCommand(payload: Uint8Array): ControlCommand {
  const whole = Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength).toString('utf8');
  const lineEnd = whole.indexOf('\r\n');
  const line = lineEnd < 0 ? whole : whole.slice(0, lineEnd);
  const [id = '', verb = '', ...fields] = line.split('|');
  if (id === '' || id.length > ID_CHARACTERS_MAX || hasControlCharacter(line)) {
    throw new ControlParseError('', 'NO', CONTROL_TEXTS.unknownVerb);
  }
  const parse = PARSERS.get(verb);
  if (parse === undefined) throw new ControlParseError(id, 'NO', CONTROL_TEXTS.unknownVerb);
  // Decoding invalid UTF-8 would silently replace characters in the SIP message.
  if (!isUtf8(payload)) throw new ControlParseError(id, 'NOK', 'the message is not UTF-8');
  return parse({ id, fields, text: lineEnd < 0 ? '' : whole.slice(lineEnd + 2) });
}
