/** Panels with their own disks on an rqlited that has the production logins. */
import { writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { accountRowOf } from '#cluster/store/identity/account-rows.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import {
  SEAL_RULES,
  SEALED_TABLES,
  type SealedRow,
  type SealedTable,
} from '#cluster/store/seals/sealed-tables.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { Row, SqlValue, Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { deriveSealKey } from '#firmware-config/secrets/seal-key.js';
import { renderStoreUsers } from '#firmware-config/secrets/store-users.js';
import { openSeals } from '#web-admin/auth/open-seals.js';
import { SealMonitor } from '#web-admin/features/platform/seals/seal-monitor.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { findFreePortRange } from '../free-port.js';
import { createTestCa } from '../pki/test-credentials.js';
import type { TestContext } from '../spec.js';
import { waitFor } from '../wait.js';
import { makeFolder } from './make-folder.js';
import { raftTimers, Rqlited } from './rqlited-group.js';
import { dataKey } from './test-data-key.js';
import { identityOver } from './test-seals.js';

export const DEADLINE_MS = 20_000;
export const NOW_WALL_MS = 1_800_000_000_000;
const ca = createClusterCa('test');
export const SEAL_KEY = deriveSealKey(ca);
const USERS = JSON.parse(renderStoreUsers(ca)) as readonly {
  username: string;
  password: string;
  perms: string[];
}[];
export const OTHER_WRITERS = USERS.filter(
  ({ username, perms }) => perms.includes('execute') && username !== 'admin',
).map(({ username }) => username);
const log = openLog({ name: 'test', level: 'silent' });

/** Returns a function that opens the store with a user's login. */
export async function startSecuredStore(t: TestContext): Promise<(user: string) => StorePort> {
  const [folder, port, tls, clock] = [
    makeFolder(t),
    await findFreePortRange(2),
    createTestCa()('store.a'),
    new RealClock(),
  ];
  const files = Object.entries({ 'http-cert': tls.cert, 'http-key': tls.key, auth: renderStoreUsers(ca) });
  for (const [name, text] of files) await writeFile(`${folder}/${name}`, text);
  new Rqlited(t, 'a', port, [
    ...raftTimers('100ms'),
    ...files.flatMap(([name]) => [`-${name}`, `${folder}/${name}`]),
  ]).start();
  const clients = new Map(
    USERS.map((user) => {
      const access = { serverName: 'store.a', readCredentials: async () => ({ ...user, tls }) };
      return [user.username, new RqliteClient({ host: '127.0.0.1', port, access, clock })];
    }),
  );
  await waitFor('rqlited is ready', () => clients.get('node')!.isReady(1000), {
    deadlineMs: DEADLINE_MS,
    intervalMs: 50,
  });
  await applyMigrations(clients.get('admin')!, { nowWallMs: 0, deadlineMs: DEADLINE_MS });
  // The panel's deadlines are too short for a busy test machine.
  return (user) => ({
    execute: (statements) => clients.get(user)!.execute(statements, DEADLINE_MS),
    query: (...request) => retryDuringElection(clock, () => clients.get(user)!.query(...request)),
  });
}

export function emptyStore(store: StorePort): Promise<void> {
  return store.execute(
    [...SEALED_TABLES, 'sealed_rows', 'site_merges', 'config_versions'].map((table) => [
      `DELETE FROM ${table}`,
    ]),
    DEADLINE_MS,
  );
}

export function insertOf(table: string, row: Row): Statement {
  const columns = Object.keys(row);
  return [
    `INSERT OR REPLACE INTO ${table} (${columns.join()}) VALUES (${columns.map(() => '?').join()})`,
    ...(Object.values(row) as SqlValue[]),
  ];
}

export function exampleAccount(name: string, fields: Partial<AccountRecord> = {}): AccountRecord {
  return {
    accountId: name,
    name,
    displayName: name,
    roles: ['agent'],
    departments: [],
    passkeys: [],
    isDisabled: false,
    revision: 1,
    changedBy: 'test',
    changedWallMs: NOW_WALL_MS,
    ...fields,
  };
}

