/** Attacks every sealed table with the store logins of the other processes, on a real rqlited. */
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { accountRowOf } from '#cluster/store/identity/account-rows.js';
import { planPanelStatements } from '#cluster/store/identity/plan-panel-statements.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import { onPlainRow, planWrite } from '#cluster/store/seals/seal-statements.js';
import { reseal } from '#cluster/store/seals/seal-upkeep.js';
import { rowIdOf, SEALED_TABLES, type SealedTable } from '#cluster/store/seals/sealed-tables.js';
import type { Row, Statement, StorePort } from '#cluster/store/store-port.js';
import { hashApiKey } from '#web-admin/auth/api-keys.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { planPhoneServers } from '#firmware-config/derive/phone-servers.js';
import { Person } from '#test/support/panel/person.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { EXAMPLE_PROFILE } from '#test/support/phones/example-phone.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import {
  DEADLINE_MS,
  emptyStore,
  exampleAccount,
  insertOf,
  NOW_WALL_MS,
  OTHER_WRITERS,
  readRowMaker,
  SEAL_KEY,
  SealedSite,
  startSecuredStore,
  type SealedPanel,
} from '#test/support/store/sealed-site.js';
import { identityOver } from '#test/support/store/test-seals.js';
import { parseExampleCalls } from '#test/support/example-calls.js';

const TOTP = 'accounts.totpKey';

let loginAs: (user: string) => StorePort;
let rowOf: Awaited<ReturnType<typeof readRowMaker>>;

const query = (sql: string): Promise<readonly Row[]> => loginAs('calls').query([sql], 'weak', 3000);
const write = (...statements: readonly Statement[]): Promise<void> =>
  loginAs('calls').execute(statements, DEADLINE_MS);
const idOf = (table: SealedTable, name: string): string => rowIdOf(table, rowOf(table, name));
const readValid = ({ seals }: SealedPanel) =>
  Promise.all(SEALED_TABLES.map((table) => seals.read(table, 'weak')));
const readPlain = () => Promise.all(SEALED_TABLES.map((table) => query(`SELECT * FROM ${table} ORDER BY 1`)));

async function openSite(t: TestContext): Promise<SealedSite> {
  await emptyStore(loginAs('admin'));
  return new SealedSite(t, loginAs('admin'));
}

/** Each attack has its own row, which is named after it. */
function planAttacks(table: SealedTable, firstSeals: readonly Row[]): readonly Statement[] {
  const onSeal = (name: string, verb: string, ...values: readonly string[]): Statement => [
    `${verb} WHERE table_name = ? AND row_id = ?`,
    ...values,
    table,
    idOf(table, name),
  ];
  const firstSealOf = (name: string): Row => ({
    ...firstSeals.find((one) => one['table_name'] === table && one['row_id'] === idOf(table, name)),
    seq: null,
  });
  const altered = rowOf(table, 'alter', 3);
  return [
    insertOf(table, rowOf(table, 'insert')),
    insertOf(table, altered),
    onSeal(
      'alter',
      "UPDATE sealed_rows SET body = json_set(body, '$.row', json(?), '$.counters.a', 9)",
      JSON.stringify(altered),
    ),
    onSeal('swap', 'DELETE FROM sealed_rows'),
    insertOf('sealed_rows', { ...firstSealOf('delete'), row_id: idOf(table, 'swap') }),
    onSeal('replay', 'DELETE FROM sealed_rows'),
    insertOf('sealed_rows', firstSealOf('replay')),
    insertOf(table, rowOf(table, 'replay')),
    onSeal('delete', 'DELETE FROM sealed_rows'),
    onPlainRow('DELETE', table, idOf(table, 'delete')),
  ];
}

