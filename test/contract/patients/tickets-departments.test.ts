/** Tickets that go through departments, with their types, text search, import, export and totals. */
import type {
  FoundTickets,
  TicketForms,
  TicketTotal,
  TicketView,
} from '#appliance/business/patients/tickets/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { readTables } from '#cluster/tabular/read-tables.js';
import { addGroupTickets } from '#ops/tooling/lab/demo/tickets.js';
import { ensureDemoAccount } from '#web-admin/auth/demo-accounts.js';
import type { ImportResponse } from '#web-admin/http/run-import.js';
import { serviceContextOf } from '#web-admin/http/service-context.js';
import { resetStore } from '#test/support/business/business-node.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { seedTickets } from '#test/support/tickets/seed-tickets.js';
import { attempt, open } from '#test/support/tickets/ticket-requests.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const NOW_WALL_MS = Date.parse('2027-02-01T00:30:00+08:00');

const search = (user: User, words: string, more: object = {}) =>
  user<FoundTickets>('POST', 'tickets/search', { search: words, searchesText: true, ...more });

async function exported(user: User, filter: object) {
  const { file } = await user<{ file: Buffer }>('POST', 'tickets/export', { language: 'zh', ...filter });
  return readTables(file.toString('base64')).map(({ rows }) => rows.map(({ cells }) => cells.join('|')));
}

