/** Parsers for simple headers: numbers, token lists and combinations of both. They throw only `SipSyntaxError`. */
import { CALL_ID, DIGIT, findNumber, isAllOf, TOKEN, trimBlanks } from './sip-characters.js';
import { quoteForError, SipSyntaxError } from './sip-syntax-error.js';
import { plainParam, splitList, ValueScanner, type SipParams } from './value-scanner.js';

/** RFC 3261 8.1.1.5: less than 2^31. */
export const CSEQ_MAX = 2 ** 31 - 1;
/** Limit for RSeq (RFC 3262 7.1) and delta-seconds (RFC 3261 20.19). */
const UINT32_MAX = 2 ** 32 - 1;
/** RFC 3261 20.22 */
const MAX_FORWARDS_MAX = 255;

export interface CSeq {
  readonly number: number;
  readonly method: string;
}

/** The response that a PRACK acknowledges (RFC 3262 7.2). */
export interface RAck {
  readonly rseq: number;
  readonly cseq: number;
  readonly method: string;
}

/** A parsed Session-Expires header (RFC 4028 4). */
export interface SessionExpires {
  /** Seconds. */
  readonly interval: number;
  readonly refresher?: 'uac' | 'uas';
}

/** A parsed Replaces header (RFC 3891 6.1). */
export interface Replaces {
  readonly callId: string;
  readonly toTag: string;
  readonly fromTag: string;
  readonly earlyOnly: boolean;
}

/** The event package and the parameters that identify a subscription (RFC 6665 8.2.1). */
export interface EventValue {
  readonly name: string;
  readonly id?: string;
  readonly params: SipParams;
}

/** @throws SipSyntaxError unless the value is a decimal number up to `max`. */
export function parseNumber(value: string, what: string, max: number): number {
  const number = findNumber(trimBlanks(value), max);
  if (number === undefined) throw new SipSyntaxError(`${what}: not a number: ${quoteForError(value)}`);
  return number;
}

export function parseMaxForwards(value: string): number {
  return parseNumber(value, 'Max-Forwards', MAX_FORWARDS_MAX);
}

/** Parses delta-seconds. Values above 2^32 - 1 are clamped rather than wrapped (RFC 4475 3.1.2.4). */
export function parseSeconds(value: string, what: string): number {
  const digits = trimBlanks(value);
  if (isAllOf(digits, DIGIT)) return findNumber(digits, UINT32_MAX) ?? UINT32_MAX;
  throw new SipSyntaxError(`${what}: not a number of seconds: ${quoteForError(value)}`);
}

/** Parses a number that may be followed by a comment or parameters, as in Retry-After and Min-SE. */
export function parseLeadingSeconds(value: string, what: string): number {
  const scanner = new ValueScanner(value, what);
  scanner.skipBlanks();
  return parseSeconds(scanner.run(DIGIT, 'seconds'), what);
}

export function parseCSeq(value: string): CSeq {
  const scanner = new ValueScanner(value, 'CSeq');
  scanner.skipBlanks();
  const number = scanner.number(CSEQ_MAX, 'a sequence number');
  scanner.skipBlanks();
  const method = scanner.token('a method');
  scanner.end();
  return Object.freeze({ number, method });
}

export function parseCallId(value: string): string {
  const callId = trimBlanks(value);
  if (!isAllOf(callId, CALL_ID)) throw new SipSyntaxError(`Call-ID: invalid value: ${quoteForError(value)}`);
  return callId;
}

export function parseRSeq(value: string): number {
  return parseNumber(value, 'RSeq', UINT32_MAX);
}

/**
 * Parses RAck and ignores anything after the method. All three parts must match the pending response anyway, and SIPp
 * scenarios (including one of drachtio-srf's) repeat the method, which drachtio-server accepts.
 */
export function parseRAck(value: string): RAck {
  const scanner = new ValueScanner(value, 'RAck');
  scanner.skipBlanks();
  const rseq = scanner.number(UINT32_MAX, 'a response number');
  scanner.skipBlanks();
  const cseq = scanner.number(CSEQ_MAX, 'a sequence number');
  scanner.skipBlanks();
  const method = scanner.token('a method');
  return Object.freeze({ rseq, cseq, method });
}

export function parseSessionExpires(value: string): SessionExpires {
  const scanner = new ValueScanner(value, 'Session-Expires');
  scanner.skipBlanks();
  const interval = parseSeconds(scanner.run(DIGIT, 'seconds'), 'Session-Expires');
  const refresher = plainParam(scanner.params()['refresher'])?.toLowerCase();
  scanner.end();
  if (refresher === undefined) return Object.freeze({ interval });
  if (refresher !== 'uac' && refresher !== 'uas')
    throw new SipSyntaxError('Session-Expires: invalid refresher');
  return Object.freeze({ interval, refresher });
}

export function parseReplaces(value: string): Replaces {
  const scanner = new ValueScanner(value, 'Replaces');
  scanner.skipBlanks();
  const callId = scanner.run(CALL_ID, 'a Call-ID');
  const params = scanner.params();
  scanner.end();
  const toTag = plainParam(params['to-tag']);
  const fromTag = plainParam(params['from-tag']);
  if (toTag === undefined || fromTag === undefined)
    throw new SipSyntaxError('Replaces: to-tag or from-tag is missing');
  return Object.freeze({ callId, toTag, fromTag, earlyOnly: params['early-only'] !== undefined });
}

export function parseEvent(value: string): EventValue {
  const scanner = new ValueScanner(value, 'Event');
  scanner.skipBlanks();
  const name = scanner.token('an event package');
  const params = scanner.params();
  scanner.end();
  const id = plainParam(params['id']);
  return Object.freeze({ name, ...(id === undefined ? undefined : { id }), params });
}

/** Splits a comma-separated list, trims the parts and drops empty ones (`a,,b`). */
export function splitTrimmed(value: string): string[] {
  return splitList(value)
    .map(trimBlanks)
    .filter((part) => part !== '');
}

function optionTags(values: readonly string[]): readonly string[] {
  return values.flatMap(splitTrimmed).map((tag) => tag.toLowerCase());
}

/**
 * Parses option tags leniently and skips invalid ones. Some phones send `(null)`, which can safely be ignored (RFC 3261
 * 8.2).
 */
export function readOptionTags(values: readonly string[]): readonly string[] {
  return Object.freeze(optionTags(values).filter((tag) => isAllOf(tag, TOKEN)));
}

/** Parses option tags strictly and returns them in lower case (RFC 3261 7.3.1: tokens are case-insensitive). */
export function parseOptionTags(values: readonly string[], what: string): readonly string[] {
  const tags = optionTags(values);
  const bad = tags.find((tag) => !isAllOf(tag, TOKEN));
  if (bad !== undefined) throw new SipSyntaxError(`${what}: not an option tag: ${quoteForError(bad)}`);
  return Object.freeze(tags);
}

/** Returns `type/subtype` in lower case, without parameters. */
export function parseMediaType(value: string): string {
  const scanner = new ValueScanner(value, 'Content-Type');
  scanner.skipBlanks();
  const type = scanner.token('a media type');
  if (!scanner.takeSeparator(0x2f)) throw scanner.error('expected a slash');
  const subtype = scanner.token('a media type');
  return `${type}/${subtype}`.toLowerCase();
}
