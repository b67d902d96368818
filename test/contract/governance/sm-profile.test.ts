/** Switching the cryptography profile, and the re-encryption of fields and attachments, on a real store. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import type { CryptoProfile } from '#cluster/contracts/crypto-profiles.js';
import { IDLE } from '#cluster/jobs/job.js';
import { encryptCallNumbers, endingIn } from '#cluster/store/cdr/call-numbers.js';
import { CIPHERTEXT } from '#cluster/store/data-key-port.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Restorer } from '#ops/backup/restorer.js';
import type { ProfileView } from '#web-admin/features/governance/crypto-profile/schemas.js';
import { resetStore } from '#test/support/business/business-node.js';
import { openPanel, WALL_MS } from '#test/support/panel/open-panel.js';
import { ProfileServices } from '#test/support/panel/profile-services.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { seedTickets } from '#test/support/tickets/seed-tickets.js';

const DEADLINE_MS = 30_000;
const PDF = Buffer.from('%PDF-1.4 a referral letter');
const TICKETS = 700;
const NUMBER = '+8613800130001';

/** A pause of the re-encryption takes no time, but counts as `stepMs`. */
class HurriedClock extends FakeClock {
  stepMs = 0;

  override sleep(delayMs: number): Promise<void> {
    return delayMs > 200 ? super.sleep(delayMs) : this.advance(this.stepMs);
  }
}

async function openSite(t: TestContext) {
  const client = await openRqlitedStore(t);
  await resetStore(client);
  const hooks: { beforeWrite: (statements: readonly Statement[]) => Promise<void> } = {
    beforeWrite: () => Promise.resolve(),
  };
  const store: StorePort = {
    query: (...args) => client.query(...args),
    execute: (...args) => hooks.beforeWrite(args[0]).then(() => client.execute(...args)),
  };
  const dataKey = DataKey.parse(createDataKeyFile());
  const services = new ProfileServices(['a']);
  const [clock, folder] = [new HurriedClock({ wallMs: WALL_MS }), makeFolder(t)];
  const { archives, vaults } = services;
  const panel = await openPanel({
    database: store,
    dataKey,
    clock,
    archives,
    vaults,
    attachmentFolder: folder,
  });
  await panel.server.ready();
  const ask = async (role: string, method: 'GET' | 'PUT' | 'POST', url: string, payload?: object) =>
    panel.server.inject({
      method,
      url,
      headers: panel.headers(await panel.logIn([role])),
      ...(payload && { payload }),
    });
  const put = (profile: string, role = 'securityAdministrator') =>
    ask(role, 'PUT', '/api/crypto-profile', { profile });
  const view = async (): Promise<ProfileView> => (await ask('auditor', 'GET', '/api/crypto-profile')).json();
  const task = panel.tasks.find(({ name }) => name === 'reencryption')!;
  const query = (...statement: Statement) => client.query(statement, 'weak', DEADLINE_MS);
  return {
    client,
    hooks,
    dataKey,
    services,
    clock,
    folder,
    panel,
    task,
    ask,
    put,
    view,
    query,
    switchTo: async (profile: CryptoProfile): Promise<void> => {
      assert.is((await put(profile)).statusCode, 200);
      dataKey.profile = services.recordingProfile = profile;
      await panel.archives.refresh();
      clock.jumpWall(31_000);
    },
    finish: async (): Promise<ProfileView> => {
      do await task.run();
      while ((await view()).fields!.finishedWallMs === null);
      return view();
    },
    /** Returns every row of the store as text. */
    dump: async (): Promise<string> => {
      const tables = await query(
        "SELECT name FROM pragma_table_list WHERE type = 'table' AND name NOT IN ('crypto_profile', 'change_revisions') ORDER BY name",
      );
      const rows = [await query("SELECT * FROM change_revisions WHERE topic <> 'crypto_profile'")];
      for (const { name } of tables)
        if (!String(name).startsWith('sqlite_')) rows.push(await query(`SELECT * FROM ${String(name)}`));
      return JSON.stringify([await query('SELECT name, sql FROM sqlite_master ORDER BY name'), rows]);
    },
  };
}

