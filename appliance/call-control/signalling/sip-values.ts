/** Parses the header values that call control needs. Pure; no input from a peer makes it throw. */
import { DAY_MS } from '#cluster/base/durations.js';
import type {
  Diversion,
  IncomingCall,
  Redirect,
  RegisterContact,
  ReplacedDialog,
} from '../ports/signalling-port.js';

/** Values are truncated to this length; no real number is longer. */
const VALUE_CHARACTERS_MAX = 256;

function clip(text: string): string {
  return text.slice(0, VALUE_CHARACTERS_MAX);
}

/** Returns the user part of a SIP or tel URI or a name-addr; empty if there is none. */
export function userOf(uri: string): string {
  const start = uri.search(/\b(sips?|tel):/i);
  if (start < 0) return '';
  const rest = uri.slice(uri.indexOf(':', start) + 1, start + 1024);
  if (/^tel:/i.test(uri.slice(start))) return clip(/^[^;>?\s]*/.exec(rest)?.[0] ?? '');
  const end = rest.indexOf('@');
  if (end < 0 || /[<>\s]/.test(rest.slice(0, end))) return '';
  // Strip parameters and a password, which are also part of the userinfo (RFC 3261 19.1.1).
  return clip(decode(rest.slice(0, end).split(/[;:]/, 1)[0] ?? ''));
}

/** Returns the host of a SIP URI or a name-addr; empty if there is none. */
export function hostOfUri(uri: string): string {
  return /\bsips?:(?:[^@>]{0,512}@)?(?:\[([^\]]+)\]|([^:;>?\s]+))/i.exec(uri)?.slice(1).find(Boolean) ?? '';
}

/** The Privacy values that withhold the number (RFC 3323 4.2, RFC 3325 9.3). */
const WITHHOLDING = ['id', 'user', 'header'];

/**
 * Returns the caller's number and whether privacy was requested.
 * @param asserted P-Asserted-Identity, which a carrier that trusts us sends for private callers too.
 */
export function callerOf(
  from: string,
  asserted: string | undefined,
  privacy: string | undefined,
): { readonly claimedNumber: string; readonly isPrivate: boolean } {
  const isAnonymous = (uri: string): boolean =>
    /^anonymous$/i.test(userOf(uri)) || /(^|\.)anonymous\.invalid$/i.test(hostOfUri(uri));
  const known = asserted ?? from;
  const asked = clip(privacy ?? '')
    .toLowerCase()
    .split(/[\s;,]+/);
  return {
    claimedNumber: isAnonymous(known) ? '' : userOf(known),
    isPrivate: isAnonymous(from) || asked.some((one) => WITHHOLDING.includes(one)),
  };
}

/** No real call has more diversions or redirect targets than this. */
const ADDRESSES_MAX = 10;

interface Address {
  readonly uri: string;
  /** The header parameters, in lower case. */
  readonly params: string;
}

/** Splits a header with several name-addr values. A display name may contain commas and angle brackets. */
function addressesIn(value: string, countMax = ADDRESSES_MAX): readonly Address[] {
  const plain = value
    .slice(0, 4096)
    .replaceAll(/(;\s*[\w-]+\s*=\s*)"([\w-]*)"|(?<!\\)"(?:[^"\\]|\\.)*"/g, '$1$2');
  return (plain.match(/(?:<[^<>]*>|[^,<])+/g) ?? []).slice(0, countMax).map((one) => {
    const [, uri = '', params = ''] = /<([^>]*)>(.*)/s.exec(one) ?? /([^;]*)(.*)/s.exec(one) ?? [];
    return { uri: uri.trim(), params: params.toLowerCase() };
  });
}

/** Returns the targets in the Contact header of a 3xx response, by descending `q` (RFC 3261 8.1.3.4). */
export function redirectsIn(contact: string): readonly Redirect[] {
  const preferenceOf = ({ params }: Address): number =>
    Number(/;\s*q\s*=\s*([01](?:\.\d*)?)/.exec(params)?.[1] ?? 1);
  return addressesIn(contact)
    .toSorted((a, b) => preferenceOf(b) - preferenceOf(a))
    .map(({ uri }) => {
      const port = Number(/^sips?:(?:[^@]*@)?[^:;?@]+:(\d{1,5})(?:[;?]|$)/i.exec(uri)?.[1]);
      return {
        number: userOf(uri),
        host: hostOfUri(uri),
        port: port > 0 && port < 65_536 ? port : undefined,
      };
    });
}

