/** Tickets and the phone book read values as people write them, and an imported ticket is known by its reference. */
import type { FoundTickets, TicketForms, TicketView } from '#appliance/business/patients/tickets/schemas.js';
import type { PhoneBookEntry } from '#appliance/business/telephony/phone-book/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { readTables } from '#cluster/tabular/read-tables.js';
import { resetStore } from '#test/support/business/business-node.js';
import { importFile, placesOf } from '#test/support/panel/import-file.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel } from '#test/support/tickets/ticket-site.js';

const NOW_WALL_MS = Date.parse('2027-02-01T10:00:00+08:00');

let store: StorePort;

async function start(t: TestContext, roles = ['operations', 'dutyManager'], departments?: readonly string[]) {
  await resetStore(store);
  for (const table of ['tickets', 'ticket_events']) await store.execute([[`DELETE FROM ${table}`]], 20_000);
  const panel = await openTicketPanel(t, store, { clock: new FakeClock({ wallMs: NOW_WALL_MS }) });
  panel.answers.set('reachNumbers', {});
  const user = await panel.user(roles, departments);
  const upload = (path: string, file: string | Buffer) =>
    importFile((body) => user('POST', path, body), file);
  const listTickets = async () => {
    const { tickets } = await user<FoundTickets>('POST', 'tickets/search', {});
    const inOrder = tickets.toSorted((one, other) => one.number - other.number);
    return Promise.all(inOrder.map(({ ticketId }) => user<TicketView>('GET', `tickets/${ticketId}`)));
  };
  return {
    user,
    upload,
    listTickets,
    /** @param headings Those before the type and the department. */
    importTickets: (headings: string, ...rows: readonly string[]) =>
      upload(
        'tickets/import',
        [`${headings},类型,科室`, ...rows.map((row) => `${row},request,reception`)].join('\n'),
      ),
    listSubjects: async () => (await listTickets()).map(({ subject }) => subject),
    changeFirst: async (change: object) => {
      const { ticketId, revision } = (await listTickets())[0]!;
      assert.is((await user('PATCH', `tickets/${ticketId}`, { revision, change })).httpStatus, 200);
    },
    exportTickets: async (language = 'zh') =>
      (await user<{ file: Buffer }>('POST', 'tickets/export', { language })).file,
  };
}

