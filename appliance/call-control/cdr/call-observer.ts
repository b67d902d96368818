/** The call events from which CDRs and live state are written. */
import type { CallbackRecord } from '../../../cluster/store/cdr/cdr-port.js';
import type { CallState, CallStep, EndReason } from '../calls/model/call-types.js';
import type { MediaStatistics } from '../ports/media-port.js';
import type { NotedTrigger, TriggerDecision } from '../routing/model/decide-trigger.js';

/** What others want to know of calls: live state, records, the panel. Nothing here is waited for. */
export interface CallObserver {
  onState(state: CallState): void;
  onStep(state: CallState, step: CallStep): void;
  onClosed(state: CallState, reason: EndReason, statistics: MediaStatistics | undefined): void;
  /** The call goes on elsewhere. */
  onLetGo(callId: string): void;
  /** @returns id of what is noted */
  onTrigger(callId: string, input: NotedTrigger, decision: TriggerDecision, outcome: string): string;
  onUndone(triggerId: string): void;
  onDisposition(callId: string, code: string | undefined): void;
  onCallback(record: CallbackNote): void;
}

/** Without a generation: that of now. */
export type CallbackNote = Omit<CallbackRecord, 'generation'> & Partial<Pick<CallbackRecord, 'generation'>>;
