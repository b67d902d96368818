/** What a restore trusts of a backup that has no seals or no proofs, and the conversion of a store. See README.md. */
import { copyFileSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { findSettings } from '#cluster/store/config/proven-settings.js';
import { DataKey } from '#cluster/store/data-key.js';
import { accountOf, accountRowOf } from '#cluster/store/identity/account-rows.js';
import {
  assignedRolesOf,
  confirm,
  CONFIRMED,
  findSoleFounder,
  isConfirmed,
  isRestricted,
} from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { applyMigrations, MIGRATIONS } from '#cluster/store/migrations.js';
import { removeUnproven } from '#cluster/store/proofs.js';
import { checkSettings } from '#cluster/store/seals/check-settings.js';
import { compareStore, isIntact } from '#cluster/store/seals/compare-store.js';
import { Store } from '#cluster/store/store.js';
import { checkConfigChange } from '#firmware-config/changes/check-change.js';
import { devicesOf } from '#firmware-config/derive/devices.js';
import type { Staff } from '#firmware-config/derive/staff.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { BackupServices } from '#ops/backup/backup-plans.js';
import { adoptUnsealed } from '#ops/backup/earlier/adopt-unsealed.js';
import { convertStore } from '#ops/backup/earlier/convert-store.js';
import { migrateCopy } from '#ops/backup/earlier/migrate-copy.js';
import { kitKeysOf } from '#ops/backup/recovery-kit.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { openBackupNode } from '#test/support/backup/backup-node.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import {
  assertMigrates,
  assertRestored,
  openAudit,
  restoreFile,
} from '#test/support/formats/check-sample.js';
import { readRecords } from '#test/support/formats/compare-records.js';
import {
  extractDatabase,
  openDatabase,
  openSample,
  sampleFileOf,
  unpack,
  type Sample,
} from '#test/support/formats/sample.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { dataKey as otherKey } from '#test/support/store/test-data-key.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { openMemoryStore } from '#test/support/store/test-store.js';
import { readLines } from '#test/support/store/test-tables.js';
import { waitFor } from '#test/support/wait.js';

const DEADLINE_MS = 120_000;
const MIGRATION = { nowWallMs: 0, deadlineMs: DEADLINE_MS };
const TOTP_SECRET = 'VA7TD6RVUV5HVQ6DPJYYHVX4GK6DRD25';
/** The only account of a site that the wizard has just created. */
const FOUNDER: AccountRecord = {
  accountId: 'founder',
  name: 'founder',
  displayName: '',
  roles: ['securityAdministrator'],
  trust: CONFIRMED,
  founderCodes: [],
  departments: [],
  passkeys: [],
  isDisabled: false,
  revision: 1,
  changedBy: '',
  changedWallMs: 1,
};

async function readAccounts({ seals }: BackupServices): Promise<readonly AccountRecord[]> {
  return (await seals.read('accounts', 'weak')).map(accountOf);
}

