/** Surge handling (docs/administrator/surge.md). The business process decides, and call control applies the measures. */
import type { SmsState } from '../schema/sms-states.js';
import type { SurgePlan } from '../schema/surge.js';
import { method, type Done } from '../base/contract.js';
import type { OutboundState } from './dialer.js';
import { anyValue, array, integer, object, text } from '../base/params.js';

export interface QueueLoad {
  readonly waiting: number;
  /** The predicted wait of a new caller. */
  readonly waitSeconds: number;
}

export type CallMeasures = Pick<SurgePlan, 'trunkIds' | 'callbackAfterSeconds' | 'announcement'>;

/** For call control, on the socket of `SELF_SERVICE_CONTRACT`. */
export const LOAD_CONTRACT = {
  /** Reports the load of the whole site. Answers from memory; `measures` is null unless the plan is running. */
  reportLoad: method({
    queues: array(object({ waiting: integer(0), waitSeconds: integer(0) })),
    trunkPercent: integer(0),
  }).returns<{ readonly measures: CallMeasures | null }>(),
};

export type LoadContract = typeof LOAD_CONTRACT;

/** The figures that are compared with the plan's thresholds. */
export interface SurgeLoad {
  readonly waitSeconds: number;
  readonly trunkPercent: number;
}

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

const by = text(200);

/** For the panel, as part of `BusinessContract`. */
export const SURGE_CONTRACT = {
  /** `version` is 0 until the plan is saved for the first time. */
  surgePlan: method({}).returns<{ readonly version: number; readonly plan: SurgePlan }>(),
  /**
   * @param plan Must match `SurgePlanSchema`.
   * @throws CONFIG_INVALID, SURGE_PLAN_CHANGED
   */
  putSurgePlan: method({ plan: anyValue, version: integer(0), by }).returns<Done>(),
  surgeStatus: method({}).returns<SurgeStatus>(),
  /**
   * Starts the plan for at least this time. If it is running, it is extended.
   * @throws SURGE_NOT_SERVING
   */
  startSurge: method({ minutes: integer(1), by }).returns<Done>(),
  /**
   * Ends the plan, which then does not start by itself for 30 minutes.
   * @throws SURGE_NOT_SERVING
   */
  endSurge: method({ by }).returns<Done>(),
};

export type SurgeContract = typeof SURGE_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends SurgeContract {}
}
