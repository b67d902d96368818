/** Backup files and the recovery kit against real rqlited, gpg and tar: what is refused, and what a restore changes. */
import { randomUUID } from 'node:crypto';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { RqliteCallbacks } from '#appliance/call-control/cdr/rqlite-callbacks.js';
import { runCommand } from '#cluster/base/run-command.js';
import { encryptBackup } from '#cluster/openpgp/backup.js';
import { encryptCallNumbers } from '#cluster/store/cdr/call-numbers.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { removeForgeries } from '#cluster/store/seals/seal-upkeep.js';
import { compareStore, isIntact } from '#cluster/store/seals/compare-store.js';
import { findSettings, ProvenSettings } from '#cluster/store/config/proven-settings.js';
import { isProven } from '#cluster/store/proofs.js';
import { Store } from '#cluster/store/store.js';
import { backupCheckPlan, backupPlan, restorePlan, type BackupServices } from '#ops/backup/backup-plans.js';
import { kitKeysOf, openKit, encryptKit } from '#ops/backup/recovery-kit.js';
import { assertRejects } from '#test/support/assert.js';
import { openBackupNode, runPlan } from '#test/support/backup/backup-node.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { createSeals, sealPlainRows } from '#test/support/store/test-seals.js';

const DEADLINE_MS = 60_000;
const PASSPHRASE = 'correct horse battery staple';
const CALLER = '+8613800130001';
/** More than one page and one batch. */
const CALLS = 3000;

/** Writes as a panel would, with seals. */
async function write(
  { store, seals }: BackupServices,
  ...statements: readonly (Statement | string)[]
): Promise<void> {
  await store.execute(
    statements.map((one): Statement => (typeof one === 'string' ? [one] : one)),
    DEADLINE_MS,
  );
  await sealPlainRows(seals);
}

async function read({ store }: BackupServices, sql: string): Promise<readonly unknown[]> {
  return (await store.query([sql], 'strong', DEADLINE_MS)).flatMap((row) => Object.values(row));
}

function putAccount(
  accountId: string,
  name: string,
  revision: number,
  more: Partial<AccountRecord> = {},
): Statement {
  const json = JSON.stringify({
    accountId,
    name,
    revision,
    roles: ['operations'],
    changedWallMs: Date.now(),
    ...more,
  });
  return ['INSERT OR REPLACE INTO accounts VALUES (?, ?, ?, ?)', accountId, name, revision, json];
}

function putHold(holdId: string): Statement {
  return ["INSERT INTO legal_holds VALUES (?, 'c1', NULL, NULL, '', '', '', ?, NULL)", holdId, Date.now()];
}

async function upload({ folder }: BackupServices, file: Buffer): Promise<{ uploadId: string }> {
  const uploadId = randomUUID();
  await folder.writeUpload(uploadId, 0, file);
  return { uploadId };
}

