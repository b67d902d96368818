/**
 * Reads CDRs for the panel and the routing dry run. All reads use the local replica, so they may be stale but work
 * without a leader. Times are wall-clock milliseconds.
 */
import type { CallReport } from '../../schema/call-report.js';
import type { CallAttributes, CallStepRecord, OpenedCall, TriggerRecord } from './cdr-port.js';

/** Matches calls handled by any of these agents or seats. */
export interface CallHandlers {
  readonly agents: readonly string[];
  readonly seats: readonly string[];
}

/** Step kinds that put a call into a queue. Their detail names the `department`. */
export const QUEUEING_STEPS: readonly string[] = ['queued', 'overflowed', 'moved', 'voicemailStarted'];

/** A condition on `calls`, whose parameter is an agent's ID. The column has only the last agent of a transferred call. */
export const WAS_ANSWERED_BY = `? IN (SELECT calls.agent UNION ALL SELECT json_extract(detail, '$.agent') FROM call_steps
  WHERE call_id = calls.call_id AND kind = 'answered')`;

export interface CallFilter {
  /** Range for the time of the first INVITE, inclusive at both ends. */
  readonly fromWallMs: number;
  readonly toWallMs: number;
  /** The caller's or the dialled number, or at least its last four digits. */
  readonly number?: string;
  /** The number as it was typed. The store ignores it, and `findVisibleCalls` confirms the matches with it. */
  readonly typedNumber?: string;
  /**
   * A department that has or once had the call. Null matches calls without a department, such as those dialled from an
   * internal phone.
   */
  readonly department?: string | null;
  /** The forms of the external party's whole number. Unlike `number`, it is indexed, so the period may be of any length. */
  readonly party?: readonly string[];
  readonly callIds?: readonly string[];
  readonly agent?: string;
  readonly handlers?: CallHandlers;
  readonly isEmergency?: boolean;
  readonly isOpen?: boolean;
  /** A diagnosis or else an end reason, or `fault` for the calls whose report names one. */
  readonly outcome?: string;
  /** Only the calls that have a stored recording. */
  readonly hasRecording?: true;
  /** Whether the MOS is known to be poor. */
  readonly isPoorQuality?: boolean;
  /** Pagination cursor: the last call of the previous page. */
  readonly before?: { readonly openedWallMs: number; readonly callId: string };
  /** 1 to 1000. */
  readonly limit: number;
}

export interface Cdr extends Omit<OpenedCall, keyof CallAttributes | 'direction'>, CallAttributes {
  readonly node: string;
  readonly direction: string;
  readonly endedWallMs: number | null;
  /** Whether the end was not observed, so that the end time and the durations are estimates. */
  readonly isEndEstimated: boolean;
  /** The number from which the carrier diverted the call; empty if withheld, null if the call was not diverted. */
  readonly divertedFrom: string | null;
  readonly waitedMs: number | null;
  readonly talkedMs: number | null;
  readonly endReason: string | null;
  /** Why the call was not connected. As the call's result, it takes the place of `endReason` (call-diagnosis.ts). */
  readonly diagnosis?: string;
  readonly mos: number | null;
  readonly disposition: string | null;
}

export interface RecordedStep extends Required<CallStepRecord> {
  readonly node: string;
  readonly wallMs: number;
}

export interface RecordedTrigger extends TriggerRecord {
  readonly node: string;
  readonly wallMs: number;
  readonly undoneWallMs: number | null;
}

export interface TriggerFilter {
  /** Time range, inclusive at both ends. */
  readonly fromWallMs: number;
  readonly toWallMs: number;
  /** Pagination cursor: the last trigger of the previous page. */
  readonly before?: Pick<RecordedTrigger, 'wallMs' | 'triggerId'>;
  /** 1 to 1000. */
  readonly limit: number;
}

/** A recorded trigger with details of its call. */
export interface PastTrigger extends RecordedTrigger, Pick<Cdr, 'dialled' | 'caller' | 'openedWallMs'> {}

export interface CallHistory {
  readonly call: Cdr;
  /** Steps from all nodes that handled the call, in time order. */
  readonly steps: readonly RecordedStep[];
  readonly triggers: readonly RecordedTrigger[];
  /** Absent while the call lasts, if a failure has hidden its end, and before release 1.3. */
  readonly report?: CallReport;
}

/** Every method may throw ARCHIVE_UNAVAILABLE, STORE_UNAVAILABLE, STORE_NO_LEADER, STORE_NO_TABLES or STORE_REFUSED. */
export interface CdrReadPort {
  /**
   * Returns matching calls, newest first.
   * @throws RangeError if the limit is out of range.
   */
  findCalls(filter: CallFilter): Promise<readonly Cdr[]>;
  findCall(callId: string): Promise<CallHistory | undefined>;
  /**
   * Returns matching triggers, newest first.
   * @throws RangeError if the limit is out of range.
   */
  findTriggers(filter: TriggerFilter): Promise<readonly PastTrigger[]>;
}
