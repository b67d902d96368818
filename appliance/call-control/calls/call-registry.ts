/** The calls on this node. Creates and removes their sessions, and publishes what they report as call events. */
import type { Rng } from '#cluster/base/rng.js';
import type { MediaStatistics } from '../ports/media-port.js';
import type { CallEventEmitter, CallEventMap } from './call-events.js';
import type { CallReporter } from './call-services.js';
import type { CallSession } from './call-session.js';
import type { CallState, CallStep, EndReason } from './model/call-types.js';

export interface CallRegistryOptions {
  readonly createSession: (state: CallState) => CallSession;
  readonly events: Pick<CallEventEmitter, 'emit'>;
  readonly rng: Rng;
}

/** The CDR events that are also call events of the same name. */
const NAMED_STEPS = [
  'queued',
  'offered',
  'answered',
  'held',
  'resumed',
  'adopted',
] as const satisfies readonly (CallStep['kind'] & keyof CallEventMap)[];

export class CallRegistry implements CallReporter {
  readonly #options: CallRegistryOptions;
  readonly #calls = new Map<string, CallSession>();
  /** The last published state of each call, keyed by call ID. */
  readonly #published = new Map<string, CallState>();
  #opened = 0;

  constructor(options: CallRegistryOptions) {
    this.#options = options;
  }

  /** The sessions, keyed by call ID, oldest first. */
  get sessions(): ReadonlyMap<string, CallSession> {
    return this.#calls;
  }

  get states(): readonly CallState[] {
    return [...this.#calls.values()].map(({ state }) => state);
  }

  /** Number of calls opened since the process started, including rejected calls that have a CDR. */
  get opened(): number {
    return this.#opened;
  }

  /** Returns the first call whose state matches. */
  find(matches: (state: CallState) => boolean): CallSession | undefined {
    return [...this.#calls.values()].find(({ state }) => matches(state));
  }

  /** Adds a new call. */
  open(state: CallState): CallSession {
    this.#opened += 1;
    const call = this.adopt(state);
    this.#options.events.emit('started', { call: state });
    return call;
  }

  /** Adds a call that another process opened. It is idle until `CallSession.resume`. */
  adopt(state: CallState): CallSession {
    const call = this.#options.createSession(state);
    this.#calls.set(state.callId, call);
    this.#published.set(state.callId, state);
    return call;
  }

  /** Removes a call that continues on the partner. */
  release({ state }: CallSession): void {
    this.#remove(state.callId);
    this.#options.events.emit('released', { call: state });
  }

  /** Counts a call that ended before it had a session. */
  countRejected(): void {
    this.#opened += 1;
  }

  newMediaCallId(callId: string): string {
    return `${callId}-${Buffer.from(this.#options.rng.bytes(8)).toString('hex')}`;
  }

  onClockSet(byMs: number): void {
    for (const call of [...this.#calls.values()]) call.onClockSet(byMs);
  }

  onState(call: CallState): void {
    const { events } = this.#options;
    const before = this.#published.get(call.callId);
    // Ignore a late update from an operation that was in progress when the call closed.
    if (before === undefined) return;
    this.#published.set(call.callId, call);
    events.emit('stateChanged', { call });
    if (call.mediaCallId !== before.mediaCallId)
      events.emit('mediaChanged', { call, previousMediaCallId: before.mediaCallId });
    if (isTransferCompleted(before, call)) events.emit('transferred', { call });
  }

  onStep(call: CallState, step: CallStep): void {
    const { events } = this.#options;
    const name = NAMED_STEPS.find((kind) => kind === step.kind);
    if (name !== undefined) events.emit(name, { call, step });
    events.emit('step', { call, step });
  }

  onClosed(call: CallState, reason: EndReason, statistics: MediaStatistics | undefined): void {
    this.#remove(call.callId);
    this.#options.events.emit('ended', { call, reason, statistics });
  }

  #remove(callId: string): void {
    this.#calls.delete(callId);
    this.#published.delete(callId);
  }
}

function isTransferCompleted({ transfer, joining }: CallState, { name, other }: CallState): boolean {
  return (
    transfer !== undefined &&
    joining !== undefined &&
    name === 'talking' &&
    other?.legId === joining.leg.legId
  );
}
