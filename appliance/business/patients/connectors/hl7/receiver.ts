/** Answers inbound frames. Each gets exactly one acknowledgement, which is positive only once the message is stored. */
import { randomBytes } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { ReviewReason } from '#cluster/contracts/his-review.js';
import { buildReply, type Refusal } from '../../../base/hl7/acknowledgement.js';
import { withoutAttachments } from '../../../base/hl7/attachments.js';
import {
  decodeMessage,
  decodeText,
  encodeText,
  readEnvelope,
  type Charset,
  type Envelope,
} from '../../../base/hl7/charset.js';
import { Hl7Error, type Message } from '../../../base/hl7/message.js';
import { FRAME_BYTES_MAX, type Frame } from '../../../base/hl7/mllp-frames.js';
import { Timestamps } from '../../../base/hl7/timestamp.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { IdentityError, type InboundSink } from '../his-adapter.js';
import { describeType, readEvents } from './read-events.js';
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

export function messageIdOf({ head }: Envelope): string {
  return [3, 4, 10].map((field) => head?.header.get(field)).join('|');
}

function parseFrame({ bytes, defect }: Frame, charset: Charset): Message {
  if (defect !== undefined) throw new Hl7Error(100, '', DEFECTS[defect]);
  return decodeMessage(bytes, charset);
}

/** @returns Why the message was not stored, if it was not. */
async function store(
  frame: Frame,
  envelope: Envelope,
  options: ReceiverOptions,
): Promise<Refusal | undefined> {
  const { sink, charset, dialect, clock } = options;
  const text = decodeText(frame.bytes, envelope.charset);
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
    reason?: ReviewReason,
  ): Promise<Refusal> => {
    const { error, ...doubt } = describeRefusal(cause);
    const review = {
      ...doubt,
      reason: reason ?? doubt.reason,
      messageId,
      bytes: frame.defect === undefined ? frame.bytes : undefined,
    };
    return sink
      .refuse({ type, text, problem: error.message, review })
      .then(() => ({ kind, error }), askAgain);
  };
  const take = async (): Promise<Refusal | undefined> => {
    let message: Message | undefined;
    let read: ReturnType<typeof readEvents>;
    try {
      message = parseFrame(frame, charset);
      read = readEvents(message, dialect, Math.floor(clock.wallMs()));
    } catch (error) {
      if (!(error instanceof Hl7Error)) throw error;
      return refuse(message === undefined || error.location.startsWith('MSH') ? 'header' : 'content', error);
    }
    try {
      await sink.accept({ ...read, messageId, type, text, bytes: frame.bytes });
      return undefined;
    } catch (error) {
      return error instanceof IdentityError ? refuse('content', error) : askAgain();
    }
  };
  // Unlike `invalid`, this reason raises an alarm until the review, because the sender cannot correct Wardline's fault.
  // Condition 207 would ask for the message again, and so block the sender's queue.
  const setAside = () => refuse('content', new Hl7Error(102, '', UNREADABLE), 'unapplied');
  return sink.attempts.handle(`hl7 ${sha256Of(frame.bytes)}`, take, setAside);
}

/**
 * Reads a message of the review list as if it arrived at `wallMs`.
 * @throws Hl7Error
 */
export function readAgain(
  bytes: Buffer,
  { charset, assigningAuthority, patientIdType }: InterfaceOfKind<'hl7'>,
  {
    timeZone,
    wallMs,
    ...rest
  }: Pick<Dialect, 'patientId' | 'isHistory'> & { readonly timeZone: string; readonly wallMs: number },
): ReturnType<typeof readEvents> {
  const dialect = { timestamps: new Timestamps(timeZone), assigningAuthority, patientIdType, ...rest };
  return readEvents(decodeMessage(bytes, charset), dialect, wallMs);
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
