/** Answers inbound frames. Each gets exactly one acknowledgement, which is positive only once the message is stored. */
import { randomBytes } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { ReviewReason } from '#cluster/contracts/his-review.js';
import { buildReply, type Refusal } from '../../../base/hl7/acknowledgement.js';
import { withoutAttachments } from '../../../base/hl7/attachments.js';
import {
  decodeText,
  encodeText,
  readEnvelope,
  type Charset,
  type Envelope,
} from '../../../base/hl7/charset.js';
import { Hl7Error } from '../../../base/hl7/message.js';
import { FRAME_BYTES_MAX, type Frame } from '../../../base/hl7/mllp-frames.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import {
  IdentityError,
  TooLargeError,
  type AdapterContext,
  type InboundSink,
  type RefusedMessage,
} from '../his-adapter.js';
import { readInWorker } from '../worker/threads.js';
import { describeType, messageIdOf, type readEvents } from './read-events.js';
import type { FrameInput } from './read-frame.js';
import type { Dialect } from './read-records.js';
import { describeRefusal } from './refusals.js';

export interface ReceiverOptions {
  readonly sink: InboundSink;
  readonly charset: Charset;
  readonly dialect: Dialect;
  readonly clock: Clock;
}

const DEFECTS = {
  oversized: `the message is larger than ${String(FRAME_BYTES_MAX)} bytes; leave out attachments`,
  unterminated: 'the MLLP frame does not end with the bytes 1C 0D',
};
const UNREADABLE = 'Wardline failed to read the message and keeps it for review; report the fault';
const TEXT_BYTES_MAX = 1024 * 1024;
const REPLAYS = {};

/** @param lane Its messages are read one at a time. */
async function read(
  lane: object,
  input: FrameInput,
  context: Pick<AdapterContext, 'timeZone' | 'tally'>,
): Promise<ReturnType<typeof readEvents> | (Refusal & Pick<RefusedMessage, 'doubt'>)> {
  try {
    // A view would take its whole buffer along.
    const result = await readInWorker(
      lane,
      'readFrame',
      { ...input, bytes: new Uint8Array(input.bytes) },
      context,
    );
    if ('events' in result) return result;
    const { kind, condition, location, problem, doubt } = result;
    return { kind, error: new Hl7Error(condition, location, problem), doubt };
  } catch (error) {
    if (!(error instanceof TooLargeError)) throw error;
    return { kind: 'content', error: new Hl7Error(102, '', error.message.replace('response', 'message')) };
  }
}

/** @returns Why the message was not stored, if it was not. */
async function store(
  frame: Frame,
  envelope: Envelope,
  options: ReceiverOptions,
): Promise<Refusal | undefined> {
  const { sink, charset, dialect, clock } = options;
  const digest = sha256Of(frame.bytes);
  // The text is logged, and tells a duplicate. A digest stands for the end of one that would take long to decode.
  const text =
    decodeText(frame.bytes.subarray(0, TEXT_BYTES_MAX), envelope.charset) +
    (frame.bytes.length > TEXT_BYTES_MAX ? digest : '');
  const type = describeType(envelope.head);
  const messageId = messageIdOf(envelope);
  const askAgain = async (): Promise<Refusal> => {
    const error = new Hl7Error(207, '', 'the message could not be stored; send it again');
    await sink.refuse({ type, text, problem: error.message });
    return { kind: 'busy', error };
  };
  const refuse = (
    kind: Refusal['kind'],
    cause: Hl7Error | IdentityError,
    { reason, doubt }: Pick<RefusedMessage, 'doubt'> & { readonly reason?: ReviewReason } = {},
  ): Promise<Refusal> => {
    const { error, ...described } = describeRefusal(cause);
    const review = {
      ...described,
      reason: reason ?? described.reason,
      messageId,
      bytes: frame.defect === undefined ? frame.bytes : undefined,
    };
    return sink
      .refuse({ type, text, problem: error.message, review, doubt })
      .then(() => ({ kind, error }), askAgain);
  };
  const take = async (): Promise<Refusal | undefined> => {
    if (frame.defect !== undefined) return refuse('header', new Hl7Error(100, '', DEFECTS[frame.defect]));
    const { timestamps, tally, ...rest } = dialect;
    const input = { ...rest, bytes: frame.bytes, charset, wallMs: Math.floor(clock.wallMs()) };
    const result = await read(sink, input, { timeZone: timestamps.timeZone, ...(tally && { tally }) });
    if ('error' in result) return refuse(result.kind, result.error, { doubt: result.doubt });
    try {
      await sink.accept({ ...result, messageId, type, text, bytes: frame.bytes });
      return undefined;
    } catch (error) {
      return error instanceof IdentityError ? refuse('content', error) : askAgain();
    }
  };
  // Unlike `invalid`, this reason raises an alarm until the review, because the sender cannot correct Wardline's fault.
  // Condition 207 would ask for the message again, and so block the sender's queue.
  const setAside = () => refuse('content', new Hl7Error(102, '', UNREADABLE), { reason: 'unapplied' });
  return sink.attempts.handle(`hl7 ${digest}`, take, setAside);
}

/**
 * Reads a message of the review list as if it arrived at `wallMs`.
 * @throws Hl7Error
 */
export async function readAgain(
  bytes: Buffer,
  { charset, assigningAuthority, patientIdType }: InterfaceOfKind<'hl7'>,
  {
    timeZone,
    ...rest
  }: Pick<FrameInput, 'patientId' | 'isHistory' | 'wallMs'> & { readonly timeZone: string },
): Promise<ReturnType<typeof readEvents>> {
  const result = await read(
    REPLAYS,
    { ...rest, bytes, charset, assigningAuthority, patientIdType },
    { timeZone },
  );
  if ('error' in result) throw result.error;
  return result;
}

/** @returns The acknowledgement, in the character set of the message. */
export async function receiveFrame(frame: Frame, options: ReceiverOptions): Promise<Buffer> {
  const { charset, dialect, clock } = options;
  const envelope = readEnvelope(frame.bytes, charset);
  const refusal = await store({ ...frame, bytes: withoutAttachments(frame.bytes) }, envelope, options);
  const reply = buildReply({
    envelope,
    refusal,
    controlId: randomBytes(10).toString('hex'),
    timestamp: dialect.timestamps.format(clock.wallMs()),
  });
  return encodeText(reply, envelope.charset);
}
