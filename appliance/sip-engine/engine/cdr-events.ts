/**
 * Emits drachtio-server's CDR events: attempt, start and stop for each INVITE, each sent to one subscribed application.
 * Unlike in drachtio-server, every attempt gets a stop, even if the caller cancels before any response.
 */
import type { ApplicationRouter } from '../control/application-router.js';
import { writeCdrAttempt, writeCdrStart, writeCdrStop, type CdrRole } from '../control/control-reply.js';
import type { ControlReply } from '../control/control-framing.js';
import { canonicalText } from '../message/canonical-text.js';
import type { SipMessage } from '../message/sip-message.js';
import type { EngineApplication } from './engine-context.js';

export type StopReason =
  | 'normal-release'
  | 'call-rejected'
  | 'call-canceled'
  | 'session-expired'
  | 'ack-timeout'
  | 'system-initiated-termination';

export interface CdrWriterOptions {
  readonly isOn: boolean;
  readonly router: ApplicationRouter<EngineApplication>;
  readonly wallMs: () => number;
}

type Source = 'network' | 'application';
/** A parsed message, serialised only if an application subscribes to the event, or the bytes that were sent. */
export type Recorded = SipMessage | Uint8Array;

function textOf(recorded: Recorded): Uint8Array {
  return recorded instanceof Uint8Array ? recorded : canonicalText(recorded);
}

export class CdrWriter {
  readonly #options: CdrWriterOptions;

  constructor(options: CdrWriterOptions) {
    this.#options = options;
  }

  /** @param invite The INVITE as received or sent. */
  attempt(source: Source, invite: Recorded): void {
    this.#emit('cdr:attempt', (id, atMs) => writeCdrAttempt(id, { source, atMs, sip: textOf(invite) }));
  }

  start(source: Source, role: CdrRole, success: Recorded): void {
    this.#emit('cdr:start', (id, atMs) => writeCdrStart(id, { source, atMs, sip: textOf(success) }, role));
  }

  /** @param last The BYE, the error response, or the INVITE if it was cancelled. */
  stop(source: Source, reason: StopReason, last: Recorded): void {
    this.#emit('cdr:stop', (id, atMs) => writeCdrStop(id, { source, atMs, sip: textOf(last) }, reason));
  }

  #emit(verb: string, write: (messageId: string, atMs: number) => ControlReply): void {
    if (!this.#options.isOn) return;
    const application = this.#options.router.findApplication({ verb });
    if (application === undefined) return;
    application.send(write(application.newMessageId(), this.#options.wallMs()));
  }
}
