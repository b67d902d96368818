/** The contact history and the parts of a contact, through the API on a test store. */
import type { ContactSummary } from '#appliance/business/channels/contacts/schemas.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { CALL_READERS } from '#web-admin/features/telephony/calls/model/roles.js';
import { resetStore } from '#test/support/business/business-node.js';
import { LOSSY_REPORT, planCall, planContacts } from '#test/support/panel/contact-records.js';
import { callOf, prepareScreenPop, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTicketPanel, type TicketPanel, type User } from '#test/support/tickets/ticket-site.js';

interface Found {
  readonly contacts: readonly ContactSummary[];
}

const DEADLINE_MS = 20_000;
const idsOf = ({ contacts }: Found): string => contacts.map(({ contactId }) => contactId).join(' ');

spec('contacts', { deadlineMs: 60_000 }, (it, before) => {
  let panel: TicketPanel;
  let store: StorePort;
  let agent: User, supervisor: User, outsider: User, manager: User;
  const queries: Statement[] = [];
  const search = (user: User, filter: object = {}) => {
    const to = Math.floor(panel.clock.wallMs());
    return user<Found>('POST', 'contacts/search', { from: to - DAY_MS, to, limit: 50, ...filter });
  };
  const audited = (action: string): string[] =>
    panel.store.entries.filter((one) => one.action === action).map(({ subject }) => subject);

  before(async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
    const query = store.query.bind(store);
    store.query = (statement, ...rest) => {
      queries.push(statement);
      return query(statement, ...rest);
    };
    panel = await openTicketPanel(t, store, {
      cdrs: new RqliteCdrs({ store, dataKey, deadlineMs: DEADLINE_MS }),
    });
    await store.execute(planContacts(panel.clock.wallMs()), DEADLINE_MS);
    agent = await panel.user(['agent'], ['reception']);
    supervisor = await panel.user(['supervisor'], ['reception']);
    outsider = await panel.user(['supervisor'], ['pharmacy']);
    manager = await panel.user(['dutyManager']);
  });

  it('are listed under the access rule of each channel, with masked numbers', async () => {
    assert.is(idsOf(await search(manager)), 'chat call sms office stranger');
    assert.is(idsOf(await search(supervisor)), 'chat call office');
    assert.is(idsOf(await search(agent)), 'call office');
    assert.is(idsOf(await search(await panel.user(['operations']))), 'call office stranger');
    const answers = [
      await search(supervisor),
      await supervisor('GET', 'contacts/chat'),
      await supervisor('GET', 'contacts/old/related'),
    ];
    for (const answer of answers) {
      assert.match(JSON.stringify(answer), '138****0901');
      assert.not.match(JSON.stringify(answer), '13800130901');
    }
    for (const path of ['call', 'chat', 'bot', 'call/related', 'call/notes', 'call/bookings'])
      assert.is((await outsider('GET', `contacts/${path}`)).httpStatus, 404, path);
    assert.is((await agent('GET', 'contacts/chat')).httpStatus, 404);
  });

  it('are filtered by outcome and by poor quality, and a call has its report', async () => {
    assert.is(idsOf(await search(manager, { outcome: 'completed' })), 'call office stranger');
    assert.is(idsOf(await search(manager, { outcome: 'abandoned' })), '');
    assert.is(idsOf(await search(agent, { outcome: 'fault' })), 'call');
    assert.is(idsOf(await search(manager, { poorQuality: true })), 'call');
    assert.is(idsOf(await search(manager, { poorQuality: false })), 'chat sms office stranger');
    assert.is(idsOf(await search(outsider, { poorQuality: true })), '');
    assert.is((await search(manager, { outcome: 'bad' })).error?.fields?.[0]?.path, 'outcome');
    assert.equal((await agent<{ report: unknown }>('GET', 'calls/call')).report, LOSSY_REPORT);
  });

  it('include the recordings, also without a CDR, for those who may request them', async (t) => {
    const wallMs = Math.floor(panel.clock.wallMs()) - 11.5 * MINUTE_MS;
    const sql = `INSERT INTO recording_parts (part_id, call_id, node, retention_class, started_wall_ms, ended_wall_ms,
      duration_ms, bytes, manifest_sha256) VALUES (?1, ?1, 'a', 'outpatient', ?2, ?2 + 9000, 9000, 1, '')`;
    await store.execute(
      [
        [sql, 'orphan', wallMs],
        [sql, 'office', wallMs],
      ],
      DEADLINE_MS,
    );
    t.defer(() => store.execute([['DELETE FROM recording_parts']], DEADLINE_MS));
    assert.ok(
      REQUESTER_ROLES.every((role) => CALL_READERS.includes(role)),
      'they can all open Contacts',
    );
    assert.is(idsOf(await search(manager)), 'chat call sms orphan office stranger');
    assert.is(idsOf(await search(manager, { limit: 4 })), 'chat call sms orphan');
    assert.is(idsOf(await search(manager, { beforeMs: wallMs, beforeId: 'orphan' })), 'office stranger');
    assert.is(
      idsOf(await search(await panel.user(['complianceOfficer']), { recorded: true })),
      'orphan office',
    );
    assert.is(idsOf(await search(manager, { recorded: true })), 'orphan office');
    assert.is(idsOf(await search(manager, { department: 'pharmacy' })), 'sms stranger');
    assert.is(idsOf(await search(supervisor, { recorded: true })), 'office');
    const operator = await panel.user(['operations']);
    assert.is(idsOf(await search(operator)), 'call office stranger');
    for (const id of ['orphan', 'office'])
      assert.is((await manager<ContactSummary>('GET', `contacts/${id}`)).isRecorded, true);
    for (const user of [agent, supervisor, operator])
      assert.is((await user('GET', 'contacts/orphan')).httpStatus, 404);
  });

  it('are filtered and paged across the channels', async () => {
    assert.is(idsOf(await search(manager, { number: '138 0013 0901' })), 'chat call sms');
    assert.is(idsOf(await search(manager, { channel: 'sms' })), 'sms');
    assert.is(idsOf(await search(manager, { department: 'pharmacy', agent: '1001' })), 'stranger');
    assert.is(idsOf(await search(manager, { agent: '1002' })), '');
    assert.is(idsOf(await search(manager, { emergency: true })), '');
    assert.is(idsOf(await search(manager, { emergency: false })), 'chat call sms office stranger');
    const { contacts } = await search(manager);
    for (const [at, { openedWallMs: beforeMs, contactId: beforeId }] of contacts.entries())
      assert.equal(
        (await search(manager, { beforeMs, beforeId, limit: 2 })).contacts,
        contacts.slice(at + 1, at + 3),
      );
    assert.is((await search(manager, { from: 0 })).error?.fields?.[0]?.path, 'to');
    assert.is((await search(supervisor, { number: '30901' })).error?.fields?.[0]?.path, 'number');
  });

  it('of the same person are found at any age, by patient only for supervisors, without a scan', async () => {
    queries.length = 0;
    assert.is(idsOf(await manager<Found>('GET', 'contacts/call/related')), 'chat sms office old');
    assert.is(idsOf(await supervisor<Found>('GET', 'contacts/call/related')), 'chat office old');
    assert.is(idsOf(await agent<Found>('GET', 'contacts/call/related')), 'old');
    assert.ok(audited('relatedContactsViewed').includes('call'));
    const explain = async (): Promise<string> => {
      const plans = queries
        .splice(0)
        .map(([sql, ...values]) =>
          store.query([`EXPLAIN QUERY PLAN ${sql}`, ...values], 'none', DEADLINE_MS),
        );
      queries.length = 0;
      return JSON.stringify(await Promise.all(plans));
    };
    const related = await explain();
    assert.match(related, 'conversations_phone');
    assert.not.match(related, /SCAN (call|conversation)|calls_opened|conversations_created/);
    await search(supervisor);
    assert.not.match(await explain(), /SCAN (call|conversation)/);
  });

  const addCalls = (numbers: Readonly<Record<string, string>>): Promise<void> => {
    const wallMs = Math.floor(panel.clock.wallMs()) - 2 * DAY_MS;
    const calls = Object.entries(numbers).flatMap(([id, number]) =>
      planCall(id, number, 'reception', wallMs),
    );
    return store.execute(calls, DEADLINE_MS);
  };

  it('are related whether or not the carrier sent the area code', async () => {
    await addCalls({ local: '65120001', national: '01065120001' });
    assert.is(idsOf(await agent<Found>('GET', 'contacts/local/related')), 'national');
    assert.is(idsOf(await agent<Found>('GET', 'contacts/national/related')), 'local');
  });

  it('show a rating only to a duty manager outside its department', async () => {
    const read = (user: User) => user<{ response: { score: number } | null }>('GET', 'contacts/call/survey');
    assert.is((await read(await panel.user(['dutyManager']))).response?.score, 4);
    assert.is((await read(await panel.user(['dutyManager'], ['reception']))).response, null);
    for (const user of [supervisor, outsider, agent]) assert.is((await read(user)).httpStatus, 403);
    assert.equal(audited('surveyResponsesRead'), ['call']);
  });

  it('show notes only while the agent serves the patient, and tickets only in their department', async () => {
    const site = await prepareScreenPop(panel);
    const notesOf = async (user: User) => {
      const { notes, withheld } = await user<{ notes: { text: string }[]; withheld: number }>(
        'GET',
        'contacts/call/notes',
      );
      return [notes.map(({ text }) => text), withheld];
    };
    assert.equal(await notesOf(agent), [[], 1]);
    site.his.verifiedRef = 'mother';
    await site.show([callOf('now', talkingAt('8001'))]);
    assert.equal(await notesOf(agent), [['周五复诊'], 0]);
    assert.equal(await notesOf(manager), [[], 1]);
    assert.equal(audited('callNotesViewed'), ['call']);

    await agent('POST', 'tickets', {
      requestKey: 'ticket-key',
      callId: 'call',
      type: 'unreachable',
      priority: 'high',
      department: 'reception',
    });
    const count = async (user: User, id: string) =>
      (await user<{ tickets: [] }>('GET', `contacts/${id}/tickets`)).tickets.length;
    assert.equal(
      [await count(supervisor, 'call'), await count(supervisor, 'old'), await count(outsider, 'call')],
      [1, 0, 0],
    );
  });

  it('of a mobile are not shown for a landline with the same last ten digits', async () => {
    await addCalls({ landline: '053800130901', mobile: '13800130901' });
    const site = await prepareScreenPop(panel);
    const caller = { kind: 'trunk', trunkId: 't', number: '+8653800130901' };
    await site.show([callOf('next', { ...talkingAt('8001'), caller })]);
    const { earlier } = await agent<{ earlier: { callId: string }[] }>('GET', 'calls/next/contacts');
    const related = idsOf(await manager<Found>('GET', 'contacts/landline/related'));
    assert.equal([earlier.map(({ callId }) => callId), related], [['landline'], '']);
  });
});
