/** One node as its own panel sees it, and how the panels tell each other. */
import type { ApprovalRecord, Revocation } from '../../cluster/store/identity/identity-port.js';
import type { NodeStatus } from './status-source.js';
import type { MachineFacts } from './host-facts.js';

/** The answers of call control's admin socket; what is not understood is left out by whoever shows it. */
export interface ControlParty {
  readonly kind: 'trunk' | 'seat';
  readonly trunkId?: string;
  readonly number?: string;
  readonly seatId?: string;
}

export interface ControlCall {
  readonly callId: string;
  readonly name: string;
  readonly direction: string;
  readonly dialled: string;
  readonly place?: {
    readonly departmentId: string;
    readonly priority: number;
    readonly arrivedWallMs: number;
    readonly trigger?: string;
    /** Where he waited before a key or a word has moved him. */
    readonly movedFrom?: object;
  };
  readonly openedWallMs: number;
  /** Of the queue that it came by, also when somebody has answered it. */
  readonly departmentId?: string;
  /** Also when somebody has answered it, and while a patient is called back. */
  readonly isEmergency?: boolean;
  readonly ringingSeatIds?: readonly string[];
  /** Node to whose service address it came; an older release does not say. */
  readonly home?: string;
  readonly caller: ControlParty;
  readonly other?: ControlParty;
}

export interface ControlSeat {
  readonly seatId: string;
  readonly extension: string;
  readonly callTakerId?: string;
  readonly state: string;
  readonly reason?: string;
  readonly departmentIds: readonly string[];
  readonly takesEmergencies: boolean;
  readonly isReachable: boolean;
  /** Logged out once the call is over. Absent: it is of an older release. */
  readonly isLeaving?: boolean;
  /** The last call of a queue has no disposition yet. Absent: the same. */
  readonly hasCallToNote?: boolean;
  /** Whose word about it counts. */
  readonly dispatchNode?: string;
}

export interface ControlEntry {
  readonly callId: string;
  readonly departmentId: string;
  readonly priority: number;
  readonly arrivedWallMs: number;
  readonly emergency?: {
    readonly sinceWallMs: number;
    readonly trigger: string;
    readonly isOutsideRung: boolean;
  };
  readonly offer?: { readonly seatIds: readonly string[]; readonly sinceWallMs: number };
  readonly mediaNode?: string;
  /** Nobody is on the line: he is called back. */
  readonly callback?: {
    readonly number: string;
    readonly trunkId: string;
    readonly reason: 'asked' | 'lost';
    /** An emergency that was not reached, and is not called any more. */
    readonly isGivenUp?: true;
  };
}

/** Of a service address that is here, at a carrier that wants it (appliance/call-control/trunks/trunk-registration.ts). */
export interface ControlRegistration {
  readonly home: string;
  readonly isRegistered: boolean;
  /** 0: not tried yet; 408: no answer. */
  readonly lastStatus: number;
  readonly sinceWallMs: number;
}

export interface ControlTrunk {
  readonly trunkId: string;
  readonly registrations?: readonly ControlRegistration[];
  readonly isUp?: boolean;
  readonly lastStatus?: number;
  /** Nothing is sent there: its certificate is not believed. */
  readonly isUntrusted?: boolean;
  readonly sinceWallMs: number;
  /** Ordinary calls find no line (appliance/call-control/trunks/trunk-capacity.ts). */
  readonly fullSinceWallMs?: number;
}

/** A call over a trunk to an emergency number of the house (appliance/call-control/diagnostics/test-calls.ts). */
export interface ControlTest {
  readonly number: string;
  readonly trunkId: string;
  readonly outcome?: string;
  /** SIP status that ended it. */
  readonly status?: number;
  readonly returnedMs?: number;
  readonly atWallMs?: number;
  readonly failuresInARow: number;
  readonly isOverdue?: boolean;
}

/** Of the last look for what deaths and lost messages leave behind (appliance/call-control/failover/reconciler.ts). */
export interface ControlFinding {
  readonly what: string;
  readonly wrong: number;
  /** Since the start of call control. */
  readonly repaired: number;
  /** Undefined: not looked yet. */
  readonly atWallMs?: number;
}

/** What became of the calls of an address that came to the node (appliance/call-control/failover/model/takeover-report.ts). */
export interface ControlTakeover {
  readonly home: string;
  readonly from: string;
  readonly to: string;
  readonly generation: number;
  readonly atWallMs: number;
  readonly isPlanned: boolean;
  readonly kept: number;
  readonly lost: number;
  readonly tookMs: number;
}

export interface ControlStatus {
  readonly calls: number;
  readonly opened: number;
  readonly waiting: number;
  readonly seatsReady: number;
  readonly isMediaReachable: boolean;
  /** Its SIP engine is connected. Absent: it is of an older release. */
  readonly isEngineThere?: boolean;
  /** Whether the partner holds what the SIP engine writes down of its calls; null: not known. */
  readonly copies?: { readonly isHeld: boolean; readonly sinceWallMs: number } | null;
  readonly isDraining?: boolean;
  /** More ordinary calls come than it can serve. */
  readonly isOverloaded?: boolean;
  readonly reconciled?: readonly ControlFinding[];
  /** The last one of each address by this node. */
  readonly takeovers?: readonly ControlTakeover[];
  /** Null: a node alone. */
  readonly partner?: { readonly isLinked: boolean; readonly sinceWallMs: number } | null;
  readonly tests?: readonly ControlTest[];
  readonly routing?: { readonly version: number; readonly refused: number | null };
  readonly records?: {
    readonly backlog?: {
      readonly entries: number;
      readonly oldestAgeMs: number;
      readonly isStoreReachable: boolean;
    };
  };
}

export interface ControlSnapshot {
  readonly status: ControlStatus;
  readonly calls: readonly ControlCall[];
  readonly seats: readonly ControlSeat[];
  readonly trunks: readonly ControlTrunk[];
  readonly queue: readonly ControlEntry[];
}

export interface NodeSnapshot {
  readonly nodeId: string;
  readonly atWallMs: number;
  readonly report: NodeStatus;
  /** Null: call control of the node does not answer. */
  readonly control: ControlSnapshot | null;
  /** What the panel of the node has decided; the store may not have it. */
  readonly approvals: readonly ApprovalRecord[];
  readonly revocations: readonly Revocation[];
  /** Recordings that callers of this node do not hear yet. Absent: its panel is of an older release. */
  readonly promptsAwaited?: readonly string[];
  /** Absent: the same. */
  readonly machine?: MachineFacts;
}
