/**
 * Exchanges HL7 v2 messages with python-hl7 and with HAPI. A peer takes its own port, Wardline's port and MSH-18 as
 * arguments. It sends five messages and prints each acknowledgement, then prints what it reads from each request.
 */
import { readFileSync } from 'node:fs';
import { historyOf, reportOf } from '#appliance/business/patients/patient-index/report-history.js';
import { QUESTIONNAIRE_RECORD } from '#test/support/business/example-questionnaire.js';
import { findFreePortRange } from '#test/support/free-port.js';
import {
  createExchange,
  inboundOn,
  MemorySink,
  openHl7Adapter,
  outboundTo,
  type Hl7Config,
} from '#test/support/his/hl7-peer.js';
import { HAPI_HL7, PYTHON_HL7 } from '#test/support/interop/tools.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { projectRoot } from '#test/support/project-files.js';
import { LineProcess, type LineProcessOptions } from '#test/support/sip/line-process.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PEERS = `${projectRoot}/test/support/interop`;
const PATIENT = { id: 'P1', name: '葉珅弢', birthDate: '1980-05-17', phones: ['13800138000'] };
const STATED = { ...PATIENT, authority: 'H', idType: 'MR', phonesByKind: { home: PATIENT.phones } };
const SLOT = { id: 'A1', startWallMs: Date.parse('2027-01-06T01:30:00Z') };
const APPOINTMENT = { ...SLOT, status: 'booked' } as const;
const NOTE = {
  callId: 'c1',
  callWallMs: SLOT.startWallMs,
  writtenWallMs: SLOT.startWallMs,
  author: 'li',
  text: '珅|弢^葉~\n改约',
  recordingUrl: 'https://panel/calls?id=c1&tab=recording',
};

async function exchangeAll(
  t: TestContext,
  config: Partial<Hl7Config>,
  describePeer: (ports: readonly string[]) => LineProcessOptions,
): Promise<void> {
  const port = await findFreePortRange(2);
  const isTls = config.certificate !== undefined;
  const adapter = openHl7Adapter(t, {
    ...config,
    inbound: inboundOn(port + 1, isTls),
    outbound: outboundTo(port, isTls),
  });
  const sink = new MemorySink();
  await adapter.listen(sink);
  const peer = new LineProcess(describePeer([String(port), String(port + 1)]));
  t.defer(() => peer.stop());
  await peer.line('the peer has sent its messages', (line) => line === 'ack AR', 60_000);
  const sender = sink.accepted[2]?.messageId.split('|', 2).join('|');
  const marks = { critical: 'empty', sensitive: 'empty', content: 'whole' };
  const report = { id: 'O1^CT', title: 'CT', status: 'final', text: 'a|b^c&d', marks };
  assert.equal(
    sink.accepted
      .map(({ events }) => events.at(-1))
      .map((event) =>
        event?.kind === 'report' ? { ...event, report: reportOf(historyOf(event.report, 0)) } : event,
      ),
    [
      { kind: 'patient', patient: STATED, corrects: 'one' },
      { kind: 'merge', patientId: 'P1', mergedId: 'P2' },
      {
        kind: 'appointment',
        patientId: 'P1',
        appointment: APPOINTMENT,
        notice: { sender, isNew: true },
      },
      { kind: 'report', patientId: 'P1', report: { ...report, wallMs: sink.accepted[3]?.eventWallMs } },
    ],
  );

  const exchange = createExchange(t.signal);
  const query = { departmentCode: 'CARD', fromWallMs: SLOT.startWallMs, toWallMs: SLOT.startWallMs };
  assert.equal(await adapter.findPatients('13800138000', exchange), [STATED]);
  assert.equal(await adapter.listSlots(query, exchange), [SLOT]);
  assert.equal(await adapter.listAppointments({ id: 'P1' }, exchange), [APPOINTMENT]);
  assert.equal(await adapter.book(PATIENT, { ...SLOT, id: 'S1' }, exchange), APPOINTMENT);
  await adapter.confirm(PATIENT, APPOINTMENT, exchange);
  await adapter.cancel(PATIENT, APPOINTMENT, exchange);
  await adapter.sendQuestionnaire(PATIENT, QUESTIONNAIRE_RECORD, exchange);
  await adapter.sendCallNote(PATIENT, NOTE, exchange);
  await waitFor(
    'the peer has read the note',
    () => peer.lines.at(-1)?.startsWith('note') === true || notYet(peer.lines),
  );
  assert.equal(peer.lines, [
    ...['AA', 'AA', 'AA', 'AA', 'AR'].map((code) => `ack ${code}`),
    'query 13800138000',
    'schedule SSA',
    'schedule SBK',
    'S01 葉珅弢 S1',
    'S03 葉珅弢 A1',
    'S04 葉珅弢 A1',
    'answers 葉珅弢 气短吗^珅？ 加重|弢&葉 A 2',
    `note 葉珅弢 珅|弢^葉~/改约 ${NOTE.recordingUrl}`,
  ]);
}

spec('HL7 v2 in both directions', { deadlineMs: 90_000 }, (it) => {
  for (const [charset, label] of [
    ['gb18030', 'GB 18030-2000'],
    ['utf-8', 'UNICODE UTF-8'],
  ] as const) {
    it(`works with python-hl7 in ${charset}, with client certificates`, async (t) => {
      const files = makeLoopbackCertificate(makeFolder(t));
      const certificate = readFileSync(files.certificate, 'utf8');
      const secrets = { privateKey: readFileSync(files.key, 'utf8') };
      await exchangeAll(t, { charset, certificate, caCertificate: certificate, secrets }, (ports) => ({
        command: ['/usr/bin/python3', `${PEERS}/hl7_peer.py`, ...ports, label, files.certificate, files.key],
        environment: { PYTHONPATH: PYTHON_HL7, PYTHONUTF8: '1' },
      }));
    });

    it(`works with HAPI in ${charset}, which finds every message valid`, async (t) => {
      const options = ['-Dfile.encoding=UTF-8', '-Dstdout.encoding=UTF-8', '-cp', `${HAPI_HL7}/*`];
      await exchangeAll(t, { charset }, (ports) => ({
        command: ['java', ...options, `${PEERS}/Hl7Peer.java`, ...ports, label],
      }));
    });
  }
});
