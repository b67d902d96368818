/**
 * The little SDP parsing and editing (RFC 8866, RFC 3264) that is not left to rtpengine. Pure and linear in the length
 * of the text. No input from a peer causes an error other than MEDIA_NO_CODEC.
 */
import type { RtpEndpoint } from '../ports/tap-port.js';
import { mediaErrors } from './errors.js';
import {
  codecsOf,
  editAudio,
  findAudio,
  formatOfLine,
  isDynamic,
  isTelephoneEvent,
  keysOf,
  parse,
  rejected,
  suiteOf,
  withCodecs,
  withCrypto,
  write,
  type Description,
  type Section,
} from './sdp-text.js';

/** The codecs that Debian's rtpengine encodes and decodes, starting with those that every trunk supports. */
export const BUILT_IN_CODECS = ['PCMA', 'PCMU', 'G722', 'opus', 'G729', 'GSM', 'G723', 'speex'] as const;
/** Codec preference. Whether rtpengine can encode the last ones depends on the installed FFmpeg libraries. */
const CODECS = [...BUILT_IN_CODECS, 'AMR-WB', 'AMR', 'iLBC'] as const;
const DYNAMIC_TYPES = Array.from({ length: 32 }, (_, index) => String(96 + index));

export type CodecName = (typeof CODECS)[number];

const DIRECTION = /^a=(sendrecv|sendonly|recvonly|inactive)$/;

/**
 * Rewrites every direction to sendrecv. Hold is implemented by blocking media instead, because rtpengine would keep
 * both the earlier hold address and the playback.
 */
export function withSendRecv(sdp: string): string {
  return sdp.replaceAll(/^a=(?:sendonly|recvonly|inactive)(?=\r?$)/gm, 'a=sendrecv');
}

/**
 * Keeps only the given formats. Also drops crypto lines offered with plain RTP (RFC 8643); otherwise rtpengine would
 * start encrypting at the next change and the phone would not.
 */
function keepFormats(section: Section, kept: readonly string[]): Section {
  const { protocol, lines } = section;
  const isOfOther = (line: string): boolean => {
    const format = formatOfLine(line);
    return format !== undefined && !kept.includes(format);
  };
  const isSecure = protocol.includes('SAVP');
  const isUnused = (line: string): boolean => (isSecure ? isNullCipher(line) : line.startsWith('a=crypto:'));
  return { ...section, formats: kept, lines: lines.filter((line) => !isOfOther(line) && !isUnused(line)) };
}

/**
 * Matches a suite that authenticates but does not encrypt (RFC 3711 4.2.4). A phone that offers it gets another of its
 * suites, or none.
 */
function isNullCipher(line: string): boolean {
  return /^a=crypto:\d+ +NULL_/.test(line);
}

/**
 * Reduces an offer to its first audio stream, with one supported codec and the matching telephone-event format.
 * Deterministic, so a party that joins later gets the codec that was agreed.
 * @throws MEDIA_NO_CODEC if the offer has no supported codec.
 */
export function withOneCodec(sdp: string): string {
  const codecs = [...codecsOf(findAudio(parse(sdp)))];
  const [format] = CODECS.flatMap((name) => codecs.find(([, codec]) => nameOf(codec) === name)?.[0] ?? []);
  if (format === undefined) {
    const offered = codecs.flatMap(([, codec]) => (codec === '' ? [] : codec)).join(', ');
    throw mediaErrors.MEDIA_NO_CODEC({ offered: offered === '' ? 'no known codec' : offered });
  }
  return editAudio(sdp, (audio) => keepCodec(audio, format));
}

/**
 * Keeps one codec and its telephone events, which have the codec's clock rate (RFC 4733 2.1). Some phones list only
 * 8000 Hz even with Opus. rtpengine would ignore those events, so they are given the codec's rate.
 */
