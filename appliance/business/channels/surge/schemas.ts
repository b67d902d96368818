/** The views of the surge plan's runs. */
import type { OutboundState } from '#cluster/contracts/dialer.js';
import type { SurgeLoad } from '#cluster/contracts/surge.js';
import type { SmsState } from '#cluster/schema/sms-states.js';

/** One run of the plan, with the load at its start. */
export interface Surge extends SurgeLoad {
  readonly id: string;
  readonly cause: 'wait' | 'trunks' | 'manual';
  readonly startedWallMs: number;
  /** It does not end by itself before this time. */
  readonly untilWallMs: number;
  readonly endedWallMs: number | null;
  /** The names of users. Null if the plan started or ended by itself. */
  readonly startedBy: string | null;
  readonly endedBy: string | null;
}

export interface ReserveAgentStatus {
  readonly name: string;
  /** Null if none was queued. */
  readonly sms: SmsState | null;
  readonly call: OutboundState | null;
  /** What the agent answered in the call. */
  readonly isComing: boolean | null;
}

export interface SurgeStatus {
  /** Null while this node's call control does not report. */
  readonly load: SurgeLoad | null;
  /** The last 20, newest first. Only the first can be running. */
  readonly surges: readonly Surge[];
  /** How the plan's reserve agents were notified of the newest surge. */
  readonly agents: readonly ReserveAgentStatus[];
}
