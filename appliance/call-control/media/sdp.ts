/**
 * The little SDP parsing and editing (RFC 8866, RFC 3264) that is not left to rtpengine. Pure and linear in the length
 * of the text. No input from a peer causes an error other than MEDIA_NO_CODEC.
 */
import type { RtpEndpoint } from '../ports/tap-port.js';
import { mediaErrors } from './errors.js';

/** No real phone sends an SDP longer than this. */
const CHARACTERS_MAX = 20_000;
/** Codec preference for a leg without a peer, starting with those that every trunk supports. */
export const CODECS = ['PCMA', 'PCMU', 'G722', 'opus'] as const;
/** Payload types that need no rtpmap (RFC 3551 table 4). */
const STATIC: Readonly<Record<string, string>> = { '0': 'pcmu', '8': 'pcma', '9': 'g722' };
const TELEPHONE_EVENT = 'telephone-event';

interface Section {
  /** The media type, e.g. `audio`. */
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

/** Returns lower-case codec names, keyed by payload type. */
function codecsOf({ formats, lines }: Section): ReadonlyMap<string, string> {
  const named = new Map(formats.map((format) => [format, STATIC[format] ?? '']));
  for (const line of lines) {
    const [, format = '', name = '', rate = ''] = /^a=rtpmap:(\d+) +([\w.-]+)\/(\d+)/.exec(line) ?? [];
    // Telephone events with a different clock rate belong to a different codec (RFC 4733 2.1).
    if (named.has(format))
      named.set(format, `${name}${name === TELEPHONE_EVENT ? `/${rate}` : ''}`.toLowerCase());
  }
  return named;
}

function findFormat(codecs: ReadonlyMap<string, string>, name: string): string | undefined {
  return [...codecs].find(([, codec]) => codec === name)?.[0];
}

const DIRECTION = /^a=(sendrecv|sendonly|recvonly|inactive)$/;

/**
 * Rewrites every direction to sendrecv. Hold is implemented by blocking media instead, because rtpengine would keep
 * both the earlier hold address and the playback.
 */
export function withSendRecv(sdp: string): string {
  return sdp.replaceAll(/^a=(?:sendonly|recvonly|inactive)(?=\r?$)/gm, 'a=sendrecv');
}

/** Turns our last SDP into a sendrecv offer for a party that may have been on hold. */
export function sendRecvOffer(ours: string): string {
  const offer = withSendRecv(ours);
  return offer === ours ? ours : offer.split('\r\n').map(nextVersion).join('\r\n');
}

/**
 * Keeps only the given formats. Also drops crypto lines offered with plain RTP (RFC 8643); otherwise rtpengine would
 * start encrypting at the next change and the phone would not.
 */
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

/**
 * Matches a suite that authenticates but does not encrypt (RFC 3711 4.2.4). A phone that offers it gets another of its
 * suites, or none.
 */
function isNullCipher(line: string): boolean {
  return /^a=crypto:\d+ +NULL_/.test(line);
}

function findAudio(description: Description): Section | undefined {
  return description.media.find(({ kind, port, protocol }) => {
    return kind === 'audio' && port !== '0' && /^(UDP\/TLS\/)?RTP\/S?AVPF?$/.test(protocol);
  });
}

/**
 * Reduces an offer to its first audio stream, with one supported codec and the matching telephone-event format.
 * Deterministic, so a party that joins later gets the codec that was agreed.
 * @throws MEDIA_NO_CODEC if the offer has no supported codec.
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
    throw mediaErrors.MEDIA_NO_CODEC({ offered: offered === '' ? 'no known codec' : offered });
  }
  return keepCodec(description, audio, format);
}

/** Keeps one codec and its matching telephone-event format. */
function keepCodec({ session }: Description, audio: Section, format: string): string {
  const codecs = codecsOf(audio);
  const rate = codecs.get(format) === 'opus' ? '48000' : '8000';
  const keys = findFormat(codecs, `${TELEPHONE_EVENT}/${rate}`);
  const kept = keys === undefined ? [format] : [format, keys];
  return `${[...session, keepFormats(audio, kept)].join('\r\n')}\r\n`;
}

/**
 * Reduces a party's SDP to the codec in use: its first codec that is also in the SDP we sent. That is the one we
 * answered with or, if the party answered with several, its preferred one (RFC 3264 6.1).
 * @param localSdp The SDP last sent to the party, if any.
 * @returns The SDP unchanged if no codec has been agreed.
 */
export function withAgreedCodec(sdp: string, localSdp: string | undefined): string {
  const [description, ours] = [parse(sdp), findAudio(parse(localSdp ?? ''))];
  const audio = findAudio(description);
  if (audio === undefined || ours === undefined) return sdp;
  const known = new Set([...codecsOf(ours).values()].filter(isSpeech));
  const format = [...codecsOf(audio)].find(([, name]) => known.has(name))?.[0];
  return format === undefined ? sdp : keepCodec(description, audio, format);
}

function isSpeech(name: string): boolean {
  return CODECS.some((codec) => codec.toLowerCase() === name);
}

/** Returns the first supported codec in an SDP. */
export function codecOf(sdp: string): (typeof CODECS)[number] | undefined {
  const audio = findAudio(parse(sdp));
  const name = audio === undefined ? undefined : [...codecsOf(audio).values()].find(isSpeech);
  return CODECS.find((codec) => codec.toLowerCase() === name);
}

/**
 * Builds the placeholder peer's answer, with one codec and the local discard port (RFC 863). With 0.0.0.0, rtpengine
 * would signal hold to the party (measured).
 */
export function placeholderAnswer(offer: string): string {
  const audio = findAudio(parse(offer));
  const maps = audio?.lines.filter((line) => /^a=(rtpmap|fmtp):/.test(line)) ?? [];
  return placeholderSdp(audio?.formats ?? ['0'], maps);
}

/** Builds the answer of a party that only receives, at `endpoint`, and accepts every offered format. */
export function receiverAnswer(offer: string, { address, port }: RtpEndpoint): string {
  return placeholderAnswer(offer)
    .replaceAll('127.0.0.1', address)
    .replace('m=audio 9 ', `m=audio ${String(port)} `)
    .replace('a=sendrecv', 'a=recvonly');
}

/** Returns the audio address and port of an SDP that rtpengine has written. */
export function endpointOf(sdp: string): RtpEndpoint {
  const [, port = '0', , , address = ''] = findAudioWithEndpoint(sdp)?.endpoint.split(' ') ?? [];
  return { address, port: Number(port) };
}

/** Replaces the audio port with the discard port (RFC 863). */
export function withDiscardPort(sdp: string): string {
  return sdp.replace(/(?<=^m=audio )[1-9]\d*/m, '9');
}

/** The placeholder peer's offer, for a party that is called before it has a real peer. */
export const PLACEHOLDER_OFFER = placeholderSdp(
  ['8', '101'],
  ['a=rtpmap:8 PCMA/8000', 'a=rtpmap:101 telephone-event/8000'],
);

/**
 * Builds an offer that bypasses rtpengine. Media sent to it is discarded until the party gets a new offer.
 * @param address A local address.
 */
export function placeholderOfferAt(address: string): string {
  return PLACEHOLDER_OFFER.replaceAll('127.0.0.1', address);
}

function placeholderSdp(formats: readonly string[], maps: readonly string[]): string {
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

/** Whether an offer puts the call on hold (RFC 3264 8.4; `0.0.0.0` is the legacy form). */
export function isHold(sdp: string): boolean {
  const { session, media } = parse(sdp);
  const audio = media.find(({ kind }) => kind === 'audio');
  const lines = [...session, ...(audio?.lines ?? [])];
  // A media-level attribute overrides the session-level one.
  const direction = lines.filter((line) => DIRECTION.test(line)).pop();
  const isNowhere = lines.some((line) => line.startsWith('c=IN IP4 0.0.0.0'));
  return isNowhere || direction === 'a=sendonly' || direction === 'a=inactive';
}

/**
 * Makes an answer match its offer: one m-line per offered stream, with port 0 for rejected streams (RFC 3264 6), and
 * the complementary direction.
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
  const directions = all.filter((line) => DIRECTION.test(line)).pop();
  if (directions === 'a=sendonly') return 'recvonly';
  if (directions === 'a=recvonly') return 'sendonly';
  return directions === 'a=inactive' ? 'inactive' : 'sendrecv';
}

/** Returns suite and key, e.g. `AES_CM_128_HMAC_SHA1_80 inline:...`, keyed by crypto tag (RFC 4568 4). */
function keysOf({ lines }: Section): ReadonlyMap<string, string> {
  const keys = lines.flatMap((line) => {
    const [, tag = '', key = ''] = /^a=crypto:(\d+) +(\S+ +\S+)/.exec(line) ?? [];
    return tag === '' ? [] : [[tag, key] as const];
  });
  return new Map(keys);
}

/**
 * Whether a party was given the other party's own SRTP key. rtpengine then forwards the encrypted packets unchanged and
 * keeps no counters.
 * @param localSdp The SDP last sent to the party.
 * @param other The other party's offer or answer.
 */
export function isSrtpPassthrough(localSdp: string, other: string): boolean {
  const own = new Set(bareKeysOf(other));
  return bareKeysOf(localSdp).some((key) => own.has(key));
}

/** Returns the keys without lifetime and padding, which each side formats differently. */
function bareKeysOf(sdp: string): readonly string[] {
  const audio = findAudio(parse(sdp));
  const keys = audio === undefined ? [] : [...keysOf(audio).values()];
  return keys.map((key) => key.replace(/\|.*$/, '').replace(/=+$/, ''));
}

/**
 * Whether a party that received `localSdp` can still decrypt media described by `now`. Only the suite in use is compared.
 * @param theirs The party's own last SDP, which also contains that suite.
 */
export function isSameKey(theirs: string, localSdp: string, now: string): boolean {
  const [before, after] = [bareKeysOf(localSdp), bareKeysOf(now)];
  const used = bareKeysOf(theirs)
    .map(suiteOf)
    .find((suite) => before.some((key) => suiteOf(key) === suite));
  const find = (keys: readonly string[]): string | undefined => keys.find((key) => suiteOf(key) === used);
  return used === undefined || find(before) === find(after);
}

function suiteOf(key: string): string {
  return key.split(' ', 1)[0] ?? '';
}

/**
 * Returns our current key as a crypto line with the new offer's tag; undefined if the offer no longer has the party's
 * current key.
 */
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
 * Answers an offer that changes only the direction, as phones send for hold and resume. rtpengine is not involved, so
 * transcoding is unaffected.
 * @param ours The SDP last sent to the party.
 * @param before The party's previous offer or answer.
 * @returns undefined if anything else has changed.
 */
export function answerSameMedia(ours: string, before: string, offer: string): string | undefined {
  const own = parse(ours);
  const [ownAudio, past, audio] = [
    findAudio(own),
    findAudioWithEndpoint(before),
    findAudioWithEndpoint(offer),
  ];
  if (ownAudio === undefined || past === undefined || past.endpoint !== audio?.endpoint) return undefined;
  const formats = findSameFormats(ownAudio, past, audio);
  const key = audio.protocol.includes('SAVP') ? findSameKey(ownAudio, past, audio) : '';
  if (formats === undefined || key === undefined) return undefined;
  const lines = ownAudio.lines.filter((line) => !line.startsWith('a=crypto:'));
  const section = keepFormats({ ...ownAudio, lines: key === '' ? lines : [...lines, key] }, formats);
  return completeAnswer([...own.session.map(nextVersion), section].join('\r\n'), offer);
}

/** Returns the address and port at which an SDP's author receives audio; undefined if it has no audio stream. */
export function findEndpoint(sdp: string): { readonly address: string; readonly port: number } | undefined {
  const description = parse(sdp);
  const audio = findAudio(description);
  if (audio === undefined) return undefined;
  const connection = [...description.session, ...audio.lines].findLast((line) => line.startsWith('c='));
  return { address: connection?.trim().split(/ +/)[2] ?? '', port: Number(audio.port) };
}

/** Returns the audio section with its protocol, port and connection address. */
function findAudioWithEndpoint(sdp: string): (Section & { readonly endpoint: string }) | undefined {
  const description = parse(sdp);
  const audio = findAudio(description);
  if (audio === undefined) return undefined;
  const connection = [...description.session, ...audio.lines].findLast((line) => line.startsWith('c='));
  return { ...audio, endpoint: `${audio.protocol} ${audio.port} ${connection ?? ''}` };
}

/**
 * Returns the payload types of the current codec and its telephone events; undefined if the party no longer offers all
 * of them.
 */
function findSameFormats(ours: Section, before: Section, offered: Section): readonly string[] | undefined {
  const [own, now] = [codecsOf(ours), codecsOf(offered)];
  const agreed = [...codecsOf(before)].filter(([format, name]) => own.get(format) === name);
  const spoken = agreed.find(([, name]) => !name.startsWith(TELEPHONE_EVENT))?.[1];
  const kept = agreed.filter(([, name]) => name === spoken || name.startsWith(TELEPHONE_EVENT));
  const isOffered = kept.every(([format, name]) => now.get(format) === name);
  return spoken !== undefined && isOffered ? kept.map(([format]) => format) : undefined;
}

/** Increments the version in an `o=` line, as required for a changed SDP (RFC 3264 8). */
function nextVersion(line: string): string {
  const [, head = '', version = '', rest = ''] = /^(o=\S+ \S+ )(\d{1,15})( .*)$/.exec(line) ?? [];
  return head === '' ? line : `${head}${String(Number(version) + 1)}${rest}`;
}

/** Whether two local SDPs have different audio ports. */
export function isAtOtherPort(one: string, other: string): boolean {
  const [port, otherPort] = [one, other].map((sdp) => /^m=audio ([1-9]\d*)/m.exec(sdp)?.[1]);
  return port !== undefined && otherPort !== undefined && port !== otherPort;
}

/** Returns the RTP profile that a party's SDP uses. */
export function profileOf(sdp: string): 'rtp' | 'srtp' {
  return findAudio(parse(sdp))?.protocol.includes('SAVP') === true ? 'srtp' : 'rtp';
}
