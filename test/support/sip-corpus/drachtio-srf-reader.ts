/** Reads a message as an application sees it: through the unmodified parser of the pinned drachtio-srf. */
import { createRequire } from 'node:module';

/** The part of that parser that applications use. */
export interface SrfMessage {
  readonly type: 'request' | 'response' | 'unknown';
  readonly method?: string;
  readonly uri?: string;
  readonly status?: number;
  readonly reason?: string;
  readonly body?: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly calledNumber: string;
  readonly callingNumber: string;
  readonly callingName: string;
  get(name: string): string | undefined;
  has(name: string): boolean;
  getParsedHeader(name: string): unknown;
}

interface SrfMessageClass {
  new (text: string): SrfMessage;
  parseUri(uri: string): unknown;
}

const require = createRequire(import.meta.url);
const SrfSipMessage = require('drachtio-srf/lib/sip-parser/message.js') as SrfMessageClass;

/** Every header for which drachtio-srf has a dedicated parser. */
export const SRF_PARSED_HEADERS = [
  'from',
  'to',
  'contact',
  'via',
  'cseq',
  'call-id',
  'route',
  'record-route',
  'path',
  'content-length',
  'www-authenticate',
  'proxy-authenticate',
  'authorization',
  'proxy-authorization',
  'authentication-info',
  'refer-to',
  'referred-by',
  'p-asserted-identity',
  'remote-party-id',
];

/**
 * Parses a message with drachtio-srf.
 * @throws Error if drachtio-srf cannot parse it.
 */
export function readAsApplication(bytes: Buffer): SrfMessage {
  return new SrfSipMessage(bytes.toString('utf8'));
}

function allAnswers(message: SrfMessage): unknown[] {
  const present = SRF_PARSED_HEADERS.filter((name) => (message.get(name) ?? '') !== '');
  const parsed = present.map((name) => message.getParsedHeader(name));
  const uri = message.uri === undefined ? [] : [message.calledNumber, SrfSipMessage.parseUri(message.uri)];
  return [...parsed, ...uri, message.callingNumber, message.callingName];
}

/**
 * Parses a message and calls every accessor that an application can use.
 * @throws TypeError if a drachtio-srf accessor does.
 */
export function readAllAsApplication(bytes: Buffer): SrfMessage {
  const message = readAsApplication(bytes);
  allAnswers(message);
  return message;
}
