import { createServer } from 'node:net';
import { once } from 'node:events';
import { HisError } from '#appliance/business/patients/connectors/his-adapter.js';
import { RealClock } from '#cluster/base/clock.js';
import type { Slot } from '#cluster/contracts/patient.js';
import { frame } from '#appliance/business/base/hl7/mllp-frames.js';
import { DemoHis } from '#ops/tooling/lab/his/demo-his.js';
import { findFreePortRange } from '#test/support/free-port.js';
import {
  createExchange,
  inboundOn,
  MemorySink,
  openHl7Adapter,
  outboundTo,
  TIME_ZONE,
  WRITE_ID,
} from '#test/support/his/hl7-peer.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const PATIENT = { id: 'P0000000', name: '王珅' };
const SLOT: Slot = { id: 'S1', startWallMs: Date.parse('2027-01-06T01:30:00Z') };

async function startDemo(t: TestContext) {
  const port = await findFreePortRange(2);
  const targets = [{ host: '127.0.0.1', port: port + 1 }];
  const his = new DemoHis({ host: '127.0.0.1', port, targets, timeZone: TIME_ZONE }, new RealClock());
  t.defer(() => his.close());
  await his.setMode({ mode: 'up' });
  const adapter = openHl7Adapter(t, { inbound: inboundOn(port + 1), outbound: outboundTo(port) });
  const sink = new MemorySink();
  await adapter.listen(sink);
  return { his, adapter, sink, exchange: createExchange(t.signal) };
}

function outcomeOf(work: Promise<unknown>): Promise<string> {
  return work.then(
    () => 'done',
    (error: unknown) => (error instanceof HisError ? error.failure : String(error)),
  );
}

