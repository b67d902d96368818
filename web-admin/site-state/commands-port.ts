/** Ports for calling the RPC methods of call control and the node service, on this node or another. */
import type { AuditPeerContract } from '#cluster/audit/peer-contract.js';
import type { RpcParams } from '#cluster/base/local-rpc.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { ArgsOf, MethodName, ResultOf } from '#cluster/base/contract.js';
import type { FileCopiesContract } from '#cluster/contracts/file-copies.js';
import type { HostContract } from '#cluster/contracts/host.js';
import type { NodeServiceContract } from '#cluster/contracts/node-service.js';
import type { OpenBusinessContract } from '#cluster/contracts/patient-access.js';
import type { BackupContract, TargetContract } from '#ops/backup/contract.js';
import type { DrContract } from '#ops/dr/contract.js';
import type { DrillsContract } from '#ops/drill/contract.js';
import type { OperationsContract } from '#ops/runner/contract.js';
import type { ShadowContract } from '#ops/shadow/contract.js';
import type { PEER_FILES_CONTRACT } from './peer-commands.js';

/** A feature adds the commands that it serves to other panels by declaration merging. */
export interface FeatureCommands extends Readonly<typeof PEER_FILES_CONTRACT> {}

/** The contracts that the panel uses, keyed by service name. */
export interface Contracts {
  readonly calls: CallControlContract;
  readonly business: OpenBusinessContract;
  readonly node: NodeServiceContract;
  readonly host: HostContract;
  /** Only on DR nodes. */
  readonly shadow: ShadowContract;
  /** The panel itself. */
  readonly admin: BackupContract &
    TargetContract &
    OperationsContract &
    DrContract &
    DrillsContract &
    FileCopiesContract &
    AuditPeerContract &
    Readonly<FeatureCommands>;
}

export type Service = keyof Contracts;

/** Sends commands and queries to this node's processes. */
export interface CommandsPort {
  /**
   * Calls an RPC method of a local process.
   * @throws The process's OperatingError, RPC_UNREACHABLE or RPC_TIMEOUT.
   */
  ask<S extends Service, Name extends MethodName<Contracts[S]>>(
    service: S,
    method: Name,
    ...args: ArgsOf<Contracts[S][Name]>
  ): Promise<ResultOf<Contracts[S][Name]>>;
  /** Forwards a request from another node's panel unchanged. The process validates it. Throws like `ask`. */
  forward(service: Service, method: string, params: RpcParams): Promise<unknown>;
}

export interface PeerCommandsPort {
  /**
   * Calls an RPC method of a process on another node, through that node's panel.
   * @throws The process's OperatingError, or PANEL_NODE_UNAVAILABLE.
   */
  command<S extends Service, Name extends MethodName<Contracts[S]>>(
    nodeId: string,
    service: S,
    method: Name,
    ...args: ArgsOf<Contracts[S][Name]>
  ): Promise<ResultOf<Contracts[S][Name]>>;
}
