/** The call events from which CDRs and live state are written. */
import type { CallReport } from '#cluster/schema/call-report.js';
import type { CallbackRecord, RefusedCall } from '#cluster/store/cdr/cdr-port.js';
import type { CallState, CallStep, EndReason } from '../calls/model/call-types.js';
import type { NotedTrigger, TriggerDecision } from '../routing/model/decide-trigger.js';

/** Receives call events for live state, CDRs and the panel. No method is awaited. */
export interface CallObserver {
  onState(state: CallState): void;
  onStep(state: CallState, step: CallStep): void;
  onClosed(state: CallState, reason: EndReason, report: CallReport | undefined): void;
  /** A carrier's call has been refused, and gets no CDR on this node. */
  onRefused(sipCallId: string, call: Omit<RefusedCall, 'inviteKey'>): void;
  /** The call has been handed off and continues on the partner. */
  onHandedOff(callId: string): void;
  /**
   * Records a trigger.
   * @returns The ID of the trigger record.
   */
  onTrigger(callId: string, input: NotedTrigger, decision: TriggerDecision, outcome: string): string;
  onUndone(triggerId: string): void;
  onDisposition(callId: string, code: string | undefined): void;
  onCallback(record: CallbackUpdate): void;
}

/** A callback record whose generation defaults to the current one. */
export type CallbackUpdate = Omit<CallbackRecord, 'generation'> & Partial<Pick<CallbackRecord, 'generation'>>;