spec('tickets through departments', { deadlineMs: 120_000 }, (it, before) => {
  let store: StorePort;
  const execute = (sql: string, ...values: (string | number)[]) => store.execute([[sql, ...values]], 20_000);
  const start = async (t: TestContext) => {
    await resetStore(store);
    for (const table of ['tickets', 'ticket_events']) await execute(`DELETE FROM ${table}`);
    const panel = await openTicketPanel(t, store, { clock: new FakeClock({ wallMs: NOW_WALL_MS }) });
    return {
      panel,
      manager: await panel.user(['dutyManager']),
      office: await panel.user(['supervisor'], ['complaints']),
      handler: await panel.user(['handler'], ['pharmacy']),
    };
  };

  before(async (t) => {
    store = await openTestStore(t);
  });

  it("come back to the sender's task list after the reply, and only the sender closes them", async (t) => {
    const { panel, office, handler } = await start(t);
    const pharmacyAgent = await panel.user(['agent'], ['pharmacy']);
    const hasTask = async (user: User) => JSON.stringify(await user('GET', 'tasks')).includes('#100001');
    const path = await open(office, { phone: '13800130901' });
    const dispatch = { step: 'dispatch', department: 'pharmacy' };
    assert.is(await attempt(office, 'POST', path, { ...dispatch, department: 'complaints' }), 'department');
    assert.is(await attempt(office, 'POST', path, { ...dispatch, department: 'nowhere' }), 'department');
    assert.is(await attempt(office, 'POST', path, dispatch), 'ok');
    assert.is(await attempt(handler, 'POST', path, { step: 'return', text: '不是本科室' }), 'ok');
    assert.is((await handler('GET', path)).httpStatus, 404);
    assert.is(await attempt(office, 'POST', path, dispatch), 'ok');
    for (const change of [
      { status: 'resolved' },
      { status: 'closed' },
      { owner: '' },
      { concerned: 'reception' },
      { department: 'reception' },
      { priority: 'low' },
      { subject: 'x' },
    ])
      assert.is(
        await attempt(handler, 'PATCH', path, change),
        'TICKET_ACTION_REFUSED',
        JSON.stringify(change),
      );
    assert.is(
      await attempt(handler, 'POST', path, { ...dispatch, department: 'reception' }),
      'TICKET_ACTION_REFUSED',
    );
    const { assignees } = await handler<{ assignees: { accountId: string }[] }>('GET', 'ticket-settings');
    assert.is(assignees.length, 1);
    assert.is(await attempt(handler, 'PATCH', path, { assignee: assignees[0]!.accountId }), 'ok');
    assert.is(await attempt(handler, 'POST', path, { step: 'reply', text: ' ' }), 'text');
    assert.is(
      await attempt(handler, 'POST', path, { step: 'reply', text: '迟到的答复', revision: 1 }),
      'TICKET_CHANGED',
    );
    assert.not.ok(await hasTask(office));
    assert.is(await attempt(handler, 'POST', path, { step: 'reply', text: '已道歉' }), 'ok');
    assert.equal([await hasTask(office), await hasTask(pharmacyAgent)], [true, false]);
    assert.is(
      await attempt(handler, 'PATCH', path, { status: 'closed', rating: 5 }),
      'TICKET_ACTION_REFUSED',
    );
    assert.is(await attempt(office, 'PATCH', path, { status: 'closed', rating: 4 }), 'ok');
    const { events } = await office<TicketView>('GET', path);
    assert.is(
      events.map(({ kind, text }) => kind + text).join(),
      'created,dispatch,return不是本科室,dispatch,changed,reply已道歉,changed',
    );
  });

  it('are only read, outside its departments, by a handler who is also a compliance officer', async (t) => {
    const { panel, office } = await start(t);
    const both = await panel.user(['handler', 'complianceOfficer'], ['pharmacy']);
    const path = await open(office);
    assert.is((await both('GET', path)).httpStatus, 200);
    assert.is((await both('POST', `${path}/comments`, { requestKey: 'k', text: 'x' })).httpStatus, 409);
    const operator = await panel.user(['handler', 'operations'], ['pharmacy']);
    assert.is((await operator<FoundTickets>('POST', 'tickets/search', {})).total, 0);
  });

  it('escalate to the department that has them and to their owner', async (t) => {
    const { panel, office } = await start(t);
    await open(office, { department: 'pharmacy', owner: 'complaints' });
    await execute('UPDATE tickets SET escalation = 1, escalated_wall_ms = ?', NOW_WALL_MS);
    await panel.runTask('ticket-alarms');
    panel.live.start();
    panel.live.stop();
    await panel.clock.advance(1);
    const alarms = panel.live.siteSnapshot().alarms.filter(({ code }) => code === 'ticketsEscalated');
    assert.equal(alarms.map(({ params }) => params['department']).toSorted(), ['complaints', 'pharmacy']);
  });

  it("check a type's fields, encrypt them, and keep what the hospital removes", async (t) => {
    const { manager } = await start(t);
    const read = () => manager<TicketForms & { version: number }>('GET', 'ticket-forms');
    const { types, sources, causes } = await read();
    const names = (zh: string) => ({ zh, en: zh });
    const fields = [{ id: 'item', names: names('物品'), isRequired: true, choices: ['手机', '证件'] }];
    const lost = { id: 'lost', names: names('失物'), fields };
    const save = async (list: readonly object[]) =>
      manager('PUT', 'ticket-forms', { version: (await read()).version, types: list, sources, causes });
    const repeated = await save([...types, { ...lost, names: names('投诉') }]);
    assert.is(repeated.error?.fields?.[0]?.path, `types.${String(types.length)}.names.zh`);
    await save([...types, lost]);
    for (const [request, path] of [
      [{ type: 'unknown' }, 'type'],
      [{ type: 'voicemail' }, 'type'],
      [{}, 'fields.item'],
      [{ fields: { item: '雨伞' } }, 'fields.item'],
      [{ fields: { item: '手机', location: '三楼' } }, 'fields.location'],
      [{ type: 'complaint', source: 'rumour' }, 'source'],
      [{ type: 'complaint', concerned: 'nowhere' }, 'concerned'],
    ] as const) {
      const body = { requestKey: 'k', type: 'lost', department: 'reception', ...request };
      assert.is((await manager('POST', 'tickets', body)).error?.fields?.[0]?.path, path);
    }
    const path = await open(manager, { type: 'lost', fields: { item: '手机' } });
    assert.not.match(JSON.stringify(await store.query(['SELECT * FROM tickets'], 'weak', 5000)), '手机');
    assert.is(await attempt(manager, 'PATCH', path, { type: 'riskCase' }), 'type');
    await save(types);
    assert.equal((await read()).types.at(-1), { ...lost, isRetired: true });
    assert.is(await attempt(manager, 'PATCH', path, { type: 'repair' }), 'fields.location');
    assert.is(await attempt(manager, 'PATCH', path, { type: 'repair', fields: { location: '三楼' } }), 'ok');
    assert.equal((await manager<TicketView>('GET', path)).fields, { item: '手机', location: '三楼' });
  });

  it('are found by the words of their subject, description, fields and replies', async (t) => {
    const { office, handler } = await start(t);
    const path = await open(office, {
      subject: '发错药',
      description: '少了 Insulin',
      fields: { reference: 'RX12345' },
    });
    await attempt(office, 'POST', path, { step: 'dispatch', department: 'pharmacy' });
    await attempt(handler, 'POST', path, { step: 'reply', text: '已补发' });
    await open(office, { subject: '排队太久' });
    const totals = ['错药', 'ＩＮＳＵＬＩＮ', 'rx123', '补发 错药', '100002', '补发 排队'].map((words) =>
      search(office, words),
    );
    assert.equal(
      (await Promise.all(totals)).map(({ total }) => total),
      [1, 1, 1, 1, 1, 0],
    );
    await execute("UPDATE tickets SET subject = 'damaged' WHERE number = 100002");
    assert.equal((await search(office, '排队')).textSearch, { searched: 2, unreadable: 1, remaining: 0 });
  });

  it('say how many a text search has left, and are all searched and exported in the end', async (t) => {
    const { manager } = await start(t);
    await seedTickets(store, dataKey, 5100, NOW_WALL_MS);
    // Imported tickets share their time, so a page may end among equals.
    await execute('UPDATE tickets SET created_wall_ms = ? WHERE number <= 100500', 1_700_000_000_000);
    await execute(
      'UPDATE tickets SET subject = ? WHERE number <= 100500',
      dataKey.encrypt('tickets.subject', '旧案'),
    );
    const first = await search(manager, '旧案');
    assert.equal([first.total, first.textSearch?.searched, first.textSearch?.remaining], [400, 5000, 100]);
    const second = await search(manager, '旧案', { after: first.textSearch?.next });
    assert.equal([second.total, second.textSearch], [100, { searched: 100, unreadable: 0, remaining: 0 }]);
    const [rows = []] = await exported(manager, { search: '旧案', searchesText: true });
    assert.is(new Set(rows).size, 501);
  });

  it("of the group's demo are added once, and reach the demo's handler", async (t) => {
    const { panel, manager } = await start(t);
    const context = serviceContextOf(panel.parts, 'Asia/Shanghai');
    await addGroupTickets(context);
    await addGroupTickets(context);
    const { roles, departments } = await ensureDemoAccount(panel.identity, 'handler');
    const users = [manager, await panel.user(roles, departments)];
    const found = await Promise.all(users.map((user) => user<FoundTickets>('POST', 'tickets/search', {})));
    assert.equal(
      found.map(({ total }) => total),
      [5, 2],
    );
  });

  it('are imported only once every row is right, and are then counted and exported', async (t) => {
    const { panel, manager, office } = await start(t);
    const send = (rows: readonly string[], accept?: string) =>
      office<ImportResponse<{ added: number }>>('POST', 'tickets/import', {
        fileBase64: Buffer.from(
          ['标题,类型,科室,回访科室,联系电话,投诉来源,投诉原因,受理日期,报修地点', ...rows].join('\n'),
        ).toString('base64'),
        ...(accept !== undefined && { accept }),
      });
    const good = [
      '态度差,投诉,pharmacy,complaints,138 0013 0901,12345 热线,服务态度,2027/1/31,',
      '多收费,投诉,complaints,,,12345 热线,,,',
      '灯坏了,报修,reception,,,,,,三楼',
    ];
    const bad = [
      ...good,
      '甲,投诉,火星科,,,,,,',
      '乙,报修,reception,,,,,,',
      '丙,投诉,reception,,,传闻,,2027-02-02,三楼',
      '丁,风险核查,reception,,,,,,',
    ];
    const refused = await send(bad, (await send(bad)).preview.digest);
    assert.equal(
      refused.preview.problems.map(({ line, field }) => `${String(line)} ${field}`),
      ['5 department', '6 field 报修地点', '7 source', '7 field 报修地点', '7 receivedOn', '8 type'],
    );
    assert.is((await manager<FoundTickets>('POST', 'tickets/search', {})).total, 0);
    assert.equal((await send(good, (await send(good)).preview.digest)).result, { added: 3 });
    assert.is((await send(good)).preview.counts.unchanged, 3);
    // A failback copies what has changed since the promotion.
    const [{ changed } = {}] = await store.query(
      ['SELECT MIN(changed_wall_ms) AS changed FROM tickets'],
      'weak',
      5000,
    );
    assert.ok(Number(changed) >= NOW_WALL_MS);

    const totalsOf = async (filter: object) =>
      Object.values(await office<Record<string, TicketTotal>>('POST', 'tickets/totals', filter))
        .filter((one): one is TicketTotal => typeof one === 'object')
        .filter(({ group }) => ['source', 'cause', 'month'].includes(group))
        .map(({ value, count }) => `${value} ${String(count)}`);
    assert.equal(await totalsOf({}), ['hotline 2', ' 1', 'attitude 1', '2027-01 1', '2027-02 1']);
    assert.equal(await totalsOf({ first: '2027-01-01', last: '2027-01-31' }), [
      'hotline 1',
      'attitude 1',
      '2027-01 1',
    ]);
    const [list = []] = await exported(office, {});
    assert.is(list.length, 3);
    assert.match(list[2]!, /态度差.*投诉.*12345 热线\|服务态度.*138\s?\*{4}\s?0901/);
    assert.equal(
      panel.store.entries
        .filter(({ action }) => /^tickets(Im|Ex)ported/.test(action))
        .map(({ subject }) => subject),
      ['3', '2'],
    );
  });
});