function planRecords(dataKey: DataKey): Statement[] {
  const { caller, dialled, number_hashes } = encryptCallNumbers(dataKey, NUMBER, '120');
  const step = JSON.stringify({ number: dataKey.encrypt('call_steps.number', NUMBER), seat: 'enc:no' });
  return [
    [
      `INSERT INTO calls (call_id, generation, revision, direction, caller, dialled, number_hashes, opened_wall_ms, ended_wall_ms)
        VALUES ('c1', 1, 1, 'inbound', ?, ?, ?, ?4, ?4)`,
      caller,
      dialled,
      number_hashes,
      WALL_MS,
    ],
    [
      `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 600)
        INSERT INTO call_steps SELECT 'c1', i, 1, 'transfer', iif(i % 2, 'a', 'b'), ? FROM n`,
      step,
    ],
    // This column holds the ciphertext of another table's field.
    [
      "INSERT INTO sms_parts (reference, sealed, position, wall_ms) VALUES ('r', ?, 1, 1)",
      dataKey.encrypt('sms_messages.sealed', '{}'),
    ],
  ];
}

const algorithmsIn = (text: string): readonly string[] =>
  [...new Set([...text.matchAll(CIPHERTEXT)].map(([, , algorithm]) => algorithm ?? 'aes'))].sort();

