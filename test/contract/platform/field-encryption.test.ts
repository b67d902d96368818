/** Tests the site data key against a real rqlited: what is stored, what can be found, and what a wrong key does. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { openLog } from '#cluster/base/log.js';
import { commonDigits } from '#cluster/base/telephone-number.js';
import { RqliteCallbacks } from '#appliance/call-control/cdr/rqlite-callbacks.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { RqliteSiteRecovery } from '#appliance/call-control/cdr/rqlite-site-recovery.js';
import { DataKey } from '#cluster/store/data-key.js';
import { FieldUpkeep } from '#cluster/store/field-upkeep.js';
import type { RqliteIdentity } from '#cluster/store/identity/rqlite-identity.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { queryRows } from '#cluster/store/result-rows.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import { LATEST_NUMBERS, withPlainNumbers } from '#ops/cli/plain-numbers.js';
import { FIRST_CODE, openPanel } from '#test/support/panel/open-panel.js';
import { post, totpCodeOf } from '#test/support/panel/visit.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openCdrs } from '#test/support/store/open-call-records.js';
import { startRqlited, type Rqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { createSeals, identityOver } from '#test/support/store/test-seals.js';
import { waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });
const deadlineMs = 5000;
const BEIJING = {
  countryCode: '86',
  areaCode: '10',
  nationalPrefix: '0',
  internationalPrefix: '00',
  shortDigitsMax: 6,
};
const noKey = await DataKey.read('/nonexistent/data-key');

let rqlited: Rqlited;

/**
 * Writes an open call, a step and a callback request, each of which contains the caller's number.
 * @returns The text of the journal before it was sent.
 */
async function writeCall(t: TestContext, callId: string, caller: string, key = dataKey): Promise<string> {
  const folder = makeFolder(t);
  const { records, outbox, writer } = await openCdrs({
    folder,
    store: rqlited.client,
    dataKey: key,
    clock,
    log,
    rng: t.rng,
  });
  records.open({ callId, generation: 1, direction: 'inbound', caller, dialled: '120', openedWallMs: 5 });
  records.step(callId, { kind: 'held', detail: { trunk: 'main', number: caller } });
  records.callback({
    entryId: callId,
    callId,
    generation: 1,
    department: 'fever',
    priority: 0,
    skills: [],
    trigger: undefined,
    number: caller,
    trunkId: 'main',
    reason: 'requested',
    homeNodeId: callId,
    arrivedWallMs: 5,
    state: 'waiting',
    attempts: 0,
  });
  await outbox.whenDurable();
  const journal = await Promise.all(
    (await readdir(folder)).map((name) => readFile(`${folder}/${name}`, 'utf8')),
  );
  writer.start();
  await waitFor('the call is in the store', () => writer.backlog().entries === 0);
  await writer.stop();
  await outbox.close();
  return journal.join('');
}

/** Returns the caller's number from the CDR, the step and the callback request. */
async function readNumbers(callId: string, key = dataKey): Promise<unknown[]> {
  const options = { store: rqlited.client, dataKey: key, deadlineMs };
  const history = await new RqliteCdrs(options).findCall(callId);
  const [callback] = await new RqliteCallbacks(options).findCallbacks(callId, Number.MAX_SAFE_INTEGER);
  return [history?.call.caller, history?.steps.at(-1)?.detail['number'], callback?.number];
}

async function find(typed: string, key = dataKey): Promise<string> {
  const reader = new RqliteCdrs({ store: rqlited.client, dataKey: key, deadlineMs });
  const calls = await reader.findCalls({
    fromWallMs: 0,
    toWallMs: 9,
    limit: 9,
    number: commonDigits(typed, BEIJING),
  });
  return calls.map(({ callId }) => callId).join();
}

async function dump(format: 'binary' | 'sql'): Promise<string> {
  return (await fetch(`http://127.0.0.1:${String(rqlited.port)}/db/backup?fmt=${format}`)).text();
}

function openUpkeep(key: DataKey): FieldUpkeep {
  return new FieldUpkeep({ store: rqlited.client, dataKey: key, isOurs: () => true, clock, log });
}

