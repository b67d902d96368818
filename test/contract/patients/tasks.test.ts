/** The task list, through two panels on one store. The call lists are in the tests of their features. */
import type { TaskList, TaskView } from '#appliance/business/patients/tasks/schemas.js';
import type { TicketView } from '#appliance/business/patients/tickets/schemas.js';
import { planDay, planSegments } from '#appliance/business/workforce/reports/plan-roll-up.js';
import { readSegments } from '#appliance/business/workforce/reports/read-segments.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { clusterErrors } from '#cluster/errors.js';
import { AGAIN } from '#cluster/jobs/job.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { resetStore } from '#test/support/business/business-node.js';
import { callOf, prepareScreenPop } from '#test/support/panel/screen-pop-site.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { callbackOf, planMessage, planMissedCall, planTicket } from '#test/support/tickets/plan-calls.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const NOW = Date.parse('2027-01-04T10:00:00+08:00');
const WANG = { callId: 'wang', number: '+8613800138000', wallMs: NOW - 60 * MINUTE_MS };
const LI = { callId: 'li', number: '+8613900139000', wallMs: NOW - 50 * MINUTE_MS };
const WANG_KEYS = ['voicemail.wang', 'ticket.voicemail-wang', 'callback.entry-wang'];

const list = async (user: User, query = ''): Promise<string[]> =>
  (await user<TaskList>('GET', `tasks${query}`)).tasks.map(
    ({ parts, state }) => `${parts.map(({ key }) => key).join()} ${state}`,
  );
const take = async (user: User, body: object = {}): Promise<string | undefined> => {
  const { task, error } = await user<{ task: TaskView | null }>('POST', 'tasks/take', body);
  return error?.code ?? task?.id;
};
const finish = async (user: User, id: string, result: string, seen?: readonly string[]) =>
  (await user('POST', `tasks/${id}/result`, { result, seen })).error?.code ?? 'ok';

/** After `lose`, only the replica answers. A write fails when the time for its retries is over. */
function withQuorum(store: StorePort) {
  let lostOn: FakeClock | undefined;
  let waited: Promise<unknown> = Promise.resolve();
  const noLeader = (): Promise<never> =>
    Promise.reject(clusterErrors.STORE_NO_LEADER({ host: 'a', port: 0 }));
  const port: StorePort = {
    query: (statement, level, deadlineMs) =>
      lostOn && level !== 'none' ? noLeader() : store.query(statement, level, deadlineMs),
    execute(statements, deadlineMs) {
      if (lostOn === undefined) return store.execute(statements, deadlineMs);
      waited = waited.then(() => lostOn?.advance(4000));
      return waited.then(noLeader);
    },
  };
  return { port, lose: (clock: FakeClock) => (lostOn = clock), regain: () => (lostOn = undefined) };
}