function keepCodec(audio: Section, format: string): Section {
  const codecs = codecsOf(audio);
  const wanted = (codecs.get(format) ?? '').replace(/^[^/]*/, 'telephone-event');
  const events = [...codecs].filter(([, codec]) => isTelephoneEvent(codec));
  const matching = events.filter(([, codec]) => codec === wanted);
  const kept = (matching.length > 0 ? matching : events.slice(0, 1)).map(([type]) => type);
  const section = keepFormats(audio, [format, ...kept]);
  return matching.length > 0 ? section : withCodecs(section, new Map(kept.map((type) => [type, wanted])));
}

/**
 * Reduces a party's SDP to the codec in use: its first codec that is also in the SDP we sent. That is the one we
 * answered with or, if the party answered with several, its preferred one (RFC 3264 6.1).
 * @param localSdp The SDP last sent to the party, if any.
 * @returns The SDP unchanged if no codec has been agreed.
 */
export function withAgreedCodec(sdp: string, localSdp: string | undefined): string {
  const known = new Set([...codecsOf(findAudio(parse(localSdp ?? ''))).values()].filter(isSpeech));
  const format = [...codecsOf(findAudio(parse(sdp)))].find(([, codec]) => known.has(codec))?.[0];
  if (format === undefined) return sdp;
  return editAudio(withOfferedEvents(sdp, localSdp), (audio) => keepCodec(audio, format));
}

/**
 * Adds our payload types for telephone events to an answer that has others. Such a party receives with its own type and
 * should send with ours (RFC 3264 5.1), but many send with their own.
 * @param localSdp The SDP last sent to the party, if any.
 */
export function withOfferedEvents(sdp: string, localSdp: string | undefined): string {
  const theirs = codecsOf(findAudio(parse(sdp)));
  const accepted = new Set([...theirs.values()].filter(isTelephoneEvent));
  const missing = [...codecsOf(findAudio(parse(localSdp ?? '')))].filter(
    ([format, codec]) => accepted.has(codec) && !theirs.has(format),
  );
  return missing.length === 0 ? sdp : editAudio(sdp, (audio) => withCodecs(audio, new Map(missing)));
}

/**
 * Builds an offer with the agreed codec and the party's own payload type for telephone events.
 * @param localSdp The offer that the party has answered.
 * @returns undefined unless the answer has another type than it was offered.
 */
export function offerOwnEventType(localSdp: string, answer: string): string | undefined {
  if (withOfferedEvents(answer, localSdp) === answer) return undefined;
  const theirs = [...codecsOf(findAudio(parse(answer)))].filter(([, codec]) => isTelephoneEvent(codec));
  const offer = withoutEvents(withAgreedCodec(localSdp, answer));
  return editAudio(offer, (audio) => withCodecs(audio, new Map(theirs)));
}

/** Whether a party has exactly one payload type for telephone events. */
export function hasOneEventType(sdp: string): boolean {
  return eventTypesOf(findAudio(parse(sdp))).length === 1;
}

function eventTypesOf(audio: Section | undefined): readonly string[] {
  return [...codecsOf(audio)].flatMap(([format, codec]) => (isTelephoneEvent(codec) ? format : []));
}

function dynamicCodecsOf(sdp: string): readonly (readonly [string, string])[] {
  return [...codecsOf(findAudio(parse(sdp)))].filter(([format]) => isDynamic(format));
}

/**
 * Whether two parties differ in their dynamic payload types, which include those of telephone events.
 * @param one An SDP that is reduced to one codec, as is `other`.
 */
export function needsConversion(one: string, other: string): boolean {
  return dynamicCodecsOf(one).join() !== dynamicCodecsOf(other).join();
}

/**
 * Adds the answer's payload types to an offer, the dynamic ones as PCMA. rtpengine ignores a type whose number was not
 * offered, but takes its meaning from the answer (docs/developer/media-relay.md, trap X). If only the answer has
 * telephone events, their type is left as the lowest free one, which rtpengine then assigns to them (trap L).
 */
