/** Migrates the store of a 1.3 site, and reads it with this release. See README.md. */
import { createHash } from 'node:crypto';
import type { VerificationState } from '#cluster/audit/audit-port.js';
import { ENCRYPTED_FIELDS, findTable } from '#cluster/store/catalogue.js';
import { applyMigrations, MIGRATIONS } from '#cluster/store/migrations.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { numberKeys, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import { DataKey } from '#cluster/store/data-key.js';
import { codecsOf, SELECT_CODECS } from '#cluster/store/recording-codecs.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { Keyring } from '#ops/backup/keyring.js';
import type { AccountView } from '#web-admin/auth/session-view.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { post, totpCodeOf } from '#test/support/panel/visit.js';
import { nextFlowState, startFlow } from '#cluster/rules/flows/model/run-flow.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { queryRows } from '#cluster/store/result-rows.js';
import { readings } from '#test/support/readings.js';
import { assert, spec } from '#test/support/spec.js';
import { ArchiveNodes } from '#test/support/store/archive-nodes.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { rotateStore } from '#test/support/store/rotate-store.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { READS, SIGNED_CONSENT, type Read } from './expected-reads.js';
import {
  dataKey,
  DEADLINE_MS,
  KEY_FILES,
  loadDump,
  NOW_WALL_MS,
  openSite,
  readFixture,
} from './open-site.js';
import { decryptAll, findHashedColumns, readColumns, type Columns } from './key-traces.js';

const ARCHIVED = [
  'calls',
  'call_steps',
  'recording_parts',
  'audit_entries',
  'report_segments',
  'consents',
  'consent_documents',
  'operation_reports',
];
/** The pages that read those tables. */
const HISTORY =
  /^(audit|calls\/(search|0|live\/contacts)|consents|operations\/|recordings|reports|retention)/;
const MIGRATION = { nowWallMs: NOW_WALL_MS, deadlineMs: DEADLINE_MS };

async function readColumn(store: StorePort, sql: string): Promise<string[]> {
  return (await store.query([sql], 'weak', DEADLINE_MS)).map((row) => String(Object.values(row)[0]));
}

/** Returns the primary keys of a table's rows, and the query that reads them. */
async function readKeys(store: StorePort, table: string) {
  const columns = await readColumn(store, `SELECT name FROM pragma_table_info('${table}') WHERE pk`);
  const sql = `SELECT json_array(${columns.join() || 'rowid'}) FROM ${table}`;
  return { table, sql, keys: await readColumn(store, sql) };
}

function contains(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== 'object' || expected === null) return actual === expected;
  if (typeof actual !== 'object' || actual === null) return false;
  return Array.isArray(expected)
    ? expected.every((wanted) => Array.isArray(actual) && actual.some((one) => contains(one, wanted)))
    : Object.entries(expected).every(([name, wanted]) => contains(Reflect.get(actual, name), wanted));
}

function assertContains(actual: unknown, expected: object): void {
  assert.ok(contains(actual, expected), `${JSON.stringify(expected)} is not in ${JSON.stringify(actual)}`);
}