spec('the task list', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  const execute = (...statements: readonly Statement[]) => store.execute(statements, 10_000);
  const read = async (sql: string): Promise<string[]> =>
    (await store.query([sql], 'weak', 10_000)).map((row) => Object.values(row).join(' '));

  async function openNode(t: TestContext, port = store) {
    const panel = await openTicketPanel(t, port, { clock: new FakeClock({ wallMs: NOW }) });
    const directory = panel.answers.get('directory') as object;
    const { show } = await prepareScreenPop(panel);
    const { agents } = panel.answers.get('directory') as { agents: object };
    const answers = {
      directory: { ...directory, agents },
      holdCallback: { isHeld: true },
      endCallback: { isEnded: true },
      controlPhone: { outcome: 'done' },
    };
    for (const [method, answer] of Object.entries(answers)) panel.answers.set(method, answer);
    const report = (queue: readonly object[], calls: readonly object[] = []): Promise<void> => {
      panel.answers.set('queue', queue);
      return show(calls);
    };
    await report([]);
    const sent = (name: string) =>
      panel.commands.filter(({ method }) => method === name).map(({ params }) => params);
    const job = panel.tasks.find(({ name }) => name === 'missed-calls')!;
    const checkMissedCalls = async (): Promise<void> => {
      while ((await job.run()) === AGAIN);
    };
    return {
      panel,
      report,
      sent,
      checkMissedCalls,
      agent: (department = 'reception') => panel.user(['agent'], [department]),
    };
  }

  async function open(t: TestContext, ...rows: readonly Statement[]) {
    await resetStore(store);
    const tables = [
      'calls',
      'call_steps',
      'recording_parts',
      'tickets',
      'ticket_events',
      'task_claims',
      'task_events',
    ];
    await execute(...tables.map((table): Statement => [`DELETE FROM ${table}`]), ...rows);
    return openNode(t);
  }

  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('shows a message with its ticket and its callback once, and finishes them together', async (t) => {
    const { panel, report, sent, agent } = await open(t, ...planMessage(WANG));
    await report([callbackOf(WANG)]);
    const user = await agent();
    assert.equal(await list(user), [`${WANG_KEYS.join()} open`]);
    assert.is(await take(user), 'voicemail.wang');
    assert.equal(sent('holdCallback'), [{ call: 'entry-wang', forMs: 30 * MINUTE_MS }]);
    await user('POST', 'tasks/voicemail.wang/call', {});
    assert.match(JSON.stringify(sent('controlPhone')), WANG.number);
    assert.is(await finish(user, 'voicemail.wang', 'handled', WANG_KEYS), 'ok');
    assert.equal(sent('endCallback'), [{ call: 'entry-wang' }]);
    await report([]);
    assert.equal([await list(user), await list(user, '?list=done')], [[], ['voicemail.wang done']]);
    assert.equal(await read('SELECT status FROM tickets'), ['closed']);
    assert.equal(await read('SELECT kind FROM ticket_events ORDER BY rowid'), ['called', 'changed']);
    assert.equal(
      panel.store.entries
        .map(({ action }) => action)
        .filter((action) => /task|phone|voicemail|callback/.test(action)),
      ['taskTaken', 'phoneDialled', 'voicemailHandled', 'callbackEnded'],
    );
  });

  it('leaves open what has arrived since the agent looked, and a second message of the caller', async (t) => {
    const { agent } = await open(
      t,
      ...planMessage(WANG),
      ...planMessage({ ...WANG, callId: 'second', wallMs: WANG.wallMs + 1 }),
    );
    const user = await agent();
    await take(user);
    await execute(planMissedCall({ ...WANG, callId: 'again', wallMs: NOW }));
    assert.match((await list(user))[0] ?? '', 'missedCall.again mine');
    await finish(user, 'voicemail.wang', 'handled', WANG_KEYS);
    assert.equal(await list(user), ['voicemail.second,ticket.voicemail-second,missedCall.again open']);
  });

  it('keeps a missed caller who calls again with the same agent, who must look again', async (t) => {
    const { agent } = await open(t, planMissedCall(LI));
    const [user, colleague] = [await agent(), await agent()];
    await take(user);
    await execute(planMissedCall({ ...LI, callId: 'again', wallMs: NOW }));
    assert.equal(
      [await take(colleague), await finish(user, 'missedCall.li', 'handled')],
      [undefined, 'TASK_GONE'],
    );
    assert.equal(await list(user), ['missedCall.again mine']);
  });

  it('gives each task to one of the agents who press Next at once on two nodes', async (t) => {
    const callers = [0, 1, 2, 3].map((at) => ({
      callId: `c${String(at)}`,
      number: `+861350000000${String(at)}`,
      wallMs: NOW - 9 + at,
    }));
    const [a, b] = [await open(t, ...callers.flatMap(planMessage)), await openNode(t)];
    const users = [await a.agent(), await a.agent(), await a.agent()];
    // Each panel of the test numbers its accounts from zero.
    for (let at = 0; at < 6; at += 1) users.push(await b.agent());
    users.splice(3, 3);
    const taken = await Promise.all(users.map((user) => take(user)));
    assert.equal(
      taken.filter(Boolean).sort(),
      callers.map(({ callId }) => `voicemail.${callId}`),
    );
    assert.equal(
      await Promise.all(users.map((user) => take(user))),
      taken,
      'a repeated request takes no second task',
    );
  });

  it("refuses every action on a colleague's task, until the reservation has ended", async (t) => {
    const { panel, agent, sent } = await open(t, planMissedCall(LI));
    const [user, colleague] = [await agent(), await agent()];
    const id = 'missedCall.li';
    await take(colleague);
    await user('POST', 'tasks/dismiss', { seen: [id] });
    assert.equal(
      [
        await take(user, { id }),
        (await user('POST', `tasks/${id}/call`, {})).error?.code,
        await finish(user, id, 'handled'),
      ],
      Array(3).fill('TASK_TAKEN'),
    );
    assert.equal([await list(user), sent('controlPhone')], [[`${id} taken`], []]);
    await execute(['UPDATE task_claims SET wall_ms = ?', Math.floor(panel.clock.wallMs()) - 30 * MINUTE_MS]);
    assert.equal([await take(user), await finish(colleague, id, 'handled')], [id, 'TASK_TAKEN']);
  });

  it('lets an agent call back without a quorum, and says that the task is not reserved', async (t) => {
    const other = { callId: 'zhao', number: '+8613500135000', wallMs: NOW - 90 * MINUTE_MS };
    await open(t, ...planMessage(WANG), planMissedCall(LI), planMissedCall(other));
    const quorum = withQuorum(store);
    const { panel, report, sent, agent } = await openNode(t, quorum.port);
    await report([callbackOf(WANG)]);
    const [user, colleague] = [await agent(), await agent()];
    await take(colleague);
    quorum.lose(panel.clock);
    const call = async (one: User, id: string) => {
      const answer = await one<{ outcome: string; isReserved: boolean }>('POST', `tasks/${id}/call`, {});
      return answer.error?.code ?? [answer.outcome, answer.isReserved];
    };

    const { task } = await user<{ task?: TaskView }>('POST', 'tasks/take', {});
    assert.equal([task?.id, task?.state, sent('holdCallback')], ['voicemail.wang', 'unreserved', []]);
    assert.equal(await call(user, 'voicemail.wang'), ['done', false]);
    assert.equal(sent('holdCallback'), [{ call: 'entry-wang', forMs: 30 * MINUTE_MS }]);
    assert.equal(await call(user, 'missedCall.li'), ['done', false]);
    assert.is(await call(user, 'missedCall.zhao'), 'TASK_TAKEN', 'an earlier reservation still counts');
    assert.equal(await call(colleague, 'missedCall.zhao'), ['done', false]);
    assert.equal(JSON.stringify(sent('controlPhone')).match(/\+86\d+/g), [
      WANG.number,
      LI.number,
      other.number,
    ]);
    assert.is(await take(colleague, { id: 'missedCall.li' }), 'missedCall.li', 'a held task blocks no other');
    assert.is(await finish(user, 'missedCall.li', 'handled'), 'STORE_NO_LEADER');

    quorum.regain();
    assert.is(await take(colleague, { id: 'missedCall.li' }), 'missedCall.zhao');
    assert.equal(await call(user, 'missedCall.li'), ['done', true]);
    assert.is(await finish(user, 'missedCall.li', 'handled'), 'ok');
  });

  it('gives out no task whose caller is on the line, or whose callback rings or is calling', async (t) => {
    const { panel, report, agent } = await open(t, ...planMessage(WANG));
    const user = await agent();
    for (const [queue, calls] of [
      [[], [callOf('wang', {})]],
      [[callbackOf(WANG, { offer: { seatIds: ['seat-8002'], sinceWallMs: NOW } })], []],
      [[], [callOf('back', { direction: 'outbound', ofCallId: 'wang' })]],
    ] as const) {
      await report(queue, calls);
      assert.equal(
        [await take(user), await finish(user, 'voicemail.wang', 'handled')],
        [undefined, 'TASK_TAKEN'],
      );
    }
    // The panel has not seen the ringing yet.
    await report([callbackOf(WANG)]);
    panel.answers.set('holdCallback', { isHeld: false });
    assert.equal([await take(user), await read('SELECT * FROM task_claims')], [undefined, []]);
  });

  it('finishes nothing on "no answer" or when a task is given back, and moves on', async (t) => {
    const { report, sent, agent } = await open(t, ...planMessage(WANG), planMissedCall(LI));
    await report([callbackOf(WANG)]);
    const [user, colleague] = [await agent(), await agent()];
    await finish(user, (await take(user))!, 'release');
    assert.equal(sent('holdCallback').at(-1), { call: 'entry-wang', forMs: 0 });
    await finish(user, (await take(user))!, 'noAnswer');
    assert.equal(await list(user), [`${WANG_KEYS.join()} later`, 'missedCall.li later']);
    assert.equal(await list(colleague), [`${WANG_KEYS.join()} open`, 'missedCall.li later']);
    assert.is(await finish(user, 'missedCall.li', 'confirmed'), 'PANEL_BAD_REQUEST');
  });

  it('does not bring a finished callback back as a missed call, and leaves an emergency callback to its list', async (t) => {
    const { report, agent } = await open(t, planMissedCall(LI));
    const entry = `INSERT INTO queue_entries (entry_id, call_id, node, generation, revision, department, priority, number, arrived_wall_ms,
      state, attempts, changed_wall_ms) VALUES ('entry-li', 'li', 'a', 1, 1, 'reception', 0, '', 0, 'waiting', 0, 0)`;
    await execute([entry]);
    t.defer(() => execute(['DELETE FROM queue_entries']));
    const emergency = callbackOf(WANG, { emergency: { sinceWallMs: NOW, trigger: 'lost' } });
    await report([callbackOf(LI), emergency]);
    const user = await agent();
    assert.equal(await list(user), ['callback.entry-li open']);
    await finish(user, 'callback.entry-li', 'handled');
    await execute(["UPDATE queue_entries SET state = 'givenUp'"]);
    await report([emergency]);
    assert.equal(await list(user), []);
  });

  it('dismisses several callers, but no message, emergency, unselected or repeated call', async (t) => {
    const caller = (callId: string, at: number, more: object = {}) =>
      planMissedCall({ callId, number: `+861350000000${String(at)}`, wallMs: NOW - 100 + at, ...more });
    const { agent } = await open(
      t,
      ...planMessage(WANG),
      caller('chosen', 1),
      caller('unselected', 2),
      caller('repeated', 3),
      caller('again', 3, { wallMs: NOW - 50 }),
      caller('emergency', 4, { isEmergency: true }),
      caller('afterEmergency', 4, { wallMs: NOW - 50 }),
      caller('elsewhere', 5, { department: 'pharmacy' }),
    );
    const seen = ['chosen', 'repeated', 'afterEmergency', 'elsewhere'].map((id) => `missedCall.${id}`);
    await (
      await agent()
    )('POST', 'tasks/dismiss', { seen: [...seen, ...WANG_KEYS] });
    assert.equal(await read('SELECT call_id FROM call_steps WHERE step_no = 0'), ['chosen']);
  });

  it('lists the open tickets, those for which a patient waits first, each for its assignee', async (t) => {
    const { panel, agent } = await open(t);
    const [user, colleague] = [await agent(), await agent()];
    const assignee = panel.identity.options.cache.accounts.at(-1)!.accountId;
    const tickets = {
      fromWardline: {},
      assigned: { assignee },
      ofLeaver: { assignee: 'gone' },
      resolved: { createdBy: 'li' },
      inWork: { createdBy: 'li' },
      resolvedFromWardline: {},
      resolvedAndClosed: { createdBy: 'li' },
      withoutNumber: { phone: '' },
      risk: { channel: 'risk' },
      elsewhere: { department: 'pharmacy' },
    } as const;
    await execute(
      ...Object.entries(tickets).map(([ticketId, more], at) =>
        planTicket({ ticketId, createdWallMs: NOW - 99 + at, ...more }),
      ),
      ["UPDATE tickets SET status = 'resolved', resolved_wall_ms = 1 WHERE ticket_id LIKE 'resolved%'"],
      ["UPDATE tickets SET status = 'closed' WHERE ticket_id LIKE '%Closed'"],
    );
    assert.equal(await list(user), [
      'ticket.fromWardline open',
      'ticket.assigned assigned',
      'ticket.ofLeaver open',
      'ticket.withoutNumber open',
      'ticket.resolved open',
      'ticket.inWork open',
      'ticket.risk open',
    ]);
    assert.is(await take(colleague, { id: 'ticket.assigned' }), 'ticket.assigned');
    assert.is(
      await finish(colleague, 'ticket.assigned', 'handled'),
      'PANEL_BAD_REQUEST',
      'it is finished on its own form',
    );
  });

  it("keeps to the user's departments and role, and leaves a transferred ticket to its new department", async (t) => {
    const { panel, report, agent } = await open(t, ...planMessage(WANG), planMissedCall(LI));
    await report([callbackOf(WANG)]);
    const [user, outsider, officer] = [
      await agent(),
      await agent('pharmacy'),
      await panel.user(['complianceOfficer']),
    ];
    assert.equal(
      [await list(outsider), await finish(outsider, 'voicemail.wang', 'handled')],
      [[], 'TASK_GONE'],
    );
    panel.answers.set('callLists', {
      lists: [{ kind: 'followUp', id: 'due', due: 3, isQuiet: false }],
      task: null,
    });
    const numbersOf = async (one: User) =>
      (await one<TaskList>('GET', 'tasks')).tasks.map(({ number, due }) => due ?? number);
    assert.equal(await numbersOf(user), ['+86138****8000', '+86139****9000', 3]);
    assert.equal(await numbersOf(officer), [WANG.number, LI.number]);
    await execute(["UPDATE tickets SET department = 'pharmacy'"]);
    await finish(user, 'voicemail.wang', 'handled', WANG_KEYS);
    assert.equal(await list(outsider), ['ticket.voicemail-wang open', 'followUp.due open']);
  });

  it('counts 4,465 missed callers, and gives the longest waits to 30 agents who press Next at once', async (t) => {
    const callers = Array.from({ length: 4465 }, (_, at) => ({
      callId: `c${String(at)}`,
      number: `+86${String(13_500_000_000 + at)}`,
      wallMs: NOW - 6 * DAY_MS + at * 1000,
    }));
    const again = { ...callers[0]!, callId: 'again', wallMs: NOW - 1 };
    const { agent, checkMissedCalls } = await open(t, ...[...callers, again].map(planMissedCall));
    const user = await agent();
    const read = (body: object) => user<TaskList>('POST', 'tasks/search', body);
    const summary = async () => {
      const { tasks, total, open: waiting, counts } = await read({ offset: 4400 });
      return [tasks.length, tasks.at(-1)?.id, total, waiting, counts];
    };
    const expected = [65, 'missedCall.c4464', 4465, 4465, { missedCall: 4465 }];
    assert.equal(await summary(), expected);
    await checkMissedCalls();
    assert.equal(await summary(), expected);
    assert.equal(
      (await read({ number: '135-0000-3000' })).tasks.map(({ id }) => id),
      ['missedCall.c3000'],
    );
    const users = [user];
    while (users.length < 30) users.push(await agent());
    assert.equal(
      (await Promise.all(users.map((one) => take(one)))).sort(),
      [again, ...callers.slice(1, 30)].map(({ callId }) => `missedCall.${callId}`).sort(),
    );
    assert.is((await read({})).open, 4435);
  });

  it("passes over any number of a colleague's tickets and of unanswered callers", async (t) => {
    const { panel, agent } = await open(t, planMissedCall({ ...LI, wallMs: NOW - 1 }));
    const [user] = [await agent(), await agent()];
    const assignee = panel.identity.options.cache.accounts.at(-1)!.accountId;
    await execute(
      ...Array.from({ length: 150 }, (_, at): Statement[] => [
        planTicket({ ticketId: `t${String(at)}`, createdWallMs: NOW - DAY_MS, assignee }),
        planMissedCall({
          callId: `c${String(at)}`,
          number: String(13_500_000_000 + at),
          wallMs: NOW - DAY_MS,
        }),
        ["INSERT INTO task_claims VALUES (?, ?, 'noAnswer', ?)", `call c${String(at)}`, assignee, NOW - 1],
      ]).flat(),
    );
    const { total, open: waiting } = await user<TaskList>('GET', 'tasks');
    assert.equal([total, waiting, await take(user)], [301, 1, 'missedCall.li']);
    assert.is((await list(user))[0], 'missedCall.li mine');
  });

  it('gives out the ticket of an assignee who has moved to another department', async (t) => {
    const { panel, agent } = await open(t);
    const [user] = [await agent(), await agent('pharmacy')];
    const assignee = panel.identity.options.cache.accounts.at(-1)!.accountId;
    await execute(planTicket({ ticketId: 'left', createdWallMs: NOW - 1, assignee }));
    assert.is(await take(user), 'ticket.left');
  });

  it('counts 600 messages and 1,100 tickets, and takes the newest of each by its ID', async (t) => {
    const callers = Array.from({ length: 600 }, (_, at) => ({
      callId: `m${String(at)}`,
      number: `+86${String(13_500_000_000 + at)}`,
      wallMs: NOW - DAY_MS + at,
    }));
    const tickets = Array.from({ length: 1100 }, (_, at) =>
      planTicket({
        ticketId: `t${String(at)}`,
        phone: String(13_600_000_000 + at),
        createdWallMs: NOW - 9000 + at,
      }),
    );
    const { agent } = await open(t, ...callers.flatMap(planMessage), ...tickets);
    const { counts, open: waiting } = await (await agent())<TaskList>('GET', 'tasks');
    assert.equal([counts, waiting], [{ ticket: 1100, voicemail: 600 }, 1700]);
    for (const id of ['voicemail.m599', 'ticket.t1099']) assert.is(await take(await agent(), { id }), id);
  });

  it('keeps a row for a missed caller only while the caller waits', async (t) => {
    const { checkMissedCalls } = await open(
      t,
      planMissedCall(LI),
      planMissedCall({ ...LI, callId: 'again', wallMs: NOW - 9 }),
      ...planMessage(WANG),
    );
    const rowsAfter = async (...statements: Statement[]): Promise<string[]> => {
      if (statements.length > 0) await execute(...statements);
      await checkMissedCalls();
      return read("SELECT first_call_id || ' ' || call_id FROM missed_calls");
    };
    t.defer(() => execute(['DELETE FROM queue_entries']));
    assert.equal(await rowsAfter(), ['li again']);
    const callback = `INSERT INTO queue_entries (entry_id, call_id, node, generation, revision, department, priority, number, arrived_wall_ms,
      state, attempts, changed_wall_ms) VALUES ('entry', 'again', 'a', 1, 1, 'reception', 0, '', 0, 'waiting', 0, 0)`;
    assert.equal(await rowsAfter([callback]), []);
    assert.equal(await rowsAfter(["UPDATE queue_entries SET state = 'givenUp'"]), ['li again']);
    const answered = (number: string) =>
      planMissedCall({ callId: number, number, wallMs: NOW, answeredWallMs: NOW });
    assert.equal(
      await rowsAfter(answered('+13900139000')),
      ['li again'],
      'a number with the same last digits',
    );
    assert.equal(await rowsAfter(answered('13900139000')), []);
  });

  it('counts a missed caller who has waited for seven days as an expired task, but no old call from a backup', async (t) => {
    const { panel, agent, checkMissedCalls } = await open(
      t,
      planMissedCall({ ...LI, callId: 'first', wallMs: NOW - 7 * DAY_MS + 1 }),
      planMissedCall({ ...LI, wallMs: NOW - 7 * DAY_MS + 1000 }),
      planMissedCall({ ...WANG, wallMs: NOW - 8 * DAY_MS }),
      ['UPDATE calls SET ended_wall_ms = opened_wall_ms'],
    );
    const user = await agent();
    await checkMissedCalls();
    assert.equal(await list(user), ['missedCall.li open']);
    await panel.clock.advance(1000);
    await checkMissedCalls();
    assert.equal(await list(user), []);
    const sources = { store: new Store(store, panel.clock), dataKey, directory: () => ({}) as never };
    const rules = { targetMsOf: () => 0, isEmergency: () => false };
    const segments = await readSegments(sources, [NOW - 9 * DAY_MS, NOW], rules);
    await execute(
      planSegments(0, segments),
      ...planDay('2026-12-28', 'Asia/Shanghai'),
      ...planDay('2026-12-27', 'Asia/Shanghai'),
    );
    assert.equal(
      await read(
        "SELECT day, department, expired_tasks FROM report_days WHERE agent = '*' AND expired_tasks",
      ),
      ['2026-12-28 reception 1'],
    );
  });

  it("records an unanswered call in the histories of the task and of its ticket, with the agent's name", async (t) => {
    const { panel, agent } = await open(t, planTicket({ ticketId: 'rebook', createdWallMs: NOW - 9 }));
    const user = await agent();
    const name = panel.identity.options.cache.nameOf(panel.identity.options.cache.accounts.at(-1)!.accountId);
    await user('POST', 'tasks/ticket.rebook/call', {});
    await finish(user, 'ticket.rebook', 'noAnswer');
    const { events } = await user<TicketView>('GET', 'tickets/rebook');
    assert.equal(
      events.slice(1).map(({ kind, actorName }) => [kind, actorName]),
      [
        ['called', name],
        ['noAnswer', name],
      ],
    );
    const [task] = (await user<TaskList>('GET', 'tasks')).tasks;
    assert.equal(
      task?.history.map(({ result, by }) => [result, by]),
      [
        ['dialled', name],
        ['noAnswer', name],
      ],
    );
  });

  it("shows a colleague every attempt to return a missed call, but not another department's calls", async (t) => {
    const outbound = (callId: string, department: string): Statement => [
      `INSERT INTO calls (call_id, generation, revision, direction, dialled, party_hash, department, agent, opened_wall_ms, ended_wall_ms, end_reason)
        SELECT ?, 1, 1, 'outbound', ?, party_hash, ?, '7001', opened_wall_ms + 1, opened_wall_ms + 2, 'noAnswer' FROM calls WHERE call_id = 'li'`,
      callId,
      dataKey.encrypt('calls.dialled', LI.number),
      department,
    ];
    const { agent } = await open(
      t,
      planMissedCall(LI),
      outbound('automatic', 'reception'),
      outbound('other', 'pharmacy'),
    );
    await finish(await agent(), 'missedCall.li', 'noAnswer');
    const [task] = (await (await agent())<TaskList>('GET', 'tasks')).tasks;
    assert.equal(
      [task?.history.map(({ result }) => result), task?.history[0]?.by],
      [['callUnanswered', 'noAnswer'], '7001'],
    );
  });

  it('names a source that cannot be read, and lists the others', async (t) => {
    const { panel, agent } = await open(t, planMissedCall(LI));
    panel.answers.set('callLists', () => {
      throw new Error('the business process is down');
    });
    const { tasks, failed } = await (await agent())<TaskList>('GET', 'tasks');
    assert.equal([tasks.length, failed], [1, ['callList']]);
  });
});
