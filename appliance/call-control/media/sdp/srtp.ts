/** Reads and compares the SRTP keys in crypto lines (SDES, RFC 4568). */
import { audioOf, editAudio, type Stream } from './description.js';

interface Key {
  /** The number by which an answer refers to the offer's line. */
  readonly tag: string;
  /** Such as `AES_CM_128_HMAC_SHA1_80`. */
  readonly suite: string;
  /** The suite and the key, such as `AES_CM_128_HMAC_SHA1_80 inline:...`. */
  readonly text: string;
}

const isCryptoLine = (line: string): boolean => line.startsWith('a=crypto:');
/** These suites authenticate but do not encrypt (RFC 3711 4.2.4). */
const isNullCipher = (line: string): boolean => /^a=crypto:\d+ +NULL_/.test(line);

function toKey(tag: string, text: string): Key {
  return { tag, suite: text.split(' ', 1)[0] ?? '', text };
}

function keysOf({ lines }: Stream): readonly Key[] {
  const byTag = new Map<string, Key>();
  for (const line of lines) {
    const [, tag, text = ''] = /^a=crypto:(\d+) +(\S+ +\S+)/.exec(line) ?? [];
    if (tag !== undefined) byTag.set(tag, toKey(tag, text));
  }
  return [...byTag.values()];
}

/** Returns the keys without lifetime and padding, which each side formats differently. */
function bareKeysOf(sdp: string): readonly Key[] {
  return keysOf(audioOf(sdp)).map(({ tag, text }) =>
    toKey(tag, text.replace(/\|.*$/, '').replace(/=+$/, '')),
  );
}

/** Returns the first of their keys whose suite we have too, with our key for that suite. */
function findCommonSuite(
  theirs: readonly Key[],
  ours: readonly Key[],
): { readonly theirKey: Key; readonly ourKey: Key } | undefined {
  for (const theirKey of theirs) {
    const ourKey = ours.find(({ suite }) => suite === theirKey.suite);
    if (ourKey !== undefined) return { theirKey, ourKey };
  }
  return undefined;
}

function withOnlyKey(stream: Stream, tag: string, { text }: Key): Stream {
  return stream.with({ lines: [...dropKeys(stream).lines, `a=crypto:${tag} ${text}`] });
}

function dropKeys(stream: Stream): Stream {
  return stream.with({ lines: stream.lines.filter((line) => !isCryptoLine(line)) });
}

/** Returns the RTP profile that a party's SDP uses. */
export function profileOf(sdp: string): 'rtp' | 'srtp' {
  return audioOf(sdp).isSecure ? 'srtp' : 'rtp';
}

/**
 * Drops the NULL ciphers, so a phone that offers one gets another of its suites, or none. Also drops keys that are
 * offered with plain RTP (RFC 8643); otherwise rtpengine would start encrypting at the next change and the phone would not.
 */
export function withUsableKeys(stream: Stream): Stream {
  if (!stream.isSecure) return dropKeys(stream);
  return stream.with({ lines: stream.lines.filter((line) => !isNullCipher(line)) });
}

export function withoutKeys(sdp: string): string {
  return editAudio(sdp, dropKeys);
}

/** Removes the keys that `other` has too. */
export function withoutKeysOf(sdp: string, other: string): string {
  const otherKeys = new Set(bareKeysOf(other).map(({ text }) => text));
  const prefixes = bareKeysOf(sdp).flatMap(({ tag, text }) =>
    otherKeys.has(text) ? `a=crypto:${tag} ` : [],
  );
  return editAudio(sdp, (audio) =>
    audio.with({ lines: audio.lines.filter((line) => !prefixes.some((prefix) => line.startsWith(prefix))) }),
  );
}

/**
 * Adds a second key of the same suite to an SDP with one key, under another tag.
 * @param peerSdp Has the key to add. If it has none of that suite, the key is made of `randomBytes`.
 */
export function withPeerKey(sdp: string, peerSdp: string, randomBytes: (length: number) => Buffer): string {
  const [own] = bareKeysOf(sdp);
  if (own === undefined) return sdp;
  const { length } = Buffer.from(own.text.slice(own.text.indexOf(':') + 1), 'base64');
  const text =
    keysOf(audioOf(peerSdp)).find(({ suite }) => suite === own.suite)?.text ??
    `${own.suite} inline:${randomBytes(length).toString('base64')}`;
  const line = `a=crypto:${own.tag === '1' ? '2' : '1'} ${text}`;
  return editAudio(sdp, (audio) => audio.with({ lines: [...audio.lines, line] }));
}