spec('values as people write them', (it, before) => {
  before(async (t) => {
    store = await openTestStore(t);
  });

  for (const heading of ['流水号', '序号', '工单号'])
    it(`opens a second ticket for the same text under a new ${heading}`, async (t) => {
      const site = await start(t);
      await site.importTickets(`${heading},标题`, '17,12床呼叫铃坏了');
      await site.changeFirst({ status: 'closed' });
      await site.importTickets(`${heading},标题`, '58,12床呼叫铃坏了');
      assert.equal(await site.listSubjects(), ['12床呼叫铃坏了', '12床呼叫铃坏了']);
    });

  it('warns of the new rows that have no reference, and of no others', async (t) => {
    const site = await start(t);
    const warningOf = async (...rows: readonly string[]) =>
      (await site.importTickets('编号,标题', ...rows)).preview.warning;
    assert.match((await warningOf('1,灯坏了', ',漏水', ',门坏了')) ?? '', 'without an outside reference: 2.');
    assert.is(await warningOf('1,灯坏了', '2,停电'), undefined);
  });

  it('corrects the ticket of a known reference, and undoes no edit', async (t) => {
    const site = await start(t);
    await site.importTickets('转办单号,标题', '007,灯坏了');
    await site.importTickets('受理编号,标题', '7,三楼灯坏了');
    assert.equal(await site.listSubjects(), ['三楼灯坏了']);
    await site.changeFirst({ subject: '三楼走廊灯坏了' });
    await site.importTickets('受理编号,标题', '7,三楼灯坏了', '8,漏水');
    assert.equal(await site.listSubjects(), ['三楼走廊灯坏了', '漏水']);
  });

  it('names a reference that a sheet repeats, or that a closed ticket with another text has', async (t) => {
    const site = await start(t);
    await site.importTickets('编号,标题', '1,灯坏了');
    await site.changeFirst({ status: 'closed' });
    assert.equal(placesOf(await site.importTickets('编号,标题', '1,漏水', '2,甲', '2,乙')), [
      '2:subject',
      '4:reference',
    ]);
  });

  for (const language of ['zh', 'en'])
    it(`adds nothing from its own export in ${language}`, async (t) => {
      const site = await start(t);
      await site.importTickets('编号,标题,电话', 'A1,灯坏了,13800138000');
      await site.user('POST', 'tickets', {
        requestKey: '1',
        type: 'request',
        department: 'reception',
        subject: '漏水',
      });
      const { preview } = await site.upload('tickets/import', await site.exportTickets(language));
      assert.equal(
        [preview.problems, preview.counts],
        [[], { add: 0, change: 0, unchanged: 2, problems: 0 }],
      );
    });

  it("does not take another system's ticket number for its own", async (t) => {
    const site = await start(t);
    await site.importTickets('标题', '灯坏了');
    await site.importTickets('工单号,标题', '100001,漏水');
    assert.equal(await site.listSubjects(), ['灯坏了', '漏水']);
  });

  it("keeps a ticket's extension, second number and time of receipt", async (t) => {
    const site = await start(t);
    await site.importTickets(
      '标题,电话,受理时间',
      '甲,010-65123456-801,2027/1/31 15:30',
      '乙,(010)65123456/65123457,',
    );
    await site.user('POST', 'tickets', {
      requestKey: '1',
      type: 'request',
      department: 'reception',
      phone: '010-65123456转9',
    });
    const tickets = await site.listTickets();
    assert.equal(
      tickets.map(({ fields }) => fields['phone.note']),
      ['转801', '65123457', '转9'],
    );
    for (const { phone } of tickets) assert.match(phone, /^\+8610(6512|\*{4})3456$/);
    assert.is(tickets[0]?.createdWallMs, Date.parse('2027-01-31T15:30:00+08:00'));
    await site.changeFirst({ phone: '138 0013 8000' });
    assert.equal((await site.listTickets())[0]?.fields, {});
  });

  it('masks every number of a phone field in the ticket, its export, its history and a search', async (t) => {
    const site = await start(t, ['supervisor'], ['reception']);
    await site.importTickets('标题,电话', '甲,13711113333/13722224444/137 5555 6666');
    const [ticket] = await site.listTickets();
    assert.is(ticket?.fields['phone.note'], '137****4444/137 **** 6666');
    const sheets = readTables((await site.exportTickets()).toString('base64'));
    assert.not.match(JSON.stringify(sheets), /2222|5555/);
    const found = async (search: string) =>
      (await site.user<FoundTickets>('POST', 'tickets/search', { search, searchesText: true })).total;
    assert.equal([await found('24444'), await found('13722224444')], [0, 1]);
    const { note } = await site.user<{ note: string }>('POST', `tickets/${ticket!.ticketId}/number`);
    assert.is(note, '13722224444/137 5555 6666');
    await site.changeFirst({ phone: '13800138000' });
    const [changed] = await site.listTickets();
    assert.not.match(changed!.events.map(({ text }) => text).join(), /1111|2222|5555/);
  });

  it('stores the corrections that the preview of a known reference shows, and shows no others', async (t) => {
    const site = await start(t);
    const send = (row: string) => site.importTickets('编号,标题,电话,优先级', row);
    const stored = async () =>
      (await site.listTickets()).map(({ subject, phone, priority }) => [subject, phone.slice(-4), priority]);
    await send('7,甲,13711113333,normal');
    const { preview } = await send('7,乙,13711114444,high');
    assert.equal(await stored(), [['乙', '4444', 'normal']]);
    assert.equal(preview.rows[0]?.cells.slice(0, 4), ['7', '乙', '13711114444', '(not changed)']);
    await send('7,乙,13711115555,normal');
    assert.equal(await stored(), [['乙', '5555', 'normal']]);
    assert.equal(placesOf(await send('7,乙,问护士站,normal')), ['2:phone']);
    await site.changeFirst({ phone: '13711116666' });
    const old = await send('7,丙,13711115555,normal');
    assert.equal(await stored(), [['丙', '6666', 'normal']]);
    assert.is(old.preview.rows[0]?.cells[2], '(not changed)');
  });

  it('keeps the missed response deadline of an old case that is then sent to a department', async (t) => {
    const site = await start(t);
    await site.importTickets('标题,受理日期', '甲,2027-01-25');
    const { ticketId, revision, responseDueWallMs } = (await site.listTickets())[0]!;
    const step = { revision, step: 'dispatch', department: 'pharmacy', text: '' };
    assert.is((await site.user('POST', `tickets/${ticketId}/steps`, step)).httpStatus, 200);
    const [sent] = await site.listTickets();
    assert.is(sent?.responseDueWallMs, responseDueWallMs);
    assert.ok(sent!.respondedWallMs! > responseDueWallMs);
  });

  it('requires, stores and exports a field with the ID constructor', async (t) => {
    const site = await start(t);
    const { httpStatus, types, ...forms } = await site.user<TicketForms>('GET', 'ticket-forms');
    const fields = [{ id: 'constructor', names: { zh: '施工单位', en: 'Builder' }, isRequired: true }];
    const added = { id: 'works', names: { zh: '施工', en: 'Works' }, fields };
    assert.is(
      (await site.user('PUT', 'ticket-forms', { ...forms, types: [...types, added] })).httpStatus,
      200,
    );
    const open = async (ticket: object) =>
      (await site.user('POST', 'tickets', { requestKey: '1', department: 'reception', ...ticket }))
        .httpStatus;
    assert.equal(
      [
        await open({ type: 'request' }),
        await open({ type: 'works' }),
        await open({ type: 'works', fields: { constructor: '一建' } }),
      ],
      [200, 400, 200],
    );
    const [sheet] = readTables((await site.exportTickets()).toString('base64'));
    const column = sheet?.rows[0]?.cells.indexOf('施工单位') ?? -1;
    assert.equal(sheet?.rows.map(({ cells }) => cells[column] ?? '').toSorted(), ['', '一建', '施工单位']);
  });

  it("reads a switchboard's list, and finds it unchanged the second time", async (t) => {
    const site = await start(t);
    const sheet = [
      '名称,号码,外线号码,工作时间',
      '病案室,6201.0,010-65123456-801,上午8:00-12:00 下午2:00-5:30',
      '医保办,(010)65123456,,',
      '一病区,6101/6102,,',
      '药房,6301（白班）,,',
      '二病区,"6,302",,',
    ].join('\n');
    assert.equal(placesOf(await site.upload('phone-book/import', sheet)), []);
    const { entries } = await site.user<{ entries: readonly PhoneBookEntry[] }>('GET', 'phone-book');
    assert.equal(
      entries
        .map(({ number, outsideNumber, extension, remark, hours }) =>
          [number, outsideNumber, extension, remark, hours].join('|'),
        )
        .toSorted(),
      [
        '01065123456||||',
        '6101|||6102|',
        '6201|01065123456|801||工作日 上午8:00-12:00 下午2:00-5:30',
        '6301|||白班|',
        '6302||||',
      ],
    );
    assert.is((await site.upload('phone-book/import', sheet)).preview.counts.unchanged, 5);
    assert.equal(placesOf(await site.upload('phone-book/import', '名称,号码\n二病区,6103-6104')), [
      '2:number',
    ]);
  });
});
