/** Routes for the versioned routing and settings, which call control validates and applies. */
import { isOperatingError } from '../../../cluster/base/errors.js';
import type { ConfigVersion } from '../../../cluster/store/config/config-versions-port.js';
import type { ApiResponse } from '../../http/contract.js';
import { panelErrors } from '../../errors.js';
import type { Session } from '../../auth/identity.js';
import { queryAllNodes } from '../../http/primary-site-commands.js';
import type { RouteRegistry, RouteParts } from '../../http/route-registry.js';

type Params = Readonly<Record<string, unknown>>;
type Command = (context: { readonly session: Session }, params?: Params) => Promise<ConfigVersion>;

/**
 * Returns a function that sends a command to call control and audits it.
 * @param action The audit action; its subject is the version number.
 */
function orderOf({ orders, identity }: RouteParts, method: string, action: string): Command {
  return async ({ session: { account } }, params = {}) => {
    const outcome = await orders
      .ask('calls', method, { ...params, by: account.name })
      .catch((error: unknown) => {
        const isConflict = isOperatingError(error, 'CONFIG_CHANGED_MEANWHILE');
        throw isConflict ? panelErrors.PANEL_CHANGED_MEANWHILE({ what: 'the active version' }) : error;
      });
    const { version } = outcome as ConfigVersion;
    identity.audit(account.accountId, action, String(version), 'done', {});
    return outcome as ConfigVersion;
  };
}

async function readConfig<T>(read: () => Promise<T>): Promise<T | { readonly isEditable: false }> {
  try {
    return await read();
  } catch (error) {
    // During a rolling upgrade, call control may be of a different release than the panel.
    if (isOperatingError(error, 'RPC_UNKNOWN_METHOD')) return { isEditable: false };
    throw error;
  }
}

type DryRun = ApiResponse<'POST /api/routing/versions/:version/dry-run'>;

/**
 * Returns the latest of the nodes' dry runs, or null if there is none. The user who started one may now be served by
 * another node. Pure.
 */
function latestOf(runs: readonly unknown[]): DryRun | null {
  return (runs as readonly (DryRun | null | undefined)[]).reduce<DryRun | null>(
    (latest, one) => ((one?.startedWallMs ?? 0) > (latest?.startedWallMs ?? 0) ? (one ?? null) : latest),
    null,
  );
}

function addRouting(routes: RouteRegistry, parts: RouteParts): void {
  const ask = (method: string): Promise<unknown> => parts.orders.ask('calls', method);
  const propose = orderOf(parts, 'proposeRouting', 'routingProposed');
  const tryOut = orderOf(parts, 'dryRunRouting', 'routingDryRun');
  const activate = orderOf(parts, 'activateRouting', 'routingActivated');
  const rollBack = orderOf(parts, 'rollBackRouting', 'routingRolledBack');
  routes.add('GET /api/routing', () =>
    readConfig(async () => {
      const [status, versions] = await Promise.all([ask('routing'), ask('routingVersions')]);
      return { isEditable: true, status, versions } as ApiResponse<'GET /api/routing'>;
    }),
  );
  routes.add('POST /api/routing/versions', (context) =>
    propose(context, { document: context.body.document }),
  );
  routes.add('GET /api/routing/dry-run', async () => ({
    dryRun: latestOf(await queryAllNodes(parts, 'routingDryRun')),
  }));
  routes.add(
    'POST /api/routing/versions/:version/dry-run',
    (context) => tryOut(context, context.params) as Promise<unknown> as Promise<DryRun>,
  );
  routes.add('POST /api/routing/versions/:version/activate', (context) =>
    activate(context, { ...context.params, ...context.query }),
  );
  routes.add('POST /api/routing/roll-back', (context) => rollBack(context, context.query));
}

function addSettings(routes: RouteRegistry, parts: RouteParts): void {
  const { orders, live } = parts;
  const ask = (method: string): Promise<unknown> => orders.ask('calls', method);
  const propose = orderOf(parts, 'proposeSettings', 'settingsProposed');
  const activate = orderOf(parts, 'activateSettings', 'settingsActivated');
  const rollBack = orderOf(parts, 'rollBackSettings', 'settingsRolledBack');
  /** Reloads the directory after an activation, because the settings contain names that every page shows. */
  const withDirectoryRefresh = async (version: Promise<ConfigVersion>): Promise<ConfigVersion> => {
    const activated = await version;
    await live.refreshDirectory();
    return activated;
  };
  routes.add('GET /api/settings', () => parts.settings);
  routes.add('GET /api/settings/versions', () =>
    readConfig(async () => {
      const [status, versions] = await Promise.all([ask('settings'), ask('settingsVersions')]);
      return { isEditable: true, status, versions } as ApiResponse<'GET /api/settings/versions'>;
    }),
  );
  routes.add('POST /api/settings/versions', (context) =>
    propose(context, { document: context.body.document }),
  );
  routes.add('POST /api/settings/versions/:version/activate', (context) =>
    withDirectoryRefresh(activate(context, { ...context.params, ...context.query })),
  );
  routes.add('POST /api/settings/roll-back', (context) =>
    withDirectoryRefresh(rollBack(context, context.query)),
  );
}

export function addConfigRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addRouting(routes, parts);
  addSettings(routes, parts);
}
