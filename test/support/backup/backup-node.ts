/** One node's backup services with a real rqlited on loopback, its own CA and its own data key. */
import { mkdir, symlink } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { openLog } from '#cluster/base/log.js';
import { createClient } from '#cluster/base/contract.js';
import { DataKey } from '#cluster/store/data-key.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { readLogin } from '#cluster/store/open-store.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { getNode } from '#firmware-config/derive/site-nodes.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { pkiFiles, pkiFolder } from '#firmware-config/paths/recording-files.js';
import { sealKeyFile } from '#firmware-config/paths/store-files.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { BackupCopies } from '#ops/backup/backup-copies.js';
import { BackupFolder } from '#ops/backup/backup-folder.js';
import { backupHostOf } from '#ops/backup/backup-host.js';
import type { BackupServices } from '#ops/backup/backup-plans.js';
import { Keyring } from '#ops/backup/keyring.js';
import { RQLITED } from '../store/test-rqlited.js';
import { createSeals } from '../store/test-seals.js';
import type { Findings, Params, Plan } from '#ops/runner/plan.js';
import { RecordingFolder } from '#web-admin/features/telephony/prompts/recording-folder.js';
import { findFreePortRange } from '../free-port.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { Rqlited } from '../store/rqlited-group.js';
import { waitFor } from '../wait.js';

const clock = new RealClock();

export function openCopies({
  host,
  folder,
  clock,
}: Pick<BackupServices, 'host' | 'folder' | 'clock'>): BackupCopies {
  return new BackupCopies({
    host,
    folder,
    peer: () => createClient(() => Promise.reject(new Error('this node has no peer'))),
    findRetention: async () => undefined,
    clock,
    log: openLog({ name: 'admin', destination: { write: () => undefined } }),
  });
}

export interface BackupNodeOptions {
  /** The contents of the key files. Default: new keys. */
  readonly dataKey?: string;
  readonly sealKey?: string;
  /** Fills the empty store before it is migrated. */
  readonly seed?: (store: StorePort) => Promise<void>;
  readonly release?: string;
}

export async function openBackupNode(
  t: TestContext,
  options: BackupNodeOptions = {},
): Promise<BackupServices & { readonly dataKey: DataKey }> {
  const root = makeFolder(t);
  const site = parseSite(exampleSite());
  const paths = { config: root, data: root, rqlited: `${makeFolder(t)}/rqlited` };
  // The checkout's path may have spaces, which a node's config does not allow.
  await symlink(RQLITED, paths.rqlited);
  const node = parseNode({ version: 1, nodeId: 'a', paths });
  const { dataKey: keyText = createDataKeyFile(), sealKey, release = '1.9.0' } = options;
  const ca = createClusterCa(site.siteId);
  await writeRendered([
    ...renderPki({
      site,
      hostId: 'a',
      ca,
      dataKey: keyText,
      folder: pkiFolder(node),
      nowWallMs: clock.wallMs(),
    }),
    { path: `${root}/site.json`, content: JSON.stringify(site) },
  ]);
  await mkdir(`${root}/admin`);
  const port = await findFreePortRange(2);
  const { cert, key } = pkiFiles(node, 'store');
  new Rqlited(t, 'a', port, ['-http-cert', cert, '-http-key', key]).start();
  const replica = { host: '127.0.0.1', port, serverName: 'store.a' };
  const host = { ...backupHostOf({ site, node, own: getNode(site, 'a') }), peerIds: [], replica };
  const access = { serverName: replica.serverName, readCredentials: () => readLogin(host.login) };
  const store = new RqliteClient({ ...replica, access, clock });
  await waitFor('rqlited is ready', () => store.isReady(1000), { deadlineMs: 30_000, intervalMs: 100 });
  await options.seed?.(store);
  await applyMigrations(store, {
    nowWallMs: clock.wallMs(),
    deadlineMs: 10_000,
  });
  const dataKey = DataKey.parse(keyText);
  const seals = createSeals(store, {
    dataKey,
    key: sealKey === undefined ? await SealKey.read(sealKeyFile(node)) : new SealKey(sealKey),
  });
  const folder = new BackupFolder(host.folder, 'a');
  const copies = openCopies({ host, folder, clock });
  return {
    host,
    folder,
    copies,
    store,
    dataKey,
    clock,
    seals,
    replica: store,
    keyring: new Keyring({ host, seals }),
    prompts: new RecordingFolder({ recordings: root, recordingsIndex: `${root}/index.json` }),
    siteSettings: {
      read: async () => ({ encrypted: '', made: {}, observed: {} }),
      restore: async () => ({}),
      untilApplied: async () => undefined,
    },
    release,
    zone: 'UTC',
    cachedAccounts: () => [],
    readConfig: async (kind) => {
      const sql = 'SELECT version FROM config_versions WHERE kind = ? AND is_active';
      const [row] = await store.query([sql, kind], 'weak', 5000);
      const version = Number(row?.['version']);
      return { version, sha256: '', acceptedWallMs: 0, config: {}, refused: null, isFollowing: true };
    },
    verifyAudit: () => undefined,
  };
}

/**
 * Runs the steps without the runner.
 * @returns The findings by step ID.
 * @throws The error of the first step that fails.
 */
export async function runPlan(plan: Plan, params: Params = {}): Promise<Record<string, Findings>> {
  const findings: Record<string, Findings> = {};
  const context = { operationId: 'test', params, findings, signal: new AbortController().signal };
  try {
    for (const step of plan.steps(params)) findings[step.id] = await step.run(context);
  } finally {
    for (const step of plan.steps(params)) await step.undo?.(context);
  }
  return findings;
}