spec('sealed rows', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    loginAs = await startSecuredStore(t);
    rowOf = await readRowMaker(loginAs('admin'));
  });

  it('ignores, reports and undoes each attack on each table with each login, also after a restart', async (t) => {
    const site = await openSite(t);
    let panel = await site.start('a');
    const problems = {
      insert: 'forged',
      alter: 'forged',
      swap: 'forged',
      replay: 'older',
      delete: 'missing',
    };
    const putAll = async (names: readonly string[], revision: number): Promise<void> => {
      const { seals } = panel;
      const versions = SEALED_TABLES.flatMap((table) =>
        names.map((name) => seals.nextVersion(table, idOf(table, name), rowOf(table, name, revision))),
      );
      await write(
        ...versions.flatMap((version) => planWrite(seals.options.key, version, Number.MAX_SAFE_INTEGER)),
      );
      await readValid(panel);
    };
    await putAll(['alter', 'swap', 'replay', 'delete'], 1);
    const firstSeals = await query('SELECT * FROM sealed_rows');
    await putAll(['replay'], 2);
    // Its rows consist of their key, so only a removal makes a second version.
    await panel.seals.update('raised_classes', rowOf('raised_classes', 'replay'), () => undefined);
    assert.equal(await panel.check(), []);
    const [valid, plain] = [await readValid(panel), await readPlain()];
    const expected = SEALED_TABLES.flatMap((table) =>
      Object.entries(problems).map(([name, problem]) => `${table} ${idOf(table, name)} ${problem}`),
    );
    assert.ok(OTHER_WRITERS.length >= 3);
    for (const user of OTHER_WRITERS) {
      await loginAs(user).execute(
        SEALED_TABLES.flatMap((table) => planAttacks(table, firstSeals)),
        DEADLINE_MS,
      );
      assert.equal(await readValid(panel), valid, user);
      panel = await site.start('a');
      assert.equal(await readValid(panel), valid, user);
      assert.equal((await panel.check()).toSorted(), expected.toSorted());
      panel = await site.start('a');
      assert.is(panel.monitor.alarms()[0]?.code, 'sealBroken');
      await panel.monitor.clear();
      assert.equal([await panel.check(), await readPlain()], [[], plain]);
    }
  });

  it('grants nothing through the API, and lets only a security administrator clear the alarm', async (t) => {
    const site = await openSite(t);
    const { seals } = await site.start('a');
    const panel = await openPanel({
      database: loginAs('admin'),
      seals,
      accounts: { store: identityOver(seals) },
    });
    t.defer(() => panel.server.close());
    const [auditor, administrator] = [
      await panel.logIn(['auditor']),
      await panel.logIn(['securityAdministrator']),
    ];
    const operation = {
      operationId: 'o',
      kind: 'restore',
      state: 'running',
      nodeId: 'a',
      term: 1,
      revision: 1,
      steps: [],
    };
    await write(
      [
        "UPDATE accounts SET revision = 9, json = json_set(json, '$.revision', 9, '$.roles', json_array('securityAdministrator'))",
      ],
      insertOf(
        'accounts',
        accountRowOf(exampleAccount('key', { roles: ['integration'], keyHash: hashApiKey('secret') })),
      ),
      ...[0, NOW_WALL_MS].map((startedWallMs) =>
        insertOf('operations', {
          ...rowOf('operations', `o${String(startedWallMs)}`),
          state: 'running',
          record: JSON.stringify({ ...operation, startedWallMs }),
        }),
      ),
    );
    await panel.identity.options.cache.refresh();
    const clear = async (cookie: string) =>
      (await panel.server.inject({ method: 'POST', url: '/api/seals/clear', headers: panel.headers(cookie) }))
        .statusCode;
    const list = async () =>
      (await panel.server.inject({ url: '/api/seals', headers: panel.headers(auditor) })).body;
    assert.is(
      (await panel.server.inject({ url: '/api/live', headers: { authorization: 'Bearer secret' } }))
        .statusCode,
      401,
    );
    assert.equal(await panel.operations.findUnfinished(), []);
    await panel.tasks.find(({ name }) => name === 'seals')!.run();
    assert.is(await clear(auditor), 403);
    assert.is((await list()).match(/forged/g)?.length, 4);
    assert.is(await clear(administrator), 200);
    assert.not.match(await list(), /forged/);
    const audit = JSON.stringify(panel.store);
    assert.match(audit, /sealBroken.*sealAlarmCleared/);
  });

  it("serves a phone's secrets only under a sealed approval, which cannot be replayed", async (t) => {
    const { seals } = await (await openSite(t)).start('a');
    const { server, answers, headers, logIn } = await openPanel({ database: loginAs('admin'), seals });
    t.defer(() => server.close());
    const site = parseSite(exampleSite());
    const seat = parseExampleCalls(site).telephony.seats[11]!;
    answers.set('phoneSecrets', {
      ...seat,
      ...planPhoneServers(site, seat),
      ...EXAMPLE_PROFILE,
      vendor: 'yealink',
    });
    const fetchFile = async (folder = '') =>
      (await server.inject({ url: `/provision/${folder}805ec0008012.cfg` })).statusCode;
    await server.inject({
      method: 'POST',
      url: `/api/phones/${seat.id}/approve`,
      headers: headers(await logIn(['operations'])),
      payload: { address: '127.0.0.1' },
    });
    const replay: Statement[] = [];
    for (const table of ['sealed_rows', 'phone_approvals', 'provisioning_requests'])
      replay.push(
        [`DELETE FROM ${table}`],
        ...(await query(`SELECT * FROM ${table}`)).map((row) => insertOf(table, row)),
      );
    assert.equal(
      [await fetchFile(), await fetchFile(`${seat.provisioningKey!}/`), await fetchFile()],
      [200, 200, 404],
    );
    await write(...replay);
    assert.is(await fetchFile(), 404);
  });

  it('lets no unsealed history stand for an open request or break a list', async (t) => {
    const admin = loginAs('admin');
    // The operation log's deadline is too short for a busy test machine.
    const store: StorePort = {
      execute: (...request) => admin.execute(...request),
      query: (select, level) => admin.query(select, level, DEADLINE_MS),
    };
    const { seals } = await (await openSite(t)).start('a', { store });
    const panel = await openPanel({
      database: loginAs('admin'),
      seals,
      accounts: { store: identityOver(seals) },
    });
    t.defer(() => panel.server.close());
    const headers = panel.headers(await panel.logIn(['dutyManager']));
    await (await Person.confirmed(panel, 'operations')).request('general', 'dangerous');
    const open = panel.identity.options.cache.approvals[0]!;
    await write(...planPanelStatements({ kind: 'approval', data: { ...open } }, seals));
    const list = () =>
      Promise.all(
        ['approvals', 'recording-requests', 'operations'].map(
          async (path) => (await panel.server.inject({ url: `/api/${path}`, headers })).body,
        ),
      );
    const expected = await list();
    assert.not.match(expected.join(), /"error"/);
    const old = { ...open, approvalId: 'x', requestedWallMs: 0, expiresWallMs: 1 };
    const forgeries = [
      ...[
        { ...open, revision: 9, details: { subject: 'harmless' } },
        { ...old, details: null },
        { ...old, decidedWallMs: 'x' },
        { ...old, kind: 'recordingAccess', details: { grant: '{}' } },
      ].map((record) =>
        insertOf('approvals', {
          approval_id: 'x',
          revision: 9,
          requested_wall_ms: 0,
          json: JSON.stringify(record),
        }),
      ),
      insertOf('operations', {
        ...rowOf('operations', 'x'),
        record: '{"operationId":"x","startedWallMs":0}',
      }),
    ];
    const seen = [];
    for (const forgery of forgeries) {
      await write(forgery);
      seen.push(await list());
    }
    assert.equal(
      seen,
      forgeries.map(() => expected),
    );
  });

  it('can disable an account that a writer showed to the cache before sealing and then took back', async (t) => {
    const { seals } = await (await openSite(t)).start('a');
    const panel = await openPanel({
      database: loginAs('admin'),
      seals,
      accounts: { store: identityOver(seals) },
    });
    t.defer(() => panel.server.close());
    const admin = await Person.confirmed(panel, 'securityAdministrator');
    await identityOver(seals).add(exampleAccount('altered'));
    for (const name of ['altered', 'deleted']) {
      panel.identity.options.cache.merge({ accounts: [exampleAccount(name, { revision: 9 })] });
      assert.ok((await admin.change(name, { isDisabled: true })).isDisabled);
    }
  });

  it('passes a revocation to the other panel when a trigger keeps it out of the store', async (t) => {
    const site = await openSite(t);
    const [a, b] = [await site.start('a'), await site.start('b')];
    await identityOver(a.seals).add(exampleAccount('li'));
    await write(['CREATE TRIGGER swallow BEFORE INSERT ON sealed_rows BEGIN SELECT RAISE(IGNORE); END']);
    t.defer(() => write(['DROP TRIGGER swallow']));
    assert.ok(await identityOver(a.seals).replace(exampleAccount('li', { revision: 2, isDisabled: true })));
    assert.equal(await a.check(), ['accounts ["li"] older']);
    assert.is((await identityOver(b.seals).findAccount('li'))?.isDisabled, true);
    await assertRejects(a.monitor.clear(), /does not keep/);
  });

  it('raises no alarm for concurrent panels, a late outbox, unusual text or rows that become history', async (t) => {
    const site = await openSite(t);
    const [a, b] = [await site.start('a'), await site.start('b')];
    await identityOver(a.seals).add(exampleAccount('li'));
    const results = await Promise.all(
      [a, b, a].map(({ seals }, index) =>
        identityOver(seals).replace(exampleAccount('li', { revision: 2, displayName: String(index) })),
      ),
    );
    assert.is(results.filter(Boolean).length, 1);
    const request = {
      approvalId: 'r',
      kind: 'general',
      summary: '',
      reason: '',
      details: {},
      requestedBy: 'li',
      requestedWallMs: NOW_WALL_MS,
      expiresWallMs: NOW_WALL_MS + 1,
      decidedBy: null,
      decidedWallMs: null,
      decisionNote: null,
    };
    const decide = ({ seals }: SealedPanel, revision: number, state: string) =>
      write(...planPanelStatements({ kind: 'approval', data: { ...request, revision, state } }, seals));
    await decide(a, 2, 'refused');
    await decide(b, 1, 'pending');
    await decide(b, 2, 'approved');
    await a.seals.put('legal_holds', {
      ...rowOf('legal_holds', '案 "1"'),
      reason: "x'00'",
      case_number: '\ud800\0',
    });
    assert.equal(await Promise.all([a.check(), b.check()]), [[], []]);
    site.wallMs += 11 * 86_400_000;
    assert.equal(
      [
        await a.check(),
        await b.check(),
        await query("SELECT * FROM sealed_rows WHERE table_name = 'approvals'"),
      ],
      [[], [], []],
    );
    assert.equal(
      (await identityOver(b.seals).findApprovals(2 * NOW_WALL_MS, 9)).map(({ state }) => state),
      ['refused'],
    );
  });

  it('moves to a new key, after which a panel with the old one can change nothing', async (t) => {
    const site = await openSite(t);
    const old = await site.start('b');
    await identityOver(old.seals).add(exampleAccount('li', { totpKey: old.seals.encrypt(TOTP, 'SECRET') }));
    await old.seals.put('legal_holds', rowOf('legal_holds', 'h'));
    const next = createDataKeyFile();
    await reseal((await site.start('a', { key: new SealKey(next + SEAL_KEY) })).seals);
    assert.match((await old.check()).join(), /unknownKey/);
    await assertRejects(old.monitor.clear(), /different seal keys/);
    const { seals, check } = await site.start('joined', { key: new SealKey(next) });
    assert.equal(await check(), []);
    assert.is(seals.decrypt(TOTP, (await identityOver(seals).findAccount('li'))!.totpKey!), 'SECRET');
    await old.seals.put('legal_holds', rowOf('legal_holds', 'h', 2));
    assert.equal(
      [await check(), await seals.read('legal_holds', 'weak')],
      [['legal_holds ["h"] unknownKey'], [rowOf('legal_holds', 'h')]],
    );
  });
});
