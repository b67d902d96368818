/** The offer/answer rules that relate an SDP to the earlier ones of its dialog (RFC 3264 8, RFC 3311). */
import { completeAnswer } from './answers.js';
import { withAgreedCodec } from './codecs.js';
import {
  audioOf,
  formatOfLine,
  isDynamic,
  isTelephoneEvent,
  readSdp,
  writeSdp,
  type Stream,
} from './description.js';
import { agreeOnSuite } from './srtp.js';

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
  const now = readSdp(offer);
  const before = readSdp(previous);
  if (now.audio === undefined || before.audio === undefined || offer === previous) return offer;
  const audio = hasNewTypes ? now.audio : renumber(now.audio, before.audio);
  const streams = before.streams.map((stream) => (stream === before.audio ? audio : stream.rejected()));
  return writeSdp(now.session, streams);
}

/** Gives each codec the payload type that it had before, and drops a new codec whose type had another meaning. */
function renumber(audio: Stream, before: Stream): Stream {
  const moves = new Map<string, string>();
  for (const type of audio.payloadTypes) {
    const { format, codec } = type;
    const earlier = !isDynamic(format) || before.has(type) ? format : before.findFormat(codec);
    const target = earlier ?? (before.findCodec(format) === undefined ? format : undefined);
    if (target !== undefined && ![...moves.values()].includes(target)) moves.set(format, target);
  }
  const lines = audio.lines.flatMap((line) => {
    const format = formatOfLine(line);
    if (format === undefined) return line;
    const target = moves.get(format);
    return target === undefined ? [] : line.replace(`:${format} `, `:${target} `);
  });
  return audio.with({ formats: [...moves.values()], lines });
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
  const { session: ourSession, audio: ours } = readSdp(invited);
  const { session: theirSession, audio: theirs } = readSdp(withAgreedCodec(offer, invited));
  if (ours === undefined || theirs?.protocol !== ours.protocol) return undefined;
  const [first = { format: '', codec: '' }] = theirs.payloadTypes;
  if (isTelephoneEvent(first) || ours.findFormat(first.codec) === undefined) return undefined;

  // `theirs` may have gained our payload type for telephone events, which an answer must not add.
  const offered = new Set(audioOf(offer).formats);
  const formats = theirs.formats.filter((format) => offered.has(format));
  const lines = [
    ...ours.lines.filter((line) => formatOfLine(line) === undefined),
    ...theirs.lines.filter((line) => formats.includes(formatOfLine(line) ?? '')),
  ];
  const agreed = agreeOnSuite(ours.with({ formats, lines }), theirs);
  if (agreed === undefined) return undefined;
  return {
    localSdp: completeAnswer(writeSdp(ourSession, [agreed.ours]), offer),
    remoteSdp: writeSdp(theirSession, [agreed.theirs]),
  };
}
