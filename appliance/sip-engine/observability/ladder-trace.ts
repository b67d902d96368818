/**
 * On-demand call traces for troubleshooting: which message went where, and when. While no trace is running, nothing is
 * stored and the only cost is one flag check.
 *
 * A trace stores the start line, the CSeq and whether To has a tag, but never bodies or other headers. Start lines
 * contain dialled numbers, so every trace expires and its data is deleted.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import { parseSipMessage } from '../message/parse-sip-message.js';
import { SipSyntaxError } from '../message/sip-syntax-error.js';
import type { SipMessage } from '../message/sip-message.js';
import type { SipFlow } from '../transport/sip-flow.js';
import { ladderText } from './ladder-text.js';

export interface LadderTraceRequest {
  /** Trace only this call. */
  readonly callId?: string;
  /** Trace only messages whose header section contains this text, usually a phone number. */
  readonly containing?: string;
  /** How many of the newest messages to keep. The default and maximum is 1000. */
  readonly maxMessages?: number;
  /** How long the trace runs and can be read. The default is 5 minutes and the maximum 1 hour. */
  readonly ttlMs?: number;
}

export type LadderDirection = 'in' | 'out';

export interface LadderMessage {
  readonly wallMs: number;
  readonly direction: LadderDirection;
  /** `192.0.2.1:5060`, `[2001:db8::1]:5060` */
  readonly from: string;
  readonly to: string;
  /** Printable characters only, truncated if long. */
  readonly firstLine: string;
  /** For example `7 INVITE`. Empty if it cannot be parsed. */
  readonly cseq: string;
  /** True for an in-dialog request, and for a response that creates or belongs to a dialog. */
  readonly hasToTag: boolean;
}

export interface LadderReading {
  readonly messages: readonly LadderMessage[];
  /** Number of older messages that were discarded. */
  readonly dropped: number;
  /** The ladder diagram for a terminal, one line per message. */
  readonly text: string;
}

export interface LadderTraceOptions {
  readonly clock: Clock;
  readonly rng: Rng;
}

const MESSAGES_MAX = 1000;
const TTL_MS = 300_000;
const TTL_MS_MAX = 3_600_000;
const TRACES_MAX = 8;
const FIRST_LINE_MAX = 160;
const ID_BYTES = 8;

/** Ring buffer of the newest messages. */
class Trace {
  readonly #callId: string | undefined;
  readonly #containing: string | undefined;
  readonly #max: number;
  readonly #ring: LadderMessage[] = [];
  #seen = 0;

  constructor(request: LadderTraceRequest) {
    this.#callId = request.callId;
    this.#containing = request.containing;
    this.#max = bounded(request.maxMessages, MESSAGES_MAX, MESSAGES_MAX);
  }

