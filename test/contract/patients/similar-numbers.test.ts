/** Numbers are looked up by a hash of their last digits. No feature may take one number for another that ends alike. */
import { planOpenConversation } from '#appliance/business/channels/conversations/conversation-rows.js';
import { SurveyResponses } from '#appliance/business/channels/programmes/after-contact/survey-responses.js';
import { detect } from '#appliance/business/governance/risk/detect.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { TaskList } from '#appliance/business/patients/tasks/schemas.js';
import { RollUp } from '#appliance/business/workforce/reports/index.js';
import { FakeClock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { openLog } from '#cluster/base/log.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { FieldUpkeep } from '#cluster/store/field-upkeep.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import type { RiskRule } from '#cluster/schema/risk.js';
import { STANDARD_SURVEY } from '#appliance/business/channels/programmes/model/inherited-surveys.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { withSettings } from '#test/support/business/data-context.js';
import { connector } from '#test/support/loopback-connector.js';
import { planCall } from '#test/support/panel/contact-records.js';
import { callOf, prepareScreenPop, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTicketPanel, type TicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const DEADLINE_MS = 20_000;
const MOBILE = '+8613182345678';
/** Landlines in Jinan, Hengshui and Louisiana. */
const SIMILAR = ['053182345678', '03182345678', '+13182345678'];
const NOW = Date.now();
const START = NOW - HOUR_MS;
const clock = new FakeClock({ wallMs: NOW });
const log = openLog({ name: 'test', level: 'silent' });

/** Answered calls, one second apart, with the IDs c0, c1 and so on. */
const callsFrom = (...numbers: readonly string[]): Statement[] =>
  numbers.flatMap((number, at) => planCall(`c${String(at)}`, number, 'reception', START + at * 1000));
const smsFrom = (id: string, phone: string): Statement[] => [
  planOpenConversation(dataKey, {
    id,
    channel: 'sms',
    state: 'queued',
    language: 'zh',
    createdWallMs: START,
    phone,
  }),
  ["UPDATE conversations SET department = 'reception'"],
];

spec('numbers with the same last digits', { deadlineMs: 60_000 }, (it, before) => {
  let port: StorePort;
  let store: Store;
  let panel: TicketPanel;
  let agent: User, manager: User;
  const scans: string[] = [];

  const startWith = (...statements: readonly Statement[]): Promise<void> =>
    store.write([
      ['DELETE FROM calls'],
      ['DELETE FROM call_steps'],
      ['DELETE FROM conversations'],
      ['DELETE FROM tickets'],
      ...statements,
    ]);
  const column = async (sql: string) => (await store.read([sql])).flatMap((row) => Object.values(row));
  const search = <T>(what: string, number: string, limit = 9) =>
    manager<T>('POST', `${what}/search`, { from: START, to: NOW, number, limit });
  const earlierCalls = async (): Promise<string[]> =>
    (await agent<{ earlier: { callId: string }[] }>('GET', 'calls/live/contacts')).earlier.map(
      (one) => one.callId,
    );

  before(async (t) => {
    port = await openTestStore(t);
    await resetStore(port);
    store = new Store(port, clock, DEADLINE_MS);
    const query = port.query.bind(port);
    port.query = (statement, level, deadlineMs) => {
      if (deadlineMs > 5000) scans.push(statement[0]);
      return query(statement, level, deadlineMs);
    };
    panel = await openTicketPanel(t, port, {
      clock,
      cdrs: new RqliteCdrs({ store: port, dataKey, deadlineMs: 5000 }),
    });
    agent = await panel.user(['agent'], ['reception']);
    manager = await panel.user(['dutyManager']);
    const caller = { kind: 'trunk', trunkId: 't', number: MOBILE };
    await (await prepareScreenPop(panel)).show([callOf('live', { ...talkingAt('8001'), caller })]);
    const { departments, numberPlan } = exampleRouting;
    panel.answers.set('directory', { ...panel.live.directory, departments, numberPlan });
    await panel.live.refreshDirectory();
  });

  it("neither appear in a caller's history nor displace it", async () => {
    await startWith(
      ...callsFrom('13182345678', ...SIMILAR, ...SIMILAR),
      ...smsFrom('abroad', '+13182345678'),
    );
    assert.equal(await earlierCalls(), ['c0']);
    assert.equal((await manager<{ contacts: [] }>('GET', 'contacts/c0/related')).contacts, []);
  });

  it('are told apart in a search by the whole number, which still fills its page', async () => {
    await startWith(...callsFrom('82345678', ...SIMILAR, MOBILE), ...smsFrom('sms', MOBILE));
    const find = async (number: string, limit?: number): Promise<string> =>
      (await search<{ contacts: { contactId: string }[] }>('contacts', number, limit)).contacts
        .map(({ contactId }) => contactId)
        .join();
    assert.equal(await Promise.all([...SIMILAR, MOBILE].map((one) => find(one))), [
      'c1',
      'c2',
      'c3',
      'c4,sms',
    ]);
    assert.is(await find('010 8234 5678', 1), 'c0');
    assert.is(await find('82345678'), 'c4,c3,c2,c1,c0');
  });

  it('are told apart in a search for recordings', async () => {
    await startWith(...callsFrom('82345678', ...SIMILAR), [
      `INSERT INTO recording_parts
        SELECT call_id, call_id, 'a', 'outpatient', opened_wall_ms, ended_wall_ms, 1, 1, '' FROM calls`,
    ]);
    const found = JSON.stringify(await search('recordings', '01082345678', 1));
    assert.equal(found.match(/(?<="callId":")\w+/g), ['c0'], found);
  });

  it('are searched with the deadline of a scan, which keeps a query out of the batch of other reads', async () => {
    scans.length = 0;
    await search('contacts', '5678');
    await search('recordings', '5678');
    for (const table of ['calls', 'conversations', 'recording_parts'])
      assert.ok(
        scans.some((sql) => sql.includes(`FROM ${table}`)),
        table,
      );
  });

  it('have their own tickets', async () => {
    for (const [at, phone] of [MOBILE, ...SIMILAR].entries()) {
      const ticket = { type: 'enquiry', priority: 'high', department: 'reception', subject: phone, phone };
      const { error } = await manager('POST', 'tickets', {
        ...ticket,
        requestKey: `ticket-key-${String(at)}`,
      });
      assert.equal(error, undefined);
    }
    type Found = { tickets: { subject: string }[]; total: number };
    const subjectsOf = ({ tickets }: Found): string => tickets.map(({ subject }) => subject).join();
    assert.is(subjectsOf(await agent<Found>('GET', 'calls/live/tickets')), MOBILE);
    for (const number of [MOBILE, ...SIMILAR]) {
      const found = await manager<Found>('POST', 'tickets/search', { search: number });
      assert.equal([subjectsOf(found), found.total], [number, 1]);
    }
  });

  it("neither join nor clear each other's missed calls", async () => {
    await startWith(...callsFrom(MOBILE, '13182345678', ...SIMILAR), [
      "UPDATE calls SET answered_wall_ms = NULL, end_reason = 'abandoned' WHERE call_id <> 'c4'",
    ]);
    const list = async (): Promise<string[]> =>
      (await agent<TaskList>('GET', 'tasks')).tasks.flatMap(({ parts }) =>
        parts.map(({ id, facts }) => `${id} ${facts[1]?.values?.['count'] ?? '1'}`),
      );
    assert.equal(await list(), ['c1 2', 'c2 1', 'c3 1']);
    await agent('POST', 'tasks/missedCall.c3/result', { result: 'handled' });
    assert.equal(await list(), ['c1 2', 'c2 1']);
  });

  it('are listed as missed emergencies before the others only for their own calls', async () => {
    await startWith(...callsFrom(MOBILE, ...SIMILAR), [
      "UPDATE calls SET answered_wall_ms = NULL, end_reason = 'abandoned', is_emergency = (call_id = 'c0')",
    ]);
    const [first, ...others] = (await agent<TaskList>('GET', 'tasks')).tasks;
    assert.equal([first?.id, first?.isUrgent], ['missedCall.c0', true]);
    assert.equal(
      others.map(({ isUrgent }) => isUrgent),
      SIMILAR.map(() => false),
    );
  });

  it('are counted separately by a risk rule', async () => {
    await startWith(...callsFrom(MOBILE, ...SIMILAR, '13182345678'));
    const rule = { detector: 'callFlood', threshold: 2, windowMinutes: 10, durationMinutes: 60 } as RiskRule;
    const period = { fromWallMs: START, nowWallMs: NOW, quietUntil: new Map<string, number>() };
    const { hits } = await detect({ store, dataKey, numberPlan: exampleRouting.numberPlan }, rule, period);
    assert.equal(
      hits.map(({ number, count }) => [number, count]),
      [[MOBILE, 2]],
    );
  });

  it('are not repeat callers in the reports', async () => {
    await startWith(...callsFrom(MOBILE, ...SIMILAR, '13182345678'));
    await new RollUp({
      store,
      dataKey,
      clock,
      timeZone: 'UTC',
      directory: () => panel.live.directory,
    }).step();
    assert.equal(await column('SELECT DISTINCT contact_id FROM report_segments WHERE is_repeat'), ['c4']);
  });

  it('are each offered a survey', async () => {
    const plan = { ...STANDARD_SURVEY, rules: [{ channel: 'call', percent: 100 } as const] };
    const survey = { id: 'survey.q', versionId: 'v', plan, isRunning: true, isInherited: false };
    const context = {
      store,
      dataKey,
      clock,
      log,
      connector,
      timeZone: 'UTC',
      nodeId: 'a',
      isServing: () => true,
    };
    const responses = new SurveyResponses(withSettings(context), async () => [survey]);
    const contact = {
      contactId: 'new',
      channel: 'call',
      department: 'reception',
      agent: null,
      patientRef: null,
    } as const;
    await store.write(responses.planOffer({ ...contact, contactId: 'old', phone: MOBILE }, survey, START));
    const offers = ['13182345678', ...SIMILAR].map((phone) => responses.findSurvey({ ...contact, phone }));
    assert.equal(
      (await Promise.all(offers)).map((one) => one?.id),
      [undefined, survey.id, survey.id, survey.id],
    );
  });

  it('have their own SMS conversations', async (t) => {
    const received = ['+13182345678', MOBILE].map((number, at): Statement => [
      "INSERT INTO sms_messages (id, number_hash, state, created_wall_ms, sealed) VALUES (?, '', 'received', ?, ?)",
      `m${String(at)}`,
      NOW,
      dataKey.encrypt('sms_messages.sealed', JSON.stringify({ number, text: '需要空腹吗' })),
    ]);
    await startWith(
      ...smsFrom('open', MOBILE),
      ['UPDATE conversations SET seen_wall_ms = ?1, changed_wall_ms = ?1', NOW],
      ...received,
    );
    await new BusinessNode(t, port, createAdapter).tick();
    const sql = "SELECT conversation_id FROM conversation_messages WHERE sender = 'patient' ORDER BY id";
    assert.equal(await column(sql), ['sms-m0', 'open']);
  });

  it('are found in CDRs that were written without the data key', async () => {
    const upkeep = new FieldUpkeep({ store: port, dataKey, isOurs: () => true, clock, log });
    await startWith(...callsFrom(MOBILE), [
      "UPDATE calls SET party_hash = NULL, number_hashes = NULL, direction = 'outbound', caller = '8001', dialled = ?",
      MOBILE,
    ]);
    await upkeep.run();
    assert.equal(await earlierCalls(), ['c0']);
  });
});
