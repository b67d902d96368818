/** In-memory CDR store in which writes are visible immediately. It follows the same contract as the real store. */
import type { Clock } from '#cluster/base/clock.js';
import type {
  CallbackRecord,
  CallEnd,
  CallAttributes,
  CdrPort,
  CallStepRecord,
  OpenedCall,
  TriggerRecord,
} from '#cluster/store/cdr/cdr-port.js';
import type { CallbackReadPort } from '#appliance/call-control/ports/callback-read-port.js';
import {
  QUEUEING_STEPS,
  type CallFilter,
  type CallHistory,
  type Cdr,
  type CdrReadPort,
  type PastTrigger,
  type RecordedStep,
  type RecordedTrigger,
  type TriggerFilter,
} from '#cluster/store/cdr/cdr-read-port.js';

const UNKNOWN = {
  department: null,
  priority: 0,
  isEmergency: false,
  answeredWallMs: null,
  seat: null,
  agent: null,
  recording: null,
  endedWallMs: null,
  isEndEstimated: false,
  divertedFrom: null,
  waitedMs: null,
  talkedMs: null,
  endReason: null,
  mos: null,
  disposition: null,
};

export class FakeCdrs implements CdrPort, CdrReadPort, CallbackReadPort {
  readonly #node: string;
  readonly #clock: Clock;
  readonly #calls = new Map<string, Cdr>();
  readonly #left = new Set<string>();
  readonly #steps: (RecordedStep & { readonly callId: string })[] = [];
  readonly #triggers: RecordedTrigger[] = [];
  readonly #callbacks = new Map<string, { readonly entry: CallbackRecord; readonly changedWallMs: number }>();

  constructor(node: string, clock: Clock) {
    this.#node = node;
    this.#clock = clock;
  }

  open(call: OpenedCall): void {
    const known = this.#calls.get(call.callId);
    this.#left.delete(call.callId);
    this.#calls.set(call.callId, { ...UNKNOWN, ...known, node: this.#node, ...call });
    if (known === undefined) this.step(call.callId, { kind: 'opened' });
  }

  change(callId: string, attributes: Partial<CallAttributes>): void {
    const call = this.#calls.get(callId);
    if (call !== undefined && call.endedWallMs === null && !this.#left.has(callId))
      this.#calls.set(callId, { ...call, ...attributes });
  }

  step(
    callId: string,
    { kind, detail = {} }: CallStepRecord,
    attributes: Partial<CallAttributes> = {},
  ): void {
    this.#steps.push({ callId, kind, detail, node: this.#node, wallMs: this.#clock.wallMs() });
    this.change(callId, attributes);
  }

  leave(callId: string): void {
    this.#left.add(callId);
  }

  close(callId: string, { reason, mos, talkEndWallMs }: CallEnd): void {
    const call = this.#calls.get(callId);
    if (call === undefined || call.endedWallMs !== null || this.#left.has(callId)) return;
    const endedWallMs = this.#clock.wallMs();
    const answeredMs = call.answeredWallMs ?? endedWallMs;
    this.#calls.set(callId, {
      ...call,
      endedWallMs,
      endReason: reason,
      mos: mos ?? null,
      waitedMs: answeredMs - call.openedWallMs,
      talkedMs: (talkEndWallMs ?? endedWallMs) - answeredMs,
    });
    this.step(callId, { kind: 'ended', detail: { reason } });
  }

  disposition(callId: string, code: string): void {
    const call = this.#calls.get(callId);
    if (call !== undefined) this.#calls.set(callId, { ...call, disposition: code });
  }

  refused(): void {
    // Only the reports read refusals, from the real store.
  }

  trigger(trigger: TriggerRecord): void {
    const wallMs = this.#clock.wallMs();
    this.#triggers.push({ ...trigger, node: this.#node, wallMs, undoneWallMs: null });
  }

  undoTrigger(triggerId: string): void {
    const index = this.#triggers.findIndex((trigger) => trigger.triggerId === triggerId);
    const found = this.#triggers[index];
    if (found !== undefined) this.#triggers[index] = { ...found, undoneWallMs: this.#clock.wallMs() };
  }

  callback(entry: CallbackRecord): void {
    const known = this.#callbacks.get(entry.entryId)?.entry;
    if (known !== undefined && known.generation > entry.generation) return;
    this.#callbacks.set(entry.entryId, { entry, changedWallMs: this.#clock.wallMs() });
  }

