/** Results of call control's configuration methods. */
import type { Routing } from '../schema/routing.js';
import type { SeatDuties, TelephonyAgent, TelephonySeat, TelephonyTrunk } from '../schema/telephony.js';

export interface ConfigVersion {
  readonly kind: string;
  /** Sequential within its kind, starting at 1. */
  readonly version: number;
  /** SHA-256 of `json`, in hexadecimal. */
  readonly sha256: string;
  readonly createdBy: string;
  readonly createdWallMs: number;
  readonly isActive: boolean;
  readonly activatedBy: string | null;
  /** Time of the most recent activation. */
  readonly activatedWallMs: number | null;
  /** This version was rolled back and has not been activated since. Later rollbacks skip it. */
  readonly isRolledBack: boolean;
}

/** The version of a configuration that a node is using. */
export interface ControlConfig<Config> {
  /** 0 means that the initial setup is in use. */
  readonly version: number;
  readonly sha256: string;
  readonly acceptedWallMs: number;
  readonly config: Config;
  /** A version that is active in the store but failed validation on this node. */
  readonly refused: { readonly version: number; readonly problem: string } | null;
  /** Whether the last poll of the store succeeded. */
  readonly isFollowing: boolean;
}

interface Names {
  readonly zh: string;
  readonly en: string;
}

/** A fingerprint that the client sends back with a change, to detect concurrent edits. */
interface Revised {
  readonly revision: string;
}

type TrunkField =
  | 'id'
  | 'name'
  | 'kind'
  | 'host'
  | 'port'
  | 'usesSrv'
  | 'transport'
  | 'callsMax'
  | 'callerId';

/** Maps the IDs in other results to names. It contains no secrets such as password or PIN hashes. */
export interface ControlDirectory {
  readonly departments: readonly {
    readonly id: string;
    readonly names: Names;
    readonly isEmergency: boolean;
    readonly hasOnCall: boolean;
  }[];
  readonly seats: readonly (SeatDuties & Pick<TelephonySeat, 'extension'> & Revised)[];
  readonly agents: readonly (Omit<TelephonyAgent, 'pinHash'> & Revised)[];
  readonly trunks: readonly Pick<TelephonyTrunk, TrunkField | 'drWay' | 'isEmergencyTrunk' | 'backupFor'>[];
  readonly reasons: readonly { readonly code: string; readonly names: Names }[];
  readonly dispositions: readonly {
    readonly code: string;
    readonly names: Names;
    readonly filledInFor?: readonly string[];
  }[];
  /** The keyword rules that have names. */
  readonly enquiries: readonly { readonly code: string; readonly names: Names }[];
  readonly wrapUpMs?: number;
  readonly numberPlan: Routing['numberPlan'];
  /** Departments whose seats all belong to one node. */
  readonly oneSided: readonly {
    readonly departmentId: string;
    readonly node: string;
    readonly isOfEmergencies: boolean;
  }[];
  readonly hospital?: Names;
}

/** Explains a routing or trigger decision: a message key and its placeholder values. */
export interface RuleReason {
  readonly key: string;
  readonly ruleId?: string;
  readonly values: Readonly<Record<string, string>>;
}

interface DryRunRoute {
  readonly kind: string;
  readonly departmentId?: string;
  readonly priority?: number;
  readonly skills?: readonly string[];
  readonly isEmergency?: boolean;
  readonly reason: RuleReason;
}

/** The number of calls whose outcome changes from one value to another. */
export interface DryRunMove {
  readonly from: string;
  readonly to: string;
  readonly calls: number;
}

/** `from` and `to` are actions such as `emergency`, `callback`, `none` or `to reception`. */
export interface TriggerMove extends DryRunMove {
  readonly input: string;
  readonly word: string;
}

export interface TriggerReport {
  /** Number of triggers that could be replayed. */
  readonly triggers: number;
  readonly same: number;
  /** Triggers that would act differently, most frequent first. */
  readonly moves: readonly TriggerMove[];
  /** Calls that were escalated to emergencies and no longer would be. These need human review. */
  readonly emergenciesLost: readonly string[];
}

/** The progress and partial results of replaying recent calls against a routing version. */
export interface ControlDryRun {
  readonly version: number;
  readonly by: string;
  readonly startedWallMs: number;
  readonly state: 'running' | 'done' | 'failed';
  /** Progress from 0 to 1, newest records first: calls up to 0.5, then triggers. */
  readonly share: number;
  /** The reason, if the state is `failed`. */
  readonly problem: string | null;
  readonly report: {
    readonly calls: number;
    readonly same: number;
    /** Examples, newest first. */
    readonly changed: readonly {
      readonly callId: string;
      readonly before: DryRunRoute;
      readonly after: DryRunRoute;
    }[];
    readonly moves: readonly DryRunMove[];
    /** IDs of emergency calls that would no longer be emergencies. */
    readonly emergenciesLost: readonly string[];
  };
  readonly triggers: TriggerReport;
}
//use
