/** What call control needs of a request, read from its headers. Pure; nothing a peer writes makes it throw. */
import type { RegisterContact, ReplacedDialog } from '../ports/signalling-port.js';

/** Longer user parts are no numbers; the rest of a header is nobody's business. */
const VALUE_CHARACTERS_MAX = 256;

function clip(text: string): string {
  return text.slice(0, VALUE_CHARACTERS_MAX);
}

/** User part of a SIP or tel URI, also of a name-addr; empty when there is none. */
export function userOf(uri: string): string {
  const start = uri.search(/\b(sips?|tel):/i);
  if (start < 0) return '';
  const rest = uri.slice(uri.indexOf(':', start) + 1, start + 1024);
  if (/^tel:/i.test(uri.slice(start))) return clip(/^[^;>?\s]*/.exec(rest)?.[0] ?? '');
  const end = rest.indexOf('@');
  if (end < 0 || /[<>\s]/.test(rest.slice(0, end))) return '';
  // user;params and user:password are of the user part (RFC 3261 19.1.1).
  return clip(decode(rest.slice(0, end).split(/[;:]/, 1)[0] ?? ''));
}

/** Host of a SIP URI, also of a name-addr; empty when there is none. */
export function hostOfUri(uri: string): string {
  return /\bsips?:(?:[^@>]*@)?(?:\[([^\]]+)\]|([^:;>?\s]+))/i.exec(uri)?.slice(1).find(Boolean) ?? '';
}

/** Values of Privacy by which a number is withheld (RFC 3323 4.2, RFC 3325 9.3); others are about other things. */
const WITHHOLDING = ['id', 'user', 'header'];

/**
 * Who calls, and whether he wants nobody to see it.
 * @param asserted P-Asserted-Identity, which a carrier sends of private callers as well where it trusts us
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

/** Where whoever has sent a request listens (RFC 3261 18.2.2). @param via its topmost value first */
export function listeningPortOf(via: string): number {
  const [, protocol, port] =
    /^\s*SIP\s*\/\s*2\.0\s*\/\s*(\w+)\s+(?:\[[^\]]*\]|[^\s:;,[]+)\s*(?::\s*(\d{1,5}))?/i.exec(
      via.slice(0, 1024),
    ) ?? [];
  return port === undefined ? (/^tls$/i.test(protocol ?? '') ? 5061 : 5060) : Number(port);
}

/** Nothing that could end a line or a name: what is read here is written into headers and logs again. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text).replaceAll(/\p{Cc}/gu, '');
  } catch {
    return text;
  }
}

/** A number or a name as the user part of a URI (RFC 3261 25.1). */
export function asUser(text: string): string {
  // Half of a pair of surrogates, such as one that was cut off, cannot be encoded.
  return encodeURIComponent(text.replaceAll(/\p{Cs}/gu, '')).replaceAll('%2B', '+');
}

/** What is said of media in a body that may have other parts: ISUP, where the caller is (RFC 5621). */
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
 * Whether a body says nothing of media and has to be understood all the same (RFC 3261 8.2.3).
 * @param disposition Content-Disposition; parts have their own
 */
export function isUnreadable(body: string, disposition = ''): boolean {
  const isOptional = /;\s*handling\s*=\s*"?optional\b/i.test(`${disposition}\r\n${body}`);
  return body.trim() !== '' && sdpIn(body) === '' && !isOptional;
}

/** Who was let in: the engine has checked the response to its challenge before anybody sees the request. */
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

/** @param parsed what drachtio-srf made of the Contact header @returns undefined when it cannot be read */
export function readContacts(parsed: unknown): readonly RegisterContact[] | undefined {
  const list: unknown[] = Array.isArray(parsed) ? parsed : [];
  const contacts = list.map((one) =>
    typeof one === 'object' && one !== null ? readContact(one) : undefined,
  );
  return contacts.includes(undefined) ? undefined : (contacts as RegisterContact[]);
}

/** @param referTo value of Refer-To: `<sip:8002@host?Replaces=call%3Bto-tag%3D1%3Bfrom-tag%3D2>` @returns undefined for none */
export function replacedBy(referTo: string): ReplacedDialog | undefined {
  const query = /\?([^>]*)/.exec(referTo.slice(0, 4096))?.[1] ?? '';
  const header = query.split('&').find((one) => /^replaces=/i.test(one));
  return header === undefined ? undefined : replacedIn(decode(header.slice('replaces='.length)));
}

/** @param replaces value of the header: `call;to-tag=1;from-tag=2` */
export function replacedIn(replaces: string): ReplacedDialog {
  const [sipCallId = '', ...params] = replaces.split(';').map((one) => one.trim());
  const tag = (name: string): string =>
    params.find((one) => one.toLowerCase().startsWith(`${name}=`))?.slice(name.length + 1) ?? '';
  return { sipCallId, toTag: tag('to-tag'), fromTag: tag('from-tag') };
}

/** By their numbers as events (RFC 4733 3.2); 16 is a flash of the hook. */
const KEYS = '0123456789*#ABCD';

/** Of an INFO with application/dtmf-relay or application/dtmf. */
export function keyOfInfo(body: string | undefined): string | undefined {
  const text = (body ?? '').slice(0, 200);
  const signal = (/^\s*signal\s*=\s*(\S{1,2})\s*$/im.exec(text) ?? /^\s*(\S{1,2})\s*$/.exec(text))?.[1];
  if (signal === undefined) return undefined;
  const key = /^\d+$/.test(signal) ? KEYS[Number(signal)] : signal.toUpperCase();
  return key !== undefined && KEYS.includes(key) ? key : undefined;
}

/** For a display: no quotes, no control characters. */
export function displayName(name: string): string {
  return name.replaceAll(/["\\\p{Cc}]/gu, '').slice(0, 64);
}

/**
 * For how long a carrier has registered us: what it says of our Contact, else its Expires, else what we asked for (RFC 3261
 * 10.2.4).
 */
export function grantedSeconds(
  response: { has(name: string): boolean; get(name: string): string },
  contact: string,
  asked: number,
): number {
  const contacts = response.has('Contact') ? response.get('Contact') : '';
  const ours = contacts.split(',').find((one) => one.includes(contact));
  const said = /;\s*expires\s*=\s*"?(\d{1,10})/i.exec(ours ?? '')?.[1];
  const general = response.has('Expires') ? response.get('Expires').trim() : '';
  const granted = said ?? (/^\d{1,10}$/.test(general) ? general : undefined);
  return granted === undefined ? asked : Number(granted);
}

const DAY_MS = 86_400_000;

/** @param time UTC, `14:03:59.123456` @returns ms since then; 0 for what is no time or still to come */
export function sinceTimeOfDay(time: string, nowWallMs: number): number {
  const [, hours, minutes, seconds] = /^(\d\d):(\d\d):(\d\d(?:\.\d+)?)$/.exec(time) ?? [];
  if (seconds === undefined) return 0;
  const thenMs = (Number(hours) * 60 + Number(minutes)) * 60_000 + Number(seconds) * 1000;
  const passedMs = (((nowWallMs - thenMs) % DAY_MS) + DAY_MS) % DAY_MS;
  // Two clocks may differ by a moment, and the clock may have been put back.
  return passedMs > DAY_MS / 2 ? 0 : passedMs;
}
