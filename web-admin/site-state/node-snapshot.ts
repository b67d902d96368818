/** The snapshot of one node, as its own panel builds it and sends it to the other panels. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { ControlSnapshot } from '#cluster/contracts/call-control-status.js';
import type { ApprovalRecord, Revocation } from '#cluster/store/identity/identity-port.js';
import type { NodeStatus } from './status-source.js';
import type { MachineStatus } from './host-facts.js';
import type { SnapshotHelpRequest } from './site-snapshot.js';

/** What tells another panel whether it must fetch this panel's alerts. */
export interface AlertState {
  readonly isReady: boolean;
  readonly revision: string;
}

export interface NodeSnapshot {
  readonly nodeId: string;
  readonly atWallMs: number;
  readonly report: NodeStatus;
  /** Null if the node's call control does not respond. */
  readonly control: ControlSnapshot | null;
  /** Approvals known to the node's panel, which the store may not have yet. */
  readonly approvals: readonly ApprovalRecord[];
  readonly revocations: readonly Revocation[];
  /** Custom recordings that this node has not fetched yet. */
  readonly promptsAwaited: readonly string[];
  readonly machine: MachineStatus;
  readonly helpRequests: readonly SnapshotHelpRequest[];
  /** The agents whose workspace is open at this panel. */
  readonly workspaceAgentIds: readonly string[];
  /** Alarms raised by the features of the node's panel. */
  readonly alarms: readonly FeatureAlarm[];
  readonly alerts?: AlertState | undefined;
}
