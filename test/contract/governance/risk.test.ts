/** The fraud and risk rules on a test store, with two business processes, a panel and call control's lists. */
import { execFileSync, spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { canonicalize } from 'json-canonicalize';
import type { ListedNumber, PackView, RiskEvent } from '#appliance/business/governance/risk/schemas.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { RiskLists } from '#appliance/call-control/risk/risk-lists.js';
import { FakeClock } from '#cluster/base/clock.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import type { RiskRule } from '#cluster/schema/risk.js';
import { publicKeyOf, signPack } from '#cluster/rules/risk/pack-file.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { findSchemaMismatches } from '#test/support/panel/find-schema-mismatches.js';
import { audited, inboundCall, outboundCall, times } from '#test/support/panel/risk-records.js';
import { callOf, FAMILY_NUMBER, prepareScreenPop, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { importFile, placesOf } from '#test/support/panel/import-file.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';
import type { RiskWarning } from '#appliance/business/patients/screen-pop/schemas.js';

const DEADLINE_MS = 20_000;
const DAY_MS = 86_400_000;
const SCALPER = '13512340000';
const TABLES = [
  'risk_numbers',
  'risk_events',
  'risk_packs',
  'risk_settings',
  'sip_login_failures',
  'calls',
  'call_patients',
  'audit_entries',
  'tickets',
];
const STRICT: RiskRule = {
  id: 'strict',
  names: { zh: '严格', en: 'Strict' },
  detector: 'callFlood',
  threshold: 3,
  windowMinutes: 10,
  action: 'block',
  durationMinutes: 60,
};
const { privateKey } = generateKeyPairSync('ed25519');
const PUBLISHERS = [{ name: 'Region', publicKey: publicKeyOf(privateKey) }];

const packOf = (version: number, more: object = {}, signedWallMs = Date.now()): string =>
  signPack(
    { name: 'Pack', version, expiresOn: '2999-01-01', rules: [STRICT], ...more },
    privateKey,
    signedWallMs,
  );

spec('fraud and risk rules', { deadlineMs: 180_000 }, (it, before) => {
  let store: StorePort;
  const query = (sql: string) => store.query([sql], 'weak', DEADLINE_MS);

  async function open(t: TestContext) {
    await resetStore(store);
    await store.execute(
      TABLES.map((table) => [`DELETE FROM ${table}`]),
      DEADLINE_MS,
    );
    const clock = new FakeClock({ wallMs: Date.now() - 60_000 });
    const panel = await openTicketPanel(t, store, { clock });
    const nodes = [0, 1].map(() => new BusinessNode(t, store, createAdapter));
    const [agent, manager, operator, security] = [
      await panel.user(['agent']),
      await panel.user(['dutyManager']),
      await panel.user(['operations']),
      await panel.user(['securityAdministrator']),
    ];
    const lists = new RiskLists(store, dataKey);
    const tick = async (): Promise<void> => {
      await Promise.all(nodes.map((node) => node.tick()));
      assert.equal((await nodes[0]!.panel('status')).alarms, []);
    };
    return {
      panel,
      nodes,
      agent,
      manager,
      operator,
      security,
      lists,
      tick,
      record: async (...statements: readonly (readonly Statement[])[]): Promise<void> => {
        await store.execute(statements.flat(), DEADLINE_MS);
        await tick();
      },
      actionOf: async (number: string, wallMs = Date.now()): Promise<string | undefined> => {
        await lists.refresh(wallMs);
        return lists.findCallerAction(`+86${number}`, wallMs);
      },
      alarms: async () => {
        await panel.runTask('risk alarms');
        return (await panel.live.snapshot()).alarms;
      },
      events: async (user: User = manager) =>
        (await user<{ events: RiskEvent[] }>('GET', 'risk/events')).events,
      packs: async () => (await manager<{ packs: PackView[] }>('GET', 'risk/packs')).packs,
    };
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('does not show by its action whether the details of an unverified caller were right', async (t) => {
    const { record, actionOf } = await open(t);
    const now = Date.now();
    await record(
      times(6, (index) => [
        ...inboundCall(SCALPER, now, `p${String(index)}`),
        ...inboundCall('13512340002', now, null),
      ]),
      [["UPDATE his_identity_checks SET outcome = 'needsCode', number_key = id"]],
    );
    assert.equal([await actionOf(SCALPER), await actionOf('13512340002')], ['challenge', 'challenge']);
  });

  it('triggers each built-in rule at its threshold, once on two nodes', async (t) => {
    const { record, events, actionOf, lists, operator, manager, alarms, nodes, tick } = await open(t);
    const now = Date.now();
    const pattern = (from: number, missing: number) => {
      const fill = (threshold: number, plan: (index: number) => readonly Statement[]) =>
        from === 0 ? times(threshold - missing, plan) : plan(threshold);
      return [
        fill(30, () => inboundCall('13512340001', now + from)),
        fill(6, (index) =>
          inboundCall(index % 2 ? SCALPER : `+86${SCALPER}`, now + from, `p${String(index)}`),
        ),
        fill(10, () => inboundCall('13512340002', now + from, null)),
        fill(10, () => outboundCall('seat-8005', '0088213000000', now + from)),
        fill(20, (index) => [["INSERT INTO sip_login_failures VALUES (?, 'a', '10.0.0.9', 1)", now + index]]),
        fill(60, (index) =>
          audited(
            'curious',
            index % 2 ? 'patientRecordOpened' : 'consentDownloaded',
            `p${String(index)}`,
            now + from,
          ),
        ),
        fill(15, (index) =>
          audited('pushy', index % 2 ? 'patientDenied' : 'consentDenied', `p${String(index)}`, now + from),
        ),
      ];
    };
    await record(
      ...pattern(0, 1),
      // None of these counts.
      times(40, (index) => [
        ...inboundCall('', now, `p${String(index)}`),
        ...inboundCall('anonymous', now, null),
      ]),
      times(40, () => inboundCall('13512340003', now, undefined, true)),
      times(9, () => inboundCall(SCALPER, now, 'p0')),
      inboundCall(SCALPER, now - DAY_MS, 'yesterday'),
      times(20, () => outboundCall('seat-8005', '13800138000', now)),
      times(70, (index) => audited('busy', 'patientViewed', `p${String(index)}`, now)),
    );
    assert.equal(await events(), []);
    await record(...pattern(1, 0));
    const found = (await events()).map(
      ({ rule, subject, count }) => `${rule.id} ${subject} ${String(count)}`,
    );
    assert.equal(found.toSorted(), [
      'call-flood +8613512340001 30',
      'failed-identity +8613512340002 10',
      'record-access curious 60',
      'refused-access pushy 15',
      'scalping +8613512340000 6',
      'sip-guessing 10.0.0.9 20',
      'toll-fraud seat-8005 10',
    ]);
    assert.equal([await actionOf(SCALPER), await actionOf('13512340001')], ['challenge', undefined]);
    assert.equal(lists.findBlockedDestinations('seat-8005', now), ['international']);
    assert.is(await actionOf(SCALPER, now + DAY_MS + 1), undefined);
    assert.equal(await query("SELECT COUNT(*) AS cases FROM tickets WHERE type = 'riskCase'"), [
      { cases: 4 },
    ]);
    const scalping = (await events(operator)).find(({ rule }) => rule.id === 'scalping')!;
    assert.is(scalping.subject, '+86135****0000');
    assert.is(
      (await manager<{ phone: string }>('GET', `tickets/${scalping.ticketId!}`)).phone,
      `+86${SCALPER}`,
    );
    assert.not.match(JSON.stringify(await query('SELECT * FROM risk_events')), SCALPER);
    for (const path of ['risk', 'risk/events', 'risk/packs']) {
      const { httpStatus, ...body } = await manager('GET', path);
      assert.equal(
        [httpStatus, findSchemaMismatches(`GET /api/${path}` as 'GET /api/risk', body)],
        [200, []],
      );
    }
    assert.equal((await alarms()).find(({ code }) => code === 'riskDetected')?.params, { detail: '5' });

    await manager('POST', `risk/events/${scalping.eventId}/lift`, { isAllowed: false });
    await record(inboundCall(SCALPER, Date.now(), 'another'));
    assert.equal([await actionOf(SCALPER), (await events()).length], [undefined, 7]);
    const written = nodes.map(({ transactions }) => transactions);
    await tick();
    assert.equal(
      nodes.map(({ transactions }) => transactions),
      written,
    );
  });

  it('hides a case from the account that it is about', async (t) => {
    const { panel, record, manager } = await open(t);
    const suspect = await panel.user(['dutyManager']);
    const { accountId, name } = panel.identity.options.cache.accounts.at(-1)!;
    await store.execute([["REPLACE INTO accounts VALUES (?, ?, 1, '{}')", accountId, name]], DEADLINE_MS);
    await record(times(15, (index) => audited(accountId, 'patientDenied', `p${String(index)}`, Date.now())));
    const totals = [manager, suspect].map((user) => user<{ total: number }>('POST', 'tickets/search', {}));
    assert.equal(
      (await Promise.all(totals)).map(({ total }) => total),
      [1, 0],
    );
  });

  it('counts the patients that agents choose, spares a switchboard, and does nothing on standby', async (t) => {
    const { record, events, manager, nodes, tick } = await open(t);
    await manager('POST', 'risk/numbers', { number: '+86106588*', list: 'allow' });
    for (const node of nodes) node.isServing = false;
    await record(
      times(6, () => [...inboundCall(SCALPER, Date.now()), ...inboundCall('01065881234', Date.now())]),
      [['INSERT INTO call_patients SELECT call_id, call_id, opened_wall_ms FROM calls']],
    );
    assert.equal(await events(), []);
    nodes[1]!.isServing = true;
    await tick();
    assert.equal(
      (await events()).map(({ subject }) => subject),
      [`+86${SCALPER}`],
    );
    nodes[1]!.clock.skipMs(181 * DAY_MS);
    await tick();
    assert.equal(await events(), []);
  });

  it('imports a long list of numbers, or none if a line is wrong', async (t) => {
    const { manager, operator, agent, actionOf } = await open(t);
    const post = (body: object) => manager('POST', 'risk/numbers/import', body);
    const importCsv = (lines: readonly string[]) =>
      importFile(post, ['number,list,expiresOn', ...lines].join('\r\n'));
    const search = async (body: object) =>
      (await operator<{ entries: ListedNumber[] }>('POST', 'risk/numbers/search', { list: 'block', ...body }))
        .entries;
    const wrong = await importCsv([
      `${SCALPER},block`,
      '120,block',
      `+86${SCALPER},watch`,
      '+8613*,block',
      '13512340001,red',
      '13512340002,block,2020-01-01',
      '1351234*,block',
    ]);
    assert.equal(placesOf(wrong), ['3:number', '4:number', '5:number', '6:list', '7:expiresOn', '8:number']);
    assert.equal([await search({}), (await agent('POST', 'risk/numbers/import', {})).httpStatus], [[], 403]);

    // More than two write batches. The long run imports 100,000.
    const count = 2500;
    const lines = Array.from(
      { length: count },
      (_, index) => `${String(13_512_339_000 + index)},block,2998-12-31`,
    );
    assert.equal((await importCsv(lines)).result, { count });
    assert.equal(
      [
        await actionOf('13512339000'),
        await actionOf(String(13_512_338_999 + count)),
        await actionOf(String(13_512_339_000 + count)),
      ],
      ['block', 'block', undefined],
    );
    assert.is(await actionOf(SCALPER, Date.parse('2999-01-01')), undefined);
    const first = await search({});
    const second = await search({ afterEntryId: first.at(-1)!.entryId });
    assert.is(new Set([...first, ...second].map(({ entryId }) => entryId)).size, 400);
    const [entry] = await search({ number: SCALPER });
    assert.is(entry?.number, '+86135****0000');
    await manager('DELETE', `risk/numbers/${entry!.entryId}`);
    const { preview } = await importCsv(['13512339000,移除', '13512339001,黑名单,2998/12/31']);
    assert.equal(preview.counts, { add: 0, change: 1, unchanged: 1, problems: 0 });
    assert.equal([await actionOf(SCALPER), await actionOf('13512339000')], [undefined, undefined]);
  });

  it('does not revive a removed number at a failback', async (t) => {
    const { manager, actionOf } = await open(t);
    const outdated = await openTestStore(t);
    await resetStore(outdated);
    const other = await (
      await openTicketPanel(t, outdated, { clock: new FakeClock({ wallMs: Date.now() - DAY_MS }) })
    ).user(['dutyManager']);
    for (const user of [other, manager])
      await user('POST', 'risk/numbers', { number: SCALPER, list: 'block' });
    await other('POST', 'risk/numbers', { number: '13512340001', list: 'block' });
    await importFile((body) => manager('POST', 'risk/numbers/import', body), `number,list\n${SCALPER},none`);
    assert.is(await actionOf('13512340001'), undefined);
    await salvageRecords({ outdated, current: store }, 0);
    assert.equal([await actionOf(SCALPER), await actionOf('13512340001')], [undefined, 'block']);
  });

  it('warns the agent of a watched number and of a rule, but not in an emergency', async (t) => {
    const { panel, agent, manager, record } = await open(t);
    await manager('POST', 'risk/numbers', { number: FAMILY_NUMBER, list: 'watch', note: 'Ask for the ID' });
    await record(times(30, () => inboundCall(FAMILY_NUMBER, Date.now())));
    const { show } = await prepareScreenPop(panel);
    panel.answers.set('directory', {
      ...(panel.answers.get('directory') as object),
      numberPlan: exampleRouting.numberPlan,
    });
    const warningOf = async (fields: object) => {
      await show([callOf('c1', { ...talkingAt('8001'), ...fields })]);
      const { httpStatus, riskWarning } = await agent<{ riskWarning?: RiskWarning }>(
        'GET',
        'calls/c1/patient',
      );
      assert.is(httpStatus, 200);
      return riskWarning;
    };
    assert.equal(await warningOf({}), {
      list: 'watch',
      note: 'Ask for the ID',
      rules: [{ zh: '高频呼入', en: 'Call flood' }],
    });
    assert.is(await warningOf({ isEmergency: true }), undefined);
  });

  it('takes a pack through trial, shadow mode, approval and rollback', async (t) => {
    const { manager, operator, security, record, actionOf, events, packs } = await open(t);
    await security('PUT', 'risk/source', { feedUrl: '', publishers: PUBLISHERS });
    await record(times(7, (index) => inboundCall(SCALPER, Date.now() - DAY_MS * (1 + (index % 2)))));
    const notices = [{ id: 'real-name', title: 'Real names', text: 'Check it.', reviewBy: '2998-01-01' }];
    const { packId } = await operator<{ packId: string }>('POST', 'risk/packs', {
      file: packOf(2, { notices }),
    });
    const step = async (user: User, name: string) =>
      (await user('POST', `risk/packs/${packId}/${name}`)).error?.code;
    assert.equal(
      [await step(manager, 'approve'), await step(manager, 'shadow'), await step(operator, 'trial')],
      ['RISK_PACK_STATE', 'RISK_PACK_STATE', undefined],
    );
    const [received] = await packs();
    assert.equal(received?.trial, [{ ruleId: 'strict', events: 2, subjects: 1, isPartial: false }]);
    assert.is(
      (await manager<{ subject: string }>('GET', `tickets/${received!.notices[0]!.ticketId}`)).subject,
      'Real names',
    );

    assert.is(await step(operator, 'shadow'), undefined);
    await record(times(3, () => inboundCall(SCALPER, Date.now())));
    assert.equal(
      [(await events()).map(({ isShadow }) => isShadow), await actionOf(SCALPER)],
      [[true], undefined],
    );
    assert.equal(
      [await step(operator, 'approve'), await step(security, 'approve'), await step(manager, 'approve')],
      ['RISK_SECOND_PERSON', 'PANEL_NOT_ALLOWED', undefined],
    );
    await record(inboundCall(SCALPER, Date.now()));
    assert.is(await actionOf(SCALPER), 'block');

    const foreign = signPack(
      { name: 'Other', version: 9, expiresOn: '2999-01-01', rules: [] },
      generateKeyPairSync('ed25519').privateKey,
      0,
    );
    const bad = {
      RISK_PACK_UNSIGNED: JSON.stringify({ pack: (JSON.parse(packOf(3)) as { pack: object }).pack }),
      RISK_PACK_ALTERED: packOf(3).replace('"threshold": 3', '"threshold": 1'),
      RISK_PACK_UNTRUSTED: foreign,
      RISK_PACK_EXPIRED: packOf(3, { expiresOn: '2020-01-01' }, 0),
      RISK_PACK_OLD: packOf(1),
    };
    for (const [code, file] of [
      ...Object.entries(bad),
      ['RISK_PACK_OLD', packOf(2)],
      [
        'RISK_PACK_UNSIGNED',
        `{"publicKey":"","signature":"","pack":${'['.repeat(200_000)}${']'.repeat(200_000)}}`,
      ],
    ])
      assert.is((await operator('POST', 'risk/packs', { file })).error?.code, code);
    assert.equal(
      (await packs()).map(({ state }) => state),
      ['active', 'approved'],
    );

    await operator('POST', 'risk/packs', { file: packOf(3, { notices }) });
    assert.equal(await query("SELECT COUNT(*) AS tasks FROM tickets WHERE type = 'regulation'"), [
      { tasks: 1 },
    ]);
    assert.is(await step(operator, 'rollback'), undefined);
    await record(inboundCall(SCALPER, Date.now()));
    assert.equal(
      [await actionOf(SCALPER), (await packs()).map(({ state }) => state)],
      [undefined, ['received', 'rolledBack', 'active']],
    );
  });

  it("takes the hospital's own rules through the same steps, and numbers them apart from signed packs", async (t) => {
    const { panel, manager, operator, security, record, actionOf, packs } = await open(t);
    const save = (user: User, ...rules: object[]) =>
      user<{ packId: string }>('POST', 'risk/rules', { rules });
    const take = async (packId: string, approver = manager) => {
      for (const step of ['trial', 'shadow']) await operator('POST', `risk/packs/${packId}/${step}`);
      return (await approver('POST', `risk/packs/${packId}/approve`)).error?.code;
    };
    for (const [path, ...rules] of [
      ['rules[0].action', { ...STRICT, detector: 'recordAccess' }],
      ['rules[0].destinations', { ...STRICT, detector: 'tollFraud' }],
      ['rules[1].id', STRICT, STRICT],
    ] as const)
      assert.equal(
        (await save(operator, ...rules)).error?.fields?.map((one) => one.path),
        [path],
      );

    const saved = await Promise.all([save(manager, STRICT), save(manager, STRICT)]);
    const versions = (await packs()).map(({ packId, version }) => [version, packId] as const);
    assert.equal(
      versions.map(([version]) => version),
      [2, 1, 0],
    );
    assert.equal(
      saved.map(({ httpStatus }) => httpStatus),
      [200, 200],
    );
    assert.equal(
      [await take(versions[0]![1]), await take(versions[0]![1], operator)],
      ['RISK_SECOND_PERSON', 'RISK_SECOND_PERSON'],
    );
    // A colleague's copy still contains the manager's unreviewed change.
    const { packId } = await save(operator, STRICT);
    assert.is(await take(packId), 'RISK_SECOND_PERSON');
    await record(times(3, () => inboundCall(SCALPER, Date.now())));
    const officer = await panel.user(['complianceOfficer']);
    assert.equal([await actionOf(SCALPER), await take(packId, officer)], [undefined, undefined]);
    await record(inboundCall(SCALPER, Date.now()));
    assert.is(await actionOf(SCALPER), 'block');
    await operator('POST', `risk/packs/${versions[1]![1]}/trial`);
    assert.is((await operator('POST', `risk/packs/${versions[1]![1]}/shadow`)).error?.code, 'RISK_PACK_OLD');

    // A file cannot pass for the hospital's own, and a publisher's first version is not older than the hospital's third.
    await security('PUT', 'risk/source', { feedUrl: '', publishers: PUBLISHERS });
    const upload = (file: string) => operator<{ packId: string }>('POST', 'risk/packs', { file });
    assert.is(
      (await upload(packOf(9).replace(PUBLISHERS[0]!.publicKey, 'own'))).error?.code,
      'RISK_PACK_UNTRUSTED',
    );
    assert.is(await take((await upload(packOf(1))).packId), undefined);
    assert.is(await take((await upload(packOf(50))).packId), undefined);
    assert.is(await take((await save(operator)).packId), undefined);
    assert.equal(
      (await packs()).flatMap(({ state, isOwn, version }) => (state === 'active' ? [isOwn, version] : [])),
      [true, 4],
    );
  });

  it('receives a pack from the feed that the command has signed and OpenSSL verifies', async (t) => {
    const { security, panel, packs, alarms } = await open(t);
    const cwd = makeFolder(t);
    const main = `${projectRoot}/dist/ops/cli/main.js`;
    const wardline = (...args: string[]): string =>
      execFileSync(process.execPath, [main, 'risk', ...args], { cwd, encoding: 'utf8' });
    const publicKey = wardline('new-key', 'key.pem').trim();
    const template = wardline('template');
    writeFileSync(`${cwd}/pack.json`, template);
    writeFileSync(
      `${cwd}/wrong.json`,
      template.replace('"callFlood"', '"sipGuessing"').replace('"warn"', '"block"'),
    );
    const refusal = spawnSync(process.execPath, [main, 'risk', 'sign', 'wrong.json', '--key', 'key.pem'], {
      cwd,
      encoding: 'utf8',
    });
    assert.match(refusal.stderr, 'rules[0].action does not fit the detector. Use one of warn.');
    let served = wardline('sign', 'pack.json', '--key', 'key.pem');
    const { pack, signature } = JSON.parse(served) as { pack: object; signature: string };
    writeFileSync(`${cwd}/signed`, `wardline rule pack\n${canonicalize(pack)}`);
    writeFileSync(`${cwd}/signature`, Buffer.from(signature, 'base64url'));
    execFileSync(
      'openssl',
      'pkeyutl -verify -inkey key.pem -rawin -in signed -sigfile signature'.split(' '),
      { cwd },
    );

    const server = createServer((_, response) => response.end(served)).listen(0, '127.0.0.1');
    t.defer(() => {
      server.close().closeAllConnections();
    });
    await once(server, 'listening');
    const feedUrl = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/pack.json`;
    await security('PUT', 'risk/source', { feedUrl, publishers: [{ name: 'Us', publicKey }] });
    await panel.runTask('risk feed');
    assert.equal(
      (await packs()).map(({ publisher, state }) => [publisher, state]),
      [
        ['Us', 'received'],
        [null, 'active'],
      ],
    );
    assert.is((await security<{ isNew: boolean }>('POST', 'risk/feed')).isNew, false);
    served = 'x'.repeat(2_000_000);
    assert.is((await security('POST', 'risk/feed')).error?.code, 'RISK_FEED_UNAVAILABLE');
    assert.ok((await alarms()).some(({ code }) => code === 'riskFeedFailed'));
  });
});
