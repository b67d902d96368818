/** Answers inbound frames. Each gets exactly one acknowledgement, which is positive only once the message is stored. */
import { randomBytes } from 'node:crypto';
import type { Clock } from '../../../../cluster/base/clock.js';
import { buildReply, type Refusal } from '../../../../cluster/hl7/acknowledgement.js';
import {
  decodeMessage,
  decodeText,
  encodeText,
  readEnvelope,
  type Charset,
} from '../../../../cluster/hl7/charset.js';
import { Hl7Error, type Message } from '../../../../cluster/hl7/message.js';
import { FRAME_BYTES_MAX, type Frame } from '../../../../cluster/hl7/mllp-frames.js';
import type { InboundMessage, InboundSink } from '../his-adapter.js';
import { describeType, readEvents } from './read-events.js';
import type { Dialect } from './read-records.js';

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

function parseFrame({ bytes, defect }: Frame, charset: Charset): Message {
  if (defect !== undefined) throw new Hl7Error(100, '', DEFECTS[defect]);
  return decodeMessage(bytes, charset);
}

/** @returns Why the message was not stored, if it was not. */
async function store(frame: Frame, text: string, options: ReceiverOptions): Promise<Refusal | undefined> {
  const { sink, charset, dialect, clock } = options;
  let message: Message | undefined;
  let inbound: InboundMessage;
  try {
    message = parseFrame(frame, charset);
    inbound = {
      ...readEvents(message, dialect, Math.floor(clock.wallMs())),
      messageId: [message.header.get(3), message.header.get(4), message.controlId].join('|'),
      type: describeType(message),
      text,
    };
  } catch (error) {
    if (!(error instanceof Hl7Error)) throw error;
    return { kind: message === undefined || error.location.startsWith('MSH') ? 'header' : 'content', error };
  }
  try {
    await sink.accept(inbound);
    return undefined;
  } catch {
    return { kind: 'busy', error: new Hl7Error(207, '', 'the message could not be stored; send it again') };
  }
}

/** @returns The acknowledgement, in the character set of the message. */
export async function receiveFrame(frame: Frame, options: ReceiverOptions): Promise<Buffer> {
  const { sink, charset, dialect, clock } = options;
  const envelope = readEnvelope(frame.bytes, charset);
  const text = decodeText(frame.bytes, envelope.charset);
  const refusal = await store(frame, text, options);
  if (refusal !== undefined)
    sink.refuse({ type: describeType(envelope.head), text, problem: refusal.error.message });
  const reply = buildReply({
    envelope,
    refusal,
    controlId: randomBytes(10).toString('hex'),
    timestamp: dialect.timestamps.format(clock.wallMs()),
  });
  return encodeText(reply, envelope.charset);
}
