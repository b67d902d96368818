/** Surge handling (docs/administrator/surge.md). The business process decides, and call control applies the measures. */
import type { SurgePlan } from '../schema/surge.js';
import { method, type Done } from '../base/contract.js';
import { array, integer, object, text } from '../base/params.js';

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

const by = text(200);

/** For the panel, as part of `BusinessContract`. */
export const SURGE_CONTRACT = {
  /** `load` is null while this node's call control does not report. */
  surgeLoad: method({}).returns<{ readonly load: SurgeLoad | null }>(),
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