spec('field encryption', { deadlineMs: 30_000 }, (it, before) => {
  let seals: Seals;
  let accounts: RqliteIdentity;

  before({ deadlineMs: 30_000 }, async (t) => {
    rqlited = await startRqlited(t);
    await applyMigrations(rqlited.client, { nowWallMs: 0, deadlineMs });
    seals = createSeals(rqlited.client);
    accounts = identityOver(seals);
  });

  it("keeps a caller's number and a TOTP secret out of the journal and the database file", async (t) => {
    const journal = await writeCall(t, 'mobile', '+8613912345678');
    const panel = await openPanel();
    const first = {
      code: FIRST_CODE,
      name: 'li.na',
      displayName: 'Li Na',
      password: 'correct horse battery',
    };
    const { cookie } = await post(panel, '/api/session/first', first);
    const enrolled = await post(panel, '/api/session/totp/enrol', {}, cookie);
    const { key: secret = '' } = enrolled.body;
    const opened = await post(
      panel,
      '/api/session/totp',
      { code: totpCodeOf(secret, panel) },
      enrolled.cookie,
    );
    assert.is(opened.body.state, 'open');
    for (const account of panel.store.accounts.values()) await accounts.add(account);

    const database = await dump('binary');
    assert.ok(journal.includes('mobile') && database.includes('mobile') && database.includes('totpKey'));
    for (const text of [journal, database]) assert.not.ok(text.includes('12345678') || text.includes(secret));
    assert.equal(await readNumbers('mobile'), Array(3).fill('+8613912345678'));
    const recovery = new RqliteSiteRecovery({ store: rqlited.client, dataKey, deadlineMs });
    assert.is((await recovery.findOpenCalls(['a']))[0]?.callbackNumber, '+8613912345678');
  });

  it('finds a number in every dialled form and by its last four or more digits', async (t) => {
    await writeCall(t, 'local', '65125678');
    for (const typed of ['13912345678', '+86 139 1234 5678', '013912345678', '008613912345678', '45678'])
      assert.is(await find(typed), 'mobile', typed);
    for (const typed of ['65125678', '010-65125678', '+861065125678'])
      assert.is(await find(typed), 'local', typed);
    for (const typed of ['5678', '120']) assert.is(await find(typed), 'mobile,local', typed);
    for (const typed of ['678', '1391234', '13812345678', '-']) assert.is(await find(typed), '', typed);
  });

  it('lets root compare numbers in SQL', async () => {
    const rows = await queryRows(rqlited.client, [LATEST_NUMBERS], 'none', deadlineMs);
    const statement = withPlainNumbers(
      "SELECT call_id, caller FROM calls WHERE caller LIKE '651%';",
      rows,
      dataKey,
    );
    assert.equal(await rqlited.client.query(statement, 'none', deadlineMs), [
      { call_id: 'local', caller: '65125678' },
    ]);
  });

  it('reads what was stored without the key, and converts it only with the right key', async (t) => {
    await writeCall(t, 'old', '13700001111', noKey);
    const wrong = openUpkeep(DataKey.parse(createDataKeyFile()));
    await wrong.turn();
    assert.equal(wrong.unknownKeyIds, dataKey.ids);
    assert.equal(await readNumbers('old', noKey), Array(3).fill('13700001111'));
    assert.is(await find('1111'), 'old');
    assert.is((await dump('sql')).match(/13700001111/g)?.length, 3);

    await openUpkeep(dataKey).turn();
    assert.not.match(await dump('sql'), /13700001111/);
    assert.equal(await readNumbers('old'), Array(3).fill('13700001111'));
    assert.is(await find('1111'), 'old');
  });

  it('names a missing or wrong key, and reads everything once both keys are in the file', async (t) => {
    const files = [createDataKeyFile(), createDataKeyFile()];
    for (const [index, file] of files.entries())
      await writeCall(t, `key${String(index)}`, '13600002222', DataKey.parse(file));
    await assertRejects(
      readNumbers('key0'),
      /encrypted with the site data key [0-9a-f]{8}, but this node has/,
    );
    await assertRejects(find('2222', noKey), /cannot load the site data key: \/nonexistent/);
    const history = await new RqliteCdrs({ store: rqlited.client, dataKey, deadlineMs }).findCall('key0');
    assert.is(history?.call.caller, '(DATA_KEY_WRONG)');
    const both = DataKey.parse(files.join(''));
    assert.is(await find('2222', both), 'key1,key0');
    assert.equal(await readNumbers('key1', both), Array(3).fill('13600002222'));
  });

  it('refuses a value from another column and a damaged key file', async (t) => {
    const stored = dataKey.encrypt('calls.caller', '');
    assert.is(dataKey.decrypt('calls.caller', stored), '');
    assert.is.not(dataKey.encrypt('calls.caller', ''), stored);
    const many = Array.from({ length: 200 }, () => dataKey.encrypt('calls.caller', ''));
    assert.is(new Set(many).size, 200, 'no nonce repeats');
    assert.throws(() => dataKey.decrypt('accounts.totpKey', stored), /integrity check/);
    const path = `${makeFolder(t)}/data-key`;
    for (const text of ['', createDataKeyFile().slice(0, -3)]) {
      await writeFile(path, text);
      assert.match((await DataKey.read(path)).problem ?? '', /damaged/);
    }
  });
});
