/** Parses and stamps the Via header (RFC 3261 20.42 and 18.2; RFC 3581 for rport). */
import type { Draft } from './draft.js';
import { plainAddress, isSameHost, withoutBrackets } from './ip-address.js';
import { findNumber, isAllOf, TOKEN } from './sip-characters.js';
import { SipSyntaxError } from './sip-syntax-error.js';
import { paramsText, ValueScanner, type SipParams } from './value-scanner.js';

export interface Via {
  /** `SIP/2.0` */
  readonly protocol: string;
  /** `UDP`, `TCP`, `TLS`, ... in upper case. */
  readonly transport: string;
  /** An IPv6 reference keeps its brackets. */
  readonly host: string;
  readonly port?: number;
  /** In RFC 2543 it is absent or lacks the `z9hG4bK` cookie. In RFC 4475 3.2.1 it consists of the cookie only. */
  readonly branch?: string;
  /** The address without brackets, whether or not it was sent with them (RFC 5118 4.5). */
  readonly received?: string;
  /** `true` if the client requests it, or the port once a server has filled it in. */
  readonly rport?: number | true;
  readonly ttl?: number;
  readonly maddr?: string;
  readonly params: SipParams;
}

const SLASH = 0x2f;
const COLON = 0x3a;
const COMMA = 0x2c;
const PORT_MAX = 65_535;
const TTL_MAX = 255;

function numberParam(params: SipParams, name: string, max: number): number | undefined {
  const value = params[name];
  if (value === undefined) return undefined;
  const number = value === true ? undefined : findNumber(value, max);
  if (number === undefined) throw new SipSyntaxError(`Via: invalid ${name}`);
  return number;
}

function textParam(params: SipParams, name: string): string | undefined {
  const value = params[name];
  if (value === true || value?.startsWith('"') === true) throw new SipSyntaxError(`Via: invalid ${name}`);
  return value;
}

function branchOf(params: SipParams): string | undefined {
  const branch = textParam(params, 'branch');
  // The branch is part of the transaction key, so it must have only one spelling.
  if (branch !== undefined && !isAllOf(branch, TOKEN)) throw new SipSyntaxError('Via: invalid branch');
  return branch;
}

function addFields(via: Draft<Via>, params: SipParams): void {
  const branch = branchOf(params);
  if (branch !== undefined) via.branch = branch;
  const received = textParam(params, 'received');
  if (received !== undefined) via.received = withoutBrackets(received);
  const rport = params['rport'] === true ? true : numberParam(params, 'rport', PORT_MAX);
  if (rport !== undefined) via.rport = rport;
  const ttl = numberParam(params, 'ttl', TTL_MAX);
  if (ttl !== undefined) via.ttl = ttl;
  const maddr = textParam(params, 'maddr');
  if (maddr !== undefined) via.maddr = maddr;
}

/**
 * Consumes `SIP / 2.0 / UDP`; white space is allowed around the slashes.
 * @returns The transport.
 */
function scanSentProtocol(scanner: ValueScanner): string {
  scanner.skipBlanks();
  const name = scanner.token('a protocol').toUpperCase();
  if (!scanner.takeSeparator(SLASH)) throw scanner.error('expected a slash');
  const version = scanner.token('a version');
  if (!scanner.takeSeparator(SLASH)) throw scanner.error('expected a slash');
  if (name !== 'SIP' || version !== '2.0') throw scanner.error('not SIP/2.0 before');
  return scanner.token('a transport').toUpperCase();
}

function scanVia(scanner: ValueScanner): Via {
  const transport = scanSentProtocol(scanner);
  const afterTransport = scanner.pos;
  scanner.skipBlanks();
  if (scanner.pos === afterTransport) throw scanner.error('expected white space');
  const host = scanner.host();
  const port = scanner.takeSeparator(COLON) ? scanner.port() : undefined;
  const params = scanner.params();
  const via: Draft<Via> = { protocol: 'SIP/2.0', transport, host, params };
  if (port !== undefined) via.port = port;
  addFields(via, params);
  return via;
}

/**
 * Parses a list of Via values.
 * @throws SipSyntaxError, including for an empty element.
 */
export function parseVias(value: string): Via[] {
  const scanner = new ValueScanner(value, 'Via');
  const vias: Via[] = [];
  do vias.push(scanVia(scanner));
  while (scanner.takeSeparator(COMMA));
  scanner.end();
  return vias;
}

/**
 * Parses the first value of a Via header.
 * @throws SipSyntaxError, including if it is followed by anything but a comma.
 */
export function parseTopVia(value: string): Via {
  const scanner = new ValueScanner(value, 'Via');
  const via = scanVia(scanner);
  scanner.skipBlanks();
  if (!scanner.isAtEnd && scanner.code !== COMMA) throw scanner.error('unexpected text');
  return via;
}

/** Serialises one Via in its shortest form. */
export function viaText(via: Via): string {
  const port = via.port === undefined ? '' : `:${String(via.port)}`;
  return `${via.protocol}/${via.transport} ${via.host}${port}${paramsText(via.params)}`;
}

/**
 * Stamps the top Via (RFC 3261 18.2.1, RFC 3581 4): adds `received` if the source differs from the sent-by host or
 * rport is requested, and fills in `rport`. Values supplied by the client are replaced, because they would let it
 * redirect the response anywhere.
 * @returns The new value, or undefined if no change is needed.
 */
export function findStampedVia(via: Via, remoteAddress: string, remotePort: number): string | undefined {
  const address = plainAddress(remoteAddress);
  const wantsPort = via.rport !== undefined;
  if (!wantsPort && via.received === undefined && isSameHost(via.host, address)) return undefined;
  const kept = Object.entries(via.params).filter(([name]) => name !== 'received' && name !== 'rport');
  const port = wantsPort ? [['rport', String(remotePort)] as const] : [];
  const params = Object.fromEntries([...kept, ['received', address] as const, ...port]);
  return viaText({ ...via, params });
}
