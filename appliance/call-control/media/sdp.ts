/**
 * What is read and changed of session descriptions (RFC 8866, RFC 3264); the rest is the relay's. Pure, linear in the
 * length of the text, and nothing a peer writes makes it throw anything but MEDIA_NO_CODEC.
 */
import { mediaErrors } from './errors.js';

/** More is no offer of a telephone. */
const CHARACTERS_MAX = 20_000;
/** In the order in which we choose for a party that is alone: what every trunk speaks first. */
export const CODECS = ['PCMA', 'PCMU', 'G722', 'opus'] as const;
/** Payload types that need no rtpmap (RFC 3551 table 4). */
const STATIC: Readonly<Record<string, string>> = { '0': 'pcmu', '8': 'pcma', '9': 'g722' };
const KEYS = 'telephone-event';

interface Section {
  /** `audio` */
  readonly kind: string;
  readonly port: string;
  readonly protocol: string;
  readonly formats: readonly string[];
  readonly lines: readonly string[];
}

interface Description {
  readonly session: readonly string[];
  readonly media: readonly Section[];
}

function readMedia(lines: readonly string[]): Section {
  const [kind = '', port = '0', protocol = '', ...formats] = (lines[0] ?? '').slice(2).trim().split(/ +/);
  return { kind, port, protocol, formats, lines: lines.slice(1) };
}

function parse(sdp: string): Description {
  const lines = sdp
    .slice(0, CHARACTERS_MAX)
    .split(/\r?\n/)
    .filter((line) => line !== '');
  const starts = lines.flatMap((line, index) => (line.startsWith('m=') ? [index] : []));
  const media = starts.map((start, index) => readMedia(lines.slice(start, starts[index + 1])));
  return { session: lines.slice(0, starts[0] ?? lines.length), media };
}

/** Lower-case names by payload type. */
function codecsOf({ formats, lines }: Section): ReadonlyMap<string, string> {
  const named = new Map(formats.map((format) => [format, STATIC[format] ?? '']));
  for (const line of lines) {
    const [, format = '', name = '', rate = ''] = /^a=rtpmap:(\d+) +([\w.-]+)\/(\d+)/.exec(line) ?? [];
    // Telephone events of another clock belong to another codec (RFC 4733 2.1).
    if (named.has(format)) named.set(format, `${name}${name === KEYS ? `/${rate}` : ''}`.toLowerCase());
  }
  return named;
}

function findFormat(codecs: ReadonlyMap<string, string>, name: string): string | undefined {
  return [...codecs].find(([, codec]) => codec === name)?.[0];
}

const DIRECTION = /^a=(sendrecv|sendonly|recvonly|inactive)$/;

/**
 * For the relay everybody talks: who holds, and whom he holds, it is told by blocking them. It would forget neither where one
 * was held before, nor what is played to him.
 */
export function asTalk(sdp: string): string {
  return sdp.replaceAll(/^a=(?:sendonly|recvonly|inactive)(?=\r?$)/gm, 'a=sendrecv');
}

/** Our last description as an offer to somebody who may have held. */
export function offerToTalk(ours: string): string {
  const offer = asTalk(ours);
  return offer === ours ? ours : offer.split('\r\n').map(nextVersion).join('\r\n');
}

/** Without keys that are offered beside plain RTP (RFC 8643): the relay would encrypt at the next change, and the phone not. */
function keepFormats(section: Section, kept: readonly string[]): string {
  const { kind, port, protocol, lines } = section;
  const isOfOther = (line: string): boolean => {
    const format = /^a=(?:rtpmap|fmtp|rtcp-fb):(\d+) /.exec(line)?.[1];
    return format !== undefined && !kept.includes(format);
  };
  const isSecure = protocol.includes('SAVP');
  const isUnused = (line: string): boolean => (isSecure ? isNullCipher(line) : line.startsWith('a=crypto:'));
  const rest = lines.filter((line) => !isOfOther(line) && !isUnused(line));
  return [`m=${kind} ${port} ${protocol} ${kept.join(' ')}`, ...rest].join('\r\n');
}

