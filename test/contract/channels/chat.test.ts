/** Web chat through real listeners and business processes, on a test store. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:tls';
import { planAddMessage } from '#appliance/business/channels/conversations/index.js';
import { FakeClock } from '#cluster/base/clock.js';
import { HOLD_MS_MAX } from '#cluster/base/load-shedder.js';
import { seededRng } from '#cluster/base/rng.js';
import type { PublicContract } from '#cluster/contracts/chat.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { conversationIdOf } from '#appliance/business/channels/chat/patient-chats.js';
import { ChatClient } from '#ops/tooling/lab/chat/chat-client.js';
import { clientOf } from '#test/support/business/business-node.js';
import { openChatScene, type ChatScene } from '#test/support/business/chat-scene.js';
import { PATIENT } from '#test/support/business/his-scene.js';
import { readListedEmergencies } from '#test/support/business/listed-emergencies.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { waitFor } from '#test/support/wait.js';

const PHONE = '13800138000';
const MINUTE_MS = 60_000;

let store: StorePort;

/** Sends a message and returns the last text of the conversation. */
async function ask(client: ChatClient, text: string, choice?: string): Promise<string> {
  await client.send(text, choice);
  await client.wait();
  return client.messages.at(-1)?.text ?? '';
}

async function askForCode({ a }: ChatScene, phone = PHONE): Promise<ChatClient> {
  const client = new ChatClient(a.url);
  await client.send('查询我的预约');
  assert.match(await ask(client, phone), '如果该号码已在本院登记');
  return client;
}

const otherThan = (code: string): string => (code === '111111' ? '222222' : '111111');

function post(url: string, path: string, body: unknown, headers = {}): Promise<Response> {
  return fetch(`${url}${path}`, {
    method: 'POST',
    headers,
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });
}

/** Sends raw bytes to a listener, and returns the status line. */
async function sendRaw(port: number, text: string): Promise<string> {
  const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
  socket.write(text);
  const [data] = (await once(socket, 'data')) as [Buffer];
  socket.destroy();
  return data.toString().split('\r\n')[0] ?? '';
}

/** Keeps a node's writes waiting, as a lack of CPU does. They keep their slots, however slow the test is. */
function holdWrites(
  t: TestContext,
  { node }: ChatScene['a'],
): { readonly resume: () => void; readonly held: () => number } {
  const resumed = new AbortController();
  const waiting = once(resumed.signal, 'abort');
  const before = node.transactions;
  const schedule = node.clock.schedule.bind(node.clock);
  node.clock.schedule = (delayMs, action) => schedule(delayMs === HOLD_MS_MAX ? Infinity : delayMs, action);
  node.beforeWrite = () => waiting.then(() => undefined);
  t.defer(() => resumed.abort());
  return { resume: () => resumed.abort(), held: () => node.transactions - before };
}

