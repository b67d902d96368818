/**
 * Parses an HTTP request handler's `{action, data}` response the way drachtio-server does. Pure. The values end up in
 * SIP messages, so anything that would corrupt a message is rejected.
 */
import { isIP } from 'node:net';
import { isObject, type Fields } from '#cluster/base/json.js';
import { parseNameAddress } from '../message/name-address.js';
import { findNumber } from '../message/sip-characters.js';
import { SipSyntaxError } from '../message/sip-syntax-error.js';
import { parseSipUri } from '../message/sip-uri.js';
import { toWireText } from '../message/wire-text.js';

export type RoutingDecision =
  /** Deliver to the applications that route the method, as if there were no handler. */
  | { readonly kind: 'applications' }
  /** Deliver to an application that also has the tag, or respond 480 if there is none. */
  | { readonly kind: 'tag'; readonly tag: string }
  /** Open a connection for this request to a listening application (outbound mode). */
  | { readonly kind: 'connect'; readonly host: string; readonly port: number; readonly isTls: boolean }
  | { readonly kind: 'reject'; readonly status: number; readonly reason?: string }
  /** Respond 302. Each entry is a Contact value, as wire text. */
  | { readonly kind: 'redirect'; readonly contacts: readonly string[] }
  | {
      readonly kind: 'proxy';
      /** At least one SIP URI. */
      readonly destinations: readonly string[];
      readonly recordRoute: boolean;
      readonly followRedirects: boolean;
      readonly simultaneous: boolean;
      readonly provisionalTimeoutMs: number;
      readonly finalTimeoutMs: number;
    };

/** drachtio-server's response when the handler's reply is missing or invalid. */
export const ROUTING_FAILED: RoutingDecision = Object.freeze({ kind: 'reject', status: 500 });

/** drachtio-server's default port for a listening application. */
const APPLICATION_PORT = 9021;
const DESTINATIONS_MAX = 32;
const [PROVISIONAL_MS, FINAL_MS] = [5000, 60_000];
const TIMEOUT_MS_MAX = 3_600_000;

function flag(data: Fields, name: string, fallback: boolean): boolean {
  const value = data[name];
  return typeof value === 'boolean' ? value : fallback;
}

/** Parses `5s`, `1500ms` or a bare number of seconds. Anything else yields the default, as in drachtio-server. */
function timeoutMs(value: unknown, fallback: number): number {
  if (typeof value !== 'string') return fallback;
  const [unit, factor] = value.endsWith('ms') ? ['ms', 1] : value.endsWith('s') ? ['s', 1000] : ['', 1000];
  const count = findNumber(value.slice(0, value.length - unit.length), TIMEOUT_MS_MAX / factor);
  return count === undefined || count === 0 ? fallback : count * factor;
}

/** Accepts a string or a list of strings. Returns undefined for anything else. */
function findTexts(value: unknown): readonly string[] | undefined {
  const texts: readonly unknown[] = Array.isArray(value) ? value : [value];
  if (texts.length === 0 || texts.length > DESTINATIONS_MAX) return undefined;
  return texts.every((text) => typeof text === 'string') ? texts : undefined;
}

function isReadable(read: () => unknown): boolean {
  try {
    read();
    return true;
  } catch (error) {
    if (error instanceof SipSyntaxError) return false;
    throw error;
  }
}

/** A line break in a reason phrase would inject a header. */
function isPhrase(text: string): boolean {
  for (let index = 0; index < text.length; index += 1) if (text.charCodeAt(index) < 0x20) return false;
  return true;
}

function findReject({ status, reason }: Fields): RoutingDecision | undefined {
  if (typeof status !== 'number' || !Number.isInteger(status) || status < 300 || status > 699)
    return undefined;
  if (reason === undefined || reason === null) return { kind: 'reject', status };
  if (typeof reason !== 'string' || !isPhrase(reason)) return undefined;
  return { kind: 'reject', status, reason: toWireText(reason) };
}

function findRedirect({ contact }: Fields): RoutingDecision | undefined {
  const contacts = findTexts(contact)?.map(toWireText);
  const isGood = contacts?.every((text) => isReadable(() => parseNameAddress(text, 'Contact')));
  return contacts !== undefined && isGood === true ? { kind: 'redirect', contacts } : undefined;
}

/** drachtio-server also accepts `host:port` as a destination. */
function asUri(text: string): string {
  return /^sips?:/i.test(text) ? text : `sip:${text}`;
}

function findProxy(data: Fields): RoutingDecision | undefined {
  const destinations = findTexts(data['destination'])?.map((text) => toWireText(asUri(text)));
  const isGood = destinations?.every((text) => isReadable(() => parseSipUri(text)));
  if (destinations === undefined || isGood !== true) return undefined;
  return {
    kind: 'proxy',
    destinations,
    recordRoute: flag(data, 'recordRoute', false),
    followRedirects: flag(data, 'followRedirects', true),
    simultaneous: flag(data, 'simultaneous', false),
    provisionalTimeoutMs: timeoutMs(data['provisionalTimeout'], PROVISIONAL_MS),
    finalTimeoutMs: timeoutMs(data['finalTimeout'], FINAL_MS),
  };
}

/** Parses `host:port;transport=tls` as a SIP URI without its scheme. */
function findConnect(text: string): RoutingDecision | undefined {
  const uri = toWireText(asUri(text));
  if (!isReadable(() => parseSipUri(uri))) return undefined;
  const { host, port = APPLICATION_PORT, params } = parseSipUri(uri);
  const transport = params['transport'] ?? 'tcp';
  if (transport !== 'tcp' && transport !== 'tls') return undefined;
  const plain = host.startsWith('[') ? host.slice(1, -1) : host;
  if (port === 0 || (plain.includes(':') && isIP(plain) === 0)) return undefined;
  return { kind: 'connect', host: plain, port, isTls: transport === 'tls' };
}

/** drachtio-server reads `uri`; its sample configuration has `url`. */
function findRoute({ uri, url, tag }: Fields): RoutingDecision | undefined {
  const where = typeof uri === 'string' ? uri : url;
  if (typeof where === 'string') return findConnect(where);
  return typeof tag === 'string' && tag !== '' ? { kind: 'tag', tag } : undefined;
}

const ACTIONS: Readonly<Record<string, (data: Fields) => RoutingDecision | undefined>> = {
  reject: findReject,
  redirect: findRedirect,
  proxy: findProxy,
  route: findRoute,
};

/**
 * Parses a handler's response body. Never throws.
 * @returns The decision, or undefined if the response is invalid.
 */
export function findRoutingDecision(text: string): RoutingDecision | undefined {
  let answer: unknown;
  try {
    answer = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isObject(answer) || typeof answer['action'] !== 'string' || !isObject(answer['data']))
    return undefined;
  const { action, data } = answer;
  return Object.hasOwn(ACTIONS, action) ? ACTIONS[action]?.(data) : undefined;
}
