/** Routes for the versioned routing and settings, which call control validates and applies. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { ControlConfig, ControlDryRun, ConfigVersion } from '#cluster/contracts/call-control-config.js';
import { listDialablePremium } from '#firmware-config/preflight/decide-number-problems.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Session } from '#web-admin/auth/identity.js';
import { queryAllNodes } from '#web-admin/http/primary-site-commands.js';
import type { RouteRegistry, RouteParts } from '#web-admin/http/route-registry.js';

/**
 * Waits for a command to call control and audits it.
 * @param action The audit action; its subject is the version number.
 * @throws PANEL_CONFLICT if another user has activated a version, or call control's error.
 */
export async function audited<Result extends { readonly version: number }>(
  { identity }: RouteParts,
  { account }: Session,
  action: string,
  command: Promise<Result>,
): Promise<Result> {
  const result = await command.catch((error: unknown) => {
    const isConflict = isOperatingError(error, 'CONFIG_CONFLICT');
    throw isConflict ? requestErrors.PANEL_CONFLICT({ what: 'the active version' }) : error;
  });
  identity.audit(account.accountId, action, String(result.version), 'done', {});
  return result;
}

export async function readConfig<T>(read: () => Promise<T>): Promise<T | { readonly isEditable: false }> {
  try {
    return await read();
  } catch (error) {
    // During a rolling upgrade, call control may be of a different release than the panel.
    if (isOperatingError(error, 'RPC_UNKNOWN_METHOD')) return { isEditable: false };
    throw error;
  }
}

/**
 * Returns the latest of the nodes' dry runs, or null if there is none. The user who started one may now be served by
 * another node. Pure.
 */
function latestOf(runs: readonly (ControlDryRun | null | undefined)[]): ControlDryRun | null {
  return runs.reduce<ControlDryRun | null>(
    (latest, one) => ((one?.startedWallMs ?? 0) > (latest?.startedWallMs ?? 0) ? (one ?? null) : latest),
    null,
  );
}

/** Caller rules hold patients' numbers. Only the roles that edit routing see them in full. */
function seesCallerRules({ account }: Session): boolean {
  return OPERATOR_ROLES.some((role) => account.roles.includes(role));
}

function maskCallerRules(status: ControlConfig<Routing>): ControlConfig<Routing> {
  const callers = status.config.callers.map((rule) => ({ ...rule, number: maskNumber(rule.number) }));
  return { ...status, config: { ...status.config, callers } };
}

/** Removes the examples, whose reasons quote caller rules. */
function withoutExamples(run: ControlDryRun): ControlDryRun {
  return { ...run, report: { ...run.report, changed: [] } };
}

function addRouting(routes: RouteRegistry, parts: RouteParts): void {
  const { commands } = parts;
  routes.add('GET /api/routing', ({ session }) =>
    readConfig(async () => {
      const [status, versions] = await Promise.all([
        commands.ask('calls', 'routing'),
        commands.ask('calls', 'routingVersions'),
      ]);
      return {
        isEditable: true,
        status: seesCallerRules(session) ? status : maskCallerRules(status),
        versions,
      };
    }),
  );
  routes.add('GET /api/routing/premium-numbers', async () => {
    // The config is as it was written, so a list may be missing. A short pattern is already in its normal form.
    const { numberPlan, outbound = [] } = (await commands.ask('calls', 'routing')).config as Partial<Routing>;
    return { numbers: numberPlan === undefined ? [] : listDialablePremium({ numberPlan, outbound }) };
  });
  routes.add('POST /api/routing/versions', ({ body, session }) => {
    const command = commands.ask('calls', 'proposeRouting', {
      config: body.config,
      by: session.account.name,
    });
    return audited(parts, session, 'routingProposed', command);
  });
  routes.add('GET /api/routing/dry-run', async ({ session }) => {
    const dryRun = latestOf(await queryAllNodes(parts, 'routingDryRun'));
    return { dryRun: dryRun === null || seesCallerRules(session) ? dryRun : withoutExamples(dryRun) };
  });
  routes.add('POST /api/routing/versions/:version/dry-run', ({ params, session }) => {
    const command = commands.ask('calls', 'dryRunRouting', { ...params, by: session.account.name });
    return audited(parts, session, 'routingDryRun', command);
  });
  routes.add('POST /api/routing/versions/:version/activate', ({ params, query, session }) => {
    const command = commands.ask('calls', 'activateRouting', {
      ...params,
      ...query,
      by: session.account.name,
    });
    return audited(parts, session, 'routingActivated', command);
  });
  routes.add('POST /api/routing/roll-back', ({ query, session }) => {
    const command = commands.ask('calls', 'rollBackRouting', { ...query, by: session.account.name });
    return audited(parts, session, 'routingRolledBack', command);
  });
}

function addSettings(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, live } = parts;
  /** Reloads the directory after an activation, because the settings contain names that every page shows. */
  const withDirectoryRefresh = async (version: Promise<ConfigVersion>): Promise<ConfigVersion> => {
    const activated = await version;
    await live.refreshDirectory();
    return activated;
  };
  routes.add('GET /api/settings', () => parts.settings);
  routes.add('GET /api/settings/versions', () =>
    readConfig(async () => {
      const [status, versions] = await Promise.all([
        commands.ask('calls', 'settings'),
        commands.ask('calls', 'settingsVersions'),
      ]);
      return { isEditable: true, status, versions };
    }),
  );
  routes.add('POST /api/settings/versions', ({ body, session }) => {
    const command = commands.ask('calls', 'proposeSettings', {
      config: body.config,
      by: session.account.name,
    });
    return audited(parts, session, 'settingsProposed', command);
  });
  routes.add('POST /api/settings/versions/:version/activate', ({ params, query, session }) => {
    const command = commands.ask('calls', 'activateSettings', {
      ...params,
      ...query,
      by: session.account.name,
    });
    return withDirectoryRefresh(audited(parts, session, 'settingsActivated', command));
  });
  routes.add('POST /api/settings/roll-back', ({ query, session }) => {
    const command = commands.ask('calls', 'rollBackSettings', { ...query, by: session.account.name });
    return withDirectoryRefresh(audited(parts, session, 'settingsRolledBack', command));
  });
}

export function addConfigRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addRouting(routes, parts);
  addSettings(routes, parts);
}