/**
 * Returns the numbers from which a call was diverted, starting with the one that the caller dialled. Diversion lists the
 * latest first (RFC 5806). History-Info lists the earliest first and ends with the current target (RFC 7044).
 * @param privacy The Privacy header, which can withhold the whole history.
 */
export function diversionsOf(diversion = '', historyInfo = '', privacy = ''): readonly Diversion[] {
  const hidesHistory = /\b(history|header|session)\b/i;
  const diverted = addressesIn(diversion)
    .toReversed()
    .map(({ uri, params }) => ({
      number: userOf(uri),
      isPrivate: /;\s*privacy\s*=\s*(?!off|name|\s)/.test(params),
    }));
  const history = addressesIn(historyInfo)
    .slice(0, -1)
    .map(({ uri }) => ({
      number: userOf(uri),
      isPrivate: /[?&]privacy=(?!none)/i.test(uri) || hidesHistory.test(privacy),
    }));
  const isNumber = ({ number }: Diversion): boolean => /^\+?\d[\d.()-]{1,31}$/.test(number);
  // A carrier may send both headers and request privacy in only one.
  const isPrivate = [...diverted, ...history].some((one) => one.isPrivate);
  const some = diverted.some(isNumber) ? diverted : history;
  return some.filter(isNumber).map(({ number }) => ({ number, isPrivate }));
}

/**
 * Returns the port on which the sender of a request listens (RFC 3261 18.2.2).
 * @param via The Via header, topmost value first.
 */
export function listeningPortOf(via: string): number {
  const [, protocol, port] =
    /^\s*SIP\s*\/\s*2\.0\s*\/\s*(\w+)\s+(?:\[[^\]]*\]|[^\s:;,[]+)\s*(?::\s*(\d{1,5}))?/i.exec(
      via.slice(0, 1024),
    ) ?? [];
  return port === undefined ? (/^tls$/i.test(protocol ?? '') ? 5061 : 5060) : Number(port);
}

/** The display name of a test call (diagnostics/test-dialler.ts). */
const MARKED_NAME = /^"?test call ([\da-f]{32})\b/i;

/**
 * Reads who is calling whom.
 * @param uri The Request-URI.
 */
export function readInviteHeaders(
  uri: string,
  header: (name: string) => string | undefined,
): Pick<
  IncomingCall,
  'listeningPort' | 'dialled' | 'to' | 'claimedNumber' | 'isPrivate' | 'diversions' | 'testMark'
> {
  return {
    listeningPort: listeningPortOf(header('Via') ?? ''),
    dialled: userOf(uri),
    to: userOf(header('To') ?? ''),
    ...callerOf(header('From') ?? '', header('P-Asserted-Identity'), header('Privacy')),
    diversions: diversionsOf(header('Diversion'), header('History-Info'), header('Privacy')),
    testMark: (
      /^"?00([\da-f]{32})\b/i.exec(header('User-to-User') ?? '') ??
      MARKED_NAME.exec(header('From') ?? '') ??
      MARKED_NAME.exec(header('P-Asserted-Identity') ?? '')
    )?.[1]?.toLowerCase(),
  };
}

/** Percent-decodes and removes control characters, because the value is written to headers and logs. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text).replaceAll(/\p{Cc}/gu, '');
  } catch {
    return text;
  }
}

/** Escapes a number or name for the user part of a URI (RFC 3261 25.1). */
export function asUser(text: string): string {
  // A lone surrogate, e.g. from truncation, cannot be encoded.
  return encodeURIComponent(text.replaceAll(/\p{Cs}/gu, '')).replaceAll('%2B', '+');
}

/** Extracts the SDP from a body that may have other parts, such as ISUP or caller location (RFC 5621). */
export function sdpIn(body: string): string {
  if (body === '' || body.startsWith('v=')) return body;
  const lines = body.slice(Math.max(0, body.search(/^v=0\r?$/m))).split(/\r?\n/);
  const end = lines.findIndex((line) => !/^[a-z]=/.test(line));
  return lines
    .slice(0, end < 0 ? lines.length : end)
    .map((line) => `${line}\r\n`)
    .join('');
}

