/** Chats and SMS conversations from the queue to their end, on a test store with two business processes. */
import type { InboxView, MessageView } from '#appliance/business/channels/inbox/schemas.js';
import type { ContactView } from '#appliance/business/patients/screen-pop/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import { planCloseEmergency } from '#cluster/store/emergency-rows.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { PopView } from '#web-admin/features/patients/screen-pop/schemas.js';
import { unansweredEmergenciesOf } from '#web-admin/site-state/model/unanswered-emergencies.js';
import { featureAlarms } from '#web-admin/site-state/service-alarms.js';
import { readListedEmergencies } from '#test/support/business/listed-emergencies.js';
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
const REPLY = { messageId: 'm1', text: '请立即拨打120' };

type Answer = InboxView &
  PopView & {
    readonly error?: { readonly code: string; readonly fields?: readonly { readonly path: string }[] };
    readonly messages: readonly MessageView[];
    readonly earlier: readonly ContactView[];
  };

let store: StorePort;

const query = (sql: string) => store.query([sql], 'weak', 10_000);

/** Returns these fields of each entry on the list of emergencies. */
const listed = async (...fields: readonly ('id' | 'state' | 'department' | 'phone' | 'text')[]) =>
  (await readListedEmergencies(store)).map((entry) => fields.map((field) => entry[field]).join(' '));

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

  it('gives the agent who receives a chat three minutes from the transfer, and then moves it on', async (t) => {
    const { queueChat, dispatch, whereAre, first } = await open(t);
    await queueChat('c');
    await dispatch(['1001']);
    await dispatch(BOTH, 2.5 * MINUTE_MS);
    await first('POST conversations/c/transfer', { agentId: '1002' });
    await dispatch(BOTH, 2.5 * MINUTE_MS);
    assert.equal(await whereAre('c'), ['1002']);
    await dispatch(BOTH, MINUTE_MS);
    assert.equal(await whereAre('c'), ['1001']);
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

  it("lists the number of a callback above the site's allowance, and tells the patient", async (t) => {
    const { write, text, dispatch, transcript, inbox, callbacks, centre } = await open(t);
    for (let index = 0; index <= 30; index += 1) {
      await write(`e${String(index)}`, '救命');
      await inbox.requestCallback(`e${String(index)}`, String(13_900_000_100 + index));
      if (index >= 29) await dispatch([]);
    }
    assert.is(callbacks.length, 30);
    assert.ok((await transcript('e30')).includes('callbackRefused'));
    assert.ok((await listed('id', 'state', 'phone')).includes('e30 emergency +8613900000130'));

    // The sender of an SMS is not affected by the typed numbers, but may have a number that cannot be dialled.
    for (const from of ['13900000008', BARRED_NUMBER])
      for (const sms of ['我现在喘不过气', '1']) await text(sms, from);
    await dispatch([]);
    assert.is(callbacks.at(-1), '+8613900000008');
    assert.ok((await listed('state', 'phone')).includes(`emergency +86${BARRED_NUMBER}`));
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

  it('lists each emergency message above the chat limit once, and opens no ticket', async (t) => {
    const { inbox } = await open(t);
    for (const id of ['m1', 'm2', 'm1']) await inbox.reportUnopened(id, `胸痛 ${id}`);
    assert.equal(await listed('state', 'department', 'text'), [
      'unopened reception 胸痛 m1',
      'unopened reception 胸痛 m2',
    ]);
    assert.equal(await query('SELECT 1 FROM tickets'), []);
  });

  it('lists an emergency at once, adds its text and number, and finds one that has no entry', async (t) => {
    const { write, text, nodes } = await open(t);
    await write('new', LAY);
    await write('old', '救命', { phone: '+8613900000001' });
    assert.equal(await listed('id', 'state', 'department'), [
      'new emergency reception',
      'old emergency reception',
    ]);
    await store.execute([["DELETE FROM emergencies WHERE id = 'old'"]], 10_000);
    await text('我现在喘不过气');
    await nodes.tick();
    assert.equal(await listed('text', 'phone'), [
      `${LAY} `,
      '救命 +8613900000001',
      `我现在喘不过气 ${FAMILY_NUMBER}`,
    ]);
  });

  it('offers an emergency to the colleagues until an agent writes, and again after a transfer or a logout', async (t) => {
    const { write, dispatch, first, second, setSeats, whereAre, panel } = await open(t);
    const offers = async () => [
      (await first('GET inbox')).offer?.agentId,
      (await second('GET inbox')).offer?.agentId,
    ];
    const take = async (user: typeof first) => (await user('POST conversations/c/take')).error?.code;
    await write('c', LAY);
    await dispatch(['1001']);
    await setSeats('talking', 'talking');
    const before = await second('GET inbox');
    assert.equal([before.offer, await take(second)], [undefined, 'CONVERSATION_CHANGED']);
    await dispatch(BOTH, 7000);
    assert.equal(await offers(), [undefined, '1001']);
    assert.is.not((await second('GET inbox')).version, before.version);
    assert.is((await second('GET conversations/c')).error?.code, 'CONVERSATION_NOT_FOUND');
    assert.equal(
      [await take(second), await take(second), await whereAre('c')],
      [undefined, undefined, ['1002']],
    );
    assert.ok(panel.store.entries.some(({ action }) => action === 'conversationTaken'));
    await dispatch(BOTH, 7000);
    assert.equal(await offers(), ['1002', undefined], 'taking it is no reply');
    await second('POST conversations/c/messages', REPLY);
    await dispatch(BOTH, MINUTE_MS);
    assert.equal([await offers(), await take(first)], [[undefined, undefined], 'CONVERSATION_CHANGED']);

    await second('POST conversations/c/transfer', { agentId: '1001' });
    await dispatch(BOTH, 7000);
    assert.equal(await offers(), [undefined, '1001']);
    await first('POST conversations/c/messages', { ...REPLY, messageId: 'm2' });
    await write('c', '然后呢');
    await dispatch(BOTH, 20_000);
    assert.equal(await offers(), [undefined, undefined], 'an agent who has written gets more time');
    await setSeats('loggedOut', 'talking');
    for (const afterMs of [1000, 11_000]) await dispatch(BOTH, afterMs);
    assert.equal([await offers(), await take(first)], [[undefined, null], 'CONVERSATION_NOT_FOUND']);
    assert.equal(await listed('state'), ['emergency']);
  });

  it('offers no ordinary chat, and lets an agent in a call take an emergency above the limit', async (t) => {
    const { queueChat, write, dispatch, first, supervisor, setSeats, whereAre } = await open(t);
    await supervisor('PUT inbox/agents/1001', { limit: 0, revision: 0 });
    await setSeats('talking', 'loggedOut');
    await queueChat('plain');
    for (const id of ['e1', 'e2']) {
      await write(id, LAY);
      await dispatch(['1001']);
    }
    const { offer } = await first('GET inbox');
    assert.equal([offer?.conversationId, offer?.count], ['e1', 2]);
    for (const id of ['plain', 'e1', 'e2']) await first(`POST conversations/${id}/take`);
    assert.equal(await whereAre('plain', 'e1', 'e2'), ['queued', '1001', '1001']);
  });

  it('does not let a user end an emergency without an outcome, unless a callback is due', async (t) => {
    const { queueChat, write, dispatch, first, supervisor, whereAre, inbox, nodes } = await open(t);
    const end = async (id: string, outcome?: string, user = first) =>
      (await user(`POST conversations/${id}/end`, { disposition: '1', outcome })).error?.fields?.[0]?.path;
    await queueChat('greeted');
    await dispatch(['1001']);
    for (const id of ['called', 'prank', 'replied']) await write(id, LAY);
    assert.is(await end('prank', undefined, supervisor), 'outcome');
    await dispatch(['1001']);
    await first('POST conversations/greeted/messages', REPLY);
    await first('POST conversations/greeted/emergency');
    await inbox.requestCallback('called', MOBILE);
    await dispatch(['1001']);
    const ids = ['called', 'greeted', 'prank', 'replied'];
    for (const id of ids) assert.is(await end(id), 'outcome', id);
    assert.is(await end('prank', 'conversation'), 'outcome');
    assert.equal(await whereAre(...ids), ['1001', '1001', '1001', '1001']);
    for (const id of ['called', 'replied']) {
      await first(`POST conversations/${id}/messages`, REPLY);
    }
    assert.equal([await end('called'), await end('replied')], [undefined, 'outcome']);
    await end('replied', 'helped');
    await end('greeted', 'referred');
    await end('prank', 'nuisance');
    await nodes.tick();
    assert.equal(await whereAre(...ids), ['ended', 'ended', 'ended', 'ended']);
    // The patient who has asked for a callback is still waiting for it.
    assert.equal(await listed('state'), ['emergency', 'referred', 'nuisance', 'helped']);
  });

  it('keeps the emergency of a chat or an SMS open after a reply and a disposition', async (t) => {
    const { write, text, dispatch, first } = await open(t);
    await write('anonymous', '我爸突然胸口疼得厉害，喘不上气');
    await text(LAY);
    await dispatch(['1001']);
    const refused: Record<string, string | undefined> = {};
    for (const { conversationId, channel } of (await first('GET inbox')).conversations) {
      await first(`POST conversations/${conversationId}/messages`, { messageId: 'm1', text: '请稍等' });
      const { error } = await first(`POST conversations/${conversationId}/end`, { disposition: '1' });
      refused[channel] = error?.fields?.[0]?.path;
    }
    assert.equal(refused, { chat: 'outcome', sms: 'outcome' });
    assert.equal(await listed('state'), ['emergency', 'emergency']);
  });

  it('does not count an SMS that has failed as the reply to an emergency', async (t) => {
    const { text, dispatch, first, nodes } = await open(t);
    await text(LAY);
    await dispatch(['1001']);
    const path = `conversations/${(await first('GET inbox')).conversations[0]!.conversationId}`;
    await first(`POST ${path}/messages`, REPLY);
    await nodes.until({ delivered: 2, received: 1 });
    await store.execute([["UPDATE sms_messages SET state = 'failed' WHERE state = 'delivered'"]], 10_000);
    assert.is((await first(`POST ${path}/end`, { disposition: '1' })).error?.fields?.[0]?.path, 'outcome');
  });

  it('stops asking for a reply once the emergency is closed, until the patient needs help again', async (t) => {
    const { write, dispatch, first, panel, inbox, conversations } = await open(t);
    const waiting = async () => {
      await dispatch(['1001']);
      const own = (await first('GET inbox')).conversations;
      return own.flatMap((one) => (one.isEmergencyWaiting ? one.conversationId : [])).toSorted();
    };
    const ids = ['again', 'done', 'false'];
    for (const id of ids) await write(id, LAY);
    assert.equal(await waiting(), ids);
    await first('POST conversations/false/false-alarm');
    const closing = { outcome: 'calledBack', wallMs: panel.clock.wallMs() } as const;
    await store.execute(
      ids.map((id) => planCloseEmergency(dataKey, id, closing)),
      10_000,
    );
    assert.equal(await waiting(), []);
    for (const id of ['again', 'false']) await write(id, '还在吗');
    assert.equal(await waiting(), ['again']);
    for (const id of ['again', 'done']) await inbox.endByPatient((await conversations.find(id))!);
    assert.equal(await listed('state'), ['emergency', 'calledBack', 'notEmergency']);
    await write('false', '他没有呼吸了');
    assert.equal([await waiting(), (await listed('state'))[2]], [['false'], 'emergency']);
  });

  it('lets no unanswered emergency time out while a reply could reach the patient, and keeps the others listed', async (t) => {
    const { write, text, nodes } = await open(t);
    for (const id of ['gone', 'here']) await write(id, LAY);
    await text(LAY);
    const laterMs = 13 * 60 * MINUTE_MS;
    await store.execute(
      [["UPDATE conversations SET seen_wall_ms = ? WHERE id = 'here'", Date.now() + laterMs]],
      10_000,
    );
    nodes.skip(laterMs);
    await nodes.tick();
    assert.equal(await query("SELECT id FROM conversations WHERE state = 'ended'"), [{ id: 'gone' }]);
    assert.equal(await listed('state'), ['emergency', 'emergency', 'emergency']);
    assert.equal(await query('SELECT 1 FROM tickets'), []);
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

  it("keeps a callback number out of the listed emergency's text, which is not masked", async (t) => {
    const { write, inbox, nodes } = await open(t);
    await write('c', '胸痛');
    await inbox.requestCallback('c', '13800138000');
    nodes.skip(60 * MINUTE_MS);
    await nodes.tick();
    assert.equal(await listed('phone', 'text'), ['+8613800138000 胸痛']);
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
    assert.is((await conversations.find('no'))?.state, 'bot');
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
    assert.equal((await transcript('chat')).slice(-2), ['emergency', 'queued']);
  });

  it('lets a patient take a denial back, and says how', async (t) => {
    const { write, transcript, text, dispatch, first, nodes, inbox, conversations } = await open(t);
    const deny = async (id: string) => {
      for (const message of [VAGUE, '2']) await write(id, message);
      await inbox.handOver(id);
    };
    await deny('withAgent');
    assert.match((await transcript('withAgent')).at(-2) ?? '', '回复1');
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
    await inbox.handOver('chat');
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

  it('keeps each possible emergency that its patient ends on the list', async (t) => {
    const { write, dispatch, first, inbox, conversations } = await open(t);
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
    assert.equal(await listed('id'), ['assigned', 'greeted']);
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
    assert.equal(await listed('id', 'state', 'department'), [
      'asked suspected reception',
      'assigned emergency reception',
      'greeted emergency reception',
      'queued emergency reception',
      'verified suspected reception',
    ]);
    const texts = await listed('text', 'phone');
    for (const [index, text] of [VAGUE, '他没有呼吸了', '我妈叫不醒了', '我爸婚迷了', MOBILE].entries())
      assert.match(texts[index] ?? '', text);
    await first('POST conversations/assigned/end', { disposition: '1' });
    await first('POST conversations/greeted/end', { disposition: '1', outcome: 'helped' });
    assert.equal(
      (await listed('state')).slice(1, 3),
      ['emergency', 'helped'],
      'a disposition closes nothing',
    );
  });

  it('lists a possible emergency that falls silent after a greeting', async (t) => {
    const { write, dispatch, first, nodes, inbox } = await open(t);
    await write('sure', LAY);
    for (const message of [VAGUE, '2']) await write('hinted', message);
    await inbox.handOver('hinted');
    await dispatch(['1001']);
    await first('POST conversations/hinted/messages', { messageId: 'm1', text: '您好' });
    await write('hinted', VAGUE);
    for (const id of ['sure', 'hinted'])
      await first(`POST conversations/${id}/messages`, { messageId: 'm2', text: '请稍等' });
    nodes.b.clock.shiftMs += 11 * MINUTE_MS;
    await nodes.b.tick();
    assert.equal(await listed('id', 'state'), ['hinted suspected', 'sure emergency']);
  });

  it('lists a chat that an agent ends before the urgency question is answered', async (t) => {
    const { write, dispatch, first, inbox } = await open(t);
    await write('handled', LAY);
    for (const message of [VAGUE, '2']) await write('asked', message);
    await inbox.handOver('asked');
    await dispatch(['1001']);
    await write('asked', '点错了');
    await first('POST conversations/handled/messages', REPLY);
    await first('POST conversations/handled/end', { disposition: '1', outcome: 'helped' });
    await first('POST conversations/asked/end', { disposition: '1' });
    assert.equal(await listed('id', 'state'), ['asked suspected', 'handled helped']);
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
