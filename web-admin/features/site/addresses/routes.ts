/** Routes that give the machines of a location new addresses (ADR 118). */
import { isDeepStrictEqual } from 'node:util';
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, strict } from '#appliance/business/base/schemas.js';
import { createClient } from '#cluster/base/contract.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { AddressContract, AddressRequest, LocationAddresses } from '#cluster/contracts/addresses.js';
import type { MembershipContract } from '#cluster/contracts/membership.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { LocationSchema, SiteNodeSchema } from '#firmware-config/schema/site.js';
import { addressErrors } from '#ops/addresses/errors.js';
import { isFinished, type Operation } from '#ops/runner/plan.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { routeWith } from '#web-admin/http/route.js';
import { openDrillSite } from '../drills/routes.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { describeChanges } from './model/list-changes.js';
import { checkHosts, planOf, readdressPlan } from './readdress-plan.js';
import { AddressesView, PlanView } from './schemas.js';

const KIND = 'readdress';
/** Time enough to change the phones and to have the carrier change its side. */
const SHOWN_MS = 7 * DAY_MS;

const node = SiteNodeSchema.properties;
const requestFields = {
  location: LocationSchema.properties.id,
  subnet: Type.Optional(LocationSchema.properties.subnet),
  gateway: Type.Optional(LocationSchema.properties.gateway),
  hosts: Type.Array(
    Type.Object(
      { hostId: node.id, address: Type.Optional(node.address), serviceAddress: node.serviceAddress },
      strict,
    ),
    { maxItems: 3, description: hints.hosts.en },
  ),
};

function listHostIds(locations: readonly LocationAddresses[]): string[] {
  return locations.flatMap(({ hosts }) => hosts.map(({ hostId }) => hostId));
}

/** The store may be without a quorum until an unfinished change is finished. */
async function findLatest({ operations }: Parts): Promise<Operation | undefined> {
  const listed = await operations.list({ kind: KIND, limit: 1 }).catch(() => operations.own);
  return listed.find(({ kind }) => kind === KIND);
}

function decideState(operation: Operation, locations: readonly LocationAddresses[]) {
  if (!isFinished(operation)) return 'running' as const;
  if (operation.state === 'passed') return 'done' as const;
  const { after } = planOf(operation.params);
  // The step may have failed although the revision was written.
  const isCommitted =
    operation.steps.every(({ id, state }) => id !== 'commitAddresses' || state === 'done') ||
    locations.some((one) => isDeepStrictEqual(one, after));
  return isCommitted ? ('unfinished' as const) : ('unchanged' as const);
}

/**
 * The host service knows no trunks, and its trial would miss a gateway that is switched off.
 * @throws CONFIG_INVALID if a machine would get the address of a trunk.
 */
function assertNoTrunkAddress({ live }: Parts, { hosts }: AddressRequest, before: LocationAddresses): void {
  const { trunks } = live.directory;
  const problems = hosts.flatMap((host, index) =>
    (['address', 'serviceAddress'] as const).flatMap((field) => {
      const present = before.hosts.find(({ hostId }) => hostId === host.hostId);
      const trunk = trunks.find((one) => one.host === host[field]);
      if (trunk === undefined || trunk.host === present?.[field]) return [];
      return {
        path: `hosts[${String(index)}].${field}`,
        problem: `${trunk.host} is in use`,
        fix: fillHint(hints.trunkAddress, { trunk: trunk.id }),
      };
    }),
  );
  if (problems.length > 0) throw invalidConfig('site', problems);
}

export function setUp(parts: Parts) {
  const { commands, operations } = parts;
  const host = createClient<MembershipContract>((method, params) => commands.forward('host', method, params));
  const addresses = createClient<AddressContract>((method, params) =>
    commands.forward('host', method, params),
  );
  operations.register(KIND, readdressPlan({ site: openDrillSite(parts), host, addresses }));
  const check = async (request: AddressRequest) => {
    const planned = await addresses('planAddresses', { request });
    assertNoTrunkAddress(parts, request, planned.before);
    const hostIds = listHostIds((await addresses('listAddresses')).locations);
    return { hostIds, plan: await checkHosts(addresses, hostIds, planned) };
  };
  return { addresses, check };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/addresses': route({
    summary: "Get each location's subnet, gateway and addresses, and the latest change of the last week",
    access: OPERATOR_ROLES,
    priority: 'essential',
    response: AddressesView,
    async handle({ parts, addresses }) {
      const locations = [...(await addresses('listAddresses')).locations];
      const operation = await findLatest(parts);
      if (operation === undefined || parts.clock.wallMs() - operation.startedWallMs > SHOWN_MS)
        return { locations, latest: null };
      const { operationId, params } = operation;
      return {
        locations,
        latest: { operationId, plan: planOf(params), state: decideState(operation, locations) },
      };
    },
  }),
  'POST /api/addresses/check': route({
    summary: 'Validate new addresses for a location, and change nothing. What is absent stays as it is',
    access: OPERATOR_ROLES,
    body: Type.Object(requestFields, strict),
    response: PlanView,
    handle: async ({ check, body }) => (await check(body)).plan,
  }),
  'POST /api/addresses/changes': route({
    summary:
      'Give the machines of a location new addresses, as an operation, with the approval `changeNetwork`',
    access: OPERATOR_ROLES,
    body: Type.Object({ ...requestFields, mayInterrupt: Type.Optional(flag) }, strict),
    response: Type.Object({ operationId: Type.String(), plan: PlanView }),
    async handle({ identity, operations, check, account, body: { mayInterrupt, ...request } }) {
      const { hostIds, plan } = await check(request);
      const subject = describeChanges(plan);
      const { operationId } = await withApproval(identity, account, { kind: 'changeNetwork', subject }, () =>
        operations.start({
          kind: KIND,
          params: {
            networkChange: subject,
            addressPlan: JSON.stringify(plan),
            joinHosts: hostIds.join(' '),
            mayInterrupt: String(mayInterrupt === true),
          },
          participants: [account.name],
          actor: account.accountId,
        }),
      );
      return { operationId, plan };
    },
  }),
  'POST /api/addresses/finish': route({
    summary: 'Repeat the last steps of a change that has failed after the addresses had changed',
    access: OPERATOR_ROLES,
    priority: 'essential',
    response: Type.Object({ operationId: Type.String() }),
    async handle({ parts, operations, addresses, account }) {
      const { locations } = await addresses('listAddresses');
      const failed = await findLatest(parts);
      if (failed === undefined || decideState(failed, locations) !== 'unfinished')
        throw addressErrors.ADDRESSES_NOT_UNFINISHED();
      const { operationId } = await operations.start({
        kind: KIND,
        // The machine that has failed may have been removed since.
        params: {
          ...failed.params,
          joinHosts: listHostIds(locations).join(' '),
          finishes: failed.operationId,
        },
        participants: [account.name],
        actor: account.accountId,
      });
      return { operationId };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
