/** The panel's API for HIS interfaces on a lab site, with the bundled business process on every node. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { LoggedMessage, OutboxEntry } from '#cluster/contracts/business.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { diesWithParent, inNamespace } from '#ops/tooling/lab/shell.js';
import type { NodeStatus, NodeTest } from '#web-admin/features/patients/his/schemas.js';
import { findCause } from '#web-admin/features/patients/his/model/diagnose.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { clock, isEverythingInSync, makeTestBox, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { fhirConfig, httpConfig, soapConfig } from '#test/support/business/web-adapters.js';
import { PanelClient } from '#test/support/panel/panel-client.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ site: RELAXED_TIMERS });
const his = new LabHis(box, clock);
const SLOW = { deadlineMs: 60_000, intervalMs: 1000 };
const SPACE = getSpace(box.plan, 'his');
const SERVER_URL = `http://${SPACE.addresses[0]!.split('/')[0]!}:8080`;

/** Passes the connection test of each kind. It refuses the first call note, and accepts the second. */
const SERVER = `
let notes = 0;
require('http').createServer(async (request, response) => {
  const isNote = (await require('stream/consumers').text(request)).includes('/note');
  const code = isNote && notes++ === 0 ? 'AE' : 'AA';
  response.end(request.url === '/metadata'
    ? '{"resourceType":"CapabilityStatement","fhirVersion":"4.0.1"}'
    : '<Envelope><Body><r><x>&lt;acknowledgement typeCode="' + code + '"/></x></r></Body></Envelope>');
}).listen(8080, () => console.log('ready'));`;

spec('HIS interfaces in the panel', { deadlineMs: 90_000 }, (it, before) => {
  let panel: PanelClient;
  const get = async <T>(path: string): Promise<T> => (await panel.request<T>('GET', path)).body;
  const list = () => get<ApiResponse<'GET /api/his/interfaces'>>('his/interfaces');
  const save = async (config: object) =>
    panel.request<{ error?: { fields: { path: string }[] } }>('POST', 'his/interfaces', {
      config,
      version: (await list()).version,
    });
  const test = async (config: object): Promise<string> => {
    const { body } = await panel.request<NodeTest[]>('POST', 'his/test', { config });
    return body
      .map(({ result }) =>
        result?.isOk === true ? 'ok' : (findCause(result?.detail ?? '') ?? result?.detail),
      )
      .join();
  };
  const untilAlarm = (code: string) =>
    waitFor(
      code,
      async () => (await get<ApiResponse<'GET /api/live'>>('live')).alarms.some((one) => one.code === code),
      SLOW,
    );

  before({ deadlineMs: 150_000 }, async (t) => {
    t.defer(() => box.stop());
    t.defer(() => his.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), SLOW);
    const [program, ...args] = diesWithParent(inNamespace(SPACE.namespace, [process.execPath, '-e', SERVER]));
    const server = spawn(program, args);
    t.defer(() => void server.kill());
    await once(server.stdout, 'data');
    await his.start();
    await his.ask('feed', { patients: 1 });
    panel = await PanelClient.openFirst(box, 'a');
  });

  it('tests every kind of interface from every node', async () => {
    const { config } = (await list()).interfaces[0]!;
    await waitFor(
      'all nodes reach the demo HIS',
      async () => {
        const results = await test(config);
        return results === 'ok,ok,ok' || notYet(results);
      },
      SLOW,
    );
    for (const create of [fhirConfig, soapConfig, httpConfig])
      assert.is(await test(create(SERVER_URL, { uses: [] })), 'ok,ok,ok', create.name);
    assert.is(await test(fhirConfig(`${SERVER_URL}/wrong`, { uses: [] })), 'response,response,response');
  });

  it('shows a received message without its patient', async () => {
    const { id } = (await get<LoggedMessage[]>('his/messages')).find(({ type }) => type.startsWith('ADT'))!;
    const { request } = await get<{ request: string }>(`his/messages/${String(id)}`);
    assert.match(request, /^PID\|/m);
    assert.not.match(request, /王|13800138000|19800517/);
  });

  it('saves a SOAP interface, and replays a call note that it has refused', async () => {
    const soap = soapConfig(SERVER_URL, { uses: ['callNotes'] });
    const { config } = (await list()).interfaces[0]!;
    assert.is((await save({ ...config, uses: ['patients'] })).status, 200);
    assert.equal(
      (await save(soap)).body.error?.fields.map(({ path }) => path),
      ['uses'],
    );
    const operations = [...soap.operations, { name: 'sendCallNote', template: '<note>{{patientId}}</note>' }];
    assert.is((await save({ ...soap, operations })).status, 200);
    const { cards } = await box.requestBusiness('a', 'patientCards', {
      number: '13800138000',
      refresh: false,
    });
    const note = { callId: 'a-1', callWallMs: 1, writtenWallMs: 2, author: 'a', text: 'text' };
    const { id } = await box.requestBusiness('a', 'writeCallNote', {
      requestKey: 'k',
      patientRef: cards[0]!.ref,
      note,
    });
    await untilAlarm('business.hisDeadLetters');
    assert.equal(
      (await get<OutboxEntry[]>('his/outbox')).map(({ state }) => state),
      ['dead'],
    );
    await panel.post(`his/outbox/${id}/replay`, {});
    await waitFor(
      'the note is delivered',
      async () => (await get<OutboxEntry[]>('his/outbox')).length === 0,
      SLOW,
    );
  });

  it('shows the open circuit breaker of a node, with its cause and an alarm', async () => {
    await his.ask('setMode', { mode: 'down' });
    for (const number of ['13700000001', '13700000002', '13700000003'])
      await box.requestBusiness('b', 'patientCards', { number, refresh: true });
    const [, b, d] = (await get<NodeStatus[]>('his/status')).map(({ result }) => result?.interfaces[0]);
    assert.equal([b?.health, findCause(b?.problem ?? ''), d?.health], ['down', 'refused', 'standby']);
    await untilAlarm('business.hisInterfaceDown');
  });
});