spec('the HL7 adapter', (it) => {
  it('receives the feed of the demo HIS', async (t) => {
    const { his, sink } = await startDemo(t);
    await his.feed({ patients: 3 });
    assert.equal(
      sink.accepted.slice(0, 5).map(({ events }) => events.map(({ kind }) => kind).join()),
      [
        'patient',
        'patient,appointment',
        'patient,appointment',
        'patient,report,report',
        'patient,medication',
      ],
    );
    const names = sink.accepted.map(({ events: [first] }) => first?.kind === 'patient' && first.patient.name);
    assert.equal([...new Set(names)], ['王珅', '李弢', '葉芳']);
  });

  it('finds patients, books, confirms, cancels and sends a call note', async (t) => {
    const { his, adapter, exchange } = await startDemo(t);
    assert.is(await adapter.test(exchange), 'DEMO-HIS (HL7 2.5)');
    assert.equal(
      (await adapter.findPatients('13900000006', exchange)).map(({ id }) => id),
      ['P0000006', 'P0000007'],
    );
    assert.equal(await adapter.findPatients('13900000007', exchange), []);
    assert.is((await adapter.findPatientsById('P0000006', exchange))[0]?.id, 'P0000006');
    assert.equal(await adapter.findPatientsByIdNumber('P0000006', exchange), []);

    const query = { departmentCode: 'ORTH', fromWallMs: Date.now(), toWallMs: Date.now() + 5 * 86_400_000 };
    const [slot = SLOT] = await adapter.listSlots(query, exchange);
    assert.equal([slot.department, slot.doctor], [{ code: 'ORTH', name: '骨科' }, '周平']);
    const booked = await adapter.book(PATIENT, slot, exchange);
    assert.is(await outcomeOf(adapter.book(PATIENT, slot, exchange)), 'refused');
    const statusInHis = async (): Promise<string | undefined> =>
      (await adapter.listAppointments(PATIENT, exchange)).find(({ id }) => id === booked.id)?.status;
    await adapter.confirm(PATIENT, booked, exchange);
    assert.is(await statusInHis(), 'confirmed');
    await adapter.cancel(PATIENT, booked, exchange);
    assert.is(await statusInHis(), 'cancelled');

    const note = { callId: 'c1', callWallMs: 0, writtenWallMs: 0, author: 'li', text: '弢|\n改约' };
    await adapter.sendCallNote(PATIENT, { ...note, recordingUrl: 'https://panel/c1?a&b' }, exchange);
    const { type, controlId, text = '' } = his.received().at(-1) ?? {};
    assert.equal([type, controlId], ['MDM^T02', WRITE_ID]);
    assert.match(text, '||弢\\F\\\\.br\\改约||');
    assert.match(text, '||https://panel/c1?a\\T\\b^WARDLINE^AU||');
  });

  it('tells a request that was not sent from one whose outcome is unknown', async (t) => {
    const { his, adapter, exchange } = await startDemo(t);
    await his.setMode({ mode: 'hung' });
    const deadline = new AbortController();
    const hung = outcomeOf(adapter.book(PATIENT, SLOT, createExchange(deadline.signal)));
    await waitFor('the HIS has the request', () => his.received().length === 1);
    deadline.abort();
    assert.is(await hung, 'unknown');
    await his.setMode({ mode: 'garbage' });
    assert.is(await outcomeOf(adapter.book(PATIENT, SLOT, exchange)), 'unknown');
    await his.setMode({ mode: 'down' });
    assert.is(await outcomeOf(adapter.book(PATIENT, SLOT, exchange)), 'notSent');
  });

  it('reports a booking as done only if the HIS confirms that very appointment', async (t) => {
    const reply = (type: string, code: string, rest = '', id = WRITE_ID): string =>
      `MSH|^~\\&|HIS||||||${type}|1|P|2.5\rMSA|${code}|${id}\r${rest}`;
    const schedule = (status: string, time = '0930'): string =>
      `SCH||A1${'|'.repeat(23)}${status}\rTQ1|||||||20270106${time}\r`;
    let replies: readonly string[] = [];
    const server = createServer((socket) => {
      socket.on('error', () => undefined);
      socket.once('data', () => socket.end(Buffer.concat(replies.map((text) => frame(Buffer.from(text))))));
    });
    const port = await findFreePortRange(1);
    await once(server.listen(port, '127.0.0.1'), 'listening');
    t.defer(() => void server.close());
    const adapter = openHl7Adapter(t, { outbound: outboundTo(port) });
    const exchange = createExchange(t.signal);
    for (const [expected, ...answers] of [
      ['done', reply('ACK', 'CA'), reply('SRR', 'AA', schedule('Booked'))],
      ['unknown', reply('ACK', 'CA')],
      ['unknown', reply('ACK', 'AA', schedule('Booked'))],
      ['unknown', reply('SRR', 'AA')],
      ['unknown', reply('SRR', 'AA', schedule('Waitlist'))],
      ['unknown', reply('SRR', 'AA', schedule('Booked', '1000'))],
      ['unknown', reply('SRR', 'AA', schedule('Booked'), 'another')],
      ['refused', reply('SRR', 'AE')],
      ['notSent', reply('ACK', 'AR')],
    ]) {
      replies = answers;
      assert.is(await outcomeOf(adapter.book(PATIENT, SLOT, exchange)), expected, answers.join());
    }
    server.removeAllListeners('connection').on('connection', (socket) => {
      socket.once('data', (request) => {
        const controlId = request.toString().split('|')[9];
        socket.end(frame(Buffer.from(reply('SQR', 'AA', `${schedule('Booked')}PID|1||P9`, controlId))));
      });
    });
    await assertRejects(adapter.listAppointments(PATIENT, exchange), /another patient/);
  });

  it('keeps the other records of a query response that has an unusable one', async (t) => {
    const records = 'SCH||A0\rTQ1|||||||soon\rSCH||A1\rTQ1|||||||202701060930\rPID|1||P0000000\r';
    const server = createServer((socket) => {
      socket.once('data', (request) => {
        const [, , , , , , , , type = '', controlId = ''] = request.toString().split('|');
        const [reply, rest] = type.startsWith('SQM')
          ? ['SQR', records]
          : ['RSP', 'PID|1\rPID|2||P1||||||||||13900000006\r'];
        socket.end(frame(Buffer.from(`MSH|^~\\&|HIS||||||${reply}|1|P|2.5\rMSA|AA|${controlId}\r${rest}`)));
      });
    });
    const port = await findFreePortRange(1);
    await once(server.listen(port, '127.0.0.1'), 'listening');
    t.defer(() => void server.close());
    const [adapter, exchange] = [openHl7Adapter(t, { outbound: outboundTo(port) }), createExchange(t.signal)];
    const found = [
      ...(await adapter.listAppointments(PATIENT, exchange)),
      ...(await adapter.listSlots({ fromWallMs: 0, toWallMs: 1 }, exchange)),
      ...(await adapter.findPatients('13900000006', exchange)),
    ];
    assert.is(found.map(({ id }) => id).join(), 'A1,A1,P1');
  });

  it('does not listen with less protection than is configured', async (t) => {
    const inbound = inboundOn(0, true);
    await assertRejects(openHl7Adapter(t, { inbound }).listen(new MemorySink()), /needs a certificate/);
    const withoutCa = openHl7Adapter(t, { inbound, certificate: 'c', secrets: { privateKey: 'k' } });
    await assertRejects(withoutCa.listen(new MemorySink()), /without a CA/);
  });
});
