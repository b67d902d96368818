/** Routes for rolling upgrades. The host service keeps and verifies the package. */
import { isOperatingError } from '#cluster/base/errors.js';
import { createClient } from '#cluster/base/contract.js';
import { membershipErrors } from '#ops/membership/errors.js';
import { compareVersions } from '#ops/release/release.js';
import { runnerErrors } from '#ops/runner/errors.js';
import { isFinished } from '#ops/runner/plan.js';
import { upgradeErrors } from '#ops/upgrade/errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { openDrillSite } from '../drills/routes.js';
import type { UpgradeView } from './api.js';
import { createChecks } from './checks.js';
import {
  assertMayUpgrade,
  decideRefusals,
  listFaults,
  readReadiness,
  type UpgradeServices,
} from './readiness.js';
import { upgradePlan } from './upgrade-plan.js';

const KIND = 'upgrade';

function servicesOf(parts: RouteParts): UpgradeServices {
  return {
    site: openDrillSite(parts),
    host: createClient((method, params) => parts.commands.forward('host', method, params)),
    operations: parts.operations,
  };
}

async function readUpgrade(parts: RouteParts): Promise<UpgradeView> {
  const { operations, settings, live } = parts;
  const services = servicesOf(parts);
  const running = (await operations.findUnfinished()).filter(({ kind }) => kind === KIND);
  const [latest] =
    running.length > 0 ? running : await operations.list({ kind: KIND, limit: 1 }).catch(() => []);
  const progress = {
    operationId: latest?.operationId ?? null,
    isRunning: latest !== undefined && !isFinished(latest),
  };
  if (!(await services.host('membership')).isManaged) {
    const snapshot = live.siteSnapshot();
    const machines = snapshot.nodes.map(({ nodeId, role, location }) => ({
      id: nodeId,
      role: role === 'full' ? ('full' as const) : ('witness' as const),
      location,
      // Only the host service can ask another machine for its release.
      release: nodeId === settings.node ? settings.version : null,
      faults: listFaults(snapshot, nodeId),
    }));
    return { isManaged: false, machines, version: null, refusals: [], interruptsCalls: false, ...progress };
  }
  const readiness = await readReadiness(services);
  const { machines, interruptsCalls } = readiness;
  const version = machines
    .flatMap(({ status }) => status?.uploaded ?? [])
    .toSorted(compareVersions)
    .at(-1);
  const refusals = version === undefined ? [] : decideRefusals(readiness, version);
  return {
    isManaged: true,
    machines: machines.map(({ id, role, location, status, faults }) => ({
      id,
      role,
      location,
      release: status?.release ?? null,
      faults,
    })),
    version: version ?? null,
    refusals: refusals.map(({ error: { code, message, action }, isOverridable }) => ({
      code,
      message,
      action,
      isOverridable,
    })),
    interruptsCalls,
    ...progress,
  };
}

interface StartRequest {
  readonly version: string;
  readonly acceptsInterruption: boolean;
  readonly isOverride: boolean;
  readonly participants: readonly string[];
  readonly actor: string;
}

/** @throws UPGRADE_..., OPERATION_IN_PROGRESS */
async function start(parts: RouteParts, request: StartRequest): Promise<{ readonly operationId: string }> {
  const { version, isOverride, participants, actor } = request;
  const readiness = await readReadiness(servicesOf(parts));
  try {
    assertMayUpgrade(readiness, version, isOverride);
    if (readiness.interruptsCalls && !request.acceptsInterruption)
      throw upgradeErrors.UPGRADE_INTERRUPTS_CALLS();
  } catch (error) {
    if (isOperatingError(error))
      parts.identity.audit(actor, 'upgradeRequested', version, 'refused', { upgradeRefusal: error.code });
    throw error;
  }
  const { machines } = readiness;
  const params = {
    release: version,
    upgradeHosts: machines.flatMap(({ id, status }) => (status?.release === version ? [] : id)).join(' '),
    upgradeSource: machines.find(({ status }) => status?.uploaded === version)?.id ?? '',
    upgradeChecks: Object.keys(createChecks(parts)).join(' '),
    isOverride: String(isOverride),
  };
  const { operationId } = await parts.operations.start({ kind: KIND, params, participants, actor });
  return { operationId };
}

/** Starts an upgrade whose override two people have approved. */
export function startApprovedUpgrade(
  parts: RouteParts,
  version: string,
  requesterId: string,
  actor: string,
): Promise<unknown> {
  const participants = [requesterId, actor].map(
    (id) => parts.identity.options.cache.findAccount(id)?.name ?? id,
  );
  return start(parts, { version, acceptsInterruption: true, isOverride: true, participants, actor });
}

export function addUpgradeRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { operations, identity } = parts;
  const services = servicesOf(parts);
  const { host } = services;
  operations.register(KIND, upgradePlan(services, createChecks(parts)));

  /** The other machines may be fetching the package that an upload would replace. */
  const assertMayUpload = async (): Promise<void> => {
    if (!(await host('membership')).isManaged) throw membershipErrors.SITE_NOT_MANAGED();
    const running = (await operations.findUnfinished()).find(({ kind }) => kind === KIND);
    if (running !== undefined) throw runnerErrors.OPERATION_IN_PROGRESS({ kind: KIND, node: running.nodeId });
  };

  routes.add('GET /api/upgrade', () => readUpgrade(parts));
  routes.add('PUT /api/upgrade/package', async ({ body }) => {
    if (body.offset === 0) await assertMayUpload();
    await host('uploadPackage', body);
    return { done: true };
  });
  routes.add('POST /api/upgrade/package/finish', async ({ session: { account } }) => {
    await assertMayUpload();
    const { version } = await host('finishPackage').catch((error: unknown) => {
      if (isOperatingError(error))
        identity.audit(account.accountId, 'packageUploaded', '', 'refused', { upgradeRefusal: error.code });
      throw error;
    });
    identity.audit(account.accountId, 'packageUploaded', version, 'done', {});
    return { version };
  });
  routes.add('POST /api/upgrade', ({ body, session: { account } }) =>
    start(parts, {
      version: body.version,
      acceptsInterruption: body.acceptsInterruption === true,
      isOverride: false,
      participants: [`${account.displayName} (${account.name})`],
      actor: account.accountId,
    }),
  );
}
