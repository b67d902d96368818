/** Routes for the key vaults and approval keys. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { Session } from '#web-admin/auth/identity.js';
import { ENDORSER_ROLES, KEY_HOLDER_ROLES, KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import { ApprovalKeys } from './approval-keys.js';
import { auditRefusal } from './audit-refusal.js';
import type { Parts } from './feature.js';
import { KeyPacketJob } from './key-packets.js';
import { hints } from './messages.js';
import { ApprovalField, ApprovalKeyView, credentialId, NewApprovalKey, VaultView } from './schemas.js';

const vaultId = text(8, hints.vaultId.en);

const CERTIFICATE_KINDS = [...RETENTION_CLASSES, 'signing', 'destruction'] as const;

function getVault(vaults: Vaults, vaultId: string): Vaults['all'][number] {
  const vault = vaults.all.find(({ id }) => id === vaultId);
  if (vault === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'key vault', id: vaultId });
  return vault;
}

function audited(
  { identity }: Parts,
  { account }: Session,
  action: string,
  work: () => Promise<void>,
): Promise<void> {
  return auditRefusal(identity, { actor: account.accountId, action, subject: '' }, work);
}

export function setUp(parts: Parts) {
  const { schedule, live } = parts;
  const keys = new ApprovalKeys(parts);
  // Every panel does this, so that it also works while only the DR site is up.
  schedule({
    name: 'approval-keys',
    cron: '*/5 * * * * *',
    run: () => keys.sync(),
  });
  const keyPackets = new KeyPacketJob(parts);
  schedule({
    name: 'key-packets',
    scope: 'site',
    cron: '*/10 * * * *',
    run: () => keyPackets.run(),
  });
  live.addAlarms(() => keyPackets.alarms());
  return { keyPackets, keys };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/vaults': route({
    summary: 'List the key vaults and their encryption keys',
    access: KEY_READER_ROLES,
    response: frozen(Type.Array(VaultView)),
    handle: ({ vaults }) =>
      vaults.all.map(({ id, hostId, location, status, problem = null }) => ({
        vaultId: id,
        hostId,
        location,
        state: status?.state ?? 'unreachable',
        problem,
        token: status?.token ?? null,
        hasWeakPin: status?.hasWeakPin === true,
        replacedTokens: status?.replacedTokens ?? null,
        keys: status?.keys ?? [],
      })),
  }),
  'GET /api/vaults/backlog': route({
    summary: 'Count the recording parts that each reachable vault has yet to get for its present token',
    access: KEY_READER_ROLES,
    response: frozen(Type.Array(Type.Object({ vaultId: Type.String(), parts: Type.Integer() }))),
    handle: ({ keyPackets }) => keyPackets.backlog(),
  }),
  'POST /api/vaults/:vaultId/rotate': route({
    summary: 'Generate new encryption keys now; existing recordings stay readable',
    access: ['securityAdministrator'],
    params: Type.Object({ vaultId }, strict),
    async handle({ vaults, params: { vaultId }, audit }) {
      await getVault(vaults, vaultId)
        .ask('rotate')
        .catch((error: unknown) => {
          audit('keysRotated', vaultId, {}, 'failed');
          throw error;
        });
      audit('keysRotated', vaultId);
      await vaults.refresh();
    },
  }),
  'GET /api/vaults/:vaultId/certificates/:kind': route({
    summary: 'Download a public OpenPGP certificate of a vault',
    access: KEY_READER_ROLES,
    params: Type.Object(
      {
        vaultId,
        kind: Type.Enum([...CERTIFICATE_KINDS], {
          description: fillHint(requestHints.use, { choices: CERTIFICATE_KINDS.join(', ') }),
        }),
      },
      strict,
    ),
    response: Type.String(),
    produces: 'application/pgp-keys',
    async handle({ vaults, params: { vaultId, kind }, reply }) {
      const { encryption, signing, destruction } = await getVault(vaults, vaultId).ask('certificates');
      return reply.type('application/pgp-keys').send({ ...encryption, signing, destruction }[kind]);
    },
  }),
  'GET /api/approval-keys': route({
    summary: 'List all approval keys',
    access: KEY_READER_ROLES,
    response: frozen(Type.Array(ApprovalKeyView)),
    handle: ({ keys }) => keys.list(),
  }),
  'GET /api/approval-keys/own': route({
    summary: "List this account's approval keys",
    access: KEY_HOLDER_ROLES,
    response: frozen(Type.Array(ApprovalKeyView)),
    handle: async ({ keys, account }) =>
      (await keys.list()).filter(({ credential }) => credential.accountId === account.accountId),
  }),
  'POST /api/approval-keys': route({
    summary: 'Enrol an approval key for this account; it is pending until two other people endorse it',
    access: KEY_HOLDER_ROLES,
    body: NewApprovalKey,
    async handle({ parts, keys, account, session, body }) {
      await audited(parts, session, 'approvalKeyEnrolled', () => keys.enrol(account, body));
    },
  }),
  'POST /api/approval-keys/endorse': route({
    summary: "Endorse another person's approval key by signing its credential",
    access: ENDORSER_ROLES,
    body: Type.Object({ credentialId, approval: ApprovalField }, strict),
    async handle({ keys, account, body }) {
      await keys.endorse(account, body.credentialId, body.approval);
    },
  }),
  'POST /api/approval-keys/revoke': route({
    summary: 'Revoke an approval key permanently; only the security administrator can revoke those of others',
    access: KEY_HOLDER_ROLES,
    body: Type.Object({ credentialId }, strict),
    async handle({ parts, keys, account, session, body }) {
      await audited(parts, session, 'approvalKeyRevoked', () => keys.revoke(account, body.credentialId));
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