/** Gives the one key of an SDP another tag. */
export function withOtherTag(sdp: string): string {
  return editAudio(sdp, (audio) => {
    const [key] = keysOf(audio);
    return key === undefined ? audio : withOnlyKey(audio, key.tag === '1' ? '2' : '1', key);
  });
}

/** Whether `sdp` has a key of `other`, under any tag. */
export function hasKey(sdp: string, other: string): boolean {
  const otherKeys = new Set(bareKeysOf(other).map(({ text }) => text));
  return bareKeysOf(sdp).some(({ text }) => otherKeys.has(text));
}

/**
 * Keeps only the key for the first of `other`'s suites that the stream has, under the tag that `other` gives that suite.
 * A stream without a common suite is returned unchanged.
 */
export function keepKeyFor(stream: Stream, other: Stream): Stream {
  const common = findCommonSuite(keysOf(other), keysOf(stream));
  if (common === undefined) return stream;
  const prefix = `a=crypto:${common.ourKey.tag} `;
  const lines = stream.lines.flatMap((line) => {
    if (!isCryptoLine(line)) return line;
    return line.startsWith(prefix) ? line.replace(prefix, `a=crypto:${common.theirKey.tag} `) : [];
  });
  return stream.with({ lines });
}

/** Like `keepKeyFor`, for two SDPs. */
export function withKeyFor(sdp: string, other: string): string {
  return profileOf(sdp) === 'rtp' ? sdp : editAudio(sdp, (audio) => keepKeyFor(audio, audioOf(other)));
}

/**
 * Returns the crypto line of the key with which we encrypt for a party; undefined if there is none.
 * @param theirs The party's last SDP.
 * @param localSdp The SDP last sent to the party.
 */
export function findKeyInUse(theirs: string, localSdp: string | undefined): string | undefined {
  const key = findCommonSuite(keysOf(audioOf(theirs)), keysOf(audioOf(localSdp)))?.ourKey;
  return key && `a=crypto:${key.tag} ${key.text}`;
}

/**
 * Whether a party that received `localSdp` can still decrypt media described by `now`. Only the suite in use is compared.
 * @param theirs The party's own last SDP, which also contains that suite.
 */
export function isSameKey(theirs: string, localSdp: string, now: string): boolean {
  const sent = findCommonSuite(bareKeysOf(theirs), bareKeysOf(localSdp))?.ourKey;
  return sent === undefined || bareKeysOf(now).find(({ suite }) => suite === sent.suite)?.text === sent.text;
}

/**
 * Answers a new offer with the key that we already use, under the tag that the offer now gives its suite.
 * @param before The party's previous offer or answer.
 * @returns undefined if the offer no longer has the party's current key.
 */
export function answerWithSameKey(ours: Stream, before: Stream, offered: Stream): Stream | undefined {
  if (!offered.isSecure) return dropKeys(ours);
  const inUse = findCommonSuite(keysOf(before), keysOf(ours));
  if (inUse === undefined) return undefined;
  const repeated = keysOf(offered).find(({ text }) => text === inUse.theirKey.text);
  return repeated && withOnlyKey(ours, repeated.tag, inUse.ourKey);
}

/**
 * Makes each of two offers an answer to the other: it keeps its key for the first common suite, under the tag that the
 * other side gave that suite.
 * @returns undefined if the streams use SRTP and have no common suite.
 */
export function agreeOnSuite(
  ours: Stream,
  theirs: Stream,
): { readonly ours: Stream; readonly theirs: Stream } | undefined {
  if (!ours.isSecure) return { ours: dropKeys(ours), theirs: dropKeys(theirs) };
  const common = findCommonSuite(keysOf(theirs), keysOf(ours));
  if (common === undefined) return undefined;
  const { ourKey, theirKey } = common;
  return { ours: withOnlyKey(ours, theirKey.tag, ourKey), theirs: withOnlyKey(theirs, ourKey.tag, theirKey) };
}
