/** Decodes and reads one inbound message. It runs in a worker thread. Pure. */
import { decodeMessage, type Charset } from '../../../base/hl7/charset.js';
import { Hl7Error, type Message } from '../../../base/hl7/message.js';
import { Timestamps } from '../../../base/hl7/timestamp.js';
import type { AdapterContext } from '../his-adapter.js';
import { readDoubt, readEvents } from './read-events.js';
import type { Dialect } from './read-records.js';

export interface FrameInput extends Omit<Dialect, 'timestamps' | 'tally'> {
  readonly bytes: Uint8Array;
  readonly charset: Charset;
  /** When the message arrived. */
  readonly wallMs: number;
}

/** The members of an `Hl7Error`, which cannot leave the thread. */
export interface Unreadable extends Pick<Hl7Error, 'condition' | 'location' | 'problem'> {
  readonly kind: 'header' | 'content';
  readonly doubt: ReturnType<typeof readDoubt>;
}

export function readFrame(
  { bytes, charset, wallMs, ...dialect }: FrameInput,
  { timeZone, tally }: AdapterContext,
): ReturnType<typeof readEvents> | Unreadable {
  const timestamps = new Timestamps(timeZone);
  let message: Message | undefined;
  try {
    message = decodeMessage(Buffer.from(bytes), charset);
    return readEvents(message, { ...dialect, timestamps, tally }, wallMs);
  } catch (error) {
    if (!(error instanceof Hl7Error)) throw error;
    const { condition, location, problem } = error;
    const kind = message === undefined || location.startsWith('MSH') ? 'header' : 'content';
    const doubt =
      message && kind === 'content' ? readDoubt(message, { ...dialect, timestamps }, wallMs) : undefined;
    return { kind, condition, location, problem, doubt };
  }
}