/**
 * Whether a body has no SDP and is not marked as optional (RFC 3261 8.2.3).
 * @param disposition The Content-Disposition header; body parts carry their own.
 */
export function isUnreadable(body: string, disposition = ''): boolean {
  const isOptional = /;\s*handling\s*=\s*"?optional\b/i.test(`${disposition}\r\n${body}`);
  return body.trim() !== '' && sdpIn(body) === '' && !isOptional;
}

/** Returns the authenticated user. The engine has verified the digest before delivering the request. */
export function authenticatedUser(authorization: string | undefined): string | undefined {
  const match = /\busername="((?:[^"\\]|\\.){1,64})"/i.exec((authorization ?? '').slice(0, 4096));
  return match?.[1]?.replaceAll(/\\(.)/g, '$1');
}

interface ParsedContact {
  readonly uri?: unknown;
  readonly params?: unknown;
}

function numberOf(value: unknown): number | undefined {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  return /^\d{1,10}$/.test(text) ? Number(text) : undefined;
}

function readContact(contact: ParsedContact): RegisterContact | undefined {
  const { uri, params } = contact;
  if (typeof uri !== 'string' || uri.length > 1024) return undefined;
  const values = (typeof params === 'object' && params !== null ? params : {}) as Record<string, unknown>;
  const instance = values['+sip.instance'];
  return {
    uri,
    expiresSeconds: numberOf(values['expires']),
    instance: typeof instance === 'string' ? clip(instance.replaceAll(/^"|"$/g, '')) : undefined,
    regId: numberOf(values['reg-id']),
  };
}

/** Converts the Contact header as parsed by drachtio-srf; returns undefined if it is malformed. */
export function readContacts(parsed: unknown): readonly RegisterContact[] | undefined {
  const list: unknown[] = Array.isArray(parsed) ? parsed : [];
  const contacts = list.map((one) =>
    typeof one === 'object' && one !== null ? readContact(one) : undefined,
  );
  return contacts.includes(undefined) ? undefined : (contacts as RegisterContact[]);
}

/**
 * Returns the dialog that a Refer-To header replaces, if any.
 * @param referTo For example `<sip:8002@host?Replaces=call%3Bto-tag%3D1%3Bfrom-tag%3D2>`.
 */
export function replacedBy(referTo: string): ReplacedDialog | undefined {
  const query = /\?([^>]*)/.exec(referTo.slice(0, 4096))?.[1] ?? '';
  const header = query.split('&').find((one) => /^replaces=/i.test(one));
  return header === undefined ? undefined : replacedIn(decode(header.slice('replaces='.length)));
}

/** Parses a Replaces value such as `call;to-tag=1;from-tag=2`. */
export function replacedIn(replaces: string): ReplacedDialog {
  const [sipCallId = '', ...params] = replaces.split(';').map((one) => one.trim());
  const tag = (name: string): string =>
    params.find((one) => one.toLowerCase().startsWith(`${name}=`))?.slice(name.length + 1) ?? '';
  return { sipCallId, toTag: tag('to-tag'), fromTag: tag('from-tag') };
}

/** DTMF digits indexed by event code (RFC 4733 3.2); 16 is hook flash. */
const DTMF_DIGITS = '0123456789*#ABCD';

/** Returns the DTMF digit in an INFO body of type application/dtmf-relay or application/dtmf. */
export function dtmfDigitOfInfo(body: string | undefined): string | undefined {
  const text = (body ?? '').slice(0, 200);
  const signal = (/^\s*signal\s*=\s*(\S{1,2})\s*$/im.exec(text) ?? /^\s*(\S{1,2})\s*$/.exec(text))?.[1];
  if (signal === undefined) return undefined;
  const key = /^\d+$/.test(signal) ? DTMF_DIGITS[Number(signal)] : signal.toUpperCase();
  return key !== undefined && DTMF_DIGITS.includes(key) ? key : undefined;
}

/** Returns the duration in an INFO body of type application/dtmf-relay. */
export function dtmfDurationMsOfInfo(body: string | undefined): number | undefined {
  return numberOf(/^\s*duration\s*=\s*(\d+)/im.exec((body ?? '').slice(0, 200))?.[1]);
}

