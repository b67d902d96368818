/** Chats and SMS conversations from the queue to their end, on a test store with two business processes. */
import type { InboxView, MessageView } from '#appliance/business/channels/inbox/schemas.js';
import type { ContactView } from '#appliance/business/patients/screen-pop/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { conditionOf } from '#web-admin/features/platform/alerts/model/alerts.js';
import type { PopView } from '#web-admin/features/patients/screen-pop/schemas.js';
import { unansweredEmergenciesOf } from '#web-admin/site-state/model/unanswered-emergencies.js';
import { featureAlarms } from '#web-admin/site-state/service-alarms.js';
import { BARRED_NUMBER, openInboxScene } from '#test/support/panel/inbox-scene.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { overloadPanel } from '#test/support/panel/overload-panel.js';
import { FAMILY_NUMBER } from '#test/support/panel/screen-pop-site.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { notYet, waitFor } from '#test/support/wait.js';

const BOTH = ['1001', '1002'];
const MINUTE_MS = 60_000;
const MOBILE = FAMILY_NUMBER.slice('+86'.length);
const LAY = '我爸怎么喊都不睁眼';
const VAGUE = '我妈突然很难受';

type Answer = InboxView &
  PopView & {
    readonly error?: { readonly code: string };
    readonly messages: readonly MessageView[];
    readonly earlier: readonly ContactView[];
  };

let store: StorePort;

const query = (sql: string) => store.query([sql], 'weak', 10_000);

async function open(t: TestContext) {
  const panel = await openPanel({ database: store, clock: new FakeClock({ wallMs: Date.now() }) });
  await panel.server.ready();
  const logIn = async (role: string, departments: readonly string[]) => {
    const headers = panel.headers(await panel.logIn([role], departments));
    return async (request: string, payload?: object): Promise<Answer> => {
      const [method, path] = request.split(' ') as ['GET', string];
      return (
        await panel.server.inject({ method, url: `/api/${path}`, headers, ...(payload && { payload }) })
      ).json();
    };
  };
  const [first, second] = [await logIn('agent', ['reception']), await logIn('agent', ['pharmacy'])];
  const supervisor = await logIn('supervisor', ['reception']);
  const scene = await openInboxScene(t, store, panel);
  const transcript = async (id: string): Promise<readonly string[]> =>
    (await scene.conversations.readMessages(id)).map(({ notice, text }) => notice ?? text);
  /** Sends an SMS to the hospital, and waits until both nodes have looked at it. */
  const text = async (words: string, from = MOBILE): Promise<void> => {
    const count = async (): Promise<number> =>
      (await query("SELECT 1 FROM sms_messages WHERE claim = 'inbox'")).length;
    const before = await count();
    await scene.centre.smsReply({ from, text: words });
    await waitFor('the SMS has been read', async () => {
      await scene.nodes.tick();
      return (await count()) > before;
    });
  };
  return { ...scene, panel, logIn, first, second, supervisor, transcript, text };
}

/** Adds the means to send emergency messages that can open no chat, and to act on their tickets. */
async function openAboveChatLimit(t: TestContext) {
  await store.execute([['DELETE FROM ticket_events'], ['DELETE FROM alerts']], 10_000);
  const scene = await open(t);
  const { panel, inbox } = scene;
  const manager = await scene.logIn('dutyManager', []);
  const readAlarms = async () => {
    await panel.tasks.find(({ name }) => name === 'ticket-alarms')?.run();
    await panel.clock.advance(1000);
    return (await panel.live.snapshot()).alarms.filter(({ severity }) => severity === 'critical');
  };
  /** Each new condition is sent to the alert channels and has to be acknowledged. */
  const readConditions = async () =>
    (await readAlarms()).map(({ code, params = {} }) => conditionOf({ code, params }));
  const report = async (...ids: readonly string[]) => {
    for (const id of ids) await inbox.reportUnopened(id, '胸痛');
    return readConditions();
  };
  const setStatus = async (id: string, status: string) => {
    const answer = await manager(`PATCH tickets/unopened-${id}`, { revision: 1, change: { status } });
    assert.is(answer.error, undefined);
    return readConditions();
  };
  return { ...scene, manager, readAlarms, readConditions, report, setStatus };
}

