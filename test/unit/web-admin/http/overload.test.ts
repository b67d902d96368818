/** An overloaded panel refuses lists first and the screen pop last, and never calls, emergencies, login or alarms. */
import { once } from 'node:events';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { clusterErrors } from '#cluster/errors.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { Overload, priorityOf } from '#web-admin/http/overload.js';
import { FakeClock } from '#cluster/base/clock.js';
import { CONTRACT } from '#test/support/panel/contract.js';
import { FakeStore } from '#test/support/fakes/fake-store.js';
import { openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { overloadPanel, REQUESTS } from '#test/support/panel/overload-panel.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { assert, spec } from '#test/support/spec.js';

async function statusesOf(panel: OpenedPanel, cookie: string): Promise<readonly number[]> {
  const answers = [REQUESTS.interactive, REQUESTS.routine].map(async (request) =>
    panel.server.inject({ ...request, headers: panel.headers(cookie) }),
  );
  return (await Promise.all(answers)).map(({ statusCode }) => statusCode);
}

spec('an overloaded panel', (it, before) => {
  const database = new FakeStore();
  let panel: OpenedPanel;
  let agent: string;
  let show: Awaited<ReturnType<typeof prepareScreenPop>>['show'];

  before(async (t) => {
    panel = await openPanel({ database });
    t.defer(() => panel.server.close());
    agent = await panel.logIn(['agent'], ['reception']);
    ({ show } = await prepareScreenPop(panel));
  });

  it('refuses lists before what a patient waits for, and recovers', async () => {
    const endLists = await overloadPanel(panel, 'routine');
    assert.equal(await statusesOf(panel, agent), [200, 503]);
    await endLists();
    const endAll = await overloadPanel(panel);
    assert.equal(await statusesOf(panel, agent), [503, 503]);
    await endAll();
    assert.equal(await statusesOf(panel, agent), [200, 200]);
  });

  it('does nothing with a refused change, and says when to repeat it', async (t) => {
    await show([callOf('c1', talkingAt('8001'))], [seatOf('8001', { state: 'talking', callId: 'c1' })]);
    t.defer(await overloadPanel(panel));
    const done = (): number[] => [database.attempts, panel.commands.length, panel.store.entries.length];
    const before = done();
    const answer = await panel.server.inject({
      method: 'POST',
      url: '/api/calls/c1/patients/mother/notes',
      headers: panel.headers(agent),
      payload: { text: '已告知' },
    });
    assert.equal([answer.statusCode, answer.headers['retry-after']], [503, '1']);
    assert.match(answer.body, 'PANEL_BUSY');
    assert.equal(done(), before);
  });

  it('serves the screen pop of an emergency call, the session, the alarms and the metrics', async (t) => {
    const operator = await panel.logIn(['operations', 'integration']);
    t.defer(await overloadPanel(panel));
    const get = (url: string, cookie: string) => panel.server.inject({ url, headers: panel.headers(cookie) });
    const seats = [seatOf('8001', { state: 'talking', callId: 'c1' })];
    await show([callOf('c1', talkingAt('8001'))], seats);
    assert.is((await get('/api/calls/c1/patient', agent)).statusCode, 503);
    await show([callOf('c1', { ...talkingAt('8001'), isEmergency: true })], seats);
    assert.is((await get('/api/calls/c1/patient', agent)).statusCode, 200);
    for (const url of ['/api/session', '/api/live', '/api/alerts/open', '/api/approvals'])
      assert.is((await get(url, operator)).statusCode, 200, url);
    assert.match(
      (await get('/metrics', operator)).body,
      /refused_requests_total\{priority="interactive"\} [1-9]/,
    );
  });

  it('never refuses login, alarms, promotion, phone control or an SMS from a patient', () => {
    const essential =
      /\/(?:session|healthz|stream|alerts|promotion|approvals|seat|emergency|sms\/callback|peer)(?:\/|$)/;
    const keys = Object.entries<Endpoint>(CONTRACT).filter(([key]) => essential.test(key));
    assert.ok(keys.length > 30);
    assert.equal(
      keys.flatMap(([key, endpoint]) => (priorityOf(endpoint) === 'essential' ? [] : key)),
      [],
    );
  });

  it('gives every other 503 a Retry-After too', async () => {
    panel.answers.set('sendSmsNow', () =>
      Promise.reject(clusterErrors.STORE_NO_LEADER({ host: 'a', port: 1 })),
    );
    const answer = await panel.server.inject({
      method: 'POST',
      url: '/api/sms/test',
      headers: panel.headers(await panel.logIn(['operations'])),
      payload: { number: '13800000000', values: {} },
    });
    assert.equal([answer.statusCode, answer.headers['retry-after']], [503, '3']);
  });

  it('raises an alarm only while refusals last', async () => {
    const clock = new FakeClock();
    const overload = new Overload(clock, 'a');
    const flood = async (seconds: number): Promise<void> => {
      for (let second = 0; second < seconds; second += 1) {
        for (let account = 0; account < 20; account += 1)
          overload.admit('routine', String(account), {}).catch(() => undefined);
        await clock.advance(1000);
      }
    };
    await flood(20);
    assert.is(overload.alarms.length, 0);
    await flood(20);
    assert.equal(overload.alarms, [{ code: 'panelOverloaded', severity: 'warning', params: { node: 'a' } }]);
    await clock.advance(32_000);
    assert.is(overload.alarms.length, 0);
  });

  it('answers a request that arrived on an idle connection while it had no CPU, and still closes an idle one', async () => {
    await panel.server.listen({ host: '127.0.0.1', port: 0 });
    const accepted = once(panel.server.server, 'connection') as Promise<[Socket]>;
    const client = connect((panel.server.server.address() as AddressInfo).port, '127.0.0.1');
    const ask = (): Promise<unknown[]> => {
      client.write('GET /healthz HTTP/1.1\r\nhost: a\r\n\r\n');
      return once(client, 'data');
    };
    await ask();
    const [socket] = await accepted;
    // Timers are next after this phase of the event loop. The keep-alive timeout then passes during the stall.
    await setImmediate();
    socket.setTimeout(10);
    const answer = ask();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30);
    assert.match(String(await answer), '200 OK');
    socket.setTimeout(10);
    await once(client, 'end');
  });
});
