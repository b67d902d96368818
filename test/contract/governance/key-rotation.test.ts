/** What a rotation does to open calls, to entries that are keyed by a number's hash, and to older backups. */
import { randomUUID } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { FakeClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { openLog } from '#cluster/base/log.js';
import { RELOAD_INTERVAL_MS } from '#cluster/pki/credentials.js';
import { OutboxCdrs } from '#appliance/call-control/cdr/outbox-cdrs.js';
import { ChangeFeed } from '#cluster/store/changes.js';
import { DataKey } from '#cluster/store/data-key.js';
import { Store } from '#cluster/store/store.js';
import { openBackupFile, writeBackupFile } from '#ops/backup/backup-file.js';
import { restorePlan, type BackupServices } from '#ops/backup/backup-plans.js';
import { Keyring } from '#ops/backup/keyring.js';
import { kitKeysOf } from '#ops/backup/recovery-kit.js';
import { openBackupNode, runPlan } from '#test/support/backup/backup-node.js';
import { FakeOutbox } from '#test/support/fakes/fake-outbox.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { rotateStore } from '#test/support/store/rotate-store.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { waitFor } from '#test/support/wait.js';

const DEADLINE_MS = 30_000;
const NUMBERS = ['+8613800130001', '+8613800130002', '+8613800130003'] as const;
const { signal } = new AbortController();

function withKey(node: BackupServices, keyFile: string): BackupServices {
  const dataKey = DataKey.parse(keyFile);
  const seals = createSeals(node.store, { dataKey, key: node.seals.options.key });
  return { ...node, dataKey, keyring: new Keyring({ host: node.host, seals }), seals };
}

function setOptOut(
  { store, dataKey }: BackupServices,
  number: string,
  isOptedOut: 0 | 1,
  wallMs: number,
): Promise<void> {
  const encrypted = dataKey.encrypt('sms_messages.sealed', JSON.stringify({ number }));
  const sql = 'INSERT OR REPLACE INTO sms_opt_outs VALUES (?, ?, NULL, ?, ?)';
  return store.execute([[sql, dataKey.hashes(number)[0]!, isOptedOut, wallMs, encrypted]], DEADLINE_MS);
}

/** Returns the state of each of `NUMBERS`, as a reader with only this key finds it. */
async function readOptOuts({ store, dataKey }: BackupServices): Promise<readonly unknown[]> {
  const rows = await store.query(['SELECT * FROM sms_opt_outs'], 'weak', DEADLINE_MS);
  assert.is(rows.length, NUMBERS.length);
  return NUMBERS.map((number) => {
    const row = rows.find(({ number_hash }) => number_hash === dataKey.hashes(number)[0]);
    assert.is(dataKey.decrypt('sms_messages.sealed', String(row?.['sealed'])), JSON.stringify({ number }));
    return row?.['is_opted_out'];
  });
}

async function backUp(node: BackupServices): Promise<string> {
  const [key, work] = [await node.keyring.getOwn(), await node.folder.createWork()];
  return writeBackupFile(
    node,
    { backupId: '20260101-000000-a', createdWallMs: Date.now(), key, work },
    signal,
  );
}

async function restore(node: BackupServices, file: Buffer): Promise<void> {
  const uploadId = randomUUID();
  await node.folder.writeUpload(uploadId, 0, file);
  const steps = restorePlan(node)
    .steps({})
    .filter(({ id }) => id === 'checkBackup' || id === 'restoreRecords');
  await runPlan({ steps: () => steps }, { uploadId });
}

spec('data after a key rotation', { deadlineMs: DEADLINE_MS }, (it, before) => {
  const newKey = createDataKeyFile();
  let old: BackupServices;
  let rotated: BackupServices;
  let oldKey: string;
  let oldBackup: Buffer;

  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    old = await openBackupNode(t);
    oldKey = await readFile(old.host.dataKeyFile, 'utf8');
    rotated = withKey(old, newKey + oldKey);
    for (const number of NUMBERS) await setOptOut(old, number, 1, 10);
    oldBackup = await readFile(await backUp(old));
    const fromPanel = Object.keys(await old.keyring.readKitFiles());
    await old.keyring.markKitSaved(fromPanel);
    assert.is((await old.keyring.findOwnState())?.kitWallMs, null, 'a kit without the CA does not count');
    await old.keyring.markKitSaved([...fromPanel, 'ca/ca-key.pem']);
    assert.type((await old.keyring.findOwnState())?.kitWallMs, 'number');
  });

  it('closes the CDR of a call in progress with the new key, without a restart', async () => {
    const [clock, outbox] = [new FakeClock(), new FakeOutbox()];
    const dataKey = await DataKey.read(old.host.dataKeyFile);
    dataKey.follow(old.store, new ChangeFeed(old.store), {
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    const cdrs = new OutboxCdrs({
      outbox,
      dataKey,
      node: 'a',
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    cdrs.open({
      callId: 'c1',
      generation: 1,
      direction: 'inbound',
      caller: NUMBERS[0],
      dialled: '120',
      openedWallMs: 0,
    });
    await writeFile(old.host.dataKeyFile, newKey + oldKey);
    await clock.advance(RELOAD_INTERVAL_MS);
    await waitFor('the file is read again', () => dataKey.ids.length === 2);
    cdrs.close('c1', { reason: 'completed' });
    const written = JSON.stringify(outbox.entries.at(-1));
    for (const forms of [dataKey.ids, dataKey.hashes('120')])
      assert.equal(
        forms.map((one) => written.includes(one)),
        [true, false],
      );
  });

  it('keeps the later entry of a number that has one under each key, and asks for a new kit', async () => {
    const stolen = await old.keyring.list();
    await setOptOut(rotated, NUMBERS[1], 0, 11);
    await setOptOut(rotated, NUMBERS[2], 0, 9);
    await rotateStore({ ...rotated, store: new Store(rotated.store, rotated.clock) });
    assert.equal(await readOptOuts(withKey(old, newKey)), [1, 0, 1]);

    const { kitWallMs, formerKeyIds } = (await rotated.keyring.findOwnState())!;
    assert.equal([kitWallMs, formerKeyIds], [null, stolen.map(({ keyId }) => keyId)]);
    assert.equal(await old.keyring.list(), []);
    await assertRejects(openBackupFile(old, await backUp(rotated), stolen, signal), (error: unknown) =>
      isOperatingError(error, 'BACKUP_UNKNOWN_KEY'),
    );
  });

  it('restores an older backup under the new key, and keeps a later change', async () => {
    await old.store.execute([['DELETE FROM sms_opt_outs WHERE is_opted_out']], DEADLINE_MS);
    await restore(rotated, oldBackup);
    assert.equal(await readOptOuts(withKey(old, newKey)), [1, 0, 1]);
  });

  it('restores it onto a new installation with the new kit', async () => {
    const kit = kitKeysOf(await rotated.keyring.readKitFiles());
    await old.store.execute(
      ['sms_opt_outs', 'backup_keys', 'sealed_rows'].map((table) => [`DELETE FROM ${table}`]),
      DEADLINE_MS,
    );
    const installed = withKey(old, createDataKeyFile());
    await installed.keyring.importKit(kit);
    await restore(installed, oldBackup);
    assert.equal(await readOptOuts(installed), [1, 1, 1]);
  });
});