  findCallbacks(homeNodeId: string, beforeWallMs: number): Promise<readonly CallbackRecord[]> {
    const open = [...this.#callbacks.values()]
      .filter(({ entry, changedWallMs }) => entry.homeNodeId === homeNodeId && changedWallMs < beforeWallMs)
      .map(({ entry }) => entry)
      .filter(({ state }) => state === 'waiting' || state === 'calling')
      .sort((one, other) => one.arrivedWallMs - other.arrivedWallMs);
    return Promise.resolve(open);
  }

  findFinished(entryIds: readonly string[]): Promise<readonly string[]> {
    const stateOf = (entryId: string): string => this.#callbacks.get(entryId)?.entry.state ?? '';
    return Promise.resolve(entryIds.filter((entryId) => ['done', 'givenUp'].includes(stateOf(entryId))));
  }

  closeOrphans(): readonly string[] {
    return [];
  }

  findCalls(filter: CallFilter): Promise<readonly Cdr[]> {
    const {
      fromWallMs,
      toWallMs,
      number = '',
      department,
      handlers,
      isEmergency,
      isOpen,
      before,
      limit,
    } = filter;
    const found = [...this.#calls.values()]
      .filter(({ openedWallMs }) => openedWallMs >= fromWallMs && openedWallMs <= toWallMs)
      .filter(({ caller, dialled }) => caller.endsWith(number) || dialled.endsWith(number))
      .filter((call) => department === undefined || this.#departmentsOf(call).includes(department))
      .filter(
        ({ agent, seat }) =>
          handlers === undefined ||
          handlers.agents.includes(agent ?? '') ||
          handlers.seats.includes(seat ?? ''),
      )
      .filter((call) => filter.agent === undefined || this.#agentsOf(call).includes(filter.agent))
      .filter((call) => isEmergency === undefined || call.isEmergency === isEmergency)
      .filter((call) => isOpen === undefined || (call.endedWallMs === null) === isOpen)
      .filter((call) => before === undefined || compare(call, before) < 0)
      .sort((one, other) => compare(other, one));
    return Promise.resolve(found.slice(0, limit));
  }

  #agentsOf({ callId, agent }: Cdr): readonly unknown[] {
    const answers = this.#steps.filter((step) => step.callId === callId && step.kind === 'answered');
    return [agent, ...answers.map(({ detail }) => detail['agent'])];
  }

  #departmentsOf({ callId, department }: Cdr): readonly (string | null)[] {
    const placed = this.#steps.filter((step) => step.callId === callId && QUEUEING_STEPS.includes(step.kind));
    return [department, ...placed.map(({ detail }) => detail['department'] ?? '')];
  }

  findCall(callId: string): Promise<CallHistory | undefined> {
    const call = this.#calls.get(callId);
    if (call === undefined) return Promise.resolve(undefined);
    const steps = this.#steps.filter((step) => step.callId === callId);
    const triggers = this.#triggers.filter((trigger) => trigger.callId === callId);
    return Promise.resolve({
      call,
      triggers,
      steps: steps.map(({ kind, detail, node, wallMs }) => ({ kind, detail, node, wallMs })),
    });
  }

  findTriggers({ fromWallMs, toWallMs, before, limit }: TriggerFilter): Promise<readonly PastTrigger[]> {
    const found = this.#triggers
      .filter(({ wallMs }) => wallMs >= fromWallMs && wallMs <= toWallMs)
      .filter((trigger) => before === undefined || compareTriggers(trigger, before) < 0)
      .sort((one, other) => compareTriggers(other, one))
      .flatMap((trigger) => {
        const call = this.#calls.get(trigger.callId);
        if (call === undefined) return [];
        const { dialled, caller, openedWallMs } = call;
        return [{ ...trigger, dialled, caller, openedWallMs }];
      });
    return Promise.resolve(found.slice(0, limit));
  }
}

type CallCursor = Pick<Cdr, 'openedWallMs' | 'callId'>;
type TriggerCursor = Pick<RecordedTrigger, 'wallMs' | 'triggerId'>;

function compareIds(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}

function compare(one: CallCursor, other: CallCursor): number {
  return one.openedWallMs - other.openedWallMs || compareIds(one.callId, other.callId);
}

function compareTriggers(one: TriggerCursor, other: TriggerCursor): number {
  return one.wallMs - other.wallMs || compareIds(one.triggerId, other.triggerId);
}
