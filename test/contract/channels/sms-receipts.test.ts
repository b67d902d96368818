/** Delivery receipts from a scripted SMPP centre and an HTTP gateway, on a test store. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { addCallbackToken, listMessages, readSmsSettings } from '#appliance/business/channels/sms/index.js';
import smpp, { type Pdu, type Session } from 'smpp';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { SmsScene } from '#test/support/business/sms-scene.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const [FIRST, SECOND, THIRD] = ['13911110001', '13911110002', '13911110003'];

let store: StorePort;

async function open(t: TestContext) {
  const sessions: Session[] = [];
  const unanswered: ((id: string) => void)[] = [];
  const server = smpp.createServer((session) => {
    sessions.push(session.on('error', () => undefined));
    session.on('pdu', (pdu: Pdu) => {
      if (pdu.command === 'submit_sm')
        unanswered.push((id) => session.send(pdu.response({ message_id: id })));
      else if (!pdu.isResponse()) session.send(pdu.response());
    });
  });
  t.defer(() => void server.close());
  await once(server.listen(0, HOST), 'listening');
  const { port } = server.address() as AddressInfo;
  const scene = await SmsScene.open(t, store, { kind: 'smpp', host: HOST, port, account: 'a', secret: 's' });
  /** Returns the function that responds with the message's ID. */
  const submit = async (number: string) => {
    await scene.queue([number]);
    return waitFor('the centre has the message', () => scene.tick().then(() => unanswered.shift() ?? false));
  };
  return {
    scene,
    submit,
    send: async (number: string, id: string) => {
      (await submit(number))(id);
    },
    receipt: (text: string | Buffer, fields: object = {}) =>
      new Promise((resolve) =>
        sessions
          .at(-1)
          ?.send(new smpp.PDU('deliver_sm', { esm_class: 4, short_message: text, ...fields }), resolve),
      ),
    listFailed: async () =>
      (await listMessages(scene.a.admin, { state: 'failed' })).map(({ number }) => number.slice(3)),
  };
}

spec('SMS receipts', { deadlineMs: 40_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
    await applyMigrations(store, { nowWallMs: 0, deadlineMs: 10_000 });
  });

  it('match in decimal, in hexadecimal and in a parameter', async (t) => {
    const { scene, send, receipt, listFailed } = await open(t);
    await send(FIRST, '1A2B3C4D');
    await send(SECOND, '3735928559');
    await send(THIRD, '00C0FFEE01');
    await receipt('id:0439041101 sub:001 dlvrd:000 stat:UNDELIV err:001');
    await receipt('ID: DEADBEEF Stat:delivrd Text:id:1 stat:UNDELIV');
    await receipt('', { receipted_message_id: 'c0ffee01', message_state: 2 });
    await scene.until({ failed: 1, delivered: 2 });
    assert.equal(await listFailed(), [FIRST]);
  });

  it('wait for a late response, and for the spelling when two IDs collide', async (t) => {
    const { scene, submit, send, receipt, listFailed } = await open(t);
    await send(FIRST, '16');
    await scene.until({ sent: 1 });
    const respond = await submit(SECOND);
    await receipt('id:16 stat:UNDELIV');
    // Longer than the pause before receipts are applied.
    await scene.a.clock.sleep(300);
    respond('10');
    await scene.until({ sent: 2 });
    await receipt('id:22 stat:DELIVRD');
    await scene.until({ failed: 1, delivered: 1 });
    assert.equal(await listFailed(), [SECOND]);
  });

  it('find the right message of a reused ID, and never a later one', async (t) => {
    const { scene, send, receipt, listFailed } = await open(t);
    await send(FIRST, 'x1');
    await receipt('id:x2 stat:UNDELIV');
    await send(SECOND, 'x1');
    await send(THIRD, 'x2');
    await receipt('id:x1 stat:UNDELIV', { source_addr: `86${FIRST}` });
    await receipt('id:x2 stat:DELIVRD');
    await scene.until({ failed: 1, sent: 1, delivered: 1 });
    assert.equal(await listFailed(), [FIRST]);
  });

  it('are read as ASCII whatever coding they declare', async (t) => {
    const { scene, send, receipt } = await open(t);
    await send(FIRST, 'msg_1@smsc');
    await send(SECOND, 'x2');
    await send(THIRD, 'x3');
    await receipt(Buffer.from('id:msg_1@smsc stat:DELIVRD\0'), { data_coding: 0 });
    await receipt(Buffer.from('id:x2 stat:DELIVRD err:000'), { data_coding: 8 });
    await receipt('id:x3 stat:DELIVRD text:请', { data_coding: 8 });
    await scene.until({ delivered: 3 });
  });

  it('forget the spelling of a former centre', async (t) => {
    const { scene, send, receipt, listFailed } = await open(t);
    await send(FIRST, 'FF');
    await receipt('id:255 stat:DELIVRD');
    await scene.until({ delivered: 1 });
    const { gateway } = (await readSmsSettings(scene.a.admin)).settings;
    await scene.configure({ gateway: { ...gateway, account: 'other', secret: 's' } });
    await send(SECOND, '10');
    await send(THIRD, '16');
    await send(FIRST, '17');
    await receipt('id:16 stat:UNDELIV');
    await receipt('id:17 stat:DELIVRD');
    await scene.until({ delivered: 2, failed: 1, sent: 1 });
    assert.equal(await listFailed(), [THIRD]);
  });

  it('do not guess a spelling while the response to a message is missing', async (t) => {
    const { scene, send, receipt } = await open(t);
    await send(FIRST, '10');
    await send(SECOND, 'x1');
    const lost = `INSERT INTO sms_messages (id, number_hash, state, created_wall_ms, claimed_wall_ms, sealed)
      VALUES ('lost', '', 'unknown', ?, ?, '')`;
    await store.execute([[lost, Date.now(), Date.now()]], 10_000);
    await receipt('id:16 stat:UNDELIV');
    await receipt('id:x1 stat:DELIVRD');
    await scene.until({ sent: 1, delivered: 1, unknown: 1 });
  });

  it('match the callbacks of an HTTP gateway in another case, before its response', async (t) => {
    const report = async (id: string): Promise<void> => {
      for (const status of ['queued', 'Delivered'])
        await scene.b.panel('smsCallback', {
          token,
          source: HOST,
          body: `id=${id.toUpperCase()}&status=${status}`,
        });
    };
    const server = createServer(
      ({ url = '' }, response) => void report(url.slice(1, 33)).then(() => response.end()),
    );
    t.defer(() => void server.close());
    await once(server.listen(0, HOST), 'listening');
    const url = `http://${HOST}:${(server.address() as AddressInfo).port}/{id}?to={number}&text={text}`;
    const scene = await SmsScene.open(t, store, { kind: 'http', url, callbackSources: [HOST] });
    const token = await addCallbackToken(scene.b.admin, 'test');
    await scene.tick();
    await scene.queue([FIRST]);
    await scene.a.panel('sendSmsNow', {
      purpose: 'test',
      number: SECOND,
      values: [{ name: 'text', value: 'x' }],
    });
    await scene.until({ delivered: 2 });
  });
});