spec('a backup of release 1.0 on a new site with other keys', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let node: BackupServices;
  let sample: Sample;

  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    [node, sample] = await Promise.all([openBackupNode(t), openSample(t, sampleFileOf('1.0'))]);
    await node.seals.put('accounts', accountRowOf(FOUNDER));
    await node.keyring.importKit(kitKeysOf(sample.kit));
  });

  it('is refused before anything changes if it is damaged', async () => {
    const file = readFileSync(sample.backupFile);
    const records = await readRecords(node.store);
    for (const damaged of [file.subarray(0, -100), Buffer.from(file).fill(0, 9000, 9016)])
      await assertRejects(restoreFile(node, damaged), /the file is damaged/);
    assert.equal([await readRecords(node.store), await node.folder.list()], [records, []]);
  });

  it('says at its check what must be confirmed again', async () => {
    const findings = await restoreFile(node, readFileSync(sample.backupFile));
    const { backupUnsealed, backupUnproven } = findings['checkBackup']!;
    assert.equal([backupUnsealed, backupUnproven], ['confirmAccess', 'confirmConnections']);
    assert.equal(
      Object.values(findings).flatMap((step) => step['unreadableValues'] ?? []),
      [],
    );
  });

  it('brings accounts that can log in but have no authority, and leaves the founder in charge', async () => {
    const accounts = await readAccounts(node);
    const restored = accounts.filter(({ accountId }) => accountId !== 'founder');
    assert.is(findSoleFounder(accounts)?.accountId, 'founder');
    assert.is(restored.length, 13);
    assert.equal(
      restored.filter((account) => isConfirmed(account) || !isRestricted(account)),
      [],
    );
    const manager = restored.find(({ name }) => name === 'li.na')!;
    assert.equal(
      [manager.roles, confirm(manager).roles, node.seals.decrypt('accounts.totpKey', manager.totpKey!)],
      [[], ['dutyManager'], TOTP_SECRET],
    );
  });

  it('shows its keys, grants, partners and schedules, but none is in force', async () => {
    const counts = [
      ['approval_keys', 'revoked_wall_ms IS NULL'],
      ['voicemail_grants', 'revoked_wall_ms IS NULL'],
      ['sharing_partners', 'removed_wall_ms IS NULL'],
      ['sharing_agreements', 'hospital_signature IS NOT NULL'],
      ['drill_schedules', "schedule ->> 'every' <> 'never'"],
      ['report_schedules', "account_id <> ''"],
      ['campaigns', "state = 'running'"],
    ].map(([table, isInForce]) => `SELECT '${table} ' || COUNT(*) || ' ' || SUM(${isInForce}) FROM ${table}`);
    assert.equal(await readLines(node.store, counts.join(' UNION ALL ')), [
      'approval_keys 1 0',
      'campaigns 4 0',
      'drill_schedules 4 0',
      'report_schedules 1 0',
      'sharing_agreements 2 0',
      'sharing_partners 1 0',
      'voicemail_grants 1 0',
    ]);
    const oldKeyIds = Object.keys(sample.kit).join();
    assert.not.match(oldKeyIds, (await node.keyring.getOwn()).keyId);
  });

  it('keeps the addresses of SMS, the HIS and the chat, and switches them off', async () => {
    const store = new Store(node.store, node.clock, DEADLINE_MS);
    for (const kind of ['sms', 'interfaces', 'chat']) {
      const { json } = (await findSettings(store, node.dataKey, kind))!;
      assert.equal([kind, ...new Set(json.match(/"isEnabled":\w+/g))], [kind, '"isEnabled":false']);
      assert.match(json, /"(host|port|publicUrl)":/);
    }
  });

  it('raises no alarm about forged rows', async () => {
    const problems: unknown[] = (await compareStore(node.seals, 'strong')).filter(
      (state) => !isIntact(state),
    );
    await checkSettings(node.seals, (finding) => problems.push(finding));
    assert.equal(problems, []);
    await removeUnproven(node.store, node.dataKey);
    const sql = 'SELECT COUNT(*) FROM campaigns UNION ALL SELECT COUNT(*) FROM report_schedules';
    assert.equal(await readLines(node.store, sql), ['1', '4']);
  });
});

spec('the unsealed rows of a store', { deadlineMs: DEADLINE_MS }, (it) => {
  it('never replace a row of the site, and bring no code, no channel and no unreadable 2FA secret', async (t) => {
    const sample = await openSample(t, sampleFileOf('1.4'));
    const [copy, store] = [openDatabase(t, await extractDatabase(sample)), openMemoryStore(t)];
    await migrateCopy(copy, MIGRATION);
    await applyMigrations(store, MIGRATION);
    const seals = createSeals(store);
    await seals.put('accounts', accountRowOf(FOUNDER));
    const forged = [
      { ...FOUNDER, revision: 99 },
      {
        ...FOUNDER,
        accountId: 'intruder',
        name: 'intruder',
        enrolment: { hash: 'x' },
      } as unknown as AccountRecord,
    ];
    await copy.execute(
      [
        ...forged.map(
          (one) =>
            [
              'INSERT INTO accounts VALUES (?, ?, ?, ?)',
              one.accountId,
              one.name,
              one.revision,
              JSON.stringify(one),
            ] as const,
        ),
        ["UPDATE alert_channels SET body = json_set(body, '$.isEnabled', json('true'))"],
      ],
      DEADLINE_MS,
    );
    const formerKey = DataKey.parse(kitKeysOf(sample.kit).dataKey);
    const versions = await adoptUnsealed(copy, seals, {
      dataKey: otherKey,
      formerKey,
      nowWallMs: Date.now(),
    });
    const rowsOf = (name: string) => versions.filter(({ table }) => table === name).map(({ row }) => row!);
    const find = (name: string) =>
      rowsOf('accounts')
        .map(accountOf)
        .find((one) => one.name === name);
    const intruder = find('intruder')!;
    assert.equal(
      [find('founder'), intruder.founderCodes, intruder.enrolment, intruder.roles, find('li.na')!.totpKey],
      [undefined, undefined, undefined, [], undefined],
    );
    assert.equal(
      rowsOf('alert_channels').map(({ body }) => /"isEnabled":(\w+)/.exec(String(body))?.[1]),
      ['false'],
    );
    assert.equal(
      [rowsOf('backup_schedule'), rowsOf('backup_keys'), rowsOf('legal_holds').length],
      [[], [], 1],
    );
  });
});