/** A key for each packet, and no encryption (RFC 3711 4.2.4): a phone that offers it gets another of its suites, or none. */
function isNullCipher(line: string): boolean {
  return /^a=crypto:\d+ +NULL_/.test(line);
}

function findAudio(description: Description): Section | undefined {
  return description.media.find(({ kind, port, protocol }) => {
    return kind === 'audio' && port !== '0' && /^(UDP\/TLS\/)?RTP\/S?AVPF?$/.test(protocol);
  });
}

/**
 * The offer as we accept it: its first audio stream with one codec of ours and the keys that go with it. The same
 * offer gives the same every time, so that whoever joins later finds the codec that was agreed on.
 * @throws MEDIA_NO_CODEC
 */
export function withOneCodec(sdp: string): string {
  const description = parse(sdp);
  const audio = findAudio(description);
  const codecs = audio === undefined ? new Map<string, string>() : codecsOf(audio);
  const format = CODECS.map((codec) => findFormat(codecs, codec.toLowerCase())).find(
    (one) => one !== undefined,
  );
  if (audio === undefined || format === undefined) {
    const offered = [...codecs.values()].filter((name) => name !== '').join(', ');
    throw mediaErrors.MEDIA_NO_CODEC({ offered: offered === '' ? 'nothing that we know' : offered });
  }
  return keepCodec(description, audio, format);
}

/** With the telephone events that go with it. */
function keepCodec({ session }: Description, audio: Section, format: string): string {
  const codecs = codecsOf(audio);
  const rate = codecs.get(format) === 'opus' ? '48000' : '8000';
  const keys = findFormat(codecs, `${KEYS}/${rate}`);
  const kept = keys === undefined ? [format] : [format, keys];
  return `${[...session, keepFormats(audio, kept)].join('\r\n')}\r\n`;
}

/**
 * What a party speaks: the first codec in its description that we have told it, too. That is the one that we have answered
 * with, or of several that it has answered the one that it prefers (RFC 3264 6.1).
 * @param told what it was offered or answered last; undefined: nothing yet
 * @returns as it is when nothing was agreed on
 */
export function withAgreedCodec(sdp: string, told: string | undefined): string {
  const [description, ours] = [parse(sdp), findAudio(parse(told ?? ''))];
  const audio = findAudio(description);
  if (audio === undefined || ours === undefined) return sdp;
  const known = new Set([...codecsOf(ours).values()].filter(isSpeech));
  const format = [...codecsOf(audio)].find(([, name]) => known.has(name))?.[0];
  return format === undefined ? sdp : keepCodec(description, audio, format);
}

function isSpeech(name: string): boolean {
  return CODECS.some((codec) => codec.toLowerCase() === name);
}

/** The first of ours in a description. */
export function codecOf(sdp: string): (typeof CODECS)[number] | undefined {
  const audio = findAudio(parse(sdp));
  const name = audio === undefined ? undefined : [...codecsOf(audio).values()].find(isSpeech);
  return CODECS.find((codec) => codec.toLowerCase() === name);
}

/**
 * An answer for a party that nobody is behind: of one codec, to the discard port of this machine (RFC 863). With
 * 0.0.0.0 the relay would tell the party that it is on hold (measured).
 */
export function answerOfNobody(offer: string): string {
  const audio = findAudio(parse(offer));
  const maps = audio?.lines.filter((line) => /^a=(rtpmap|fmtp):/.test(line)) ?? [];
  return descriptionOfNobody(audio?.formats ?? ['0'], maps);
}

/** As if the party listened at the port of RFC 863, where whatever comes is thrown away. */
export function fromDiscardPort(sdp: string): string {
  return sdp.replace(/(?<=^m=audio )[1-9]\d*/m, '9');
}

/** The same as an offer, for a party that is called before anybody is behind it. */
export const OFFER_OF_NOBODY = descriptionOfNobody(
  ['8', '101'],
  ['a=rtpmap:8 PCMA/8000', 'a=rtpmap:101 telephone-event/8000'],
);

