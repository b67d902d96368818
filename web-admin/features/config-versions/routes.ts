/** Documents that people change while the site runs, in versions: call control checks them, and goes by them. */
import { isOperatingError } from '../../../cluster/base/errors.js';
import type { DocumentVersion } from '../../../cluster/store/config/config-versions-port.js';
import type { Answer } from '../../http/contract.js';
import { panelErrors } from '../../errors.js';
import type { Session } from '../../auth/identity.js';
import { askAll } from '../../http/primary-site-commands.js';
import type { RouteBook, RouteParts } from '../../http/route-registry.js';

type Params = Readonly<Record<string, unknown>>;
type Order = (asked: { readonly session: Session }, params?: Params) => Promise<DocumentVersion>;

/** @param action as the audit has it, with the number of the version */
function orderOf({ orders, identity }: RouteParts, method: string, action: string): Order {
  return async ({ session: { account } }, params = {}) => {
    const outcome = await orders
      .ask('calls', method, { ...params, by: account.name })
      .catch((error: unknown) => {
        const isOutrun = isOperatingError(error, 'CONFIG_CHANGED_MEANWHILE');
        throw isOutrun ? panelErrors.PANEL_CHANGED_MEANWHILE({ what: 'what is active' }) : error;
      });
    const { version } = outcome as DocumentVersion;
    identity.audit(account.accountId, action, String(version), 'done', {});
    return outcome as DocumentVersion;
  };
}

async function readDocument<T>(read: () => Promise<T>): Promise<T | { readonly isEditable: false }> {
  try {
    return await read();
  } catch (error) {
    // Of another version than the panel, while the nodes are upgraded one after the other.
    if (isOperatingError(error, 'RPC_UNKNOWN_METHOD')) return { isEditable: false };
    throw error;
  }
}

type DryRun = Answer<'POST /api/routing/versions/:version/dry-run'>;

/** Whoever began it may be served by another node now. Null: none that is known. Pure. */
function latestOf(runs: readonly unknown[]): DryRun | null {
  return (runs as readonly (DryRun | null | undefined)[]).reduce<DryRun | null>(
    (latest, one) => ((one?.startedWallMs ?? 0) > (latest?.startedWallMs ?? 0) ? (one ?? null) : latest),
    null,
  );
}

function addRouting(book: RouteBook, parts: RouteParts): void {
  const ask = (method: string): Promise<unknown> => parts.orders.ask('calls', method);
  const propose = orderOf(parts, 'proposeRouting', 'routingProposed');
  const tryOut = orderOf(parts, 'dryRunRouting', 'routingDryRun');
  const activate = orderOf(parts, 'activateRouting', 'routingActivated');
  const rollBack = orderOf(parts, 'rollBackRouting', 'routingRolledBack');
  book.add('GET /api/routing', () =>
    readDocument(async () => {
      const [status, versions] = await Promise.all([ask('routing'), ask('routingVersions')]);
      return { isEditable: true, status, versions } as Answer<'GET /api/routing'>;
    }),
  );
  book.add('POST /api/routing/versions', (asked) => propose(asked, { document: asked.body.document }));
  book.add('GET /api/routing/dry-run', async () => ({
    dryRun: latestOf(await askAll(parts, 'routingDryRun')),
  }));
  book.add(
    'POST /api/routing/versions/:version/dry-run',
    (asked) => tryOut(asked, asked.params) as Promise<unknown> as Promise<DryRun>,
  );
  book.add('POST /api/routing/versions/:version/activate', (asked) =>
    activate(asked, { ...asked.params, ...asked.query }),
  );
  book.add('POST /api/routing/roll-back', (asked) => rollBack(asked, asked.query));
}

function addSettings(book: RouteBook, parts: RouteParts): void {
  const { orders, live } = parts;
  const ask = (method: string): Promise<unknown> => orders.ask('calls', method);
  const propose = orderOf(parts, 'proposeSettings', 'settingsProposed');
  const activate = orderOf(parts, 'activateSettings', 'settingsActivated');
  const rollBack = orderOf(parts, 'rollBackSettings', 'settingsRolledBack');
  /** Names that every page shows are in them. */
  const shown = async (version: Promise<DocumentVersion>): Promise<DocumentVersion> => {
    const activated = await version;
    await live.refreshDirectory();
    return activated;
  };
  book.add('GET /api/settings', () => parts.settings);
  book.add('GET /api/settings/versions', () =>
    readDocument(async () => {
      const [status, versions] = await Promise.all([ask('settings'), ask('settingsVersions')]);
      return { isEditable: true, status, versions } as Answer<'GET /api/settings/versions'>;
    }),
  );
  book.add('POST /api/settings/versions', (asked) => propose(asked, { document: asked.body.document }));
  book.add('POST /api/settings/versions/:version/activate', (asked) =>
    shown(activate(asked, { ...asked.params, ...asked.query })),
  );
  book.add('POST /api/settings/roll-back', (asked) => shown(rollBack(asked, asked.query)));
}

export function addDocumentRoutes(book: RouteBook, parts: RouteParts): void {
  addRouting(book, parts);
  addSettings(book, parts);
}
