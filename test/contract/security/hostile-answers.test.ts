/** Whatever a HIS sends, the thread that reads chats and SMS stays free, and other lookups keep working. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { frame } from '#appliance/business/base/hl7/mllp-frames.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { sendHttp } from '#cluster/outbound/http.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import { createContext, createExchange, outcomeOf, serveHttp } from '#test/support/business/web-adapters.js';
import { findFreePort } from '#test/support/free-port.js';
import { inboundOn, MemorySink } from '#test/support/his/hl7-peer.js';
import { hl7, obr, obx, pid } from '#test/support/his/hl7-text.js';
import { HOSTILE_ANSWERS, json, nest } from '#test/support/his/hostile-answers.js';
import { PUSH_TOKEN, pushConfig, v3Discharge, v3Message } from '#test/support/his/pushed-messages.js';
import { connector } from '#test/support/loopback-connector.js';
import { measureStall } from '#test/support/main-thread.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const PHONE = '13911110001';
const CARD = { id: 'P1', phones: [PHONE] };
const ROWS = [{ id: 'P1', phone: PHONE }];
const STALL_MS_MAX = 200;

async function open(t: TestContext, config: InterfaceConfig) {
  const adapter = await createAdapter(config, { ...createContext(), listenAddress: '127.0.0.1' });
  t.defer(() => adapter.close?.());
  return adapter;
}

async function withoutStall<T>(work: () => Promise<T>): Promise<T> {
  const { result, stallMs } = await measureStall(work);
  assert.ok(stallMs < STALL_MS_MAX, `the main thread was busy for ${stallMs} ms`);
  return result;
}

const MANY_MATCHES = nest('[', `${'1,'.repeat(1000)}1`, ']', 200);

spec('a hostile HIS', { deadlineMs: 60_000 }, (it) => {
  for (const [name, configOf, build] of HOSTILE_ANSWERS)
    it(`delays neither the main thread nor another interface with ${name}`, async (t) => {
      const body = Buffer.from(build());
      const sent = new EventTarget();
      const hostileHis = await serveHttp(t, (_, response) => {
        response.on('close', () => sent.dispatchEvent(new Event('sent')));
        return { body };
      });
      const hostile = await open(t, configOf(hostileHis.url));
      const honest = await open(t, json('$[*]')((await serveHttp(t, () => ({ body: ROWS }))).url));
      const deadline = new AbortController();
      const outcome = await withoutStall(async () => {
        const pending = outcomeOf(hostile.findPatients!(PHONE, createExchange({ signal: deadline.signal })));
        await once(sent, 'sent');
        for (let count = 0; count < 10; count += 1)
          assert.equal(await honest.findPatients!(PHONE, createExchange()), [CARD]);
        deadline.abort();
        return pending;
      });
      assert.is(outcome, 'unknown: the response takes too much time or memory to read');
    });

  it('uses up the memory of a thread only, and the next lookup is answered', async (t) => {
    const bodies = [[], Buffer.from(MANY_MATCHES)];
    const adapter = await open(
      t,
      json('$..*..*..*')((await serveHttp(t, () => ({ body: bodies.pop()! }))).url),
    );
    const outcome = await withoutStall(() => outcomeOf(adapter.findPatients!(PHONE, createExchange())));
    assert.match(outcome, 'too much time or memory');
    assert.equal(await adapter.findPatients!(PHONE, createExchange()), []);
  });

  it('has a flood of records or of objects refused', async (t) => {
    const bodies = [
      Array.from({ length: 10_000 }, () => ROWS[0]),
      Buffer.from(`[${'{},'.repeat(5_500_000)}{}]`),
    ];
    const adapter = await open(t, json('$[*]')((await serveHttp(t, () => ({ body: bodies.shift()! }))).url));
    for (const problem of ['too many records', 'JSON objects'])
      assert.match(
        await withoutStall(() => outcomeOf(adapter.findPatients!(PHONE, createExchange()))),
        problem,
      );
  });

  it('has a slow pushed message held for review, and the next one stored', async (t) => {
    const [port, sink] = [await findFreePort(), new MemorySink()];
    const config = pushConfig(port);
    const operations = config.operations.map((one) => ({ ...one, itemsPath: `//*//*//*${one.itemsPath}` }));
    await (
      await open(t, { ...config, operations })
    ).listen!(sink);
    const url = new URL(`http://127.0.0.1:${port}/?token=${PUSH_TOKEN}`);
    const post = (body: string) =>
      sendHttp(connector, { method: 'POST', url, headers: {}, body, signal: t.signal });
    await withoutStall(() => post(v3Message(10, nest('<a>', '<b/>'.repeat(19_000), '</a>', 55))));
    await post(v3Message(11, v3Discharge('20270101093000')));
    assert.equal(
      [sink.refused.map(({ review }) => review?.reason), sink.accepted.map(({ messageId }) => messageId)],
      [['invalid'], ['M11']],
    );
  });

  it('has a slow or an overlong HL7 message refused, and a long report and the next message stored', async (t) => {
    const [port, sink] = [await findFreePort(), new MemorySink()];
    const common = { id: 'his', name: 'HIS', isEnabled: true, uses: [], deadlineMs: 3000, secrets: {} };
    await (
      await open(t, { ...common, kind: 'hl7', charset: 'utf-8', inbound: inboundOn(port) })
    ).listen!(sink);
    const socket = connect(port, '127.0.0.1');
    t.defer(() => void socket.destroy());
    const send = async (...message: Parameters<typeof hl7>): Promise<string | undefined> => {
      socket.write(frame(Buffer.from(hl7(...message))));
      return /MSA\|(..)/.exec(String(await once(socket, 'data')))?.[1];
    };
    // The time of the event is unescaped again for each patient.
    const slow = [`EVN||${'\\X41\\'.repeat(20_000)}`, ...Array<string>(60).fill(pid('P1'))];
    const long = Array<string>(400).fill(obx('K', '测'.repeat(13_000), 'F'));
    const orders = Array.from({ length: 150 }, (_, index) => [
      obr('F', { 3: `L${index}` }),
      obx('K', 'x'.repeat(30_000), 'F'),
    ]);
    const codes = await withoutStall(async () => [
      await send(1, 'ADT^A08', ...slow, ...Array<string>(141).fill(pid('P1'))),
      await send(2, 'ORU^R01', pid('P1'), ...orders.flat()),
      await send(3, 'ORU^R01', pid('P1'), obr('F'), ...long),
      await send(4, 'ADT^A08', pid('P1')),
    ]);
    assert.equal(codes, ['AE', 'AE', 'AA', 'AA']);
  });
});
