/** Makes the sample of this checkout's release, with its own code. test/contract/formats/README.md lists the files. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { DAY_MS } from '#cluster/base/durations.js';
import { applyMigrations, MIGRATIONS } from '#cluster/store/migrations.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { encryptKit } from '#ops/backup/recovery-kit.js';
import {
  DEADLINE_MS,
  KEY_FILES,
  loadDump,
  NOW_WALL_MS,
  readFixture,
} from '#test/contract/release-1.3/open-site.js';
import { AuditSite, exampleEntry } from '../audit/audit-site.js';
import { TargetSite } from '../backup/target-site.js';
import { projectRoot } from '../project-files.js';
import { assert, type TestContext } from '../spec.js';
import { planAgedCalls } from '../store/aged-calls.js';
import { makeFolder } from '../store/make-folder.js';
import { waitFor } from '../wait.js';
import { ARCHIVED_CALLER, ATTACHMENT, LOG_SIZE, PASSPHRASE, type SampleInfo } from './sample.js';

const SCHEMA_VERSION_OF_1_4 = 78;
/** Old enough for the archive, unlike the hospital's data set at `NOW_WALL_MS`. */
const ARCHIVED_WALL_MS = NOW_WALL_MS - 200 * DAY_MS;

/** Loads the invented hospital. Add the rows of a new feature here, so that later releases must open them too. */
async function seed(store: StorePort): Promise<void> {
  await loadDump(store);
  const migrations = MIGRATIONS.filter(({ version }) => version <= SCHEMA_VERSION_OF_1_4);
  await applyMigrations(store, { nowWallMs: NOW_WALL_MS, deadlineMs: DEADLINE_MS, migrations });
  const rows = readFileSync(`${projectRoot}/test/contract/release-1.4/programmes.sql`, 'utf8')
    .trim()
    .split('\n');
  await store.execute(
    rows.map((sql): Statement => [sql.replace(/^INSERT INTO/, 'INSERT OR IGNORE INTO')]),
    DEADLINE_MS,
  );
}

async function writeAuditLog(t: TestContext, store: StorePort): Promise<{ audit: AuditSite; logId: string }> {
  const audit = new AuditSite(t, store);
  const [node] = await Promise.all([audit.start('a'), audit.start('b')]);
  for (const [index, wallMs] of [ARCHIVED_WALL_MS, ARCHIVED_WALL_MS, NOW_WALL_MS].entries())
    await node.appendProven({ ...exampleEntry(String(index), 'login'), wallMs }, 0);
  const logId = node.getLogId();
  const select: Statement = ['SELECT 1 FROM audit_heads WHERE log_id = ? AND size = ?', logId, LOG_SIZE];
  await waitFor(
    'the entries are stored',
    async () => (await store.query(select, 'weak', DEADLINE_MS)).length > 0,
  );
  await Promise.all([audit.stop('a'), audit.stop('b')]);
  return { audit, logId };
}

export async function makeSample(t: TestContext, release: string, file: string): Promise<void> {
  const [folder, target] = [makeFolder(t), mkdtempSync('/dev/shm/wardline-')];
  t.defer(() => rmSync(target, { recursive: true, force: true }), 'last');
  const options = { dataKey: KEY_FILES.data, sealKey: KEY_FILES.seal, seed, release };
  const site = await TargetSite.openWith(t, { kind: 'folder', folder: target }, options);
  const { store, tables, dataKey, keyring } = site.services;
  const { stored } = await site.record();
  const { audit, logId } = await writeAuditLog(t, store);
  await tables.write(planAgedCalls(dataKey, [{ wallMs: ARCHIVED_WALL_MS, caller: ARCHIVED_CALLER }]));
  await site.records.travelTo(NOW_WALL_MS);
  await site.records.settle();
  assert.ok(site.records.filesOf('a').length > 0);
  const attachment = site.files.create(Buffer.from(ATTACHMENT));
  const backupId = await site.backUp();
  await site.syncAll();

  const recorder = site.archives.node('a');
  await recorder.stop();
  const copies = {
    target,
    'disk/archive': site.records.folderOf('a'),
    'disk/audit': `${audit.folder}/a`,
    'disk/recordings': recorder.folder,
    'disk/vault': site.vault.folder,
  };
  for (const [name, source] of Object.entries(copies))
    cpSync(source, `${folder}/${name}`, {
      recursive: true,
      filter: (path) => !/softhsm(\.so|2\.conf)$/.test(path),
    });
  writeFileSync(`${folder}/kit.asc`, await encryptKit(await keyring.readKitFiles(), PASSPHRASE));
  const signers = [
    audit.issue('admin.a'),
    site.scene.issue('vault.v'),
    site.records.issue('admin.a'),
    recorder.credentials,
  ];
  const cas = [...signers.map(({ ca }) => ca), readFixture('cluster-ca.pem')].join('');
  const info: SampleInfo = { release, cas, backupId, recording: stored.ids, logId, attachment };
  writeFileSync(`${folder}/sample.json`, `${JSON.stringify(info, null, 2)}\n`);
  execFileSync('tar', ['-czf', file, '--owner=0', '--group=0', '-C', folder, '.']);
}
