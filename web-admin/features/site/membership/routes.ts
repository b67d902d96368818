/** Routes for adding and replacing machines. The host service keeps the tokens and the site config. */
import { createClient } from '#cluster/base/contract.js';
import type { InvitationStatus, MembershipContract } from '#cluster/contracts/membership.js';
import { membershipErrors } from '#ops/membership/errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { openDrillSite } from '../drills/routes.js';
import { admitPlan } from './admit-plan.js';

const KIND = 'admit';
const SHOWN_MS = 3_600_000;

/** Refuses the changes that the site config allows, but that would lose keys or a vote. */
async function assertHarmless(
  { vaults, commands, live }: RouteParts,
  kind: InvitationStatus['kind'],
): Promise<void> {
  if (kind === 'vault' || kind === 'drVault') {
    const location = kind === 'vault' ? 'site' : 'dr';
    const hostId = vaults.all.find((one) => one.location === location)?.id;
    const current = (await vaults.refresh()).find(({ id }) => id === hostId);
    if (current !== undefined && current.status?.state !== 'uninitialised')
      throw membershipErrors.JOIN_VAULT_HAS_KEYS({ hostId });
  }
  const hasDr = live.siteSnapshot().nodes.some(({ location }) => location === 'dr');
  if (
    hasDr &&
    (kind === 'dr' || kind === 'witness') &&
    (await commands.ask('node', 'drStatus')).own.epoch > 0
  )
    throw membershipErrors.JOIN_AFTER_PROMOTION();
}

async function findOperationId({ operations, clock }: RouteParts): Promise<string | null> {
  const running = (await operations.findUnfinished()).find(({ kind }) => kind === KIND);
  const [latest] =
    running === undefined ? await operations.list({ kind: KIND, limit: 1 }).catch(() => []) : [running];
  return latest !== undefined && clock.wallMs() - latest.startedWallMs < SHOWN_MS ? latest.operationId : null;
}

export function addMembershipRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, operations, identity, settings } = parts;
  const host = createClient<MembershipContract>((method, params) => commands.forward('host', method, params));
  operations.register(KIND, admitPlan({ site: openDrillSite(parts), host }));

  routes.add('GET /api/membership', async () => {
    const { isManaged, hosts, needsServiceAddress, invitations } = await host('membership');
    return {
      isManaged,
      hosts: [...hosts],
      needsServiceAddress: [...needsServiceAddress],
      invitations: [...invitations],
      operationId: isManaged ? await findOperationId(parts) : null,
    };
  });
  routes.add('POST /api/membership/invitations', async ({ body, session }) => {
    await assertHarmless(parts, body.kind);
    const created = await host('invite', body);
    identity.audit(session.account.accountId, 'joinTokenCreated', body.hostId, 'done', {
      joinId: created.invitationId,
      joinKind: body.kind,
      ...(body.address === undefined ? {} : { joinAddress: body.address }),
    });
    return created;
  });
  routes.add('DELETE /api/membership/invitations/:invitationId', async ({ params, session }) => {
    await host('removeInvitation', params);
    identity.audit(session.account.accountId, 'joinTokenWithdrawn', params.invitationId, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/membership/invitations/:invitationId/admit', async ({ params, body, session }) => {
    const { hosts, invitations } = await host('membership');
    const invitation = invitations.find(({ invitationId }) => invitationId === params.invitationId);
    if (invitation?.words !== body.words) throw membershipErrors.JOIN_NOT_WAITING();
    if (invitation.state === 'waiting') await assertHarmless(parts, invitation.kind);
    const others = hosts
      .map(({ id }) => id)
      .filter((id) => id !== settings.node && id !== invitation.host.id);
    const { operationId } = await operations.start({
      kind: KIND,
      params: {
        node: invitation.host.id,
        joinId: invitation.invitationId,
        joinKind: invitation.kind,
        joinRole: invitation.host.role,
        joinWords: body.words,
        joinHosts: [settings.node, ...others].join(' '),
        mayInterrupt: String(body.mayInterrupt === true),
      },
      participants: [session.account.name],
      actor: session.account.accountId,
    });
    return { operationId };
  });
}