/** Returns a function that makes up a row for any sealed table from its schema. Optional columns are null in revision 1. */
export async function readRowMaker(
  store: StorePort,
): Promise<<Table extends SealedTable>(table: Table, id: string, revision?: number) => SealedRow<Table>> {
  const sql =
    "SELECT t.name AS tab, c.* FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'";
  const columns = await store.query([sql], 'weak', DEADLINE_MS);
  const rowOf = (table: SealedTable, id: string, revision = 1): Row => {
    if (table === 'accounts') return accountRowOf(exampleAccount(id, { revision }));
    const valueOf = ({ name, type, notnull }: Row): SqlValue => {
      if (SEAL_RULES[table].key.includes(String(name))) return id;
      if (notnull === 0 && revision === 1) return null;
      return type === 'INTEGER'
        ? NOW_WALL_MS + revision
        : JSON.stringify({ id, revision, startedWallMs: NOW_WALL_MS });
    };
    return Object.fromEntries(
      columns.filter(({ tab }) => tab === table).map((column) => [String(column['name']), valueOf(column)]),
    );
  };
  return (table, ...rest) => rowOf(table, ...rest) as SealedRow<typeof table>;
}

export interface SealedPanel {
  readonly seals: Seals;
  readonly monitor: SealMonitor;
  /** Runs the regular check, and returns all findings as `<table> <ID> <problem>`. */
  readonly check: () => Promise<readonly string[]>;
}

export class SealedSite {
  wallMs = NOW_WALL_MS;
  /** Timers are real, so that a slow store is retried. */
  readonly #clock = Object.assign(new RealClock(), {
    wallMs: () => this.wallMs,
    monotonicMs: () => this.wallMs - NOW_WALL_MS + performance.now(),
  });
  readonly running = new Map<string, SealedPanel>();
  readonly #t: TestContext;
  readonly #folder: string;
  readonly #store: StorePort;

  constructor(t: TestContext, store: StorePort) {
    this.#t = t;
    this.#folder = makeFolder(t);
    this.#store = store;
    // The key is shared with the tests that have run before in this process.
    dataKey.takeRefusals();
  }

  statePathOf(node: string): string {
    return `${this.#folder}/${node}/state.json`;
  }

  async stop(node: string): Promise<void> {
    await this.running.get(node)?.seals.options.ledger.save();
    this.running.delete(node);
  }

  /** Starts or restarts a panel. Nodes a and b are the site's members. */
  async start(node: string, { store = this.#store, key = new SealKey(SEAL_KEY) } = {}): Promise<SealedPanel> {
    await this.stop(node);
    const clock = this.#clock;
    const files = { sealedRows: `${this.#folder}/${node}` };
    const seals = await openSeals(files, { node, store, key, dataKey, clock }, log);
    this.#t.defer(() => seals.options.ledger.save());
    const cache = { accounts: [] as readonly AccountRecord[] };
    const monitor = new SealMonitor({
      seals,
      store: new Store(store, clock),
      clock,
      log,
      identity: { audit: () => undefined, options: { cache } },
      commands: { ask: async () => ({ own: { epoch: 0 }, refusals: [] }) },
      peers: {
        command: async (nodeId: string, _service: string, _method: string, message: never) =>
          this.running.get(nodeId)!.monitor.receive(message),
      },
      backupHost: { peerIds: ['a', 'b'].filter((id) => id !== node) },
      isTaskRunner: () => true,
    } as unknown as RouteParts);
    const check = async (): Promise<readonly string[]> => {
      cache.accounts = (
        await identityOver(seals).readSnapshot({ revokedWallMs: 0, requestedWallMs: 0 })
      ).accounts;
      await monitor.tick();
      return seals.options.ledger.state.findings.map(({ table, id, problem }) => `${table} ${id} ${problem}`);
    };
    this.running.set(node, { seals, monitor, check });
    return { seals, monitor, check };
  }
}
