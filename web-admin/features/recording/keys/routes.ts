/** Routes for the key vaults and approval keys. */
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Session } from '#web-admin/auth/identity.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import { ApprovalKeys } from './approval-keys.js';
import { auditRefusal } from './audit-refusal.js';
import { KeyPacketJob } from './key-packets.js';

function getVault(vaults: Vaults, vaultId: string): Vaults['all'][number] {
  const vault = vaults.all.find(({ id }) => id === vaultId);
  if (vault === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'key vault', id: vaultId });
  return vault;
}

function addApprovalKeyRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const keys = new ApprovalKeys(parts);
  const audited = ({ account }: Session, action: string, work: () => Promise<void>): Promise<void> =>
    auditRefusal(parts.identity, { actor: account.accountId, action, subject: '' }, work);
  // Every panel does this, so that it also works while only the DR site is up.
  parts.schedule({
    name: 'approval-keys',
    cron: '*/5 * * * * *',
    run: () => keys.sync(),
  });
  routes.add('GET /api/approval-keys', () => keys.list());
  routes.add('GET /api/approval-keys/own', async ({ session }) =>
    (await keys.list()).filter(({ credential }) => credential.accountId === session.account.accountId),
  );
  routes.add('POST /api/approval-keys', async ({ body, session }) => {
    await audited(session, 'approvalKeyEnrolled', () => keys.enrol(session.account, body));
    return { done: true };
  });
  routes.add('POST /api/approval-keys/endorse', async ({ body, session }) => {
    await keys.endorse(session.account, body.credentialId, body.approval);
    return { done: true };
  });
  routes.add('POST /api/approval-keys/revoke', async ({ body, session }) => {
    await audited(session, 'approvalKeyRevoked', () => keys.revoke(session.account, body.credentialId));
    return { done: true };
  });
}

export function addKeyRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { vaults, identity, live, schedule } = parts;
  addApprovalKeyRoutes(routes, parts);
  const keyPackets = new KeyPacketJob(parts);
  schedule({
    name: 'key-packets',
    scope: 'site',
    cron: '*/10 * * * *',
    run: () => keyPackets.run(),
  });
  live.addAlarms(() => keyPackets.alarms());
  routes.add('GET /api/vaults', () =>
    vaults.all.map(({ id, location, status, problem = null }) => ({
      vaultId: id,
      location,
      state: status?.state ?? 'unreachable',
      problem,
      token: status?.token ?? null,
      keys: status?.keys ?? [],
    })),
  );
  routes.add('GET /api/vaults/backlog', () => keyPackets.backlog());
  routes.add('POST /api/vaults/:vaultId/rotate', async ({ params: { vaultId }, session }) => {
    const { accountId } = session.account;
    await getVault(vaults, vaultId)
      .ask('rotate')
      .catch((error: unknown) => {
        identity.audit(accountId, 'keysRotated', vaultId, 'failed', {});
        throw error;
      });
    identity.audit(accountId, 'keysRotated', vaultId, 'done', {});
    await vaults.refresh();
    return { done: true };
  });
  routes.add('GET /api/vaults/:vaultId/certificates/:kind', async ({ params: { vaultId, kind }, reply }) => {
    const { encryption, signing, destruction } = await getVault(vaults, vaultId).ask('certificates');
    return reply.type('application/pgp-keys').send({ ...encryption, signing, destruction }[kind]);
  });
}
