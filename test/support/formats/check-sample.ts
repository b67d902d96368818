/** Opens a sample of release 1.0 or later with today's code, in the two ways that a hospital can. */
import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { AuditLog } from '#cluster/audit/audit-log.js';
import { LocalLog } from '#cluster/audit/local-log.js';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { DataKey } from '#cluster/store/data-key.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { restorePlan, type BackupServices } from '#ops/backup/backup-plans.js';
import { migrateCopy } from '#ops/backup/earlier/migrate-copy.js';
import { kitKeysOf } from '#ops/backup/recovery-kit.js';
import type { Findings } from '#ops/runner/plan.js';
import { openBackupNode, runPlan } from '../backup/backup-node.js';
import { TargetSite } from '../backup/target-site.js';
import { createTestCa, withRetiredCas } from '../pki/test-credentials.js';
import { ArchiveSite, issue, type ArchiveNode } from '../recording/archive-site.js';
import { assert, type TestContext } from '../spec.js';
import { ArchiveNodes } from '../store/archive-nodes.js';
import { makeFolder } from '../store/make-folder.js';
import { openMemoryStore } from '../store/test-store.js';
import { readLines } from '../store/test-tables.js';
import type { TestVault } from '../vault/test-vault.js';
import { VaultScene } from '../vault/vault-scene.js';
import { findDifferences, readRecords, type Records } from './compare-records.js';
import { listUnexpected } from './expected-differences.js';
import {
  ARCHIVED_CALLER,
  ATTACHMENT,
  extractDatabase,
  formatOf,
  LOG_SIZE,
  openDatabase,
  type Sample,
} from './sample.js';

const MIGRATION = { nowWallMs: 0, deadlineMs: 60_000 };
/** The audit log of the hospital's data set. */
const HOSPITAL_LOG = { logId: 'a-b28989a64230', size: 52 };
const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

export async function restoreFile(node: BackupServices, file: Buffer): Promise<Record<string, Findings>> {
  const uploadId = randomUUID();
  await node.folder.writeUpload(uploadId, 0, file);
  return runPlan(restorePlan(node), { uploadId });
}

/** Returns the audit log of a node without peers, which is not started. */
export async function openAudit(
  t: TestContext,
  store: StorePort,
  cas: string,
  folder = makeFolder(t),
): Promise<AuditLog> {
  const local = await LocalLog.open({ folder: `${folder}/log`, node: 'a', clock, rng: t.rng, log });
  const credentials = withRetiredCas(createTestCa(), cas)('admin.a');
  const getCredentials = async () => credentials;
  const audit = new AuditLog({
    siteId: 'box',
    node: 'a',
    local,
    folder,
    peers: [],
    vaults: [],
    store,
    getCredentials,
    clock,
    log,
  });
  t.defer(() => audit.stop());
  return audit;
}

async function assertLogsVerify(audit: AuditLog, sample: Sample): Promise<void> {
  await audit.verify();
  const { report, failure } = audit.verification;
  for (const expected of [HOSPITAL_LOG, { logId: sample.logId, size: LOG_SIZE }]) {
    const { logId, size, problem } = report?.logs.find((one) => one.logId === expected.logId) ?? {};
    assert.equal({ logId, size, problem, failure }, { ...expected, problem: null, failure: null });
  }
}

async function assertFindsArchivedCall(store: StorePort, dataKey: DataKey): Promise<void> {
  const filter = { fromWallMs: 0, toWallMs: 4e12, number: ARCHIVED_CALLER, limit: 5 };
  const calls = await new RqliteCdrs({ store, dataKey, deadlineMs: MIGRATION.deadlineMs }).findCalls(filter);
  assert.equal(
    calls.map(({ caller, agent }) => [caller, agent]),
    [[ARCHIVED_CALLER, '1001']],
  );
}

async function assertPlays(
  scene: VaultScene,
  vault: TestVault,
  recorder: ArchiveNode,
  { recording }: Sample,
): Promise<void> {
  const { parts } = await recorder.ask('parts', { callId: recording.callId });
  const { segments } = await recorder.ask('segments', { ...recording, fromSeq: 0, count: 60 });
  await scene.assertPlays(vault, { segments }, parts[0]!.keyPackets[0]!);
}

