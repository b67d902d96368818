/** RPC methods on the engine's admin socket, used by the node service and by operators. */
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import { implement, type Handlers, type ParamsOf } from '#cluster/base/contract.js';
import { SIP_ENGINE_CONTRACT, type SipEngineContract } from '#cluster/contracts/sip-engine.js';
import { sipErrors } from '../errors.js';
import type { ControlServer } from '../control/control-server.js';
import type { RecentMessages } from '../observability/recent-messages.js';
import type { LoopLag } from '../observability/loop-lag.js';
import type { TransportLayer } from '../transport/transport-layer.js';
import type { SipEngine } from './sip-engine.js';
import type { DigestGate } from './uas/digest-gate.js';

export interface AdminParts {
  readonly engine: SipEngine;
  readonly transport: TransportLayer;
  readonly control: ControlServer;
  readonly trace: RecentMessages;
  readonly digest: Pick<DigestGate, 'refused'> | undefined;
  readonly lag: LoopLag;
  readonly peers: {
    readonly revision: string | undefined;
    set(request: ParamsOf<SipEngineContract['setPeers']>): Promise<void>;
  };
  readonly continuity: ContinuityStatus | undefined;
  readonly reloadKeys: () => void;
  /** Returns the IP address of a service address ID. */
  readonly findAddress: (addressId: string) => string | undefined;
}

/** Status of replication to the partner. */
export interface ContinuityStatus {
  state(): string;
  counters(): object;
}

export function adminMethods(parts: AdminParts): RpcMethods {
  const { engine, transport, control, trace, lag, continuity } = parts;
  const handlers: Handlers<SipEngineContract> = {
    status: () => ({
      ...engine.counts(),
      transport: transport.counts(),
      control: control.status(),
      loopLag: lag.read(),
      peersRevision: parts.peers.revision,
      continuity: continuity === undefined ? 'none' : { state: continuity.state(), ...continuity.counters() },
    }),
    connectedContacts: () => engine.connectedContacts(),
    takeFailedLogins: () => transport.takeFailures(),
    refusedRegistrations: () => [...(parts.digest?.refused ?? [])],
    sourceProblems: () => transport.problems.list(),
    rejectedInvites: ({ handled }) => engine.rejectedInvites.list(handled),
    takeOver: ({ addressId, generation, isNotTakenOver = false }) =>
      engine.takeOver(addressId, generation, isNotTakenOver),
    release: ({ addressId, generation }) => {
      if (!engine.release(addressId, generation)) return {};
      // Close the address's connections. Otherwise, when the address returns, their TCP sequence numbers conflict with
      // what the phones sent to the partner meanwhile, and both sides retransmit for a minute (measured).
      const address = parts.findAddress(addressId);
      if (address !== undefined) transport.dropConnectionsOf(address);
      return {};
    },
    forgetReleased: ({ addressId, generation }) => {
      engine.forgetReleased(addressId, generation);
      return {};
    },
    setPeers: async (params) => {
      await parts.peers.set(params);
      return {};
    },
    reloadKeys: () => {
      parts.reloadKeys();
      return {};
    },
    takeMessages: ({ sipCallIds }) => trace.take(sipCallIds),
  };
  return implement(SIP_ENGINE_CONTRACT, handlers, ({ field, expected }) =>
    sipErrors.SIP_BAD_COMMAND({ field, problem: `expected ${expected}` }),
  );
}
