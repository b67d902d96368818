/** Builds the node status that status-page.ts shows and /api/status returns. Pure. */
import Type, { type Static } from 'typebox';
import { frozen, type Frozen } from '#appliance/business/base/schemas.js';
import { DaemonView, ServiceAddressView } from './site-snapshot.js';
import type { NodeStatus } from './status-source.js';

const PanelNodeView = Type.Object({
  id: Type.String(),
  location: Type.String(),
  address: Type.String({ description: "The node's fixed address." }),
  serviceAddress: Type.Optional(Type.String()),
});

export const PanelStatusView = frozen(
  Type.Object({
    node: PanelNodeView,
    time: Type.String({ description: 'When this status was generated, ISO 8601.' }),
    homeNodeId: Type.Optional(
      Type.String({
        description: 'Home node of the requested service address; absent for a fixed address.',
      }),
    ),
    light: Type.Enum(['home', 'failedOver', 'direct', 'unknown'], {
      description:
        'home: the address is served by its home node. failedOver: the partner has taken it over. direct: the request used a fixed address. unknown: the node has not reported.',
    }),
    report: Type.Object({
      state: Type.Enum(['fresh', 'stale', 'absent']),
      since: Type.Optional(
        Type.String({ description: 'Time of the last report, ISO 8601; absent if there has been none.' }),
      ),
      summary: Type.Optional(Type.String()),
      daemons: Type.Array(DaemonView),
      serviceAddresses: Type.Array(ServiceAddressView),
    }),
  }),
);

/** The responding node. */
export type PanelNode = Frozen<Static<typeof PanelNodeView>>;
export type PanelStatus = Static<typeof PanelStatusView>;

export interface PanelSituation {
  readonly node: PanelNode;
  readonly status: NodeStatus;
  /** The address on which the request arrived. */
  readonly askedAddress: string | undefined;
  /** Home node IDs, keyed by service address. */
  readonly homeNodeIds: ReadonlyMap<string, string>;
  readonly nowMs: number;
}

function decideLight(situation: PanelSituation, homeNodeId: string | undefined): PanelStatus['light'] {
  if (situation.status.state !== 'fresh') return 'unknown';
  if (homeNodeId === undefined) return 'direct';
  return homeNodeId === situation.node.id ? 'home' : 'failedOver';
}

function describeReport(status: NodeStatus): PanelStatus['report'] {
  if (status.state === 'absent') return { state: 'absent', daemons: [], serviceAddresses: [] };
  const since = new Date(status.reportedAtMs).toISOString();
  if (status.state === 'stale') return { state: 'stale', since, daemons: [], serviceAddresses: [] };
  return { state: 'fresh', since, ...status.report };
}

export function describePanel(situation: PanelSituation): PanelStatus {
  const { node, askedAddress, homeNodeIds, nowMs } = situation;
  const homeNodeId = askedAddress === undefined ? undefined : homeNodeIds.get(askedAddress);
  return {
    node,
    time: new Date(nowMs).toISOString(),
    ...(homeNodeId === undefined ? {} : { homeNodeId }),
    light: decideLight(situation, homeNodeId),
    report: describeReport(situation.status),
  };
}
