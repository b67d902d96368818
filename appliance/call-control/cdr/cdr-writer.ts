/**
 * What is written of calls: watches them and tells the records. One record for each call, opened when its first INVITE
 * is routed, closed when it closes; what changed since is told once.
 */
import type { CallFacts, CallRecordPort, OpenedCall } from '../../../cluster/store/cdr/cdr-port.js';
import type { CallState, CallStep, EndReason, Party } from '../calls/model/call-types.js';
import type { MediaStatistics } from '../ports/media-port.js';
import type { NotedTrigger, TriggerDecision } from '../routing/model/decide-trigger.js';
import type { CallbackNote, CallObserver } from './call-observer.js';

export interface CallRecordsOptions {
  readonly records: CallRecordPort;
  /** Of the service address whose calls these are; higher after each takeover. */
  readonly generation: () => number;
  readonly callTakerOf: (seatId: string) => string | undefined;
  readonly nextId: () => string;
}

type Known = Omit<CallFacts, 'recording'> & Pick<OpenedCall, 'openedWallMs'>;

function nameOf(party: Party): string {
  return party.kind === 'trunk' ? party.number : party.seatId;
}

export class CallRecords implements CallObserver {
  readonly #options: CallRecordsOptions;
  /** What the record of each open call says, by call id. */
  readonly #known = new Map<string, Known>();

  constructor(options: CallRecordsOptions) {
    this.#options = options;
  }

  onState(state: CallState): void {
    const { callId, name } = state;
    const before = this.#known.get(callId);
    const facts = this.#factsOf(state, before);
    const { records } = this.#options;
    // A call that is over is not opened again by what still comes.
    if (before === undefined && name === 'ended') return;
    // When the clock is set all times of a call move, or nobody knows how long he has waited and talked.
    if (before?.openedWallMs !== facts.openedWallMs) {
      this.#known.set(callId, facts);
      this.#open(state, facts);
      return;
    }
    const keys = Object.keys(facts) as (keyof Known)[];
    const changed = keys.filter((key) => facts[key] !== before[key]);
    if (changed.length === 0) return;
    this.#known.set(callId, facts);
    records.change(callId, Object.fromEntries(changed.map((key) => [key, facts[key]])));
  }

  onStep({ callId }: CallState, step: CallStep): void {
    const { records, callTakerOf } = this.#options;
    const { kind, detail } = step;
    const callTaker = kind === 'answered' ? callTakerOf(detail['seat'] ?? '') : undefined;
    records.step(callId, callTaker === undefined ? step : { kind, detail: { ...detail, callTaker } });
  }

  onClosed(state: CallState, reason: EndReason, statistics: MediaStatistics | undefined): void {
    const { callId } = state;
    if (!this.#known.delete(callId)) this.#openLate(state);
    const mos = worstMos(statistics);
    this.#options.records.close(callId, { reason, ...(mos === undefined ? {} : { mos }) });
  }

  #open(state: CallState, facts: Partial<Known>): void {
    const { callId, direction, caller, dialled, openedWallMs } = state;
    const { records, generation } = this.#options;
    const opened = { callId, direction, dialled, openedWallMs, caller: nameOf(caller.party) };
    records.open({ ...opened, generation: generation(), ...facts });
  }

  /** It was over when its process died, which has not written that down. What is not known any more stays as it was. */
  #openLate(state: CallState): void {
    const facts = Object.entries(this.#factsOf({ ...state, name: 'talking' }, undefined));
    this.#open(state, Object.fromEntries(facts.filter(([, value]) => Boolean(value))));
  }

  onLetGo(callId: string): void {
    this.#known.delete(callId);
    this.#options.records.leave(callId);
  }

  onTrigger(callId: string, input: NotedTrigger, { reason }: TriggerDecision, outcome: string): string {
    const triggerId = this.#options.nextId();
    this.#options.records.trigger({
      triggerId,
      callId,
      outcome,
      input: input.kind,
      word: reason.values['word'] ?? reason.values['key'] ?? reason.values['number'] ?? '',
      source: input.kind === 'text' ? input.source : 'call',
      confidence: input.kind === 'text' ? input.confidence : 1,
      reason: reason.ruleId ?? reason.key,
    });
    return triggerId;
  }

  onUndone(triggerId: string): void {
    this.#options.records.undoTrigger(triggerId);
  }

  onDisposition(callId: string, code: string | undefined): void {
    if (code !== undefined) this.#options.records.disposition(callId, code);
  }

  onCallback(record: CallbackNote): void {
    this.#options.records.callback({ generation: this.#options.generation(), ...record });
  }

  /** The seat that talked last stays in the record after the end. */
  #factsOf(
    { name, place, isEmergency, departmentId, openedWallMs, answeredWallMs, other, caller }: CallState,
    before: Known | undefined,
  ): Known {
    const seat = [other, caller].find((leg) => leg?.party.kind === 'seat')?.party;
    const seatId = seat?.kind === 'seat' ? seat.seatId : (before?.seat ?? null);
    const known = before?.seat === seatId ? before.callTaker : null;
    return {
      department: departmentId ?? null,
      priority: place?.priority ?? before?.priority ?? 0,
      // Who gives up has no place any more, and was an emergency all the same.
      isEmergency:
        place === undefined && name !== 'talking'
          ? (before?.isEmergency ?? false)
          : isEmergency || place?.trigger !== undefined,
      openedWallMs,
      answeredWallMs: answeredWallMs ?? null,
      seat: seatId,
      callTaker: seatId === null ? null : (this.#options.callTakerOf(seatId) ?? known),
    };
  }
}

function worstMos(statistics: MediaStatistics | undefined): number | undefined {
  const all = Object.values(statistics ?? {}).flatMap(({ quality }) => quality?.mos ?? []);
  return all.length === 0 ? undefined : Math.min(...all);
}