  wants(bytes: Buffer, callId: string | undefined): boolean {
    if (this.#callId !== undefined && this.#callId !== callId) return false;
    return this.#containing === undefined || hasInHeaders(bytes, this.#containing);
  }

  add(message: LadderMessage): void {
    this.#ring[this.#seen % this.#max] = message;
    this.#seen += 1;
  }

  read(): LadderReading {
    const oldest = this.#seen <= this.#max ? 0 : this.#seen % this.#max;
    const messages = [...this.#ring.slice(oldest), ...this.#ring.slice(0, oldest)];
    const dropped = this.#seen - messages.length;
    return { messages, dropped, text: ladderText(messages, dropped) };
  }
}

/** @throws RangeError unless the value is an integer from 1 to `max`. */
function bounded(value: number | undefined, usual: number, max: number): number {
  const number = value ?? usual;
  if (Number.isSafeInteger(number) && number >= 1 && number <= max) return number;
  throw new RangeError(`expected an integer from 1 to ${String(max)}, got ${String(number)}`);
}

function hasInHeaders(bytes: Buffer, text: string): boolean {
  const end = bytes.indexOf('\r\n\r\n');
  return bytes.subarray(0, end < 0 ? bytes.length : end).includes(text, 0, 'latin1');
}

function hostPort(address: string, port: number): string {
  return address.includes(':') ? `[${address}]:${String(port)}` : `${address}:${String(port)}`;
}

/** Copies the first line, so that the message's buffer is not retained. */
function firstLineOf(bytes: Buffer): string {
  let line = '';
  for (const byte of bytes.subarray(0, FIRST_LINE_MAX)) {
    if (byte === 0x0d || byte === 0x0a) break;
    line += byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.';
  }
  return line;
}

function findMessage(bytes: Buffer): SipMessage | undefined {
  const parsed = parseSipMessage(bytes);
  if (parsed.kind === 'message') return parsed.message;
  return parsed.kind === 'malformed' ? parsed.partial : undefined;
}

/** Returns empty values for a message that cannot be parsed. */
function dialogFields(bytes: Buffer): Pick<LadderMessage, 'cseq' | 'hasToTag'> {
  try {
    const message = findMessage(bytes);
    if (message === undefined) return { cseq: '', hasToTag: false };
    const { number, method } = message.cseq;
    return { cseq: `${String(number)} ${method}`, hasToTag: message.to.tag !== undefined };
  } catch (error) {
    if (error instanceof SipSyntaxError) return { cseq: '', hasToTag: false };
    throw error;
  }
}

export class LadderTrace {
  readonly #options: LadderTraceOptions;
  readonly #traces = new Map<string, { readonly trace: Trace; readonly end: Timer }>();
  #isOn = false;

  constructor(options: LadderTraceOptions) {
    this.#options = options;
  }

  /** Check this before preparing the arguments for `note`. */
  get isOn(): boolean {
    return this.#isOn;
  }

  /**
   * Starts a trace.
   * @returns The ID for `read` and `stop`.
   * @throws RangeError if an option is out of range or too many traces are running.
   */
  start(request: LadderTraceRequest = {}): string {
    if (this.#traces.size >= TRACES_MAX)
      throw new RangeError(`${String(TRACES_MAX)} traces are already running`);
    const { clock, rng } = this.#options;
    const id = Buffer.from(rng.bytes(ID_BYTES)).toString('hex');
    const trace = new Trace(request);
    const end = clock.schedule(bounded(request.ttlMs, TTL_MS, TTL_MS_MAX), () => {
      this.stop(id);
    });
    this.#traces.set(id, { trace, end });
    this.#isOn = true;
    return id;
  }

  /** Stops a trace and discards its data. Idempotent. */
  stop(id: string): void {
    this.#traces.get(id)?.end.cancel();
    this.#traces.delete(id);
    this.#isOn = this.#traces.size > 0;
  }

  /** Returns the trace so far, or undefined if it has ended. */
  read(id: string): LadderReading | undefined {
    return this.#traces.get(id)?.trace.read();
  }

  /**
   * Adds a message to every matching trace. Never throws.
   * @param callId Undefined if the message could not be parsed.
   */
  note(direction: LadderDirection, flow: SipFlow, bytes: Buffer, callId: string | undefined): void {
    if (!this.#isOn) return;
    let message: LadderMessage | undefined;
    for (const { trace } of this.#traces.values()) {
      if (trace.wants(bytes, callId)) trace.add((message ??= this.#summary(direction, flow, bytes)));
    }
  }

  #summary(direction: LadderDirection, flow: SipFlow, bytes: Buffer): LadderMessage {
    const ours = hostPort(flow.localAddress, flow.localPort);
    const theirs = hostPort(flow.remoteAddress, flow.remotePort);
    const [from, to] = direction === 'in' ? [theirs, ours] : [ours, theirs];
    const wallMs = this.#options.clock.wallMs();
    return { wallMs, direction, from, to, firstLine: firstLineOf(bytes), ...dialogFields(bytes) };
  }
}