/** An offer without the relay: what is sent there is lost until the party is told of somebody else. @param address of ours */
export function offerOfNobodyAt(address: string): string {
  return OFFER_OF_NOBODY.replaceAll('127.0.0.1', address);
}

function descriptionOfNobody(formats: readonly string[], maps: readonly string[]): string {
  return [
    'v=0',
    'o=- 1 1 IN IP4 127.0.0.1',
    's=-',
    'c=IN IP4 127.0.0.1',
    't=0 0',
    `m=audio 9 RTP/AVP ${formats.join(' ')}`,
    ...maps,
    'a=sendrecv',
    '',
  ].join('\r\n');
}

/** Of an offer: the party is not to hear the other (RFC 3264 8.4; `0.0.0.0` is the old way). */
export function isHold(sdp: string): boolean {
  const { session, media } = parse(sdp);
  const audio = media.find(({ kind }) => kind === 'audio');
  const lines = [...session, ...(audio?.lines ?? [])];
  // What the stream says goes before what the session says.
  const direction = lines.filter((line) => DIRECTION.test(line)).pop();
  const isNowhere = lines.some((line) => line.startsWith('c=IN IP4 0.0.0.0'));
  return isNowhere || direction === 'a=sendonly' || direction === 'a=inactive';
}

/**
 * The answer as it has to look for who offered: a line for each of its streams, those we do not take with port 0
 * (RFC 3264 6), and the direction that fits.
 */
export function completeAnswer(answer: string, offer: string): string {
  const offered = parse(offer);
  const audio = findAudio(offered);
  const { session, media } = parse(answer);
  const ours = media[0];
  if (ours === undefined || audio === undefined) return answer;
  const direction = answerDirection(offered, audio);
  const lines = ours.lines.filter((line) => !DIRECTION.test(line));
  const head = `m=${ours.kind} ${ours.port} ${ours.protocol} ${ours.formats.join(' ')}`;
  const accepted = [head, ...lines, `a=${direction}`].join('\r\n');
  const sections = offered.media.map((section) =>
    section === audio ? accepted : `m=${section.kind} 0 ${section.protocol} ${section.formats.join(' ')}`,
  );
  return `${[...session, ...sections].join('\r\n')}\r\n`;
}

function answerDirection({ session }: Description, { lines }: Section): string {
  const all = [...session, ...lines];
  const said = all.filter((line) => DIRECTION.test(line)).pop();
  if (said === 'a=sendonly') return 'recvonly';
  if (said === 'a=recvonly') return 'sendonly';
  return said === 'a=inactive' ? 'inactive' : 'sendrecv';
}

/** Suite and key, as `AES_CM_128_HMAC_SHA1_80 inline:...`, by tag (RFC 4568 4). */
function keysOf({ lines }: Section): ReadonlyMap<string, string> {
  const keys = lines.flatMap((line) => {
    const [, tag = '', key = ''] = /^a=crypto:(\d+) +(\S+ +\S+)/.exec(line) ?? [];
    return tag === '' ? [] : [[tag, key] as const];
  });
  return new Map(keys);
}

/**
 * Whether a party was told the other's own key: the relay then passes on what is encrypted, and counts nothing.
 * @param told what it was offered or answered last @param other what the other party has offered or answered
 */
export function isSealedThrough(told: string, other: string): boolean {
  const own = new Set(bareKeysOf(other));
  return bareKeysOf(told).some((key) => own.has(key));
}

/** Without lifetime and padding, which each side writes as it likes. */
function bareKeysOf(sdp: string): readonly string[] {
  const audio = findAudio(parse(sdp));
  const keys = audio === undefined ? [] : [...keysOf(audio).values()];
  return keys.map((key) => key.replace(/\|.*$/, '').replace(/=+$/, ''));
}

/**
 * Whether a party that knows `told` would decrypt what follows from `now` all the same: of all suites that both name only the one
 * in use counts.
 * @param theirs its own last description, which has that suite, too
 */
