/** Reports on a test store, through the API of two in-memory panels. Their clocks show 16:00 on 2027-01-15 in Shanghai. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { createInterface } from 'node:readline';
import { parse } from 'csv-parse/sync';
import { readReport, RollUp } from '#appliance/business/workforce/reports/index.js';
import type { Contact, Report, Schedule } from '#appliance/business/workforce/reports/schemas.js';
import { Store } from '#cluster/store/store.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { COUNT_NAMES } from '#appliance/business/workforce/reports/model/measures.js';
import { METRIC_NAMES, METRICS } from '#appliance/business/workforce/reports/model/metrics.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { planStep } from '#test/support/panel/supervision-site.js';
import {
  addMailServer,
  openReportPanel,
  planCall,
  REPORT_DIRECTORY,
  setDirectory,
  startStore,
  STORE_MS,
  type QueuedCall,
} from '#test/support/reports/report-site.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import type { TicketPanel, User } from '#test/support/tickets/ticket-site.js';
import { proveRows } from '#test/support/store/prove-rows.js';

const HOUR_MS = 3_600_000;

/** Accepts mail on loopback while `isUp`, and keeps each message's lines. */
async function startMailServer(t: TestContext) {
  const mail = { port: 0, isUp: true, messages: [] as string[] };
  const server = createServer((socket) => {
    let lines: string[] | undefined;
    socket.on('error', () => undefined).write(mail.isUp ? '220 ready\r\n' : '421 closed\r\n');
    createInterface(socket)
      .on('error', () => undefined)
      .on('line', (line) => {
        if (lines !== undefined && line !== '.') return void lines.push(line);
        if (lines !== undefined) mail.messages.push(lines.join('\n'));
        lines = line === 'DATA' ? [] : undefined;
        socket.write(line === 'DATA' ? '354 go on\r\n' : '250 OK\r\n');
      });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.defer(() => void server.close());
  return Object.assign(mail, { port: (server.address() as AddressInfo).port });
}

spec('reports', { deadlineMs: 120_000 }, (it, before) => {
  let store: StorePort;
  let a: TicketPanel;
  let b: TicketPanel;
  let manager: User;

  const contextIn = (timeZone: string, on = store) => ({
    store: new Store(on, a.clock),
    dataKey,
    clock: a.clock,
    timeZone,
    directory: () => a.live.directory,
  });
  async function rollUp(zone = 'Asia/Shanghai', on = store): Promise<void> {
    const worker = new RollUp(contextIn(zone, on));
    while (await worker.step());
  }
  async function write(...statements: readonly Statement[]): Promise<void> {
    await store.execute(statements, STORE_MS);
    await rollUp();
  }
  const addCalls = (...calls: readonly QueuedCall[]): Promise<void> => write(...calls.flatMap(planCall));
  const reportOf = (day: string, more = '', user = manager) =>
    user<Report>('GET', `reports?first=${day}&last=${day}${more}`);
  async function exportCsv(user: User, path: string, body: object): Promise<string[][]> {
    const { file } = await user<{ file: Buffer }>('POST', path, { format: 'csv', language: 'en', ...body });
    return parse(file, { bom: true, relax_column_count: true });
  }

  before(async (t) => {
    store = await startStore(t);
    a = await openReportPanel(t, store);
    b = await openReportPanel(t, store, { nodeId: 'b', store: a.store, clock: a.clock });
    manager = await a.user(['dutyManager']);
  });

  it('has no figure, rather than NaN, for an empty period, in every format', async () => {
    const { totals, trend } = await reportOf('2026-01-01');
    assert.equal(
      [trend.length, ...new Set(METRIC_NAMES.map((name) => METRICS[name].of(totals)))],
      [24, 0, undefined],
    );
    const days = { first: '2026-01-01', last: '2026-01-02', language: 'zh' };
    assert.not.match((await exportCsv(manager, 'reports/export', days)).join(), /NaN|undefined|Infinity/);
    for (const format of ['xlsx', 'pdf'])
      assert.is((await manager('POST', 'reports/export', { ...days, format })).httpStatus, 200);
  });

  it('names the field of an impossible period or a damaged cursor', async () => {
    const fieldOf = async (query: string) =>
      (await manager('GET', `reports${query}`)).error?.fields?.[0]?.path;
    assert.is(await fieldOf('?first=2026-02-30&last=2026-03-03'), 'first');
    assert.is(await fieldOf('?first=2026-01-01&last=2026-13-01'), 'last');
    assert.is(await fieldOf('?first=2026-01-02&last=2026-01-01'), 'last');
    assert.is(await fieldOf('?first=2026-01-01&last=2027-01-02'), 'last');
    assert.is(await fieldOf('/contacts?first=2026-01-01&last=2026-01-01&cursor=x'), 'cursor');
  });

  it("splits days at the hospital's midnight, and a call's trunk time with them", async () => {
    await addCalls(
      { id: 'late', at: '2026-02-01T23:59:50+08:00', waitSeconds: 20, agent: '1001', talkSeconds: 50 },
      { id: 'early', at: '2026-02-02T00:00:00+08:00', waitSeconds: 30 },
    );
    const [sunday, monday] = [await reportOf('2026-02-01'), await reportOf('2026-02-02')];
    assert.equal([sunday.totals.answeredInTime, sunday.totals.abandoned, sunday.heatMap[6]![23]], [1, 0, 1]);
    assert.equal([monday.totals.answered, monday.totals.abandoned, monday.heatMap[0]![0]], [0, 1, 1]);
    assert.equal(sunday.trunks, [
      { id: 'main', calls: 1, incoming: 1, busyMs: 10_000, peak: 1, channels: 200 },
    ]);
    assert.equal(monday.trunks, [
      { id: 'main', calls: 1, incoming: 1, busyMs: 90_000, peak: 2, channels: 200 },
    ]);
    assert.equal(
      sunday.trend.flatMap(({ id, figures }) => (figures.offered > 0 ? id : [])),
      ['23:00'],
    );
  });

  it('corrects a past day when a CDR, a step, a disposition or a wrap-up arrives late', async () => {
    const caller = '13800138000';
    const figures = async (day: string): Promise<number[]> => {
      const { totals } = await reportOf(day);
      return [totals.offered, totals.answered, totals.repeatCalls, totals.wrapUpMs, totals.busyMs];
    };
    await addCalls({ id: 'second', at: '2026-03-02T08:00:00+08:00', waitSeconds: 60, caller });
    assert.equal(await figures('2026-03-02'), [1, 0, 0, 0, 0]);
    await addCalls({ id: 'first', at: '2026-03-01T20:00:00+08:00', waitSeconds: 9, caller });
    assert.equal(
      [await figures('2026-03-01'), await figures('2026-03-02')],
      [
        [1, 0, 0, 0, 0],
        [1, 0, 1, 0, 0],
      ],
    );
    const wallMs = Date.parse('2026-03-02T08:00:05+08:00');
    await write(planStep('second', wallMs, 'answered', { agent: '1001' }));
    assert.equal(await figures('2026-03-02'), [1, 1, 1, 0, 0]);
    await write([
      "INSERT INTO agent_states VALUES (?1, 's', ?1 + 7000, '1001', 'wrapUp', NULL, 'second')",
      wallMs + HOUR_MS,
    ]);
    assert.equal(await figures('2026-03-02'), [1, 1, 1, 7000, 7000]);
    await write(["UPDATE calls SET disposition = '2' WHERE call_id = 'second'"]);
    await write([
      "INSERT INTO trigger_log VALUES ('t', 'second', ?, 'a', 'speech', '报告', 'ivr', 1, 'report', 'moved', NULL)",
      wallMs,
    ]);
    const { dispositions, enquiries } = await reportOf('2026-03-02');
    assert.equal([dispositions, enquiries], [[{ id: '2', contacts: 1 }], [{ id: 'report', contacts: 1 }]]);
    // The partner reports that the call, whose end had been estimated, is still going on.
    await write(["UPDATE calls SET ended_wall_ms = NULL WHERE call_id = 'second'"]);
    assert.equal(await figures('2026-03-02'), [0, 0, 0, 0, 7000]);
  });

  it("compares with as many earlier days, and with the departments' targets", async () => {
    const call = (id: string, day: string, department = 'reception'): QueuedCall => ({
      id,
      department,
      at: `2026-07-${day}T10:00:00+08:00`,
      waitSeconds: 9,
    });
    await addCalls(call('p1', '07'), call('p2', '08'), call('p3', '09', 'pharmacy'));
    await addCalls(call('p4', '10'), call('p5', '11'), call('p6', '11', 'emergency'));
    const compare = async (user: User) => {
      const { totals, previous, targets } = await user<Report>(
        'GET',
        'reports?first=2026-07-10&last=2026-07-11',
      );
      return [totals.incoming, previous.first, previous.totals.incoming, targets.serviceLevel];
    };
    assert.equal(await compare(manager), [3, '2026-07-08', 2, 85]);
    assert.equal(await compare(await a.user(['supervisor'], ['reception'])), [2, '2026-07-08', 1, 80]);
  });

  it('adds the outcomes to the recent days that lack them, and marks the older ones', async () => {
    const days = ['2027-01-02', '2026-08-01'];
    await addCalls(...days.map((day) => ({ id: day, at: `${day}T10:00:00+08:00`, waitSeconds: 9 })));
    await write([
      'UPDATE report_days SET incoming = 0, calls_left_queue = 0, rows_without_outcomes = 1 WHERE day IN (?, ?)',
      ...days,
    ]);
    const reports = await Promise.all(days.map((day) => reportOf(day)));
    assert.equal(
      reports.map(({ totals }) => [totals.offered, totals.callsLeftQueue, totals.rowsWithoutOutcomes].join()),
      ['1,1,0', '1,0,1'],
    );
  });

  it('recovers when a slow node overwrites newer roll-ups', async () => {
    const call = { at: '2026-04-01T10:00:00+08:00', waitSeconds: 9 };
    await store.execute(planCall({ ...call, id: 'slow-1' }), STORE_MS);
    const delayed: Parameters<StorePort['execute']>[] = [];
    const slow: StorePort = {
      query: (...args) => store.query(...args),
      execute: async (...args) => void delayed.push(args),
    };
    await new RollUp(contextIn('Asia/Shanghai', slow)).step();
    await addCalls({ ...call, id: 'slow-2' });
    for (const args of delayed) await store.execute(...args);
    assert.is((await reportOf('2026-04-01')).totals.offered, 1);
    await b.runTask('report-roll-up');
    assert.is((await reportOf('2026-04-01')).totals.offered, 2);
  });

  it('counts chats, ratings and ticket SLAs, and keeps a chat that has been deleted', async () => {
    const wallMs = Date.parse('2026-05-04T10:00:00+08:00');
    const ticket = (id: string, responded: number | null, escalation: number): Statement => [
      `INSERT INTO tickets (ticket_id, number, type, priority, department, channel, created_by, created_wall_ms,
        changed_wall_ms, response_due_wall_ms, responded_wall_ms, resolution_due_wall_ms, escalation, phone, subject,
        description) VALUES (?1, 1, 'enquiry', 'low', 'reception', 'manual', '', ?2, ?2, ?2 + 100, ?2 + ?3, ?2 + 200, ?4, '', '', '')`,
      id,
      wallMs,
      responded,
      escalation,
    ];
    await write(
      [
        `INSERT INTO conversations (id, channel, state, language, department, agent, created_wall_ms, changed_wall_ms,
          seen_wall_ms, queued_wall_ms, answered_wall_ms, ended_wall_ms)
          VALUES ('chat', 'chat', 'ended', 'zh', 'reception', '1002', ?1, ?1, ?1, ?1 + 1000, ?1 + 9000, ?1 + 69000)`,
        wallMs,
      ],
      [
        `INSERT INTO survey_responses (contact_id, channel, department, agent, questionnaire_id, offered_wall_ms, score)
          VALUES ('chat', 'chat', 'reception', '1002', 'q', ?1, NULL), ('x', 'call', 'reception', '1002', 'q', ?1, 3)`,
        wallMs,
      ],
      ticket('in-time', 100, 0),
      ticket('late', 101, 1),
      ticket('open', null, 0),
      ticket('overdue', null, 2),
    );
    await write(
      ["DELETE FROM conversations WHERE id = 'chat'"],
      ["UPDATE survey_responses SET score = 4 WHERE contact_id = 'chat'"],
    );
    const { totals } = await reportOf('2026-05-04');
    assert.equal(
      [totals.responsesDue, totals.responsesInTime, totals.resolutionsDue, totals.resolutionsInTime],
      [3, 1, 1, 0],
    );
    assert.equal([totals.ratings, totals.satisfied, totals.ratingSum], [2, 1, 7]);
    const { totals: chats } = await reportOf('2026-05-04', '&channel=chat&agent=1002');
    assert.equal([chats.answered, chats.answeredWaitMs, chats.talkMs, chats.ratings], [1, 8000, 60_000, 1]);

    // A member of the rated department gets neither the figures of a day nor the rating of a contact.
    const readRatings = async (user: User) => {
      const report = JSON.stringify(await reportOf('2026-05-04', '', user));
      const { contacts } = await user<{ contacts: { score: number | null }[] }>(
        'GET',
        'reports/contacts?first=2026-05-04&last=2026-05-04',
      );
      return [
        /"(ratings|satisfied|ratingSum)":[1-9]/.test(report),
        contacts.some(({ score }) => score !== null),
      ];
    };
    assert.equal(await readRatings(manager), [true, true]);
    for (const role of ['supervisor', 'dutyManager'])
      assert.equal(await readRatings(await a.user([role], ['reception'])), [false, false], role);
  });

  it("limits reports and exports to the account's departments, masks numbers and escapes formulas", async () => {
    const at = '2026-06-01T09:00:00+08:00';
    await addCalls(
      { id: 'own', at, waitSeconds: 3, agent: '1008', department: 'pharmacy', caller: '13900001234' },
      { id: 'formula', at, waitSeconds: 8, department: 'pharmacy', caller: '=cmd|x' },
      { id: 'other', at, waitSeconds: 3, agent: '1011', department: 'complaints', caller: '13700005678' },
    );
    await store.execute(
      [["INSERT INTO agent_states VALUES (?1, 's', ?1 + 9, '1011', 'ready', NULL, NULL)", Date.parse(at)]],
      STORE_MS,
    );
    await rollUp();
    await setDirectory(a, {
      ...REPORT_DIRECTORY,
      agents: REPORT_DIRECTORY.agents.map((one) => ({ ...one, name: `@${one.name}` })),
    });
    const supervisor = await a.user(['supervisor'], ['pharmacy']);
    const report = await reportOf('2026-06-01', '', supervisor);
    assert.equal(
      [report.totals.offered, report.departments.map(({ id }) => id), report.agents.map(({ id }) => id)],
      [2, ['pharmacy'], ['1008']],
    );
    assert.is((await reportOf('2026-06-01', '&agent=1011', supervisor)).agents.length, 0);
    assert.is(
      (await reportOf('2026-06-01', '&department=complaints', supervisor)).error?.fields?.[0]?.path,
      'department',
    );
    assert.is((await reportOf('2026-06-01', '', await a.user(['supervisor'], []))).totals.offered, 0);
    const day = { first: '2026-06-01', last: '2026-06-01' };
    const exported = async (user: User): Promise<string[]> =>
      (await exportCsv(user, 'reports/contacts/export', day))
        .slice(1)
        .map((row) => [row[0], row[4], row[6]].join());
    assert.equal(await exported(supervisor), [
      "2026-06-01 09:00:00,139****1234,'@黄磊 (1008)",
      "2026-06-01 09:00:00,'=cmd|x,",
    ]);
    assert.match((await exported(manager)).join(), /13900001234.*13700005678/);
    assert.not.match((await exportCsv(supervisor, 'reports/export', day)).join(), /Complaints|1011/);
    const audited = a.store.entries.filter(({ action }) => action === 'reportExported').slice(-3);
    assert.equal(
      audited.map(({ detail }) => detail['fullNumbers']),
      [undefined, 'true', undefined],
    );
    await setDirectory(a);
  });

  it('follows a change of time zone, also to one with daylight saving time or a 45-minute offset', async (t) => {
    const own = await startStore(t);
    const times = [
      '2026-10-24T18:20:00Z',
      '2026-10-25T00:30:00Z',
      '2026-10-25T01:30:00Z',
      '2026-10-25T22:30:00Z',
    ];
    await own.execute(
      times.flatMap((at) => planCall({ id: at, at, waitSeconds: 9 })),
      STORE_MS,
    );
    const hoursIn = async (zone: string): Promise<string[]> => {
      await rollUp(zone, own);
      const { heatMap } = await readReport(
        contextIn(zone, own),
        { first: '2026-10-24', last: '2026-10-26' },
        { kind: 'all' },
      );
      return heatMap.flatMap((row, weekday) =>
        row.flatMap((count, hour) => (count > 0 ? [weekday, hour, count].join() : [])),
      );
    };
    assert.equal(await hoursIn('Europe/Berlin'), ['5,20,1', '6,2,2', '6,23,1']);
    assert.equal(await hoursIn('Asia/Kathmandu'), ['0,4,1', '6,0,1', '6,6,1', '6,7,1']);
  });

  it('labels the demo history, and lists exactly the contacts that each figure counts', async (t) => {
    const demo = await openReportPanel(t, await startStore(t));
    await seedPanel(demo, 'surveys', 'history');
    const user = await demo.user(['dutyManager']);
    const whole = await user<Report>('GET', 'reports?first=2026-10-01&last=2027-01-15');
    assert.is(whole.trend.filter(({ figures }) => figures.demoRows > 0).length, 90);
    assert.equal(
      METRIC_NAMES.filter((name) => METRICS[name].of(whole.totals) === undefined),
      [],
    );
    const days = 'first=2027-01-04&last=2027-01-11';
    const listed = async (conditions: string): Promise<number> => {
      const keys = new Set<string>();
      for (let cursor: string | null = ''; cursor !== null;) {
        const page: { contacts: Contact[]; cursor: string | null } = await user(
          'GET',
          `reports/contacts?${days}&${conditions}${cursor === '' ? '' : `&cursor=${cursor}`}`,
        );
        for (const { contactId, kind, part } of page.contacts) keys.add([contactId, kind, part].join());
        ({ cursor } = page);
      }
      return keys.size;
    };
    const { totals, waits, enquiries, heatMap } = await user<Report>(
      'GET',
      `reports?${days}&department=pharmacy`,
    );
    for (const count of COUNT_NAMES.filter((name) => name !== 'ivrCalls' && name !== 'selfServed'))
      assert.is(await listed(`department=pharmacy&count=${count}`), totals[count], count);
    assert.is(await listed('department=pharmacy&wait=1'), waits[1]!.contacts);
    assert.is(await listed(`department=pharmacy&enquiry=${enquiries[0]!.id}`), enquiries[0]!.contacts);
    assert.is(await listed('department=pharmacy&count=offered&weekday=0&hour=9'), heatMap[0]![9]);
    assert.equal(
      [heatMap.flat(), waits.map(({ contacts }) => contacts)].map((all) =>
        all.reduce((sum, one) => sum + one),
      ),
      [totals.offered, totals.offered],
    );
    const rows = await exportCsv(user, 'reports/contacts/export', {
      first: '2027-01-04',
      last: '2027-01-05',
      count: 'offered',
    });
    const offered = whole.trend
      .filter(({ id }) => /01-0[45]$/.test(id))
      .reduce((sum, { figures }) => sum + figures.offered, 0);
    assert.equal([rows.length - 1, rows.at(-1)!.at(-1)], [offered, 'Demo data']);
  });

  it("mails a due report once from two nodes, retries after a failure, and stops with its owner's access", async (t) => {
    const mail = await startMailServer(t);
    const mailServerId = await addMailServer(a, mail.port);
    await addCalls(
      { id: 'mailed', at: '2027-01-14T09:00:00+08:00', waitSeconds: 9, department: 'pharmacy' },
      { id: 'not-mailed', at: '2027-01-14T09:00:00+08:00', waitSeconds: 9 },
    );
    const [owner, stranger] = [
      await a.user(['supervisor'], ['pharmacy']),
      await a.user(['supervisor'], ['pharmacy']),
    ];
    await b.identity.options.cache.refresh();
    const settings = {
      name: 'Daily',
      frequency: 'daily',
      hour: 17,
      format: 'csv',
      language: 'en',
      mailServerId,
      to: ['head@hospital.example'],
    };
    const save = async (user: User, change: object) => {
      const { httpStatus, error } = await user('POST', 'report-schedules/s1', { ...settings, ...change });
      return error?.fields?.[0]?.path ?? httpStatus;
    };
    assert.equal(
      [
        await save(owner, { mailServerId: 'x' }),
        await save(owner, { department: 'reception' }),
        await save(owner, {}),
        await save(stranger, {}),
      ],
      ['mailServerId', 'department', 200, 404],
    );
    const after = async (minutes: number): Promise<unknown[]> => {
      await a.clock.advance(minutes * 60_000);
      await Promise.all([a, b].map((panel) => panel.runTask('report-mail')));
      const { schedules } = await (
        await a.user(['dutyManager'])
      )<{ schedules: Schedule[] }>('GET', 'report-schedules');
      return [mail.messages.length, schedules[0]!.problem?.kind];
    };
    assert.equal(await after(59), [0, undefined]);
    mail.isUp = false;
    assert.equal(await after(1), [0, 'rejected']);
    mail.isUp = true;
    assert.equal(
      [await after(9), await after(1), await after(60)],
      [
        [0, 'rejected'],
        [1, undefined],
        [1, undefined],
      ],
    );
    assert.match(
      mail.messages[0]!,
      /To: head@hospital.example[^]*Incoming calls: 1 \| Previous period 0\n[^]*Gave up waiting: 1\n[^]*report-2027-01-14-2027-01-14.csv/,
    );
    await store.execute([['UPDATE report_schedules SET due_wall_ms = 0']], STORE_MS);
    assert.equal(
      [await after(1), await after(30)],
      [
        [1, undefined],
        [1, undefined],
      ],
    );
    await store.execute([["UPDATE report_schedules SET account_id = 'gone'"]], STORE_MS);
    await proveRows(store, dataKey, 'report_schedules');
    assert.equal(await after(24 * 60), [1, 'owner']);
  });
});