spec('web chat', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('answers only from published public articles, and hands over after two misses', async (t) => {
    const { a } = await openChatScene(t, store);
    const client = new ChatClient(a.url);
    assert.match(await ask(client, '请问门诊几点上班？'), '普通门诊 · 门诊楼 2 至 5 层 · 周一至周六');
    assert.match(await ask(client, '受理规范是什么'), '抱歉');
    assert.match(await ask(client, 'What are the opening hours?'), '门诊时间');
    assert.match(await ask(client, '请问图书馆在哪里" OR *'), '抱歉');
    await client.send('嘎嘎嘎');
    assert.is((await client.wait()).state, 'queued');
  });

  it('shows appointments after the code and the date of birth, and stores neither', async (t) => {
    const scene = await openChatScene(t, store);
    const client = await askForCode(scene);
    const code = await scene.readCode(1);
    client.url = scene.b.url;
    assert.match(await ask(client, otherThan(code)), '验证码不正确');
    assert.match(await ask(client, code), '出生日期');
    assert.match(await ask(client, '19800518'), '不符');
    assert.match(await ask(client, '1980年5月17日'), '心内科');
    assert.match(await ask(client, '查询我的预约', 'appointments'), '心内科');
    assert.not.match(client.messages.map(({ text }) => text).join(' '), new RegExp(`${code}|${PHONE}|1980`));
    const rows = await store.query(
      ['SELECT * FROM conversations c JOIN conversation_messages'],
      'weak',
      5000,
    );
    assert.ok(rows[0]?.['patient_ref']);
    assert.not.match(JSON.stringify(rows), new RegExp(`心内科|预约|${PHONE}|${client.token}`));
    // The next chat proves its identity again.
    assert.match(await ask(new ChatClient(scene.a.url), '我的预约'), '手机号');
  });

  it('keeps a proven number when the check is interrupted, and names the patient of a list', async (t) => {
    const scene = await openChatScene(t, store);
    const client = await askForCode(scene);
    await ask(client, await scene.readCode(1));
    assert.match(await ask(client, '5月17号'), '出生日期');
    await ask(client, '请问门诊几点上班？');
    await ask(client, '查询我的预约');
    assert.match(await ask(client, PHONE), '出生日期');
    assert.match(await ask(client, '80年5月17号'), /就诊人：.*心内科/s);
    assert.not.match(client.messages.map(({ text }) => text).join(' '), '5月17号');
  });

  it('continues the task after "not urgent", and still escalates a later alarm', async (t) => {
    const scene = await openChatScene(t, store);
    const client = new ChatClient(scene.a.url);
    assert.match(await ask(client, '我胃突然很难受，要挂后天上午消化内科的号'), '紧急吗');
    // The widget repeats a request whose response was lost, here on the other node.
    for (const { url } of [scene.a, scene.b]) {
      client.url = url;
      await client.send('不紧急', '2', 'denial');
    }
    assert.is((await client.wait()).state, 'bot');
    const [noted, offer] = client.messages.slice(-2);
    assert.match(`${noted?.text} ${offer?.text}`, /随时回复1.*消化内科/s);
    await ask(client, '08:00', offer?.choices?.[0]?.value);
    await ask(client, PHONE);
    await ask(client, await scene.readCode(1));
    await ask(client, '19800517');
    assert.match(await ask(client, '不对，要十点的'), /为您预约.*10:00/s);
    assert.match(await ask(client, '好的，我突然很难受'), '紧急吗');
    assert.match(await ask(client, '2'), /为您预约.*10:00/s);
    assert.match(await ask(client, '是的'), '预约成功');
    await ask(client, '我喘不上气');
    assert.ok(client.messages.some(({ notice }) => notice === 'emergency'));
  });

  it('asks whether a 1 after "not urgent" means the first offer or an emergency', async (t) => {
    const scene = await openChatScene(t, store);
    for (const answer of ['1', '2']) {
      const client = new ChatClient(scene.a.url);
      await ask(client, '我胃突然很难受，要挂后天上午消化内科的号');
      await ask(client, '2');
      assert.match(await ask(client, '1'), '是指情况紧急吗');
      const reply = await ask(client, answer);
      assert.equal(
        [client.messages.some(({ notice }) => notice === 'emergency'), reply.includes('登记的手机号')],
        [answer === '1', answer === '2'],
        reply,
      );
    }
  });

  it('answers a patient who writes Chinese in Chinese, whatever the browser says', async (t) => {
    const client = new ChatClient((await openChatScene(t, store)).a.url);
    const { token, url } = client;
    const sent = await post(url, 'chat/send', { token, id: token, text: '查询我的预约', language: 'en' });
    assert.is(sent.status, 200, await sent.text());
    await client.wait();
    assert.match(client.messages.at(-1)?.text ?? '', '手机号');
  });

  it('books once although buttons are stale, a yes is sent twice and the node fails', async (t) => {
    const scene = await openChatScene(t, store);
    const { a, b, his } = scene;
    const client = new ChatClient(a.url);
    const buttons = () => client.messages.at(-1)?.choices?.map(({ value }) => value) ?? [];
    const sendEarly = (text: string, seenId: string | undefined): Promise<Response> =>
      post(client.url, 'chat/send', { token: client.token, id: randomUUID(), text, seenId, language: 'zh' });
    await ask(client, '我要挂后天上午消化内科的号');
    const [eight, ten] = buttons();
    await ask(client, '08:00', eight);
    await ask(client, `我的手机号是${PHONE}`);
    await ask(client, await scene.readCode(1));
    assert.match(await ask(client, '生日1980年5月17日'), /就诊人：王珅。\n为您预约.*08:00 消化内科/s);
    assert.not.match(client.messages.map(({ text }) => text).join(' '), new RegExp(`${PHONE}|1980`));
    const [oldYes] = buttons();
    const oldReadBack = client.messages.at(-1)?.id;
    assert.match(await ask(client, '10:00', ten), '08:00');
    assert.match(await ask(client, '改成下午'), '14:00');
    assert.match(await ask(client, '确认办理', oldYes), '是否确认');
    await sendEarly('好的', oldReadBack);
    await client.wait();
    assert.is(his.count('book'), 0);

    const [yes] = buttons();
    his.beforeAnswer = (request) => {
      if (request.startsWith('book')) a.node.storeState = 'lost';
    };
    await assertRejects(() => client.send('确认办理', yes, 'yes'), /503/);
    client.url = b.url;
    await client.send('确认办理', yes, 'yes');
    await client.wait();
    assert.match(client.messages.at(-1)?.text ?? '', /预约成功.*14:00/s);
    await client.send('确认办理', yes);
    await client.send('好的');
    assert.equal(
      his.received.filter((one) => one.startsWith('book')),
      ['book GAST-2-14'],
    );
  });

  it("checks a relative's own date of birth, and books only where that is enabled", async (t) => {
    const scene = await openChatScene(t, store);
    scene.his.patients = [PATIENT, { id: 'P2', name: '王小宝', birthDate: '2020-02-03', phones: [PHONE] }];
    const client = await askForCode(scene);
    await ask(client, await scene.readCode(1));
    await ask(client, '19800517');
    assert.match(await ask(client, '给我儿子挂后天下午消化内科的号'), /为家人办理.*手机号/s);
    assert.match(await ask(client, PHONE), '出生日期');
    assert.match(await ask(client, '20200203'), '就诊人：王小宝');
    await scene.configure({ allowsChanges: false });
    const other = new ChatClient(scene.a.url);
    await other.send('我要挂号');
    assert.is((await other.wait()).state, 'queued');
    await client.send('好的');
    assert.is(scene.his.count('book'), 0);
  });

  it('escalates an emergency at every turn of random dialogues', async (t) => {
    const scene = await openChatScene(t, store, { listenerClock: new FakeClock() });
    const rng = seededRng('emergency');
    const phones = Array.from({ length: 7 }, (_, turns) => `1390000100${String(turns)}`);
    scene.his.patients = phones.map((phone) => ({ id: phone, birthDate: '1980-05-17', phones: [phone] }));
    const pick = (...texts: readonly string[]): string => rng.pick(texts);
    for (const [turns, phone] of phones.entries()) {
      const client = new ChatClient(scene.a.url, `203.0.113.${String(turns)}`);
      const readCode = () =>
        scene.readCode(scene.centre.smsReceived().filter(({ to }) => !to.endsWith(phone)).length + 1);
      const script = [
        () => pick('我要挂消化内科', '想约周平医生'),
        () => pick('后天', '大后天上午'),
        () => pick('第一个', '第二个'),
        () => phone,
        readCode,
        () => '19800517',
      ];
      for (const next of script.slice(0, turns)) {
        if (rng.fraction() < 0.3) await client.send(pick('再说一遍', '嘎嘎嘎'));
        await client.send(await next());
      }
      assert.is((await client.wait()).state, turns === 0 ? 'new' : 'bot');
      if (turns === script.length) assert.match(client.messages.at(-1)?.text ?? '', '是否确认');
      await client.send(pick('好的，我现在胸口疼得厉害', '我爸叫不醒了', '确认，孩子抽搐了'));
      const { state, messages } = await client.wait();
      assert.equal([state, messages.some(({ notice }) => notice === 'emergency')], ['queued', true]);
    }
    assert.is(scene.his.count('book'), 0);
  });

  it('sends no code to an unknown number, and limits guesses, codes and their age', async (t) => {
    const scene = await openChatScene(t, store);
    const stranger = await askForCode(scene, '13911112222');
    const guesser = await askForCode(scene);
    const code = await scene.readCode(1);
    await guesser.send(otherThan(code));
    await guesser.send(otherThan(code));
    assert.match(await ask(guesser, otherThan(code)), '已输错三次');
    assert.not.match(await ask(guesser, code), '出生日期');
    const late = await askForCode(scene);
    const lateCode = await scene.readCode(2);
    await askForCode(scene);
    await scene.readCode(3);
    const fourth = await askForCode(scene);
    for (const client of [stranger, fourth]) {
      const [row] = await store.query(
        ['SELECT bot FROM conversations WHERE id = ?', conversationIdOf(client.token)],
        'weak',
        5000,
      );
      assert.not.match(dataKey.decrypt('conversations.bot', String(row?.['bot'])), '"code":');
      assert.match(await ask(client, lateCode), '验证码不正确');
    }
    scene.a.node.clock.shiftMs += 6 * MINUTE_MS;
    assert.match(await ask(late, lateCode), '已过期');
    assert.equal(
      scene.centre.smsReceived().map(({ to }) => to.slice(-11)),
      [PHONE, PHONE, PHONE],
    );
  });

  it('keeps the request while a code is late, and takes a typed wish for a new one', async (t) => {
    const scene = await openChatScene(t, store);
    const client = await askForCode(scene);
    const code = await scene.readCode(1);
    assert.match(await ask(client, '我还没收到验证码'), /一两分钟.*重新获取验证码/);
    assert.match(await ask(client, code), '出生日期');
    const other = await askForCode(scene, '13700137001');
    assert.match(await ask(other, '没收着，能再发一遍不'), '请输入就诊人在本院登记的手机号');
  });

  it('sends the code although the store fails at first', async (t) => {
    const scene = await openChatScene(t, store);
    scene.a.node.failNextWrite('INSERT INTO sms_messages');
    const client = await askForCode(scene);
    assert.match(await ask(client, await scene.readCode(1)), '出生日期');
  });

  it('sends the code although other visitors keep the HIS busy at first', async (t) => {
    const scene = await openChatScene(t, store);
    let answer = (): void => undefined;
    const answered = new Promise<void>((resolve) => (answer = resolve));
    scene.his.beforeAnswer = () => answered;
    for (const phone of ['13700137001', '13700137002']) await askForCode(scene, phone);
    await waitFor('the HIS has both queries', () => scene.his.count('find') === 2 || undefined);
    const client = await askForCode(scene);
    await client.send('好的');
    answer();
    assert.match(await ask(client, await scene.readCode(1)), '出生日期');
  });

  it('stores a message and its reply once when a node fails at any step', async (t) => {
    const { a, b } = await openChatScene(t, store);
    const client = new ChatClient(a.url);
    // Node A stores the message, and loses the store before it can reply.
    const { clock } = a.node;
    const before = a.node.transactions;
    const wallMs = clock.wallMs.bind(clock);
    clock.wallMs = () => {
      if (a.node.transactions > before) a.node.storeState = 'lost';
      return wallMs();
    };
    await assertRejects(() => client.send('怎么退号', undefined, 'one'), /503/);
    client.url = b.url;
    await client.wait();
    assert.equal(
      client.messages.map(({ id }) => id),
      ['p-one'],
    );
    await client.send('怎么退号', undefined, 'one');
    await client.send('怎么退号', undefined, 'one');
    await client.wait();
    assert.equal(
      client.messages.map(({ id }) => id),
      ['p-one', 'b-one'],
    );
  });

  it("delivers an agent's message from the other node without a tick", async (t) => {
    const { a, b } = await openChatScene(t, store);
    const client = new ChatClient(a.url);
    await ask(client, '转人工');
    const waiting = client.wait();
    const { revision } = await b.node.panel('waitForConversations', { revision: 0, waitMs: 5000 });
    const message = {
      id: 'hello',
      sender: 'agent',
      author: '1001',
      text: '您好',
      wallMs: Date.now(),
    } as const;
    await store.execute([planAddMessage(dataKey, conversationIdOf(client.token), message)], 5000);
    await b.node.panel('announceConversations');
    const view = await waiting;
    // A wait that has merely timed out returns the old revision.
    assert.ok(view.revision > revision);
    assert.equal(
      view.messages.map((one) => [one.text, 'author' in one]),
      [['您好', false]],
    );
  });

  it('ends idle chats, hides ended ones after an hour, and deletes old ones', async (t) => {
    const { a } = await openChatScene(t, store);
    const client = new ChatClient(a.url);
    const skip = (minutes: number): Promise<void> => {
      a.node.clock.shiftMs += minutes * MINUTE_MS;
      return a.node.tick();
    };
    const count = async (): Promise<number> =>
      (await store.query(['SELECT 1 FROM conversation_messages'], 'weak', 5000)).length;
    await ask(client, '怎么退号');
    await skip(31);
    assert.is((await client.wait()).state, 'ended');
    assert.is(await client.send('还在吗'), 'ended');
    await skip(61);
    assert.equal([(await client.wait()).state, client.messages.length, await count()], ['new', 0, 3]);
    await skip(180 * 1440);
    assert.is(await count(), 0);
  });

  it('serves nothing but the chat, and only to allowed websites', async (t) => {
    const { a, configure } = await openChatScene(t, store);
    for (const path of [
      '/',
      '/api/live',
      '/metrics',
      '/status',
      '/chat/../api',
      '/chat/send',
      '//',
      '/chat/constructor',
    ])
      assert.match(await sendRaw(a.port, `GET ${path} HTTP/1.1\r\nHost: x\r\n\r\n`), '404');
    assert.match(await sendRaw(a.port, '\u0000\u0001 nonsense\r\n\r\n'), '400');
    const message = { token: 'x'.repeat(32), id: '1', text: '你好', language: 'zh' };
    const statusOf = async (body: unknown, headers = {}): Promise<number> =>
      (await post(a.url, 'chat/send', body, headers)).status;
    const origin = { origin: 'https://www.hospital.example' };
    assert.is(await statusOf(message, origin), 403);
    await configure({ allowedOrigins: ['https://WWW.hospital.example:443/'] });
    assert.is(await statusOf(message, origin), 200);
    for (const bad of ['{', '[]', 'null', { ...message, token: 'short' }, { ...message, text: {} }])
      assert.is(await statusOf(bad), 400);
    assert.match(
      await (await post(a.url, 'chat/send', { ...message, text: '长'.repeat(1001) })).text(),
      /text.*1000/,
    );
    const huge = `POST /chat/send HTTP/1.1\r\nHost: x\r\nContent-Length: 999999999\r\n\r\n${'x'.repeat(9000)}`;
    assert.match(await sendRaw(a.port, huge), '413');
    await configure({ isEnabled: false });
    assert.is(await new ChatClient(a.url).send('你好'), 'disabled');
    assert.is(await statusOf({ ...message, id: '2' }), 200);
    a.node.isServing = false;
    assert.is(await statusOf({ ...message, id: '3' }), 503);
  });

  it('limits how often one address can fetch a long conversation', async (t) => {
    const { a } = await openChatScene(t, store, { listenerClock: new FakeClock() });
    const client = new ChatClient(a.url, '203.0.113.1');
    await client.send('你好');
    const message = (index: number) =>
      ({ id: String(index), sender: 'bot', text: 'x'.repeat(2000), wallMs: 1 }) as const;
    const id = conversationIdOf(client.token);
    await store.execute(
      Array.from({ length: 398 }, (_, index) => planAddMessage(dataKey, id, message(index))),
      10_000,
    );
    const statuses: number[] = [];
    for (let count = 0; count < 4; count += 1) {
      const response = await post(
        a.url,
        'chat/wait',
        { token: client.token, revision: 0 },
        { 'x-forwarded-for': '203.0.113.1' },
      );
      statuses.push(await response.text().then(() => response.status));
    }
    assert.equal(statuses, [200, 200, 200, 429]);
    const later = await post(a.url, 'chat/wait', { token: client.token, revision: 0, lastId: '396' });
    assert.match(await later.text(), /"kept":399,"messages":\[\{[^{]*"id":"397"/);
  });

  it('counts every chat that one address opens in parallel', async (t) => {
    const clock = new FakeClock();
    const { a } = await openChatScene(t, store, { listenerClock: clock });
    const open = (): Promise<string> => new ChatClient(a.url, '203.0.113.1').send('你好');
    const outcomes = await Promise.all(Array.from({ length: 35 }, open));
    const excess = outcomes.filter((outcome) => outcome === 'opened').length - 20;
    await clock.advance(excess * 30_000);
    assert.is(await open(), 'full');
  });

  it('refuses ordinary messages in an overload without storing them, and never an emergency', async (t) => {
    const { a } = await openChatScene(t, store);
    const [urgent, asked] = [new ChatClient(a.url, '203.0.113.1'), new ChatClient(a.url, '203.0.113.2')];
    await urgent.send('胸痛');
    await asked.send('我妈突然很难受');
    const { resume, held } = holdWrites(t, a);
    const busy = Array.from({ length: 8 }, (_, index) =>
      new ChatClient(a.url, `198.51.100.${index}`).send('你好'),
    );
    await waitFor('every slot is taken', () => held() >= 8);

    const [refused, stuck] = [new ChatClient(a.url), new ChatClient(a.url)];
    const send = ({ token }: ChatClient, fields: object): Promise<Response> =>
      post(a.url, 'chat/send', { token, id: '1', text: '你好', language: 'zh', ...fields });
    const emergencies = Promise.all([
      new ChatClient(a.url, '203.0.113.3').send('我爸胸口疼'),
      urgent.send('地址是朝阳区'),
      asked.send('是'),
      send(stuck, { following: '救命' }).then(({ status }) => status),
    ]);
    const response = await send(refused, {});
    assert.equal([response.status, response.headers.get('retry-after')], [503, '1']);
    assert.match(await response.text(), 'PUBLIC_BUSY');
    resume();
    assert.equal(await emergencies, ['opened', 'stored', 'stored', 200]);
    await Promise.all(busy);
    assert.is((await refused.wait()).state, 'new');
    assert.is((await send(refused, {})).status, 200);
  });

  it('works on few messages at once although a flood claims emergencies, and takes another address first', async (t) => {
    const { a } = await openChatScene(t, store);
    const { resume, held } = holdWrites(t, a);
    const business = clientOf<PublicContract>(a.node.business.publicMethods);
    const order: string[] = [];
    const send = async (client: string): Promise<void> => {
      await business('chatSend', {
        token: randomUUID(),
        id: '1',
        text: '救命',
        language: 'zh',
        mayOpen: true,
        client,
      });
      order.push(client);
    };
    const flood = Array.from({ length: 60 }, (_, index) => send(`198.51.100.${index % 3}`));
    await waitFor('every slot is taken', () => held() >= 12);
    const genuine = send('203.0.113.1');
    assert.is(held(), 12);
    resume();
    await Promise.all([...flood, genuine]);
    assert.ok(order.indexOf('203.0.113.1') < 30, `it was number ${order.indexOf('203.0.113.1')}`);
  });

  it('limits a flood from one address, and still serves another', async (t) => {
    const { a, configure } = await openChatScene(t, store, { listenerClock: new FakeClock() });
    const open = (address: string): Promise<string> =>
      new ChatClient(a.url, address).send('你好').catch(() => 'refused');
    const outcomes: string[] = [];
    for (let index = 0; index < 45; index += 1) outcomes.push(await open('203.0.113.1'));
    assert.equal([outcomes.indexOf('full'), outcomes.indexOf('refused')], [20, 40]);
    assert.is(await open('203.0.113.2'), 'opened');
    await configure({ openChatsMax: 5 });
    assert.is(await open('203.0.113.3'), 'full');
    assert.is((await a.node.panel('status')).chat?.refused, 5);
  });

  it('calls back a patient after another address has used up its callbacks, and lists the rest', async (t) => {
    const { a } = await openChatScene(t, store, { listenerClock: new FakeClock() });
    const request = async (address: string, index: number): Promise<ChatClient> => {
      const client = new ChatClient(a.url, address);
      await client.send('胸痛');
      await client.requestCallback('not a number');
      await client.requestCallback(`1390000000${String(index)}`);
      return client;
    };
    const addresses = ['2001:db8::1', '2001:db8::2', '2001:db8::3', '2001:db8::4', '203.0.113.2'];
    const clients: ChatClient[] = [];
    for (const [index, address] of addresses.entries()) clients.push(await request(address, index));
    const views = await Promise.all(clients.map((client) => client.wait()));
    assert.equal(
      views.map(({ callback }) => callback),
      ['requested', 'requested', 'requested', 'refused', 'requested'],
    );
    assert.is(views[3]?.messages.at(-1)?.notice, 'callbackRefused');
    const refused = (await readListedEmergencies(store)).find(({ phone }) => phone === '+8613900000003');
    assert.equal([refused?.state, refused?.text], ['emergency', '胸痛']);
  });

  it('opens a chat for an emergency when the limits are reached, and then lists the message', async (t) => {
    const { a, configure } = await openChatScene(t, store, { listenerClock: new FakeClock() });
    const open = (address: string, text: string): Promise<string> =>
      new ChatClient(a.url, address).send(text);
    for (let index = 0; index < 20; index += 1) await open('203.0.113.1', '你好');
    await configure({ openChatsMax: 5 });
    assert.equal([await open('203.0.113.2', '你好'), await open('203.0.113.2', '胸痛')], ['full', 'opened']);
    const outcomes: string[] = [];
    for (let index = 0; index < 7; index += 1)
      outcomes.push(await open('203.0.113.1', `胸痛 ${String(index)}`));
    assert.equal(outcomes, [...Array<string>(5).fill('opened'), 'reported', 'reported']);
    const unopened = (await readListedEmergencies(store)).filter(({ state }) => state === 'unopened');
    assert.equal(unopened.map(({ text }) => text).toSorted(), ['胸痛 5', '胸痛 6']);
  });

  it('calls a verified patient back at the masked number that it has shown, which no other chat can use', async (t) => {
    const { a, b } = await openChatScene(t, store);
    const [patient, stranger] = [new ChatClient(a.url), new ChatClient(b.url)];
    await patient.send('你好');
    const phone = dataKey.encrypt('conversations.phone', '+8613812345678');
    await store.execute([['UPDATE conversations SET phone = ?', phone]], 10_000);
    const views = async () => Promise.all([patient.wait(), stranger.wait()]);
    for (const client of [patient, stranger]) await client.send('胸痛');
    assert.equal(
      (await views()).map(({ verifiedNumber }) => verifiedNumber),
      ['+86138****5678', undefined],
    );
    for (const client of [patient, stranger]) await client.requestCallback('+86138****5678');
    const requested = "SELECT phone FROM conversations WHERE callback = 'requested'";
    assert.equal(await store.query([requested], 'weak', 10_000), [{ phone }]);
    assert.is((await patient.wait()).messages.at(-1)?.text, '+8613812345678');
  });
});
