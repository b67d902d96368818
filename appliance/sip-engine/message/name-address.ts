/**
 * Parses From, To, Contact, Route and other headers of the form `name-addr / addr-spec` with parameters (RFC 3261
 * 20.10).
 */
import { codeAt } from './code-at.js';
import { isAllOf, isInClass, OPEN_NAME, TOKEN, trimBlanks } from './sip-characters.js';
import { assertUri, isBareUriCharacter } from './sip-uri.js';
import { unquote, ValueScanner, type SipParams } from './value-scanner.js';
import { fromWireText } from './wire-text.js';

export interface NameAddress {
  /** Unquoted and decoded as UTF-8. Empty if there is none. */
  readonly displayName: string;
  /** As written, without brackets. Any scheme is allowed; a SIP URI has been validated. */
  readonly uri: string;
  /** The From or To tag. Absent in RFC 2543 requests and in the To of an out-of-dialog request. */
  readonly tag?: string;
  /** Header parameters, not URI parameters. */
  readonly params: SipParams;
}

export interface ScannedAddress {
  /** As written, including quotes. Empty if there is none. */
  readonly rawName: string;
  readonly uri: string;
}

/**
 * The only parameter that may be repeated. SIPp scenarios add a tag to a To that already has one (`[last_To:];tag=`),
 * and drachtio-server accepts those responses. The first tag identifies the dialog and is the only one that
 * applications see.
 */
export const REPEATABLE = 'tag';

const QUOTE = 0x22;
const OPEN = 0x3c;

/**
 * Reads an unquoted display name, such as `Bell A.` in `Bell A. <sip:...>`. Returns undefined if no bracket follows,
 * which means an addr-spec. Names such as `ICU/3` and Chinese names should be quoted (RFC 3261 25.1), but many phones
 * do not quote them.
 */
function takeOpenName(scanner: ValueScanner): string | undefined {
  const { text } = scanner;
  let index = scanner.pos;
  while (isInClass(codeAt(text, index), OPEN_NAME)) index += 1;
  if (codeAt(text, index) !== OPEN) return undefined;
  const name = text.slice(scanner.pos, index);
  scanner.pos = index;
  return trimBlanks(name);
}

function takeBracketedUri(scanner: ValueScanner): string {
  const end = scanner.text.indexOf('>', scanner.pos);
  if (scanner.code !== OPEN || end < 0) throw scanner.error('expected a URI in brackets');
  const uri = scanner.text.slice(scanner.pos + 1, end);
  scanner.pos = end + 1;
  return uri;
}

/** RFC 3261 20: a URI containing a comma, question mark or semicolon must be in brackets, so these end a bare URI. */
function takeBareUri(scanner: ValueScanner): string {
  const start = scanner.pos;
  while (isBareUriCharacter(scanner.code)) scanner.pos += 1;
  return scanner.text.slice(start, scanner.pos);
}

/** @throws SipSyntaxError */
export function scanAddress(scanner: ValueScanner): ScannedAddress {
  scanner.skipBlanks();
  const isQuoted = scanner.code === QUOTE;
  const rawName = isQuoted ? scanner.quotedString() : takeOpenName(scanner);
  if (isQuoted) scanner.skipBlanks();
  const uri = rawName === undefined ? takeBareUri(scanner) : takeBracketedUri(scanner);
  assertUri(uri);
  return { rawName: rawName ?? '', uri };
}

function readableName(rawName: string): string {
  return fromWireText(codeAt(rawName, 0) === QUOTE ? unquote(rawName) : rawName);
}

function scanNameAddress(scanner: ValueScanner): NameAddress {
  const { rawName, uri } = scanAddress(scanner);
  const params = scanner.params(REPEATABLE);
  const { tag } = params;
  // tag-param = "tag" EQUAL token. The tag is part of the dialog ID, and other parsers would read `a:b` or a quoted
  // value differently.
  if (tag !== undefined && (tag === true || !isAllOf(tag, TOKEN))) throw scanner.error('invalid tag');
  const displayName = rawName === '' ? '' : readableName(rawName);
  return tag === undefined ? { displayName, uri, params } : { displayName, uri, tag, params };
}

/** @throws SipSyntaxError */
export function parseNameAddress(value: string, what: string): NameAddress {
  const scanner = new ValueScanner(value, what);
  const address = scanNameAddress(scanner);
  scanner.end();
  return address;
}

/**
 * Parses a comma-separated list of addresses.
 * @throws SipSyntaxError, including for an empty element.
 */
export function parseNameAddresses(value: string, what: string): NameAddress[] {
  const scanner = new ValueScanner(value, what);
  const addresses: NameAddress[] = [];
  do addresses.push(scanNameAddress(scanner));
  while (scanner.takeSeparator(0x2c));
  scanner.end();
  return addresses;
}