export function withTypesOf(offer: string, answer: string): string {
  const theirs = findAudio(parse(answer));
  return editAudio(offer, (audio) => {
    const [free] = eventTypesOf(audio).length === 0 ? eventTypesOf(theirs) : [];
    const lower = DYNAMIC_TYPES.filter((type) => Number(type) < Number(free));
    const missing = [...new Set([...(theirs?.formats ?? []), ...lower])].filter(
      (format) => format !== free && !audio.formats.includes(format),
    );
    const placeholders = new Map(missing.filter(isDynamic).map((format) => [format, 'PCMA/8000']));
    return withCodecs({ ...audio, formats: [...audio.formats, ...missing] }, placeholders);
  });
}

export function withoutEvents(sdp: string): string {
  return editAudio(sdp, (audio) => {
    const events = eventTypesOf(audio);
    return keepFormats(
      audio,
      audio.formats.filter((format) => !events.includes(format)),
    );
  });
}

/** Prepares a party's SDP for rtpengine, which gets only the audio stream and no hold. */
export function forRelay(sdp: string): string {
  return withSendRecv(editAudio(sdp, (audio) => audio));
}

function nameOf(codec: string): CodecName | undefined {
  return CODECS.find((name) => codec.startsWith(`${name.toLowerCase()}/`));
}

function isSpeech(codec: string): boolean {
  return nameOf(codec) !== undefined;
}

/** Returns the first supported codec in an SDP. */
export function codecOf(sdp: string): CodecName | undefined {
  return nameOf([...codecsOf(findAudio(parse(sdp))).values()].find(isSpeech) ?? '');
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
 * Makes an answer match its offer: one m-line per offered stream, with port 0 for rejected streams (RFC 3264 6),
 * the complementary direction, and the clock rate that the party gave its telephone events.
 */
export function completeAnswer(answer: string, offer: string): string {
  const offered = parse(offer);
  const audio = findAudio(offered);
  const { session, media } = parse(answer);
  const ours = media[0];
  if (ours === undefined || audio === undefined) return answer;
  const direction = answerDirection(offered, audio);
  const own = codecsOf(ours);
  const relabelled = [...codecsOf(audio)].filter(
    ([format, codec]) => isTelephoneEvent(codec) && (own.get(format) ?? codec) !== codec,
  );
  const { lines } = withCodecs(ours, new Map(relabelled));
  const accepted = { ...ours, lines: [...lines.filter((line) => !DIRECTION.test(line)), `a=${direction}`] };
  return write(
    session,
    ...offered.media.map((section) => (section === audio ? accepted : rejected(section))),
  );
}

function answerDirection({ session }: Description, { lines }: Section): string {
  const all = [...session, ...lines];
  const directions = all.filter((line) => DIRECTION.test(line)).pop();
  if (directions === 'a=sendonly') return 'recvonly';
  if (directions === 'a=recvonly') return 'sendonly';
  return directions === 'a=inactive' ? 'inactive' : 'sendrecv';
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
  return completeAnswer(write(own.session, keepFormats(withCrypto(ownAudio, key), formats)), offer);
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
 * of them, or offers telephone events that have not been agreed under that payload type.
 */
function findSameFormats(ours: Section, before: Section, offered: Section): readonly string[] | undefined {
  const [own, now] = [codecsOf(ours), codecsOf(offered)];
  const agreed = [...codecsOf(before)].filter(([format, name]) => own.get(format) === name);
  const spoken = [...codecsOf(before).values()].find(
    (name) => isSpeech(name) && [...own.values()].includes(name),
  );
  const kept = agreed.filter(([, name]) => name === spoken || isTelephoneEvent(name));
  const names = kept.map(([, name]) => name);
  const isOffered = kept.every(([format, name]) => now.get(format) === name);
  const hasNewEvents = [...now.values()].some(isTelephoneEvent) && !names.some(isTelephoneEvent);
  return names.some(isSpeech) && isOffered && !hasNewEvents ? kept.map(([format]) => format) : undefined;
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
