/**
 * Routes for adding, replacing and removing machines. The host service keeps the tokens and the site config. A token is known
 * only to the node that created it.
 */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, strict, text } from '#appliance/business/base/schemas.js';
import { createClient } from '#cluster/base/contract.js';
import { fillHint } from '#cluster/base/text-table.js';
import { FILE_COPIES_CONTRACT } from '#cluster/contracts/file-copies.js';
import {
  INVITATION_KINDS,
  type InvitationStatus,
  type MembershipContract,
} from '#cluster/contracts/membership.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { LocationSchema, SiteNodeSchema } from '#firmware-config/schema/site.js';
import { membershipErrors } from '#ops/membership/errors.js';
import { routeWith } from '#web-admin/http/route.js';
import { openDrillSite } from '../drills/routes.js';
import { admitPlan } from './admit-plan.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { checkCopies, collectionsOf, findOnlyCopies, findUncopiedFiles } from './only-copies.js';
import { listRestartable, removePlan } from './remove-plan.js';
import { MembershipView, OnlyCopy } from './schemas.js';
import { assertMayChangeHere } from './site-change.js';
import { checkVaultMove, listVaultSteps, offerToEmptyVaults } from './vault-recovery.js';

const KIND = 'admit';
const REMOVAL_KIND = 'removeHost';
const SHOWN_MS = 3_600_000;

const node = SiteNodeSchema.properties;
const params = Type.Object({ invitationId: text(64, hints.tokenId.en) });

/** Whether a new machine of this kind takes over the keys of a vault. Refuses if it could not. */
async function decideTakesKeys(parts: Parts, kind: InvitationStatus['kind']): Promise<boolean> {
  return (kind === 'vault' || kind === 'drVault') && checkVaultMove(parts, kind === 'vault' ? 'site' : 'dr');
}

/** Refuses the changes that the site config allows, but that would lose the store. */
async function assertHarmless(
  { commands, live }: Parts,
  kind: InvitationStatus['kind'],
  newHostId: string,
): Promise<void> {
  assertMayChangeHere(live.siteSnapshot());
  if (kind === 'replacement') await commands.ask('node', 'checkStoreLoss', { hostId: newHostId });
  if (kind !== 'dr') return;
  // With a second DR node, the phase would come from the store's lease, which knows nothing of this promotion.
  const { own } = await commands.ask('node', 'drStatus');
  if (own.isFenced || own.phase !== 'waiting') throw membershipErrors.JOIN_WHILE_PROMOTED();
}

async function findOperationId({ operations, clock }: Parts): Promise<string | null> {
  const kinds = [KIND, REMOVAL_KIND];
  const running = (await operations.findUnfinished()).filter(({ kind }) => kinds.includes(kind));
  const listLatest = () =>
    Promise.all(kinds.map((kind) => operations.list({ kind, limit: 1 }).catch(() => [])));
  const [latest] =
    running.length > 0
      ? running
      : (await listLatest()).flat().toSorted((one, other) => other.startedWallMs - one.startedWallMs);
  return latest !== undefined && clock.wallMs() - latest.startedWallMs < SHOWN_MS ? latest.operationId : null;
}