spec('backup files', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let node: BackupServices;
  let configs: RqliteConfigVersions;
  let backupId: string;
  let file: Buffer;
  let kit: string;
  let folder: string;

  const shell = (script: string): Promise<string> =>
    runCommand(['sh', '-ec', `cd ${folder}; export GNUPGHOME=${folder}; ${script}`], {
      clock: node.clock,
      deadlineMs: DEADLINE_MS,
    });

  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    folder = makeFolder(t);
    node = await openBackupNode(t);
    const { store, clock, dataKey } = node;
    configs = new RqliteConfigVersions({ store, clock, deadlineMs: DEADLINE_MS });
    await configs.change('routing', () => '"first"', 'li');
    await configs.change('routing', () => '"saved"', 'li');
    const { caller, dialled, number_hashes } = encryptCallNumbers(dataKey, CALLER, '120');
    await write(
      node,
      [
        `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)
         INSERT INTO calls (call_id, generation, revision, caller, dialled, number_hashes) SELECT 'c' || i, 1, 1, ?, ?, ? FROM n`,
        CALLS,
        caller,
        dialled,
        number_hashes,
      ],
      putAccount('old-1', 'li.na', 1, { totpKey: node.seals.encrypt('accounts.totpKey', 'SECRET') }),
      putAccount('old-2', 'leaver', 1, { isDisabled: false }),
      putHold('saved'),
      "INSERT INTO approval_keys VALUES ('key', '', '', 1, NULL)",
      "INSERT INTO recording_parts VALUES ('p2', 'c2', 'a', '', 1, 2, 1, 1, '')",
      "INSERT INTO key_destructions (fingerprint, vault_id, retention_class, period) VALUES ('f', 'v', '', '')",
      "INSERT INTO key_destruction_calls VALUES ('f', 'c1')",
      "INSERT INTO expired_recordings VALUES ('c1', 1, 2, 'keyDestroyed', 3, NULL)",
      "INSERT INTO operations VALUES ('o', 'nodeFailover', 'running', 1, 1, '{}')",
      `INSERT INTO queue_entries (entry_id, call_id, node, generation, revision, department, priority, number, arrived_wall_ms,
        state, attempts, changed_wall_ms) VALUES ('q', 'c1', 'a', 1, 1, '', 0, '', 1, 'waiting', 0, 1)`,
    );
    await store.execute([putAccount('forged', 'intruder', 1)], DEADLINE_MS);
    backupId = String((await runPlan(backupPlan(node)))['makeBackup']?.['backupId']);
    await removeForgeries(node.seals, []);
    file = await readFile(node.folder.pathOf(backupId));
    kit = await encryptKit(await node.keyring.readKitFiles(), PASSPHRASE);
  });

  it('gpg opens a backup with the key from the kit, and verifies its signature', async (t) => {
    await writeFile(`${folder}/kit`, kit);
    await writeFile(`${folder}/backup`, file);
    t.defer(() => shell('gpgconf --kill all'));
    const output = await shell(
      `gpg --batch --passphrase '${PASSPHRASE}' --decrypt kit | gpg --batch --import;
       gpg --batch --status-file status --output archive --decrypt backup; tar -xzvf archive; cat status`,
    );
    assert.match(output, /store\.sqlite[^]*GOODSIG/);
    assert.match(await readFile(`${folder}/store.sqlite`, 'latin1'), /^SQLite format 3/);
  });

  it('refuses a file that is truncated, altered, empty or something else', async () => {
    const flipped = (at: number): Buffer => Buffer.from(file).fill((file.at(at) ?? 0) ^ 1, at, at + 1);
    const half = Math.floor(file.length / 2);
    const bad = [
      file.subarray(0, half),
      file.subarray(0, -1),
      flipped(half),
      flipped(file.length - 1),
      flipped(60),
    ];
    for (const content of [...bad, Buffer.alloc(0), Buffer.from('text'), Buffer.from(kit)])
      await assertRejects(runPlan(restorePlan(node), await upload(node, content)), /the file is damaged/);
    assert.is((await node.folder.list()).length, 1);
    assert.equal(await readdir(`${node.host.folder}/staging`), []);
  });

  it('refuses a correctly encrypted backup whose database is damaged, or that would replace another', async () => {
    const repack = async (change: string): Promise<{ uploadId: string }> => {
      await shell(
        `tar -xzf archive; ${change}; tar -czf changed manifest.json sealed-rows.json settings.json store.sqlite`,
      );
      const content = Readable.from([await readFile(`${folder}/changed`)]);
      return upload(node, await buffer(encryptBackup(content, await node.keyring.getOwn())));
    };
    const damaged = await repack('dd if=/dev/zero of=store.sqlite bs=4096 seek=150 count=1 conv=notrunc');
    await assertRejects(runPlan(backupCheckPlan(node), damaged), /the file is damaged/);
    const substitute = await repack('echo [] >sealed-rows.json');
    await assertRejects(runPlan(backupCheckPlan(node), substitute), /differs from the site's backup/);
    assert.ok(file.equals(await readFile(node.folder.pathOf(backupId))));
  });

  it("refuses a newer release's backup, another site's backup or kit, a wrong passphrase and a full disk", async (t) => {
    const restore = (change: Partial<BackupServices>): Promise<unknown> =>
      runPlan(restorePlan({ ...node, ...change }), { backupId });
    await assertRejects(restore({ release: '1.8.12' }), /made by release 1.9.0/);
    await assertRejects(restore({ host: { ...node.host, siteId: 'other' } }), /belongs to the site/);
    const keys = kitKeysOf(await openKit(kit, PASSPHRASE));
    await assertRejects(node.keyring.importKit({ ...keys, siteId: 'other' }), /belongs to the site "other"/);
    await assertRejects(openKit(kit, `${PASSPHRASE}!`), /passphrase is wrong/);
    await assertRejects(openKit(kit.slice(0, 300), PASSPHRASE), /not a recovery kit/);
    node.folder.freeBytes = async () => 1000;
    t.defer(() => void Reflect.deleteProperty(node.folder, 'freeBytes'));
    await assertRejects(restore({}), /free disk space/);
    await assertRejects(runPlan(backupPlan(node)), /free disk space/);
  });

  it('restores the configuration and missing rows, and keeps every later record and revocation', async () => {
    await configs.change('routing', () => '"later"', 'li');
    await write(
      node,
      "DELETE FROM calls WHERE call_id LIKE 'c1%'",
      "UPDATE calls SET revision = 2 WHERE call_id = 'c2'",
      [
        "INSERT INTO calls (call_id, generation, revision, opened_wall_ms) VALUES ('later', 1, 1, ?)",
        Date.now(),
      ],
      putAccount('old-2', 'leaver', 2, { isDisabled: true }),
      putHold('later'),
      'UPDATE approval_keys SET revoked_wall_ms = 5',
      ...[
        'key_destructions',
        'key_destruction_calls',
        'expired_recordings',
        'recording_parts',
        'operations',
      ].map((table) => `DELETE FROM ${table}`),
      ["INSERT INTO expired_recordings VALUES ('c2', 1, 2, 'holdReleased', 3, ?)", Date.now()],
    );
    await node.store.execute(
      [
        ["DELETE FROM legal_holds WHERE hold_id = 'saved'"],
        ["DELETE FROM sealed_rows WHERE row_id = json_array('saved')"],
      ],
      DEADLINE_MS,
    );
    // A replaced node, whose disk has no copy of the lost hold.
    const seals = createSeals(node.store, { key: node.seals.options.key, dataKey: node.dataKey });
    const findings = await runPlan(restorePlan({ ...node, seals, release: '1.10.0' }), { backupId });
    assert.is((await configs.findActiveAtLeader('routing'))?.json, '"saved"');
    assert.is(
      (await configs.rollBack('routing', 'li')).version,
      3,
      'the replaced version can be rolled back to',
    );
    assert.equal(await read(node, 'SELECT COUNT(*), MAX(revision) FROM calls'), [CALLS + 1, 2]);
    assert.equal(await read(node, 'SELECT hold_id FROM legal_holds ORDER BY 1'), ['later', 'saved']);
    assert.equal(
      await read(node, "SELECT json_extract(json, '$.isDisabled') FROM accounts WHERE name = 'leaver'"),
      [1],
    );
    assert.equal(await read(node, 'SELECT revoked_wall_ms FROM approval_keys'), [5]);
    assert.equal(await read(node, 'SELECT call_id FROM expired_recordings'), ['c2']);
    assert.equal(await read(node, 'SELECT state FROM queue_entries'), ['waiting']);
    for (const table of ['key_destructions', 'recording_parts', 'operations'])
      assert.equal(await read(node, `SELECT * FROM ${table}`), [], table);
    assert.equal(findings['restoreAccess'], {
      restoredAccounts: 0,
      restoredRows: 1,
      laterAccounts: 1,
      laterHolds: 1,
    });
    assert.equal(findings['restoreRecords'], { restoredRows: 1111, laterCalls: 1 });
    assert.equal(
      (await node.copies.list()).map(({ origin }) => origin),
      ['safety', 'manual'],
    );
  });

  it('restores onto an empty store with another data key, twice, and pauses the expiry of recordings', async (t) => {
    const leaver = { accountId: 'old-2', name: 'leaver', revision: 2, isDisabled: true } as AccountRecord;
    const empty = { ...(await openBackupNode(t)), cachedAccounts: () => [leaver] };
    await write(empty, putAccount('new-0001', 'li.na', 1));
    await assertRejects(
      runPlan(restorePlan(empty), await upload(empty, file)),
      /import its recovery kit|another site/,
    );
    await empty.keyring.importKit(kitKeysOf(await openKit(kit, PASSPHRASE)));
    const first = await runPlan(restorePlan(empty), await upload(empty, file));
    assert.is(first['restoreAccess']?.['renamedAccounts'], 'li.na-0001');
    assert.is(first['restoreRecords']?.['closedCallbacks'], 1);
    const second = await runPlan(restorePlan(empty), { backupId });
    assert.equal(second['restoreRecords'], { restoredRows: 0, laterCalls: 0 });

    const [totpKey] = await read(
      empty,
      "SELECT json_extract(json, '$.totpKey') FROM accounts WHERE name = 'li.na'",
    );
    assert.equal(await read(empty, "SELECT * FROM accounts WHERE name = 'intruder'"), []);
    assert.ok((await compareStore(empty.seals, 'strong')).every(isIntact));
    assert.is(empty.seals.decrypt('accounts.totpKey', String(totpKey)), 'SECRET');
    assert.equal(await read(empty, "SELECT revision FROM accounts WHERE name = 'leaver'"), [2]);
    // The site already had two people, who must confirm the account that the backup has added.
    assert.equal(await read(empty, "SELECT json ->> 'roles' FROM accounts WHERE name = 'li.na'"), ['[]']);
    const [caller, hashes] = await read(
      empty,
      "SELECT caller, number_hashes FROM calls WHERE call_id = 'c999'",
    );
    assert.is(empty.dataKey.decrypt('calls.caller', String(caller)), CALLER);
    assert.is(hashes, encryptCallNumbers(empty.dataKey, CALLER, '120').number_hashes);
    assert.equal(await read(empty, 'SELECT json || is_active FROM config_versions ORDER BY version'), [
      '"first"0',
      '"saved"1',
    ]);
    assert.equal(await read(empty, 'SELECT state FROM queue_entries'), ['givenUp']);
    const callbacks = new RqliteCallbacks({
      store: empty.store,
      dataKey: empty.dataKey,
      deadlineMs: DEADLINE_MS,
    });
    assert.equal(await callbacks.findFinished(['q']), [], 'a node that still has the request keeps it');
    const [pause] = await read(empty, "SELECT value FROM backup_settings WHERE name = 'expiryPausedUntil'");
    assert.ok(Number(pause) > Date.now());
    assert.is(
      kitKeysOf(await empty.keyring.readKitFiles()).backupKeys.length,
      2,
      'a new kit opens the old backups too',
    );
  });

  it('accepts no settings and no campaigns without a proof, and no clear text', async (t) => {
    const site = await openBackupNode(t);
    const { dataKey } = site;
    const store = new Store(site.store, site.clock, DEADLINE_MS);
    const saveUnproven = async (name: string): Promise<void> => {
      const json = dataKey.encrypt('config_versions.json', `"${name}"`);
      await store.configVersions.change('sms', () => json, 'li');
      const sql = `INSERT INTO campaigns (id, kind, state, settings, created_by, created_wall_ms, changed_wall_ms)
        VALUES (?, 'appointment', 'running', '{}', '', 1, 1)`;
      await store.write([[sql, name]]);
    };
    const backUp = async (): Promise<string> =>
      String((await runPlan(backupPlan(site)))['makeBackup']?.['backupId']);
    const restore = async (id: string) => {
      await store.write([['DELETE FROM campaigns'], ['DELETE FROM config_versions']]);
      await new ProvenSettings(store.configVersions, dataKey).change('sms', () => '"present"', 'li');
      const { restoreConfiguration } = await runPlan(restorePlan(site), { backupId: id });
      const campaigns = await store.read(['SELECT * FROM campaigns']);
      return [
        (await findSettings(store, dataKey, 'sms'))?.json,
        (await findSettings(store, dataKey, 'surge'))?.json,
        campaigns.filter((row) => isProven(dataKey, 'campaigns', row)).map((row) => row.id),
        restoreConfiguration?.['unreadableValues'],
      ];
    };
    await saveUnproven('forged');
    await store.configVersions.change('surge', () => '"clear"', 'intruder');
    assert.equal(await restore(await backUp()), ['"present"', undefined, [], 2]);
  });

  it('backs up a store that a rolled-back release has migrated, and restores it without those tables', async () => {
    await write(node, 'INSERT INTO schema_version VALUES (9999, 0)');
    await write(node, 'CREATE TABLE later AS SELECT 1 AS id');
    await write(node, 'ALTER TABLE drill_schedules ADD COLUMN later TEXT');
    const before = (await node.folder.list()).map((one) => one.backupId);
    await runPlan(backupPlan(node));
    const [made] = (await node.folder.list()).filter((one) => !before.includes(one.backupId));
    await write(node, 'DELETE FROM schema_version WHERE version = 9999');
    await write(node, 'DROP TABLE later');
    await write(node, 'ALTER TABLE drill_schedules DROP COLUMN later');
    await runPlan(restorePlan(node), { backupId: made?.backupId ?? '' });
    await assertRejects(write(node, 'DELETE FROM later'), /table/);
  });
});