export function isSameKey(theirs: string, told: string, now: string): boolean {
  const [before, after] = [bareKeysOf(told), bareKeysOf(now)];
  const used = bareKeysOf(theirs)
    .map(suiteOf)
    .find((suite) => before.some((key) => suiteOf(key) === suite));
  const find = (keys: readonly string[]): string | undefined => keys.find((key) => suiteOf(key) === used);
  return used === undefined || find(before) === find(after);
}

function suiteOf(key: string): string {
  return key.split(' ', 1)[0] ?? '';
}

/** The key that we send with, under the tag of the new offer; undefined when the party's own key is not there any more. */
function findSameKey(ours: Section, before: Section, offered: Section): string | undefined {
  for (const theirs of keysOf(before).values()) {
    const own = [...keysOf(ours).values()].find((key) => suiteOf(key) === suiteOf(theirs));
    if (own === undefined) continue;
    const tag = [...keysOf(offered)].find(([, key]) => key === theirs)?.[0];
    return tag === undefined ? undefined : `a=crypto:${tag} ${own}`;
  }
  return undefined;
}

/**
 * The answer to an offer in which a party changes nothing but the direction, as phones do when they hold and take back: the
 * relay need not hear of it, and a codec that it translates stays as it is.
 * @param ours what we have offered or answered the party last
 * @param before what the party has offered or answered last
 * @returns undefined: something else is different
 */
export function answerSameMedia(ours: string, before: string, offer: string): string | undefined {
  const own = parse(ours);
  const [ownAudio, past, audio] = [findAudio(own), findPlacedAudio(before), findPlacedAudio(offer)];
  if (ownAudio === undefined || past === undefined || past.place !== audio?.place) return undefined;
  const formats = findSameFormats(ownAudio, past, audio);
  const key = audio.protocol.includes('SAVP') ? findSameKey(ownAudio, past, audio) : '';
  if (formats === undefined || key === undefined) return undefined;
  const lines = ownAudio.lines.filter((line) => !line.startsWith('a=crypto:'));
  const section = keepFormats({ ...ownAudio, lines: key === '' ? lines : [...lines, key] }, formats);
  return completeAnswer([...own.session.map(nextVersion), section].join('\r\n'), offer);
}

/** With where it is to be sent, and how. */
function findPlacedAudio(sdp: string): (Section & { readonly place: string }) | undefined {
  const description = parse(sdp);
  const audio = findAudio(description);
  if (audio === undefined) return undefined;
  const connection = [...description.session, ...audio.lines].findLast((line) => line.startsWith('c='));
  return { ...audio, place: `${audio.protocol} ${audio.port} ${connection ?? ''}` };
}

/** The codec that is spoken now, and its keys; undefined when the party no longer offers all of it. */
function findSameFormats(ours: Section, before: Section, offered: Section): readonly string[] | undefined {
  const [own, now] = [codecsOf(ours), codecsOf(offered)];
  const agreed = [...codecsOf(before)].filter(([format, name]) => own.get(format) === name);
  const spoken = agreed.find(([, name]) => !name.startsWith(KEYS))?.[1];
  const kept = agreed.filter(([, name]) => name === spoken || name.startsWith(KEYS));
  const isOffered = kept.every(([format, name]) => now.get(format) === name);
  return spoken !== undefined && isOffered ? kept.map(([format]) => format) : undefined;
}

/** RFC 3264 8: a description that has changed has the next version. */
function nextVersion(line: string): string {
  const [, head = '', version = '', rest = ''] = /^(o=\S+ \S+ )(\d{1,15})( .*)$/.exec(line) ?? [];
  return head === '' ? line : `${head}${String(Number(version) + 1)}${rest}`;
}

/** Whether two descriptions of ours tell a party to send its sound to different ports. */
export function isAtOtherPort(one: string, other: string): boolean {
  const [port, otherPort] = [one, other].map((sdp) => /^m=audio ([1-9]\d*)/m.exec(sdp)?.[1]);
  return port !== undefined && otherPort !== undefined && port !== otherPort;
}

/** Whether a party wants its RTP encrypted. */
export function profileOf(sdp: string): 'rtp' | 'srtp' {
  return findAudio(parse(sdp))?.protocol.includes('SAVP') === true ? 'srtp' : 'rtp';
}