spec('the store of version 0.1, which made no backups', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let node: BackupServices & { readonly dataKey: DataKey };
  let database: string;

  const convert = async (path: string, out: string): Promise<string> =>
    convertStore({
      database: path,
      out,
      kit: await node.keyring.readKitFiles(),
      release: node.release,
      nowWallMs: Date.now(),
    });

  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    node = await openBackupNode(t);
    database = `${unpack(t, sampleFileOf('0.1'))}/disk/rqlite/db.sqlite`;
  });

  it('migrates with every record', async (t) => {
    await assertMigrates(
      t,
      openDatabase(t, `${unpack(t, sampleFileOf('0.1'))}/disk/rqlite/db.sqlite`),
      '0.1',
    );
  });

  it('becomes a backup that restores every record, including those in its WAL file', async (t) => {
    const out = `${makeFolder(t)}/store.gpg`;
    const walBytes = statSync(`${database}-wal`).size;
    await convert(database, out);
    assert.is(statSync(`${database}-wal`).size, walBytes, 'the old disk is only read');
    await restoreFile(node, readFileSync(out));
    const original = openDatabase(t, `${unpack(t, sampleFileOf('0.1'))}/disk/rqlite/db.sqlite`);
    await assertRestored(await readRecords(original), node, '0.1');
  });

  it("then shows its calls and accounts in today's terms", async () => {
    const cdrs = new RqliteCdrs({ store: node.store, dataKey: node.dataKey, deadlineMs: DEADLINE_MS });
    const calls = await cdrs.findCalls({ fromWallMs: 0, toWallMs: 4e12, limit: 9 });
    const { call, steps } = (await cdrs.findCall(
      calls.find(({ caller }) => caller === '+8613800138001')!.callId,
    ))!;
    assert.equal(
      [
        call.agent,
        call.disposition,
        steps.map(({ kind }) => kind),
        steps.find(({ kind }) => kind === 'answered')?.detail,
      ],
      [
        '1001',
        'advice',
        ['opened', 'queued', 'offered', 'answered', 'transferRequested', 'ended'],
        { seat: '8001', agent: '1001' },
      ],
    );
    assert.equal(
      (await readAccounts(node))
        .map((one) => [
          one.name,
          ...assignedRolesOf(one),
          node.seals.decrypt('accounts.totpKey', one.totpKey!),
        ])
        .toSorted(),
      [
        ['li.na', 'dutyManager', TOTP_SECRET],
        ['wang.fang', 'agent', TOTP_SECRET],
      ],
    );
  });

  it('then has a configuration that call control accepts', async () => {
    const site = parseSite(exampleSite());
    const { configVersions } = new Store(node.store, node.clock, DEADLINE_MS);
    const read = async (kind: 'routing' | 'staff' | 'settings'): Promise<unknown> =>
      openChecksummed(kind, JSON.parse((await configVersions.findActiveAtLeader(kind))!.json)).config;
    const configs = {
      routing: await read('routing'),
      staff: await read('staff'),
      settings: await read('settings'),
    };
    // The phones and trunks of version 0.1 were in a file, from which the administrator has entered them.
    const { telephony } = parseExampleCalls(site);
    const seatIds = (configs.staff as Staff).seats.map(({ id }) => id);
    const seats = telephony.seats.filter(({ id }) => seatIds.includes(id));
    const accepted = checkConfigChange({
      kind: 'together',
      configs: { ...configs, devices: devicesOf({ ...telephony, seats }) },
      telephony,
      site,
    });
    for (const text of ['dtmf', '胸痛', 'pinHash', 'emergencyExternalAfterMs']) assert.match(accepted, text);
  });

  it('then has its audit entries in a log that verifies', async (t) => {
    const audit = await openAudit(t, node.store, '');
    audit.start();
    const search = () => audit.search({ actor: 'li.na', limit: 9 });
    await waitFor('the entries are in the log', async () => (await search()).length === 3);
    await audit.verify();
    assert.equal(
      audit.verification.report?.logs.map(({ problem }) => problem),
      [null],
    );
  });

  it('is not converted if it is missing, damaged, something else or of a newer release, and nothing is left', async (t) => {
    const [folder, out] = [makeFolder(t), makeFolder(t)];
    const refuses = (name: string, reason: RegExp) =>
      assertRejects(convert(`${folder}/${name}`, `${out}/store.gpg`), reason);
    const whole = await extractDatabase(await openSample(t, sampleFileOf('1.0')));
    for (const name of ['cut', 'newer']) copyFileSync(whole, `${folder}/${name}`);
    truncateSync(`${folder}/cut`, 200_000);
    writeFileSync(`${folder}/text`, 'This is no database. '.repeat(100));
    const newer = MIGRATIONS.at(-1)!.version + 1;
    await openDatabase(t, `${folder}/newer`).execute(
      [['INSERT INTO schema_version VALUES (?, 0)', newer]],
      DEADLINE_MS,
    );
    await openDatabase(t, `${folder}/other`).execute([['CREATE TABLE patients (name)']], DEADLINE_MS);
    await refuses('missing', /does not exist/);
    await refuses('cut', /is damaged.*malformed/);
    await refuses('text', /is damaged.*not a database/);
    await refuses('other', /not the database of a Wardline store.*no such table/);
    await refuses('newer', /newer than the installed one/);
    assert.equal(readdirSync(out), []);
  });
});
