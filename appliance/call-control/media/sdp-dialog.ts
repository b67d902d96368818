/** The offer/answer rules that relate an SDP to the earlier ones of its dialog (RFC 3264 8, RFC 3311). Pure. */
import { completeAnswer, withAgreedCodec } from './sdp.js';
import {
  codecsOf,
  findAudio,
  formatOfLine,
  isDynamic,
  isTelephoneEvent,
  keysOf,
  parse,
  rejected,
  suiteOf,
  withCrypto,
  write,
  type Section,
} from './sdp-text.js';

const ORIGIN = /^o=.*$/m;

/**
 * Gives an SDP the origin of the dialog's previous one. The version increases by one if anything else has changed.
 * rtpengine copies the origin of the other party, which changes with each transfer.
 * @param previous The SDP last sent in the dialog, if any.
 */
export function withOrigin(sdp: string, previous: string | undefined): string {
  const [origin, head = '', version = '', rest = ''] =
    /^(o=\S+ \S+ )(\d{1,20})( .*)$/m.exec(previous ?? '') ?? [];
  if (origin === undefined) return sdp;
  const same = sdp.replace(ORIGIN, () => origin);
  return same === previous
    ? same
    : sdp.replace(ORIGIN, () => `${head}${String(BigInt(version) + 1n)}${rest}`);
}

/**
 * Makes an offer fit its dialog: every earlier m-line keeps its position, and no dynamic payload type changes its
 * meaning (RFC 3264 8.3.2).
 * @param previous The SDP last sent in the dialog.
 * @param hasNewTypes Keeps the offer's payload types.
 */
export function asLaterOffer(offer: string, previous: string, hasNewTypes = false): string {
  const [now, before] = [parse(offer), parse(previous)];
  const [audio, past] = [findAudio(now), findAudio(before)];
  if (audio === undefined || past === undefined || offer === previous) return offer;
  const fitted = hasNewTypes ? audio : renumber(audio, past);
  const media = before.media.map((one) => (one === past ? fitted : rejected(one)));
  return write(now.session, ...media);
}

/** Gives each codec the payload type that it had before, and drops a new codec whose type had another meaning. */
function renumber(audio: Section, past: Section): Section {
  const known = codecsOf(past);
  const moves = new Map<string, string>();
  for (const [format, codec] of codecsOf(audio)) {
    const isKept = !isDynamic(format) || known.get(format) === codec;
    const earlier = isKept ? format : [...known].find(([, one]) => one === codec)?.[0];
    const target = earlier ?? (known.has(format) ? undefined : format);
    if (target !== undefined && ![...moves.values()].includes(target)) moves.set(format, target);
  }
  const lines = audio.lines.flatMap((line) => {
    const format = formatOfLine(line);
    const target = moves.get(format ?? '');
    if (format === undefined) return line;
    return target === undefined ? [] : line.replace(`:${format} `, `:${target} `);
  });
  return { ...audio, formats: [...moves.values()], lines };
}

export interface EarlyAnswer {
  /** Our answer to the callee's offer. */
  readonly localSdp: string;
  /** The callee's offer, rewritten as an answer to our INVITE. */
  readonly remoteSdp: string;
}

/**
 * Answers an offer that a callee makes before it accepts our INVITE. The INVITE offered every codec and cipher suite,
 * so the answer is a selection from it and needs no rtpengine command.
 * @param invited The offer in our INVITE.
 * @returns undefined if there is no common codec, profile or cipher suite.
 */
export function answerEarlyOffer(invited: string, offer: string): EarlyAnswer | undefined {
  const [own, agreed] = [parse(invited), parse(withAgreedCodec(offer, invited))];
  const [ours, theirs] = [findAudio(own), findAudio(agreed)];
  if (ours === undefined || theirs?.protocol !== ours.protocol) return undefined;
  const [codec = ''] = codecsOf(theirs).values();
  const crypto = ours.protocol.includes('SAVP') ? findCommonSuite(ours, theirs) : { local: '', remote: '' };
  const isCommon = !isTelephoneEvent(codec) && [...codecsOf(ours).values()].includes(codec);
  if (!isCommon || crypto === undefined) return undefined;
  const offered = codecsOf(findAudio(parse(offer)));
  const formats = theirs.formats.filter((format) => offered.has(format));
  const lines = [
    ...ours.lines.filter((line) => formatOfLine(line) === undefined),
    ...theirs.lines.filter((line) => formats.includes(formatOfLine(line) ?? '')),
  ];
  const answer = withCrypto({ ...ours, formats, lines }, crypto.local);
  return {
    localSdp: completeAnswer(write(own.session, answer), offer),
    remoteSdp: write(agreed.session, withCrypto(theirs, crypto.remote)),
  };
}

/** Returns each side's crypto line for the first common suite, under the tag that the other side gave that suite. */
function findCommonSuite(
  ours: Section,
  theirs: Section,
): { readonly local: string; readonly remote: string } | undefined {
  for (const [theirTag, theirKey] of keysOf(theirs))
    for (const [ourTag, ourKey] of keysOf(ours))
      if (suiteOf(ourKey) === suiteOf(theirKey))
        return { local: `a=crypto:${theirTag} ${ourKey}`, remote: `a=crypto:${ourTag} ${theirKey}` };
  return undefined;
}