/** Migrates a copy of an earlier store, and compares its schema with a new site's and its rows with what they were. */
export async function assertMigrates(t: TestContext, store: StorePort, format: string): Promise<void> {
  const [written, fresh] = [await readRecords(store), openMemoryStore(t)];
  await migrateCopy(store, MIGRATION);
  await applyMigrations(fresh, MIGRATION);
  const sql = `SELECT m.type || ' ' || m.name || ' ' || IFNULL(c.name, '') FROM sqlite_master m
    LEFT JOIN pragma_table_xinfo(m.name) c WHERE m.name NOT GLOB 'sqlite_*' ORDER BY 1`;
  assert.equal(await readLines(store, sql), await readLines(fresh, sql));
  assert.equal(listUnexpected(await findDifferences(written, store), format, 'migrated'), []);
}

export async function assertRestored(
  written: Records,
  { store, dataKey }: BackupServices,
  format: string,
): Promise<void> {
  assert.equal(listUnexpected(await findDifferences(written, store, dataKey), format, 'restored'), []);
}

/** Opens the database and the folders of a node's data disk. */
export async function checkDisk(t: TestContext, sample: Sample): Promise<void> {
  const { folder, cas, kit } = sample;
  const database = openDatabase(t, await extractDatabase(sample));
  await assertMigrates(t, database, formatOf(sample.release));

  let store = database;
  if (existsSync(`${folder}/disk/archive`)) {
    const dataKey = DataKey.parse(kitKeysOf(kit).dataKey);
    const credentials = withRetiredCas(createTestCa(), cas)('admin.a');
    const changes = { dataKey, folder: `${folder}/disk/archive`, getCredentials: async () => credentials };
    ({ store } = new ArchiveNodes(t, database, ['a'], changes).node('a'));
    await assertFindsArchivedCall(store, dataKey);
  }
  const audit = await openAudit(t, store, cas, `${folder}/disk/audit`);
  assert.equal([audit.getLogId(), audit.readOwn(0, 9).entries.length], [sample.logId, LOG_SIZE]);
  await assertLogsVerify(audit, sample);

  const scene = new VaultScene();
  const vault = await scene.startVault(t, {
    issue: withRetiredCas(scene.issue, cas),
    copyOf: `${folder}/disk/vault`,
  });
  const recorder = (await ArchiveSite.open(t, ['a'], undefined, withRetiredCas(issue, cas))).node('a');
  await recorder.stop();
  cpSync(`${folder}/disk/recordings`, recorder.folder, { recursive: true });
  await recorder.start();
  await assertPlays(scene, vault, recorder, sample);
}

/** Rebuilds a site from the backup target, with the kit. Release 1.0 has only a backup file. */
export async function checkBackup(t: TestContext, sample: Sample): Promise<void> {
  const { folder, cas, kit, backupId, attachment } = sample;
  const format = formatOf(sample.release);
  const written = await readRecords(openDatabase(t, await extractDatabase(sample)));
  const keys = kitKeysOf(kit);
  if (attachment === undefined) {
    const node = await openBackupNode(t, { dataKey: keys.dataKey });
    await node.keyring.importKit(keys);
    await restoreFile(node, readFileSync(sample.backupFile));
    await assertRestored(written, node, format);
    await assertLogsVerify(await openAudit(t, node.store, cas), sample);
    return;
  }
  // The target must be on another file system than the data.
  const target = mkdtempSync('/dev/shm/wardline-');
  t.defer(() => rmSync(target, { recursive: true, force: true }), 'last');
  cpSync(`${folder}/target`, target, { recursive: true });
  const site = await TargetSite.openWith(
    t,
    { kind: 'folder', folder: target },
    { isBare: true, dataKey: keys.dataKey, retiredCas: cas },
  );
  site.files.rows = [{ sha256: attachment, bytes: ATTACHMENT.length, addedWallMs: 0, removedWallMs: null }];
  const { unreadable, problem } = await site.rebuildFrom(kit, `${folder}/disk/vault`, backupId);
  assert.equal([unreadable, problem, site.files.contents.get(attachment)?.toString()], [0, null, ATTACHMENT]);

  const { store, dataKey } = site.services;
  await assertRestored(written, site.services, format);
  await assertFindsArchivedCall(store, dataKey);
  await assertLogsVerify(await openAudit(t, store, cas), sample);
  await site.scene.enrol(site.vault);
  await assertPlays(site.scene, site.vault, site.archives.node('a'), sample);
}