spec('the inbox', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('routes by intent to a ready agent with an open workspace, up to the limit', async (t) => {
    const { queueChat, write, dispatch, whereAre, setSeats, supervisor, first } = await open(t);
    await write('drug', '这个药的副作用是什么');
    await queueChat('drug', '转人工');
    await dispatch([]);
    assert.equal(await whereAre('drug'), ['queued']);
    await setSeats('ready', 'talking');
    await dispatch(BOTH);
    assert.equal(await whereAre('drug'), ['queued'], "it waits for the pharmacy's agent");
    await setSeats('ready', 'ready');
    assert.is((await supervisor('PUT inbox/agents/1002', { limit: 1, revision: 0 })).error, undefined);
    await dispatch(BOTH);
    for (const id of ['a', 'b', 'c', 'd']) await queueChat(id);
    await dispatch(BOTH);
    assert.equal(await whereAre('drug', 'a', 'b', 'c', 'd'), ['1002', '1001', '1001', '1001', 'queued']);
    const { conversations, waiting } = await first('GET inbox');
    assert.equal([conversations.length, waiting], [3, 1]);
    const supervised = (await supervisor('GET conversations')).conversations;
    assert.equal(supervised.map(({ conversationId }) => conversationId).sort(), ['a', 'b', 'c', 'd']);
    assert.is(
      (await first('POST conversations/a/end', { disposition: '9' })).error?.code,
      'PANEL_BAD_REQUEST',
    );
    await first('POST conversations/a/end', { disposition: '1' });
    await dispatch(BOTH);
    assert.equal(await whereAre('a', 'd'), ['ended', '1001']);
  });

  it('stores a repeated reply once, transfers, and refuses every other user', async (t) => {
    const { queueChat, dispatch, whereAre, first, second, supervisor, transcript, panel } = await open(t);
    await queueChat('c');
    await dispatch(['1001']);
    const reply = { messageId: 'm1', text: '您好' };
    for (const user of [first, first])
      assert.is((await user('POST conversations/c/messages', reply)).error, undefined);
    assert.is((await second('GET conversations/c')).error?.code, 'CONVERSATION_NOT_FOUND');
    assert.is((await second('GET calls/c/patient')).error?.code, 'PATIENT_NOT_SERVED');
    const other = { messageId: 'm2', text: '插话' };
    assert.is((await supervisor('POST conversations/c/messages', other)).error?.code, 'CONVERSATION_CHANGED');
    const transfer = () => first('POST conversations/c/transfer', { departmentId: 'reception' });
    assert.is((await transfer()).error?.code, 'CONVERSATION_NO_AGENT');
    await dispatch(BOTH);
    await transfer();
    await dispatch(BOTH);
    assert.equal(await whereAre('c'), ['1002']);
    assert.is((await first('POST conversations/c/messages', other)).error?.code, 'CONVERSATION_NOT_FOUND');
    await supervisor('POST conversations/c/transfer', { agentId: '1001' });
    assert.equal(await whereAre('c'), ['1001']);
    assert.equal(await transcript('c'), [
      '你好',
      'queued',
      'assigned',
      '您好',
      'transferred',
      'assigned',
      'assigned',
    ]);
    const actions = panel.store.entries.map(({ action }) => action);
    assert.ok(actions.includes('conversationDenied') && actions.includes('conversationTransferred'));
  });

  it('takes a conversation from an agent who logs out, disappears or does not reply', async (t) => {
    const { queueChat, write, dispatch, whereAre, setSeats, first, second } = await open(t);
    await queueChat('c');
    await dispatch(['1001']);
    await setSeats('loggedOut', 'ready');
    await dispatch(BOTH);
    assert.equal(await whereAre('c'), ['1001'], 'a takeover may hide a login briefly');
    await dispatch(BOTH, 11_000);
    assert.equal(await whereAre('c'), ['1002']);
    await second('POST conversations/c/messages', { messageId: 'm1', text: '您好' });
    await setSeats('ready', 'ready');
    await dispatch(['1001'], MINUTE_MS);
    assert.equal(await whereAre('c'), ['1002']);
    await dispatch(['1001'], MINUTE_MS);
    assert.equal(await whereAre('c'), ['1001']);
    await first('POST conversations/c/messages', { messageId: 'm2', text: '请讲' });
    await dispatch(BOTH, 4 * MINUTE_MS);
    assert.equal(await whereAre('c'), ['1001'], 'no reply is owed');
    await write('c', '在吗');
    await dispatch(BOTH, 4 * MINUTE_MS);
    assert.equal(await whereAre('c'), ['1002']);
  });

  it('lets an agent answer an emergency while the panel refuses other replies', async (t) => {
    const { queueChat, write, dispatch, first, panel } = await open(t);
    await queueChat('plain');
    await write('urgent', '我爸胸口疼');
    await dispatch(['1001']);
    t.defer(await overloadPanel(panel));
    const reply = { messageId: 'm1', text: '请立即拨打120' };
    assert.is((await first('POST conversations/urgent/messages', reply)).error, undefined);
    assert.is((await first('GET conversations/urgent')).messages.at(-1)?.text, reply.text);
    assert.is((await first('POST conversations/plain/messages', reply)).error?.code, 'PANEL_BUSY');
  });

  it('puts an emergency first, raises an alarm, and calls back a fourth typed number too', async (t) => {
    const { queueChat, write, dispatch, whereAre, transcript, inbox, callbacks, setSeats, panel, first } =
      await open(t);
    await queueChat('plain', '没有胸痛，只是想问问');
    await write('urgent', '我爸胸口疼');
    await setSeats('talking', 'talking');
    await dispatch(BOTH, 31_000);
    assert.equal(
      (await panel.live.snapshot()).alarms.map(({ code }) => code),
      ['emergencyTextUnanswered'],
    );
    await setSeats('notReady', 'talking');
    await dispatch(BOTH);
    assert.equal(await whereAre('plain', 'urgent'), ['queued', '1001']);
    assert.is((await panel.live.snapshot()).alarms.length, 1, 'an assignment is no reply');
    const { unansweredWallMs, queuedWallMs } = (await first('GET inbox')).conversations[0]!;
    assert.ok(unansweredWallMs! <= queuedWallMs, 'the displayed wait does not start again');
    await first('POST conversations/urgent/messages', { messageId: 'm1', text: '请立即拨打120' });
    await dispatch(BOTH);
    assert.equal((await panel.live.snapshot()).alarms, []);
    assert.is(await inbox.requestCallback('urgent', '0019005551234'), false);
    await inbox.requestCallback('plain', '13900000099');
    const ids = ['urgent', 'e1', 'e2', 'e3'];
    for (const [index, id] of ids.entries()) {
      await write(id, '救命');
      assert.is(await inbox.requestCallback(id, `1390000000${String(index)}`), true);
      await dispatch([]);
    }
    assert.equal(callbacks, ['+8613900000000', '+8613900000001', '+8613900000002', '+8613900000003']);
    assert.equal((await transcript('urgent')).slice(0, 3), ['我爸胸口疼', 'emergency', 'queued']);
    assert.ok((await transcript('urgent')).includes('callbackQueued'));
    assert.ok((await transcript('e3')).includes('callbackQueued'));
  });

  it("opens an urgent ticket for a callback above the site's allowance, and tells the patient", async (t) => {
    const { write, text, dispatch, transcript, inbox, callbacks, centre } = await open(t);
    for (let index = 0; index <= 30; index += 1) {
      await write(`e${String(index)}`, '救命');
      await inbox.requestCallback(`e${String(index)}`, String(13_900_000_100 + index));
      if (index >= 29) await dispatch([]);
    }
    assert.is(callbacks.length, 30);
    assert.ok((await transcript('e30')).includes('callbackRefused'));
    const tickets = () => query('SELECT priority, channel FROM tickets ORDER BY number');
    assert.equal(await tickets(), [{ priority: 'urgent', channel: 'chat' }]);

    // The sender of an SMS is not affected by the typed numbers, but may have a number that cannot be dialled.
    for (const from of ['13900000008', BARRED_NUMBER])
      for (const sms of ['我现在喘不过气', '1']) await text(sms, from);
    await dispatch([]);
    assert.is(callbacks.at(-1), '+8613900000008');
    assert.equal((await tickets())[1], { priority: 'urgent', channel: 'sms' });
    await waitFor('the patient is told', () =>
      centre.smsReceived().some((sms) => sms.text.includes('无法立即回电')),
    );
  });

  it('counts the emergency chats without a reply for the overview and the console', async (t) => {
    const { write, dispatch, panel, first } = await open(t);
    const readFigure = async () =>
      unansweredEmergenciesOf(featureAlarms((await panel.live.snapshot()).alarms));
    const oldestWallMs = Math.floor(panel.clock.wallMs());
    await write('first', '我爸胸口疼');
    await dispatch(['1001']);
    await write('second', '救命');
    await dispatch(['1001'], 31_000);
    assert.equal(await readFigure(), { count: 2, oldestWallMs });
    await first('POST conversations/first/messages', { messageId: 'm1', text: '请立即拨打120' });
    await dispatch(['1001']);
    assert.equal(await readFigure(), { count: 1, oldestWallMs: oldestWallMs + 1000 });
  });

  it('raises one critical alarm for the emergencies above the chat limit, until every ticket is taken', async (t) => {
    const { panel, report, readAlarms, setStatus } = await openAboveChatLimit(t);
    assert.equal(await report('m1'), ['emergencyTicketOpen 100001']);
    assert.equal(await report('m1', 'm2', 'm2', 'm3'), ['emergencyTicketOpen 100001']);
    await panel.clock.advance(10 * MINUTE_MS);
    assert.equal(await report('m4', 'm5'), ['emergencyTicketOpen 100002']);
    assert.is((await readAlarms())[0]?.params?.['detail'], '100001, 100002');
    assert.equal(await setStatus('m4', 'inProgress'), ['emergencyTicketOpen 100001']);
    assert.equal(await setStatus('m1', 'inProgress'), []);
  });

  it('keeps a critical alarm for an emergency chat that has ended unanswered, until its ticket is taken', async (t) => {
    const { write, nodes, manager, readConditions } = await openAboveChatLimit(t);
    await write('c', '我爸晕倒了叫不醒');
    nodes.skip(31 * MINUTE_MS);
    await nodes.tick();
    assert.equal(await readConditions(), ['emergencyTicketOpen 100001']);
    await manager('PATCH tickets/unanswered-c', { revision: 1, change: { status: 'inProgress' } });
    assert.equal(await readConditions(), []);
  });

  it('alerts again for an emergency above the chat limit after staff have seen the previous one', async (t) => {
    const { panel, manager, report, setStatus } = await openAboveChatLimit(t);
    await report('m1');
    assert.equal(await setStatus('m1', 'resolved'), []);
    assert.equal(await report('m2'), ['emergencyTicketOpen 100002']);

    await manager('POST tickets/unopened-m2/comments', { requestKey: 'request-0001', text: '正在核实' });
    assert.equal(await report('m3'), ['emergencyTicketOpen 100003'], 'after a comment');

    const alert = {
      alertId: 'a-1',
      code: 'emergencyTicketOpen',
      severity: 'critical' as const,
      params: { ticket: '100003' },
      raisedBy: 'a',
      raisedWallMs: Math.floor(panel.clock.wallMs()),
      clearedWallMs: null,
      acknowledgement: null,
      deliveries: [],
    };
    panel.alerts.history.merge([alert]);
    await panel.alerts.history.flush();
    assert.equal(await report('m4'), ['emergencyTicketOpen 100003'], 'before the acknowledgement');
    assert.is((await manager('POST alerts/a-1/acknowledgement', { note: '' })).error, undefined);
    await panel.alerts.history.flush();
    assert.equal(await report('m5', 'm6'), ['emergencyTicketOpen 100004'], 'after the acknowledgement');
  });

  it('makes one conversation of a number’s texts, and sends each reply once', async (t) => {
    const { text, nodes, centre, dispatch, first, transcript, callbacks } = await open(t);
    await nodes.queue([MOBILE], '明天请复诊');
    await nodes.until({ delivered: 1 });
    await text('好的，谢谢');
    await text('TD', '13900000009');
    assert.equal(await query('SELECT id FROM conversations'), []);
    await text('需要空腹吗');
    await text('我现在喘不过气');
    await text('1');
    await dispatch(['1001']);
    const { conversations } = await first('GET inbox');
    assert.equal(
      conversations.map(({ number, callback }) => [number, callback]),
      [['+86138****0901', 'queued']],
    );
    const id = conversations[0]?.conversationId ?? '';
    for (const user of [first, first])
      await user(`POST conversations/${id}/messages`, { messageId: 'm1', text: '马上联系您' });
    await nodes.until({ delivered: 3, received: 5 });
    assert.match(
      centre
        .smsReceived()
        .map((sms) => sms.text)
        .join('|'),
      /^明天请复诊\|[^|]*120[^|]*\|马上联系您$/,
    );
    assert.equal(callbacks, [FAMILY_NUMBER]);
    assert.equal(await transcript(id), [
      ...['明天请复诊', '需要空腹吗', 'queued', '我现在喘不过气', 'emergency', '1'],
      ...['callbackQueued', 'assigned', '马上联系您'],
    ]);
    assert.is((await first(`GET conversations/${id}`)).messages.at(-1)?.delivery, 'delivered');
  });

  it('refuses the former agent of a chat that another node has moved', async (t) => {
    const { queueChat, dispatch, first, transcript } = await open(t);
    await queueChat('c');
    await dispatch(['1001']);
    await store.execute([["UPDATE conversations SET agent = '1002'"]], 10_000);
    assert.is((await first('GET conversations/c')).error?.code, 'CONVERSATION_NOT_FOUND');
    const { error } = await first('POST conversations/c/messages', { messageId: 'm', text: '太晚了' });
    assert.is(error?.code, 'CONVERSATION_CHANGED');
    assert.not.ok((await transcript('c')).includes('太晚了'));
  });

  it("lists the last 30 days' calls of a number, in whichever form the carrier sent it", async (t) => {
    const { queueChat, dispatch, first } = await open(t);
    const daysAgo = {
      '65120001': 1,
      '01065120001': 2,
      '+861065120001': 3,
      '02165120001': 4,
      '00861065120001': 31,
    };
    const sql = `INSERT INTO calls (call_id, generation, revision, direction, caller, party_hash, opened_wall_ms)
      VALUES (?, 1, 1, 'inbound', ?, ?, ?)`;
    await store.execute(
      Object.entries(daysAgo).map(([number, days]) => [
        sql,
        number,
        dataKey.encrypt('calls.caller', number),
        partyHashes(dataKey, number)[0]!,
        Date.now() - days * 1440 * MINUTE_MS,
      ]),
      10_000,
    );
    await queueChat('c', '你好', { phone: '+861065120001' });
    await dispatch(['1001']);
    const { earlier } = await first('GET calls/c/contacts');
    assert.equal(
      earlier.map(({ callId }) => callId),
      ['65120001', '01065120001', '+861065120001'],
    );
  });

  it("shows the verified patient's card, calls and texts, and opens a ticket from the chat", async (t) => {
    const { text, queueChat, dispatch, first, panel } = await open(t);
    await text('需要空腹吗');
    await queueChat('stranger', '你好', { phone: '+8613900000001', patientRef: 'stranger' });
    await queueChat('c', '你好', { phone: FAMILY_NUMBER, patientRef: 'child' });
    await dispatch(['1001']);
    const { card } = await first('GET calls/c/patient');
    assert.equal([card?.patient.ref, card?.patient.isVerified], ['child', true]);
    const { earlier } = await first('GET calls/c/contacts');
    assert.equal(
      earlier.map(({ channel }) => channel),
      ['sms'],
    );
    assert.is(
      (await first(`GET calls/c/contacts/${earlier[0]?.callId ?? ''}`)).messages[0]?.text,
      '需要空腹吗',
    );
    assert.is((await first('GET calls/c/contacts/stranger')).error?.code, 'CONVERSATION_NOT_FOUND');
    await first('POST tickets', { requestKey: 'k', callId: 'c', type: 'enquiry', department: 'reception' });
    assert.equal(await query('SELECT channel, contact_id, patient_ref FROM tickets'), [
      { channel: 'chat', contact_id: 'c', patient_ref: 'child' },
    ]);
    assert.ok(panel.store.entries.some(({ action }) => action === 'conversationViewed'));
  });

  it("keeps a callback number out of the ticket's description, which is not masked", async (t) => {
    const { write, inbox, nodes } = await open(t);
    await write('c', '胸痛');
    await inbox.requestCallback('c', '13800138000');
    nodes.skip(60 * MINUTE_MS);
    await nodes.tick();
    const [row] = await query('SELECT phone, description FROM tickets');
    assert.equal(
      [
        dataKey.decrypt('tickets.phone', String(row?.['phone'])),
        dataKey.decrypt('tickets.description', String(row?.['description'])),
      ],
      ['+8613800138000', '胸痛'],
    );
  });

  it('ends silent conversations, and opens one ticket for a text that no agent has answered', async (t) => {
    const { text, queueChat, nodes, whereAre, transcript } = await open(t);
    await queueChat('c');
    await text('需要空腹吗');
    nodes.skip(4 * MINUTE_MS);
    await nodes.tick();
    nodes.skip(13 * 60 * MINUTE_MS);
    await nodes.tick();
    assert.equal(
      [await whereAre('c'), await transcript('c')],
      [['ended'], ['你好', 'queued', 'closed', 'ended']],
    );
    const tickets = await query('SELECT channel, description FROM tickets');
    assert.equal(
      tickets.map((row) => [
        row['channel'],
        dataKey.decrypt('tickets.description', String(row['description'])),
      ]),
      [['sms', '需要空腹吗']],
    );
    await text('还有人吗');
    await waitFor('a new conversation is queued', async () => {
      const rows = await query(
        "SELECT state FROM conversations WHERE channel = 'sms' ORDER BY created_wall_ms",
      );
      return rows.map((row) => row['state']).join() === 'ended,queued' || notYet(rows);
    });
  });

  it('asks once when unsure, and either node escalates unless the patient denies it', async (t) => {
    const { write, transcript, nodes, conversations, model } = await open(t);
    model.askModel = () => new Promise(() => undefined);
    const answers = {
      yes: '紧急',
      yesAndMore: 'yes please hurry',
      no: '不紧急',
      repeated: VAGUE,
      evasive: '你们几点上班',
    };
    const raised = async () =>
      (
        await query(
          "SELECT conversation_id AS id FROM conversation_messages WHERE notice = 'emergency' ORDER BY 1",
        )
      ).map(({ id }) => id);
    for (const [id, answer] of Object.entries(answers)) {
      await write(id, VAGUE);
      await write(id, answer);
      assert.is((await transcript(id)).filter((line) => /紧急吗.*120/.test(line)).length, 1);
    }
    await write('homophone', '我爸婚迷了');
    await nodes.tick();
    assert.equal(await raised(), ['homophone', 'yes', 'yesAndMore']);
    assert.match((await transcript('evasive')).at(-1) ?? '', '紧急请回复1');
    nodes.b.clock.shiftMs += MINUTE_MS;
    await nodes.b.tick();
    assert.equal(await raised(), ['evasive', 'homophone', 'repeated', 'yes', 'yesAndMore']);
    assert.is((await conversations.find('no'))?.state, 'queued');
  });

  it('does not take a denial for the answer to a later alarm', async (t) => {
    const { write, transcript, text, nodes, conversations } = await open(t);
    const countQuestions = async () =>
      (await transcript('chat')).filter((line) => /紧急吗/.test(line)).length;
    for (const message of [VAGUE, '2', '不紧急', '好的']) await write('chat', message);
    assert.is(await countQuestions(), 1);
    for (const message of ['我爸好像快撑不住了', '很难受']) await write('chat', message);
    assert.equal([await countQuestions(), (await conversations.find('chat'))?.suspicion], [2, 'asked']);
    for (const [message, expected] of [
      [VAGUE, 'asked'],
      ['2', 'cleared'],
      ['我爸好像快撑不住了', 'offered'],
    ] as const) {
      await text(message);
      await waitFor(`the SMS conversation is ${expected}`, async () => {
        await nodes.tick();
        const [row] = await query("SELECT callback, suspicion FROM conversations WHERE channel = 'sms'");
        return (row?.['callback'] ?? row?.['suspicion']) === expected || notYet(row);
      });
    }
    nodes.b.clock.shiftMs += MINUTE_MS;
    await nodes.b.tick();
    assert.is((await transcript('chat')).at(-1), 'emergency');
  });

  it('lets a patient take a denial back, and says how', async (t) => {
    const { write, transcript, text, dispatch, first, nodes, conversations } = await open(t);
    const deny = async (id: string) => {
      for (const message of [VAGUE, '2']) await write(id, message);
    };
    await deny('withAgent');
    assert.match((await transcript('withAgent')).at(-1) ?? '', '回复1');
    await dispatch(['1001']);
    await write('withAgent', '我收回刚才的话');
    assert.match((await transcript('withAgent')).at(-1) ?? '', '仍按不紧急');
    const assertAsked = async (message: string) => {
      await write('withAgent', message);
      assert.is((await conversations.find('withAgent'))?.suspicion, 'asked', message);
      await write('withAgent', '2');
    };
    await assertAsked('yes it is');
    await first('POST conversations/withAgent/messages', { messageId: 'm1', text: '是您本人吗' });
    await assertAsked('紧急');
    await write('withAgent', '是的');
    assert.is((await conversations.find('withAgent'))?.suspicion, 'cleared');
    for (const message of [VAGUE, '1']) await write('withAgent', message);
    const corrections = [
      '1',
      '1。',
      '是',
      '点错了',
      '不对，是急的',
      'it got worse',
      'sorry, 1',
      'sorry, wrong button',
    ];
    for (const correction of corrections) {
      await deny(correction);
      await write(correction, correction);
    }
    assert.is((await transcript('1')).at(-1), 'emergency');
    for (const message of [VAGUE, '2', '1']) await text(message);
    nodes.b.clock.shiftMs += 2 * MINUTE_MS;
    await nodes.b.tick();
    assert.equal(await query('SELECT id FROM conversations WHERE emergency_wall_ms IS NULL'), []);
  });

  it('tells a waiting writer that a denial still holds, whatever the words, in a chat and by SMS', async (t) => {
    const { write, transcript, text, centre, nodes, inbox, conversations } = await open(t);
    for (const message of [VAGUE, '2']) await write('chat', message);
    for (const message of ['刚才看岔了', 'scratch that', '那是孩子乱摁的']) {
      await write('chat', message);
      // The widget repeats a request whose response was lost.
      await inbox.onPatientMessage((await conversations.find('chat'))!, message);
      assert.match((await transcript('chat')).slice(-2).join(), new RegExp(`${message}.*仍按不紧急.*回复1`));
    }
    for (const [message, reply] of [
      [VAGUE, '紧急吗'],
      ['2', '随时回复1'],
      ['刚才看岔了', '仍按不紧急'],
      ['1', '危及生命'],
    ] as const) {
      await text(message);
      await waitFor(`an SMS says ${reply}`, async () => {
        await nodes.tick();
        return centre.smsReceived().some((sms) => sms.text.includes(reply)) || notYet(centre.smsReceived());
      });
    }
    nodes.b.clock.shiftMs += 2 * MINUTE_MS;
    await nodes.b.tick();
    assert.is((await conversations.find('chat'))?.emergencyWallMs, null);
    await write('chat', '1');
    assert.is((await transcript('chat')).at(-1), 'emergency');
  });

  it('raises an alarm for the possible emergencies that patients end; anonymous ones share a ticket', async (t) => {
    const { write, dispatch, first, inbox, conversations, readConditions, manager } =
      await openAboveChatLimit(t);
    const end = async (id: string) => {
      await inbox.endByPatient((await conversations.find(id))!);
      assert.is((await conversations.find(id))?.state, 'ended');
    };
    await write('greeted', '我妈叫不醒了');
    await write('assigned', LAY);
    await dispatch(['1001']);
    await first('POST conversations/greeted/messages', { messageId: 'm1', text: '您好' });
    for (const message of [VAGUE, '2']) await write('denied', message);
    await write('routine', '你们几点上班');
    for (const id of ['denied', 'routine']) await end(id);
    assert.equal(await readConditions(), []);
    await write('asked', VAGUE);
    const filler = Array<string>(4).fill('你们几点上班，'.repeat(140));
    for (const message of [...filler, '我爸婚迷了', ...filler]) await write('queued', message);
    await write('verified', VAGUE, { phone: MOBILE });
    assert.is((await conversations.find('assigned'))?.state, 'active');
    await first('POST conversations/assigned/messages', { messageId: 'm1', text: '您好' });
    for (const message of ['他没有呼吸了', ...Array<string>(5).fill('快'.repeat(1000))])
      await write('assigned', message);
    await Promise.all(['assigned', 'greeted', 'asked', 'queued'].map(end));
    await end('verified');
    const ids = (await query('SELECT ticket_id FROM tickets ORDER BY number')).map((row) =>
      String(row['ticket_id']),
    );
    assert.match(ids.join(), /^unopened-\w+,unanswered-verified$/);
    const shared = JSON.stringify(await manager(`GET tickets/${ids[0] ?? ''}`));
    for (const text of [LAY, VAGUE, '他没有呼吸了', '我爸婚迷了', '我妈叫不醒了']) assert.match(shared, text);
    assert.equal(await readConditions(), ['emergencyTicketOpen 100002']);
  });

  it('opens an urgent ticket if a possible emergency falls silent after a greeting', async (t) => {
    const { write, dispatch, first, nodes } = await open(t);
    await write('sure', LAY);
    for (const message of [VAGUE, '2']) await write('hinted', message);
    await dispatch(['1001']);
    await first('POST conversations/hinted/messages', { messageId: 'm1', text: '您好' });
    await write('hinted', VAGUE);
    for (const id of ['sure', 'hinted'])
      await first(`POST conversations/${id}/messages`, { messageId: 'm2', text: '请稍等' });
    nodes.b.clock.shiftMs += 11 * MINUTE_MS;
    await nodes.b.tick();
    assert.equal(await query("SELECT ticket_id AS id FROM tickets WHERE priority = 'urgent' ORDER BY 1"), [
      { id: 'unanswered-hinted' },
      { id: 'unanswered-sure' },
    ]);
  });

  it('opens an urgent ticket if an agent ends a chat before the urgency question is answered', async (t) => {
    const { write, dispatch, first } = await open(t);
    await write('handled', LAY);
    for (const message of [VAGUE, '2']) await write('asked', message);
    await dispatch(['1001']);
    await write('asked', '点错了');
    for (const id of ['handled', 'asked']) await first(`POST conversations/${id}/end`, { disposition: '1' });
    assert.equal(await query('SELECT ticket_id AS id, priority FROM tickets'), [
      { id: 'unanswered-asked', priority: 'urgent' },
    ]);
  });

  it('asks by SMS, and advises 120 with no agent on duty and after an opt-out', async (t) => {
    const { text, centre, nodes, setSeats } = await open(t);
    await setSeats('loggedOut', 'loggedOut');
    const untilSent = (words: string, count: number) =>
      waitFor(`${count} SMS say ${words}`, async () => {
        await nodes.tick();
        return (
          centre.smsReceived().filter((sms) => sms.text.includes(words)).length === count ||
          notYet(centre.smsReceived())
        );
      });
    await text('TD');
    await text(LAY);
    await untilSent('危及生命，请立即拨打120', 1);
    for (const from of ['13900000011', '13900000012', '13900000013']) await text(VAGUE, from);
    await untilSent('紧急吗', 3);
    await text('1', '13900000011');
    await text('2', '13900000012');
    await untilSent('危及生命', 2);
    for (const { clock } of [nodes.a, nodes.b]) clock.shiftMs += 3 * MINUTE_MS;
    await untilSent('危及生命', 3);
    const rows = await query('SELECT callback FROM conversations ORDER BY created_wall_ms');
    assert.equal(
      rows.map(({ callback }) => callback),
      ['offered', 'requested', null, 'offered'],
    );
  });

  it("only hints to an agent who has written, whose corrections become a clinician's cases", async (t) => {
    const { queueChat, write, dispatch, first, logIn, transcript, conversations } = await open(t);
    for (const id of ['hinted', 'missed']) await queueChat(id);
    await dispatch(['1001']);
    await first('POST conversations/hinted/messages', { messageId: 'm1', text: '您好' });
    await write('hinted', VAGUE);
    assert.is((await conversations.find('hinted'))?.suspicion, 'hinted');
    assert.is((await transcript('hinted')).at(-1), VAGUE);
    await first('POST conversations/hinted/false-alarm');
    await first('POST conversations/missed/emergency');
    assert.is((await transcript('missed')).at(-1), 'emergency');
    const clinician = await logIn('clinician', ['reception']);
    const cases = (await clinician('GET triage/cases')) as unknown as { id: string; text: string }[];
    assert.equal(
      cases.map(({ id, text }) => [id, text]),
      [
        ['miss-missed', '你好'],
        ['falseAlarm-hinted', `你好\n${VAGUE}`],
      ],
    );
  });
});
