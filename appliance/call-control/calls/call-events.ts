/**
 * The extension point for features that observe calls (docs/developer/call-flow.md). Listeners run synchronously, in
 * the order in which they were added, and are never awaited. A listener that throws is logged; the call and the other
 * listeners are not affected.
 */
import type { Log } from '#cluster/base/log.js';
import type { SpeechStart, Utterance } from '#cluster/contracts/speech.js';
import type { MediaStatistics } from '../ports/media-port.js';
import type { LegEvent } from '../ports/signalling-port.js';
import type { CallState, CallStep, EndReason, RingingLeg } from './model/call-types.js';

interface CallChange {
  /** The state of the call after the change. */
  readonly call: CallState;
}

interface CallStepChange extends CallChange {
  /** The corresponding CDR event. Its `detail` names the department, seat or number. */
  readonly step: CallStep;
}

export interface CallEventMap {
  /** A new call was admitted, or an agent answered for a callback. Not emitted for rejected or adopted calls. */
  readonly started: CallChange;
  /** The call entered the queue of `step.detail.department`. */
  readonly queued: CallStepChange;
  /** The ACD offered the call to `step.detail.seat`, which is about to ring. */
  readonly offered: CallStepChange;
  /** Two parties were bridged. Emitted again when a transfer target answers. */
  readonly answered: CallStepChange;
  readonly held: CallStepChange;
  /** A party took the call off hold. */
  readonly resumed: CallStepChange;
  /** The target of a blind or attended transfer was bridged; it is now `call.other`. */
  readonly transferred: CallChange;
  /** A party sent a DTMF digit, by SIP INFO or in RTP. */
  readonly dtmf: CallChange & { readonly legId: string; readonly digit: string };
  /** A leg has ended or its INVITE has failed. `call` is the state before the call handles that. */
  readonly legOver: CallChange & { readonly event: Extract<LegEvent, { kind: 'ended' | 'failed' }> };
  /** The INVITE of a ringing leg has had no response, not even 100. Repeated every 2 s until it has. */
  readonly noResponse: { readonly call: CallState; readonly leg: RingingLeg };
  /** A party has begun to speak. Emitted only where speech recognition is enabled. */
  readonly speechStarted: CallChange & { readonly start: SpeechStart };
  /** A party has finished an utterance. Its text is patient data and must not be logged or replicated. */
  readonly utterance: CallChange & { readonly utterance: Utterance };
  /** The call moved to another rtpengine session, `call.mediaCallId`, after an SRTP rekey or a media rebuild. */
  readonly mediaChanged: CallChange & { readonly previousMediaCallId: string };
  /** A call of the partner or of the previous process has resumed here. */
  readonly adopted: CallStepChange;
  /** The call was handed off and continues on the partner. `call.name` is `ended`, but no `ended` event follows. */
  readonly released: CallChange;
  /** The call has ended and has left the registry. `statistics` is undefined if rtpengine reported none. */
  readonly ended: CallChange & {
    readonly reason: EndReason;
    readonly statistics: MediaStatistics | undefined;
  };
  /** Every transition of the state machine, before its effects run. */
  readonly stateChanged: CallChange;
  /** Every CDR event, after the named event that it corresponds to, if any. */
  readonly step: CallStepChange;
}

type Listener<K extends keyof CallEventMap> = (event: CallEventMap[K]) => void;
type Listeners = { [K in keyof CallEventMap]: readonly Listener<K>[] };

/** The subscribing side, which is all that a feature needs. */
export interface CallEvents {
  on<K extends keyof CallEventMap>(name: K, listener: Listener<K>): void;
}

export class CallEventEmitter implements CallEvents {
  readonly #log: Log;
  readonly #listeners: Partial<Listeners> = {};

  constructor(log: Log) {
    this.#log = log;
  }

  on<K extends keyof CallEventMap>(name: K, listener: Listener<K>): void {
    const listeners: { [N in K]?: readonly Listener<N>[] } = this.#listeners;
    listeners[name] = [...(listeners[name] ?? []), listener];
  }

  /** Never throws. */
  emit<K extends keyof CallEventMap>(name: K, event: CallEventMap[K]): void {
    const listeners: readonly Listener<K>[] = this.#listeners[name] ?? [];
    for (const listener of listeners) {
      try {
        listener(event);
      } catch (error) {
        this.#log.error({ err: error, event: name, call: event.call.callId }, 'call event listener failed');
      }
    }
  }
}
