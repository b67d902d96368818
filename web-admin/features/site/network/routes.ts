/** Routes for a machine's network settings. The machine keeps the settings, and undoes a change by itself (ADR 118). */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { NetworkSchema } from '#cluster/schema/network.js';
import { networkErrors } from '#ops/network/errors.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { routeWith } from '#web-admin/http/route.js';
import type { DrillSite } from '../drills/drill-site.js';
import { openDrillSite } from '../drills/routes.js';
import { machineErrors } from '../machines/errors.js';
import { isServing } from '../machines/node-drain.js';
import { networkPanelErrors } from './errors.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { describeChange, rebuildsInterfaces } from './model/describe-change.js';
import { NetworkView } from './schemas.js';
import { watchNetwork } from './watch-network.js';

const params = Type.Object({ hostId: text(8, requestHints.nodeId.en) }, strict);

export function setUp(parts: Parts) {
  watchNetwork(parts);
  return { site: openDrillSite(parts) };
}

function findFullNode(site: DrillSite, hostId: string) {
  return site.snapshot().nodes.find(({ nodeId, role }) => nodeId === hostId && role === 'full');
}

/** The other machines of a site that was installed by hand have no service that a panel can reach. */
async function listHosts({ commands }: Parts, site: DrillSite): Promise<string[]> {
  const { hosts } = await commands.ask('host', 'membership');
  const nodes = site.snapshot().nodes.filter(({ role }) => role === 'full');
  return [...new Set([...nodes.map(({ nodeId }) => nodeId), ...hosts.map(({ id }) => id)])];
}

/**
 * Returns the node whose host service takes the requests for a machine. A witness or vault host has no panel, so this
 * node's host service passes them on.
 * @throws PANEL_NOT_FOUND
 */
async function getRelay(parts: Parts, site: DrillSite, hostId: string): Promise<string> {
  if (findFullNode(site, hostId) !== undefined) return hostId;
  if ((await listHosts(parts, site)).includes(hostId)) return parts.settings.node;
  throw requestErrors.PANEL_NOT_FOUND({ what: 'node', id: hostId });
}

/** @throws NODE_NOT_IDLE */
function assertIdle(site: DrillSite, hostId: string): void {
  const node = findFullNode(site, hostId);
  if (node !== undefined && (node.calls > 0 || (isServing(node) && !node.isDraining)))
    throw machineErrors.NODE_NOT_IDLE({ node: hostId });
}

async function readNetwork(parts: Parts, site: DrillSite, hostId: string) {
  const status = await site.command(await getRelay(parts, site, hostId), 'host', 'networkStatus', { hostId });
  return { ...status, revision: revisionOf(status.settings) };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/network': route({
    summary: 'List the machines whose network can be set',
    access: OPERATOR_ROLES,
    priority: 'essential',
    response: Type.Object({ hostIds: Type.Array(Type.String()) }),
    handle: async ({ parts, site }) => ({ hostIds: await listHosts(parts, site) }),
  }),
  'GET /api/network/:hostId': route({
    summary: "Get a machine's network settings, ports, time sources and latest change",
    access: OPERATOR_ROLES,
    priority: 'essential',
    params,
    response: NetworkView,
    handle: ({ parts, site, params }) => readNetwork(parts, site, params.hostId),
  }),
  'PUT /api/network/:hostId': route({
    summary: "Change a machine's network, with the approval `changeNetwork`. Unless confirmed, it is undone",
    access: OPERATOR_ROLES,
    params,
    body: NetworkSchema,
    response: Type.Object({ changeId: Type.String() }),
    revision: async ({ parts, site, params }) => (await readNetwork(parts, site, params.hostId)).revision,
    async handle({ parts, site, identity, account, params: { hostId }, body: settings, audit }) {
      const relay = await getRelay(parts, site, hostId);
      await site.command(relay, 'host', 'checkNetwork', { hostId, settings });
      const present = await site.command(relay, 'host', 'networkStatus', { hostId });
      if (!['kept', 'undone'].includes(present.change?.phase ?? 'kept')) throw networkErrors.NETWORK_BUSY();
      const networkChange = describeChange(present.settings, settings).join('; ');
      if (networkChange === '') throw networkPanelErrors.NETWORK_UNCHANGED();
      const changeId = identity.options.nextId();
      const subject = `${hostId.toUpperCase()}: ${networkChange}`;
      await withApproval(identity, account, { kind: 'changeNetwork', subject }, async () => {
        // Checked only now, so that the node need not stay drained while the approval is pending.
        if (rebuildsInterfaces(present.settings, settings)) assertIdle(site, hostId);
        await site.command(relay, 'host', 'changeNetwork', { hostId, changeId, settings });
      });
      audit('networkChanged', hostId, { networkChange });
      return { changeId };
    },
  }),
  'POST /api/network/:hostId/verdict': route({
    summary: 'Confirm the network change that is waiting, or undo it now; audited',
    access: OPERATOR_ROLES,
    priority: 'essential',
    params,
    body: Type.Object(
      {
        changeId: text(64, hints.changeId.en),
        verdict: Type.Enum(['keep', 'undo'], { description: hints.verdict.en }),
      },
      strict,
    ),
    async handle({ parts, site, params: { hostId }, body, audit }) {
      await site.command(await getRelay(parts, site, hostId), 'host', 'settleNetwork', { hostId, ...body });
      audit(body.verdict === 'keep' ? 'networkConfirmed' : 'networkUndone', hostId);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