spec('the store of a 1.3 site', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let store: StorePort;
  let newStore: StorePort;
  let site: Awaited<ReturnType<typeof openSite>>;
  const loaded: Awaited<ReturnType<typeof readKeys>>[] = [];

  before({ deadlineMs: 60_000 }, async (t) => {
    [store, newStore] = await Promise.all([openRqlitedStore(t), openRqlitedStore(t)]);
    const dump = readFixture('store.sql');
    await loadDump(store, dump);
    for (const table of dump.match(/(?<=^CREATE (VIRTUAL )?TABLE )\w+/gm)!)
      loaded.push(await readKeys(store, table));
    assert.is(await applyMigrations(store, MIGRATION), MIGRATIONS.at(-1)?.version);
    site = await openSite(t, store);
  });

  /** Sends a request as the data set's account for a role. These accounts have no password. */
  async function request({ path, body, role = 'dutyManager' }: Omit<Read, 'shows'>) {
    const { server, identity, headers } = site.panel;
    const { cache, tokens } = identity.options;
    const { accountId, revision } = cache.findAccount(`demo-${role}`)!;
    const token = await tokens.issue('session', {
      accountId,
      revision,
      sessionId: role,
      startedWallMs: NOW_WALL_MS,
    });
    const response = await server.inject({
      url: `/api/${path}`,
      headers: headers(`__Host-wardline=${token}`),
      ...(body && { method: 'POST', payload: body }),
    });
    assert.is(response.statusCode, 200, response.body);
    return response;
  }

  it('has its backup keys, of which the newer encrypts', async () => {
    const { backupHost: host, seals } = site.panel.parts;
    const keyring = new Keyring({ host, seals });
    assert.equal(
      [await keyring.getOwn(), ...(await keyring.list())].map(({ keyId }) => keyId),
      ['2AF9EB3F055B6B28', '2AF9EB3F055B6B28', '34E3F2A7A0B1A52A'],
    );
  });

  it('keeps every row in the migration', async () => {
    assert.is(loaded.length, 157);
    for (const { table, sql, keys } of loaded) {
      const kept = await readColumn(store, sql);
      assert.equal(
        keys.filter((key) => !kept.includes(key)),
        [],
        `${table} has lost rows`,
      );
    }
  });

  it('keeps recording in G.711, whereas a new site records in Opus', async () => {
    await applyMigrations(newStore, MIGRATION);
    const read = async (one: StorePort): Promise<string> =>
      Object.values(codecsOf(await queryRows(one, SELECT_CODECS, 'weak', DEADLINE_MS))).join();
    assert.equal([await read(store), await read(newStore)], ['g711,g711,g711', 'opus,opus,opus']);
  });

  it("has the hash by which a caller's history finds a CDR", async () => {
    const sql = "SELECT caller, party_hash FROM calls WHERE direction = 'inbound'";
    const rows = await store.query([sql], 'weak', DEADLINE_MS);
    assert.ok(rows.some(({ party_hash }) => party_hash !== null));
    for (const { caller, party_hash } of rows)
      assert.is(party_hash, partyHashes(dataKey, dataKey.decrypt('calls.caller', String(caller)))[0] ?? null);
  });

  it('has a configuration that call control accepts', () => {
    for (const kind of ['devices', 'staff', 'settings', 'routing', 'flows'] as const) {
      const { version, refused } = site.config[kind].accepted.status();
      assert.equal({ kind, version, refused }, { kind, version: 1, refused: null });
    }
  });

  it("still escalates every stored emergency phrase, and a hospital's own", () => {
    const { keywords } = site.config.routing.accepted.status().config;
    const rules = keywords
      .filter(({ action }) => action.kind === 'emergency')
      .map((rule) => ({ ...rule, keywords: [...rule.keywords, '绿色通道', 'code blue'] }));
    const phrases = rules.flatMap((rule) => rule.keywords);
    assert.ok(phrases.length > 200);
    const texts = phrases.flatMap((phrase) => [
      phrase,
      /^[a-z]/.test(phrase) ? `my father, ${phrase} now` : `我爸现在${phrase}`,
    ]);
    assert.equal(
      texts.filter((text) => !triage({ rules, readings }, text).isEmergency),
      [],
    );
  });

  it('asks the emergency question in the stored flows', () => {
    const { flows } = site.config.flows.accepted.status().config;
    const context = {
      isOpen: () => true,
      canCallBack: () => true,
      canListen: () => true,
      isExtension: () => false,
    };
    assert.ok(flows.length > 0);
    for (const flow of flows) {
      const { state } = startFlow(flow, { caller: '', dialled: '' }, context);
      const asked = nextFlowState(flow, state, { kind: 'unsure', text: '' }, context);
      const { action } = nextFlowState(flow, asked.state, { kind: 'finished' }, context);
      assert.equal(action, { kind: 'leave', to: { kind: 'emergency', key: '' } });
    }
  });

  async function assertLogsIn(): Promise<void> {
    const { panel } = site;
    const { cookie } = await post(panel, '/api/session', {
      name: 'li.na',
      password: 'plum blossom over the east ward',
    });
    const code = totpCodeOf('VA7TD6RVUV5HVQ6DPJYYHVX4GK6DRD25', panel);
    const { body } = await post(panel, '/api/session/totp', { code }, cookie);
    assertContains(body, { state: 'open', account: { name: 'li.na', roles: ['dutyManager'] } });
  }

  it('keeps every role in effect, lists the inherited accounts for review, and lets two of them approve', async () => {
    const accounts = (await request({ path: 'accounts', role: 'auditor' })).json<AccountView[]>();
    assert.equal(
      accounts.map(({ roles, pendingRoles }) => [roles.length, pendingRoles]),
      Array(17).fill([1, []]),
    );
    const { waiting } = (await request({ path: 'confirmations' })).json<
      ApiResponse<'GET /api/confirmations'>
    >();
    assert.equal(waiting.filter(({ account }) => account.awaits === 'review').length, 11);
    const body = { kind: 'general', subject: 'x', reason: 'y', hours: 1 };
    const { approvalId } = (await request({ path: 'approvals', body })).json<{ approvalId: string }>();
    await request({
      path: `approvals/${approvalId}/decision`,
      body: { decision: 'approve' },
      role: 'operations',
    });
  });

  for (const [what, read] of Object.entries(READS)) {
    it(`shows ${what}`, async () => {
      assertContains((await request(read)).json(), read.shows);
    });
  }

  async function assertReturnsForm(): Promise<void> {
    const { rawPayload } = await request({
      path: `consents/${SIGNED_CONSENT}/documents/consent`,
      role: 'clinician',
    });
    assert.is(
      createHash('sha256').update(rawPayload).digest('hex'),
      '2a4f3d98ca9de49c764c07d79525c0be731d679af2710ed900e9b4b5a3aaf102',
    );
  }

  it('returns a signed consent form byte for byte', assertReturnsForm);

  async function assertLogVerifies(): Promise<void> {
    const verification = { path: 'audit/verification', role: 'auditor' } as const;
    await request({ ...verification, body: {} });
    const findReport = async () => {
      // The verification pauses between its batches.
      await site.panel.clock.advance(10);
      const state = (await request(verification)).json<VerificationState>();
      return state.report ?? notYet(state);
    };
    const { logs } = await waitFor('the log is verified', findReport, { deadlineMs: 10_000 });
    assertContains(logs, [{ logId: 'a-b28989a64230', size: 52, problem: null }]);
  }

  it('has an audit log that verifies', assertLogVerifies);

  const newKeys = { data: createDataKeyFile(), seal: createDataKeyFile() };

  it('has every encrypted field and number hash moved to a new key, by a rotation that keeps crashing', async () => {
    const [oldKey, newKey] = [DataKey.parse(KEY_FILES.data), DataKey.parse(newKeys.data)];
    // Many fields have no rows in the data set.
    const samples = ENCRYPTED_FIELDS.map((field): Statement => [
      'INSERT INTO later_feature VALUES (?)',
      oldKey.encrypt(field, field, 'sm'),
    ]);
    await store.execute([['CREATE TABLE later_feature (sealed TEXT)'], ...samples], DEADLINE_MS);
    // The demo's risk events lack the hash that a real one has.
    await store.execute(
      [
        [
          'UPDATE risk_events SET subject = ? WHERE number_key = ?',
          ...partyHashes(oldKey, '+8617099990100'),
          ...numberKeys(oldKey, '+8617099990100'),
        ],
      ],
      DEADLINE_MS,
    );
    const earlier = await readColumns(store);
    const plainTexts = decryptAll(earlier, oldKey);

    const bothKeys = DataKey.parse(newKeys.data + KEY_FILES.data);
    const key = new SealKey(newKeys.seal + KEY_FILES.seal);
    const seals = createSeals(store, { key, dataKey: bothKeys, clock: site.panel.clock });
    const { steps, term } = await rotateStore({
      store: new Store(store, site.panel.clock),
      dataKey: bothKeys,
      seals,
      keyring: { rotate: async () => '' },
    });
    assert.ok(term > steps.length + 1, 'the re-encryption was never resumed from a checkpoint');

    // docs/administrator/stolen-node.md lists what keeps the old key.
    const later = await readColumns(store);
    const isChatState = (line: string): boolean => line.startsWith('conversations.bot ');
    assert.equal(decryptAll(later, oldKey), plainTexts.filter(isChatState));
    assert.equal(
      decryptAll(later, newKey),
      plainTexts.filter((line) => !isChatState(line)),
    );
    const listed = loaded
      .filter(({ keys }) => keys.length > 0)
      .flatMap(({ table }) => findTable(table)?.hashes?.columns.map((column) => `${table}.${column}`) ?? [])
      .toSorted();
    const findHashed = (columns: Columns, hashKey: DataKey) =>
      findHashedColumns(columns, hashKey, plainTexts)
        .filter((name) => !/^(audit_|sms_parts|sms_unmatched_receipts)/.test(name))
        .toSorted();
    assert.equal(findHashed(later, oldKey), []);
    assert.equal(findHashed(earlier, oldKey), listed);
    assert.equal(findHashed(later, newKey), listed);
  });

  it('then shows everything without the old keys', async (t) => {
    site = await openSite(t, store, newKeys);
    for (const read of Object.values(READS)) assertContains((await request(read)).json(), read.shows);
    // A code is valid only once.
    site.panel.clock.jumpWall(60_000);
    await assertLogsIn();
  });

  it('shows everything once while its records move to the archive, and afterwards', async (t) => {
    const nodes = new ArchiveNodes(t, store, ['a', 'b']);
    await nodes.travelTo(NOW_WALL_MS + 60 * DAY_MS);
    await store.execute(
      [
        ['UPDATE report_periods SET rolled_up = changes'],
        ["UPDATE consent_documents SET write_id = 'long ago' WHERE signed_wall_ms IS NOT NULL"],
      ],
      DEADLINE_MS,
    );
    site = await openSite(t, nodes.node('b').store, newKeys);
    const readAll = async (): Promise<readonly unknown[]> => {
      const answers: unknown[] = [];
      for (const read of Object.values(READS).filter(({ path }) => HISTORY.test(path)))
        answers.push((await request(read)).json());
      return answers;
    };
    const countRows = async () => {
      const counts = ARCHIVED.map((table) => `(SELECT COUNT(*) FROM ${table})`);
      return JSON.parse((await readColumn(store, `SELECT json_array(${counts.join()})`))[0]!) as number[];
    };
    const [before, rowsBefore] = [await readAll(), await countRows()];
    while (await nodes.turn()) assert.equal(await readAll(), before);
    assert.equal(await readAll(), before);
    for (const [index, rows] of (await countRows()).entries())
      assert.ok(
        rows < rowsBefore[index]! / 2 + 1 && rows < rowsBefore[index]!,
        `${ARCHIVED[index]!}: ${String(rows)}`,
      );
    await assertReturnsForm();
    await assertLogVerifies();
  });
});