spec('the cryptography profile', { deadlineMs: 120_000 }, (it) => {
  it('is switched only by a security administrator, and only when every node can read SM objects', async (t) => {
    const { put, view, services, panel, task } = await openSite(t);
    assert.is(await task.run(), IDLE);
    assert.is((await put('sm', 'systemAdministrator')).statusCode, 403);
    assert.match((await put('des')).body, '"path":"profile"');
    for (const [id, fault, obstacle] of [
      ['a', 'old', 'nodeTooOld a'],
      ['a', 'down', 'nodeSilent a'],
      ['v', 'old', 'vaultTooOld v'],
      ['v', 'sealed', 'vaultNotReady v'],
    ] as const) {
      services.faults.set(id, fault);
      assert.match((await put('sm')).body, new RegExp(`PROFILE_SITE_NOT_READY.*${obstacle}`));
      services.faults.clear();
    }
    const findUnfinished = panel.operations.findUnfinished.bind(panel.operations);
    panel.operations.findUnfinished = async () => [{ kind: 'upgrade' } as never];
    assert.match((await put('sm')).body, 'upgrading');
    panel.operations.findUnfinished = findUnfinished;
    assert.is((await view()).changedWallMs, null);

    assert.is((await put('sm')).statusCode, 200);
    await task.run();
    const { profile, isApplied, fields } = await view();
    assert.equal([profile, isApplied, fields], ['sm', false, null]);
    services.faults.set('a', 'down');
    assert.is((await put('international')).statusCode, 200);
    const entries = panel.store.entries.filter(({ action }) => action === 'cryptoProfileSwitched');
    assert.equal(entries.map(({ subject, outcome }) => `${subject} ${outcome}`).sort(), [
      'international done',
      'sm done',
      ...Array<string>(5).fill('sm refused'),
    ]);
  });

  it('re-encrypts every field and nothing else, across a failure and beside another writer', async (t) => {
    const { client, hooks, dataKey, clock, task, switchTo, finish, view, dump, query } = await openSite(t);
    await seedTickets(client, dataKey, TICKETS, WALL_MS);
    await client.execute(planRecords(dataKey), DEADLINE_MS);
    const before = await dump();
    const withoutCiphertexts = (text: string): string => text.replaceAll(CIPHERTEXT, 'secret');
    await switchTo('sm');
    clock.stepMs = 5000;
    await task.run();
    const { fields } = await view();
    assert.ok(fields!.examinedRows > 0 && fields!.examinedRows < fields!.rows, JSON.stringify(fields));
    hooks.beforeWrite = () => Promise.reject(new Error('no leader'));
    await assertRejects(task.run(), /no leader/);
    hooks.beforeWrite = () => Promise.resolve();
    clock.stepMs = 0;
    const done = await finish();
    assert.equal([done.isApplied, done.fields!.convertedValues], [true, 3 * TICKETS + 603]);
    const after = await dump();
    assert.equal([algorithmsIn(before), algorithmsIn(after)], [['aes'], ['sm4:']]);
    // The triggers are back, and none has fired.
    assert.ok(withoutCiphertexts(after) === withoutCiphertexts(before));
    const [condition, ...hashes] = endingIn(dataKey, '0001');
    const [call] = await query(`SELECT caller FROM calls WHERE ${condition}`, ...hashes);
    assert.is(dataKey.decrypt('calls.caller', String(call!['caller'])), NUMBER);

    await switchTo('international');
    const edit = "UPDATE tickets SET subject = ? WHERE ticket_id = 'seed-1'";
    hooks.beforeWrite = async (statements) => {
      if (statements.some(([sql]) => sql.startsWith('UPDATE "tickets"')))
        await client.execute([[edit, dataKey.encrypt('tickets.subject', 'edited')]], DEADLINE_MS);
    };
    await finish();
    assert.equal(algorithmsIn(await dump()), ['aes']);
    const subjects = await query('SELECT subject FROM tickets ORDER BY number LIMIT 2');
    assert.equal(
      subjects.map(({ subject }) => dataKey.decrypt('tickets.subject', String(subject))),
      ['edited', '申请邮寄住院病历复印件'],
    );
  });

  it('reports values of another key, repeats weekly, and restores SM fields under a new key', async (t) => {
    const { client, dataKey, clock, task, switchTo, finish, view } = await openSite(t);
    await seedTickets(client, DataKey.parse(createDataKeyFile()), 1, WALL_MS);
    await switchTo('sm');
    const first = await finish();
    assert.equal([first.isApplied, first.fields!.unreadableValues], [false, 3]);
    await client.execute([['DELETE FROM tickets'], ...planRecords(dataKey)], DEADLINE_MS);
    clock.jumpWall(7 * 86_400_000);
    await task.run();
    assert.is((await view()).fields, null);
    assert.ok((await finish()).isApplied);

    const empty = await openSite(t);
    const findings = await new Restorer({
      sealed: [],
      seals: createSeals(empty.client),
      backup: client,
      createdWallMs: WALL_MS,
      store: empty.client,
      dataKey: empty.dataKey,
      formerKey: dataKey,
      clock: new RealClock(),
      signal: new AbortController().signal,
    }).restoreRecords();
    const [call] = await empty.query('SELECT caller FROM calls');
    assert.is(empty.dataKey.decrypt('calls.caller', String(call!['caller'])), NUMBER);
    const { profile, fields } = await empty.view();
    assert.equal([findings['unreadableValues'], profile, fields], [undefined, 'sm', null]);
  });

  it('converts attachments in place in both directions, and leaves a damaged one', async (t) => {
    const { client, dataKey, folder, ask, switchTo, finish } = await openSite(t);
    await seedTickets(client, dataKey, 1, WALL_MS);
    const path = '/api/tickets/seed-1/attachments';
    const upload = async (): Promise<void> => {
      const answer = await ask('dutyManager', 'POST', path, {
        name: 'a.pdf',
        base64: PDF.toString('base64'),
      });
      assert.is(answer.statusCode, 200, answer.body);
    };
    const readAll = async (): Promise<readonly string[]> => {
      const found: string[] = [];
      for (const name of readdirSync(folder)) {
        const isIntact = (await ask('dutyManager', 'GET', `${path}/${name}`)).rawPayload.equals(PDF);
        const isSm = readFileSync(join(folder, name), 'latin1').startsWith('SM4-SM3:');
        found.push(`${isSm ? 'sm' : 'aes'} ${isIntact ? 'intact' : 'lost'}`);
      }
      return found.sort();
    };
    await upload();
    await switchTo('sm');
    await upload();
    assert.equal(await readAll(), ['aes intact', 'sm intact']);
    assert.ok((await finish()).isApplied);
    assert.equal(await readAll(), ['sm intact', 'sm intact']);
    await switchTo('international');
    await finish();
    assert.equal(await readAll(), ['aes intact', 'aes intact']);

    writeFileSync(join(folder, readdirSync(folder)[0]!), 'damaged');
    await switchTo('sm');
    const { isApplied, nodes } = await finish();
    assert.equal([isApplied, nodes[0]!.attachmentsLeft], [false, 1]);
    assert.equal(await readAll(), ['aes lost', 'sm intact']);
  });
});
