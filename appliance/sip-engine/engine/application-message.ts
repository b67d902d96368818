/**
 * Parses the SIP text in an application's control command. The application is authenticated and trusted, but it
 * forwards data from callers, so header values are sanitised against header injection.
 */
import { codeAt } from '../message/code-at.js';
import { findHeaderName } from '../message/header-names.js';
import { isAllOf, TOKEN, trimBlanks } from '../message/sip-characters.js';
import { toWireText } from '../message/wire-text.js';

export interface ApplicationHeader {
  /** In canonical spelling. */
  readonly name: string;
  /** Wire text on one line. */
  readonly value: string;
}

export interface ApplicationMessage {
  readonly startLine: string;
  /** Empty in a response. */
  readonly method: string;
  readonly uri: string;
  /** 0 in a request. */
  readonly status: number;
  readonly reason: string;
  readonly headers: readonly ApplicationHeader[];
  readonly body: Buffer;
}

/** Headers that only the engine may set. drachtio-server also drops them silently. */
const OWNED_BY_ENGINE = new Set(['Via', 'Route', 'RSeq', 'Record-Route', 'Content-Length']);

/**
 * Canonicalises a header name as drachtio-server does: `custom-thing` becomes `Custom-Thing`, and `x-Custom-thing` is
 * unchanged.
 */
function canonicalName(name: string): string {
  const known = findHeaderName(name);
  if (known !== undefined) return known.name;
  if (/^[XP]-/i.test(name)) return name;
  return name.replace(/(^|-)[a-z]/g, (start) => start.toUpperCase());
}

/** Replaces line breaks and other control characters with spaces to prevent header injection. */
function onOneLine(value: string): string {
  let clean = '';
  for (let index = 0; index < value.length; index += 1) {
    const code = codeAt(value, index);
    clean += code < 0x20 || code === 0x7f ? ' ' : value.charAt(index);
  }
  return trimBlanks(clean);
}

function needsCleaning(value: string): boolean {
  for (let index = 0; index < value.length; index += 1) {
    const code = codeAt(value, index);
    if (code < 0x20 || code === 0x7f) return true;
  }
  return false;
}

function headerOf(line: string): ApplicationHeader | undefined {
  const colon = line.indexOf(':');
  const written = trimBlanks(line.slice(0, Math.max(colon, 0)));
  // Skip an invalid header name, as drachtio-server does: a typo in an application must not fail a call.
  if (!isAllOf(written, TOKEN)) return undefined;
  const name = canonicalName(written);
  if (OWNED_BY_ENGINE.has(name)) return undefined;
  const value = trimBlanks(line.slice(colon + 1));
  return { name, value: toWireText(needsCleaning(value) ? onOneLine(value) : value) };
}

function startLineOf(line: string): Pick<ApplicationMessage, 'method' | 'uri' | 'status' | 'reason'> {
  const first = line.indexOf(' ');
  const head = line.slice(0, Math.max(first, 0));
  if (head === 'SIP/2.0') {
    const status = Number(line.slice(first + 1, first + 4));
    return { method: '', uri: '', status, reason: toWireText(onOneLine(line.slice(first + 5))) };
  }
  const last = line.lastIndexOf(' ');
  const uri = last > first ? trimBlanks(line.slice(first + 1, last)) : trimBlanks(line.slice(first + 1));
  return { method: head, uri: toWireText(uri), status: 0, reason: '' };
}

/**
 * Header that selects the local address from which an out-of-dialog request is sent, so that all dialogs of a call
 * belong to one service address and move together. The engine strips it before sending.
 */
export const SEND_FROM = 'X-Send-From';

/**
 * Header that becomes the Route of an out-of-dialog request (RFC 3261 8.1.2) without changing its next hop. It has its
 * own name, because an application may copy a caller's Route by mistake.
 */
export const PRELOADED_ROUTE = 'X-Preloaded-Route';

/** Splits the text into start line, headers and body. Never throws; the caller must validate the start line. */
export function parseApplicationMessage(text: string): ApplicationMessage {
  const bodyStart = text.indexOf('\r\n\r\n');
  const section = bodyStart < 0 ? text : text.slice(0, bodyStart);
  const lines = section.split('\r\n');
  const startLine = lines[0] ?? '';
  const headers: ApplicationHeader[] = [];
  for (let index = 1; index < lines.length; index += 1) {
    const header = headerOf(lines[index] ?? '');
    if (header !== undefined) headers.push(header);
  }
  const body = Buffer.from(bodyStart < 0 ? '' : text.slice(bodyStart + 4), 'utf8');
  return { startLine, ...startLineOf(startLine), headers, body };
}

/** Returns the first value of a header. `name` must be in canonical spelling. */
export function findApplicationHeader(
  message: Pick<ApplicationMessage, 'headers'>,
  name: string,
): string | undefined {
  return message.headers.find((header) => header.name === name)?.value;
}