/** Sanitises a display name by removing quotes and control characters. */
export function displayName(name: string): string {
  return name.replaceAll(/["\\\p{Cc}]/gu, '').slice(0, 64);
}

/** A registrar lists every binding of the account, including those of other devices. */
const BINDINGS_MAX = 100;

/** Identifies a binding regardless of how a registrar spells its URI. */
function bindingOf(uri: string): string {
  const port = /:(\d{1,5})$/.exec(uri.slice(uri.indexOf('@') + 1).split(';', 1)[0] ?? '')?.[1];
  return [userOf(uri), hostOfUri(uri), port ?? '5060'].join(' ');
}

/**
 * Returns the expiry that a carrier has granted (RFC 3261 10.2.4), or 0 if it has kept no binding. An SBC may rewrite or
 * omit our Contact, and its Expires header may disagree. An early refresh is harmless, so the shortest value that could be
 * ours counts, and none that exceeds the request.
 */
export function grantedSeconds(
  response: { has(name: string): boolean; get(name: string): string },
  contact: string,
  asked: number,
): number {
  const valueOf = (name: string): string => (response.has(name) ? response.get(name) : '');
  const secondsOf = (list: readonly Address[]): number[] =>
    list.flatMap(({ params }) => /;\s*expires\s*=\s*(\d{1,10})/.exec(params)?.[1] ?? []).map(Number);
  const contacts = addressesIn(valueOf('Contact'), BINDINGS_MAX);
  const ours = contacts.filter(({ uri }) => bindingOf(uri) === bindingOf(contact));
  const own = secondsOf(ours);
  if (own.length > 0 && Math.max(...own) === 0) return 0;
  const general = /^\d{1,10}$/.exec(valueOf('Expires').trim())?.map(Number) ?? [];
  const stated = [...(ours.length > 0 ? own : secondsOf(contacts)), ...general];
  // Beside a longer expiry, 0 belongs to a binding that has just been removed.
  const live = stated.filter((seconds) => seconds > 0);
  return live.length === 0 && stated.length > 0 ? 0 : Math.min(asked, ...live);
}

/** Counts the bindings in a registrar's Contact header. One with an expiry of 0 has just been removed. */
export function countBindings(contact: string): number {
  return addressesIn(contact, BINDINGS_MAX).filter(({ params }) => !/;\s*expires\s*=\s*0(?!\d)/.test(params))
    .length;
}

/** Converts a Service-Route header into the Route header of later calls (RFC 3608 6.1); empty if it has no SIP URI. */
export function routeIn(serviceRoute: string): string {
  return addressesIn(serviceRoute)
    .flatMap(({ uri }) => (/^sips?:[!-~]+$/i.test(uri) ? `<${uri}>` : []))
    .join(', ');
}

/**
 * Returns the milliseconds elapsed since a time of day; 0 if it is malformed or in the future.
 * @param time UTC, e.g. `14:03:59.123456`.
 */
export function sinceTimeOfDay(time: string, nowWallMs: number): number {
  const [, hours, minutes, seconds] = /^(\d\d):(\d\d):(\d\d(?:\.\d+)?)$/.exec(time) ?? [];
  if (seconds === undefined) return 0;
  const thenMs = (Number(hours) * 60 + Number(minutes)) * 60_000 + Number(seconds) * 1000;
  const passedMs = (((nowWallMs - thenMs) % DAY_MS) + DAY_MS) % DAY_MS;
  // The time can be slightly in the future if the two clocks differ or the clock was set back.
  return passedMs > DAY_MS / 2 ? 0 : passedMs;
}

/** The causes of a party that has hung up. RELEASE_CAUSE 1 is "user ends call" (3GPP TS 24.229 7.2A.18.11). */
const NORMAL_CAUSES: ReadonlySet<string> = new Set(['Q.850 16', 'SIP 200', 'RELEASE_CAUSE 1']);

/** Whether every cause in a BYE's Reason header (RFC 3326) is a normal one. Most phones name none. */
export function isNormalClearing(reason: string): boolean {
  const values = reason
    .replaceAll(/"(?:[^"\\]|\\.)*"/g, '')
    .toUpperCase()
    .split(',');
  return values.every((value) => {
    const [protocol = ''] = value.split(';');
    const cause = /;\s*CAUSE\s*=\s*0*(\d+)/.exec(value)?.[1];
    return cause === undefined || NORMAL_CAUSES.has(`${protocol.trim()} ${cause}`);
  });
}