export function setUp(parts: Parts) {
  const { commands, operations } = parts;
  const host = createClient<MembershipContract>((method, params) => commands.forward('host', method, params));
  const services = { site: openDrillSite(parts), host };
  operations.register(KIND, admitPlan(services));
  operations.register(REMOVAL_KIND, removePlan(services));
  operations.addCommands(FILE_COPIES_CONTRACT, {
    listLocalFiles: async ({ kind, firstDigit }) => {
      const local = await collectionsOf(parts)
        .find((one) => one.kind === kind)
        ?.listLocal();
      return [...(local ?? [])].filter((sha256) => sha256.startsWith(firstDigit));
    },
    countUncopiedFiles: () => findUncopiedFiles(parts, parts.settings.node),
  });
  parts.schedule({ name: 'vault-exports', cron: '*/15 * * * * *', run: () => offerToEmptyVaults(parts) });
  return { host };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/membership': route({
    summary: "Get the site's machines, and the join tokens that were created on this node",
    access: OPERATOR_ROLES,
    response: MembershipView,
    async handle({ parts, host }) {
      const { isManaged, hosts, needsServiceAddress, invitations } = await host('membership');
      return {
        isManaged,
        hosts: [...hosts],
        needsServiceAddress: [...needsServiceAddress],
        invitations: [...invitations],
        vaultSteps: isManaged ? await listVaultSteps(parts) : [],
        operationId: isManaged ? await findOperationId(parts) : null,
      };
    },
  }),
  'GET /api/membership/only-copies': route({
    summary: 'List what the site would give up by replacing or removing a machine',
    access: OPERATOR_ROLES,
    query: Type.Object(
      {
        hostId: node.id,
        change: Type.Enum(['replacement', 'removal'], { description: hints.siteChange.en }),
      },
      strict,
    ),
    response: Type.Array(OnlyCopy),
    async handle({ parts, host, query: { hostId, change } }) {
      const hostIds = (await host('membership')).hosts.map(({ id }) => id);
      if (!hostIds.includes(hostId)) {
        const fix = fillHint(configHints.useOneOf, { choices: hostIds.join(', ') });
        throw invalidConfig('site', [
          { path: 'hostId', problem: `the site has no machine "${hostId}"`, fix },
        ]);
      }
      return findOnlyCopies(parts, hostId, change === 'removal');
    },
  }),
  'POST /api/membership/invitations': route({
    summary: 'Create a join token, which is valid for one machine and 30 minutes',
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        kind: Type.Enum(INVITATION_KINDS, { description: hints.purpose.en }),
        hostId: node.id,
        address: Type.Optional(node.address),
        serviceAddress: node.serviceAddress,
        partnerServiceAddress: node.serviceAddress,
        subnet: Type.Optional(LocationSchema.properties.subnet),
        gateway: Type.Optional(LocationSchema.properties.gateway),
      },
      strict,
    ),
    response: Type.Object({
      invitationId: Type.String(),
      token: Type.String(),
      expiresWallMs: Type.Number(),
    }),
    async handle({ parts, host, body, audit }) {
      await assertHarmless(parts, body.kind, body.hostId);
      const created = await host('invite', { ...body, takesKeys: await decideTakesKeys(parts, body.kind) });
      audit('joinTokenCreated', body.hostId, {
        joinId: created.invitationId,
        joinKind: body.kind,
        ...(body.address === undefined ? {} : { joinAddress: body.address }),
      });
      return created;
    },
  }),
  'DELETE /api/membership/invitations/:invitationId': route({
    summary: 'Withdraw a join token',
    access: OPERATOR_ROLES,
    params,
    async handle({ host, params, audit }) {
      await host('removeInvitation', params);
      audit('joinTokenWithdrawn', params.invitationId);
    },
  }),
  'POST /api/membership/invitations/:invitationId/admit': route({
    summary: 'Admit the waiting machine, as an operation',
    access: OPERATOR_ROLES,
    params,
    body: Type.Object(
      {
        words: text(100, hints.verificationWords.en),
        mayInterrupt: Type.Optional(flag),
        acceptsLoss: Type.Optional(flag),
      },
      strict,
    ),
    response: Type.Object({ operationId: Type.String() }),
    async handle({ parts, settings, operations, host, account, params, body }) {
      const { hosts, invitations } = await host('membership');
      const invitation = invitations.find(({ invitationId }) => invitationId === params.invitationId);
      if (invitation?.words !== body.words) throw membershipErrors.JOIN_NOT_WAITING();
      if (invitation.state === 'waiting') {
        await assertHarmless(parts, invitation.kind, invitation.host.id);
        if ((await decideTakesKeys(parts, invitation.kind)) && invitation.takesKeys !== true)
          throw membershipErrors.JOIN_VAULT_HAS_KEYS();
      }
      const isRevoking = invitation.state === 'waiting' && invitation.kind === 'replacement';
      const loss = isRevoking ? await checkCopies(parts, invitation.host.id, false, body.acceptsLoss) : {};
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
          ...loss,
        },
        participants: [account.name],
        actor: account.accountId,
      });
      return { operationId };
    },
  }),
  'POST /api/membership/removals': route({
    summary: 'Remove a machine that is switched off or has been reset, as an operation',
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        hostId: node.id,
        mayInterrupt: Type.Optional(flag),
        acceptsLoss: Type.Optional(flag),
        keepsServiceAddress: Type.Optional(flag),
      },
      strict,
    ),
    response: Type.Object({ operationId: Type.String() }),
    async handle({ parts, settings, operations, host, account, body }) {
      const { hostId, mayInterrupt, acceptsLoss, keepsServiceAddress } = body;
      assertMayChangeHere(parts.live.siteSnapshot());
      await host('checkRemoval', { hostId });
      const loss = await checkCopies(parts, hostId, true, acceptsLoss);
      const { hosts } = await host('membership');
      await parts.commands.ask('node', 'checkStoreLoss', { hostId });
      const others = hosts.map(({ id }) => id).filter((id) => id !== settings.node && id !== hostId);
      const restarted = listRestartable(parts.live.siteSnapshot(), hostId, mayInterrupt === true);
      const { operationId } = await operations.start({
        kind: REMOVAL_KIND,
        params: {
          node: hostId,
          joinHosts: [settings.node, ...others].join(' '),
          mayInterrupt: String(mayInterrupt === true),
          ...(restarted.length > 0 && { restartedNodes: restarted.join(' ') }),
          keepsServiceAddress: String(keepsServiceAddress === true),
          ...loss,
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
