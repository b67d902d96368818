import { setImmediate } from 'node:timers/promises';
import { receiveFrame } from '#appliance/business/patients/connectors/hl7/receiver.js';
import { historyOf, reportOf } from '#appliance/business/patients/patient-index/report-history.js';
import { FakeClock } from '#cluster/base/clock.js';
import { readAcknowledgement } from '#appliance/business/base/hl7/acknowledgement.js';
import { decodeMessage, encodeText } from '#appliance/business/base/hl7/charset.js';
import type { Frame } from '#appliance/business/base/hl7/mllp-frames.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { MemorySink, TIME_ZONE } from '#test/support/his/hl7-peer.js';
import { assert, spec } from '#test/support/spec.js';

const NOW_MS = Date.parse('2027-01-05T02:00:00Z');
const timestamps = new Timestamps(TIME_ZONE);
const PID = 'PID|1||P1';

function frameOf(type: string, ...segments: readonly string[]): Frame {
  const tail = type.includes('|') ? type : `${type}|M1|P|2.5`;
  const header = `MSH|^~\\&|HIS|葉医院|WARDLINE||20270105090000||${tail}`;
  return { bytes: encodeText([header, ...segments].join('\r'), 'gb18030') };
}

async function receive(frame: Frame, sink = new MemorySink(), assigningAuthority?: string) {
  const clock = new FakeClock({ wallMs: NOW_MS });
  const dialect = { timestamps, assigningAuthority };
  const reply = decodeMessage(
    await receiveFrame(frame, { sink, charset: 'gb18030', dialect, clock }),
    'utf-8',
  );
  return { ...readAcknowledgement(reply), reply, sink, events: sink.accepted[0]?.events ?? [] };
}

spec('inbound HL7', (it) => {
  it('stores a patient, and acknowledges in the character set of the message', async () => {
    const pid =
      'PID|1||99000019800517100x^^^CHN^NI~V7^^^H^VN~P1^^^H^MR||WANG^SHEN~王^珅||198005170800|1|||^^^^^^B^^310101~^^^^^^H^^110105||' +
      '13800138000~^NET^Internet^a@b.example|^WPN^PH^^86^10^65123456';
    const { code, controlId, reply, events, sink } = await receive(frameOf('ADT^A04', pid));
    assert.equal([code, controlId, reply.type, reply.header.get(6)], ['AA', 'M1', 'ACK^A04', '葉医院']);
    const patient = {
      id: 'P1',
      name: '王珅',
      birthDate: '1980-05-17',
      sex: 'male',
      idNumber: '99000019800517100X',
      regionCode: '110105',
      phones: ['13800138000', '+861065123456'],
      phonesByKind: { home: ['13800138000'], work: ['+861065123456'] },
      authority: 'H',
      idType: 'MR',
    };
    assert.equal(events, [{ kind: 'patient', patient, corrects: 'one' }]);
    assert.is(sink.accepted[0]?.eventWallMs, Date.parse('2027-01-05T01:00:00.999Z'));
  });

  it('keeps omitted fields, clears null ones, and does not let a future time block later updates', async () => {
    const bytes = Buffer.from(`MSH|^~\\&|||||20990101000000||ADT^A08|M1|P|2.5\r${PID}||||||||||""`);
    const { events, sink } = await receive({ bytes });
    assert.equal(events, [
      { kind: 'patient', patient: { id: 'P1', phones: [], phonesByKind: { home: [] } }, corrects: 'all' },
    ]);
    assert.is(sink.accepted[0]?.eventWallMs, NOW_MS);
  });

  it('merges each pair of an A40, using the IDs of the configured authority', async () => {
    const pairs = ['PID|1||X^^^LAB^MR~P1^^^H', 'MRG|Y^^^LAB^MR~P2^^^H', 'PID|2||P3^^^H', 'MRG|P4^^^H'];
    const { events } = await receive(frameOf('ADT^A40', ...pairs), new MemorySink(), 'H');
    assert.equal(
      events.filter(({ kind }) => kind === 'merge'),
      [
        { kind: 'merge', patientId: 'P1', mergedId: 'P2' },
        { kind: 'merge', patientId: 'P3', mergedId: 'P4' },
      ],
    );
    const other = await receive(frameOf('ADT^A08', 'PID|1||P1^^^LAB^MR'), new MemorySink(), 'H');
    assert.is(other.text, 'PID-3: no identifier has the assigning authority H');
  });

  it('reads appointments of version 2.3, cancellations without a time, and no waiting list entry', async () => {
    const old = await receive(frameOf('SIU^S12', 'SCH|7|8|||||||||^^^202701060930', PID, 'AIP|1||D1^李^弢'));
    const appointment = {
      id: '8',
      startWallMs: Date.parse('2027-01-06T01:30:00Z'),
      doctor: '李弢',
      doctorId: 'D1',
      status: 'booked',
    };
    assert.equal(old.events, [
      { kind: 'patient', patient: { id: 'P1' }, isSecondary: true },
      {
        kind: 'appointment',
        patientId: 'P1',
        appointment,
        notice: { sender: 'HIS|葉医院', isNew: true, placerId: '7' },
      },
    ]);
    const { events } = await receive(frameOf('SIU^S15', 'SCH|7|8', PID));
    assert.equal(events[1], {
      kind: 'appointment',
      patientId: 'P1',
      appointment: { id: '8', status: 'cancelled' },
      notice: { sender: 'HIS|葉医院', isNew: false, placerId: '7' },
    });
    const waiting = await receive(frameOf('SIU^S12', `SCH|7|8${'|'.repeat(23)}Waitlist`, PID));
    assert.equal([waiting.code, waiting.events.length], ['AA', 1]);
  });

  it('assigns each report to its own patient, and calls it final only if every result is', async () => {
    const { events } = await receive(
      frameOf(
        'ORU^R01',
        PID,
        'OBR|1||O1|CBC^血常规',
        'OBX|1|NM|WBC^白细胞||6.2|10\\S\\9/L|3.5-9.5|N|||F',
        'OBX|2|ED|PDF||^AP^PDF^Base64^AAAA||||||P',
        'PID|2||P2',
        'OBR|1||O2|CT',
        'OBX|1|TX|||a^b~c||||||F',
      ),
    );
    assert.equal(
      events.flatMap((event) =>
        event.kind === 'report'
          ? [[event.patientId, event.report.status, reportOf(historyOf(event.report, 0)).text]]
          : [],
      ),
      [
        ['P1', 'preliminary', '白细胞: 6.2 10^9/L (3.5-9.5) N\nPDF: [attachment] [初步 preliminary]'],
        ['P2', 'final', 'a^b\nc'],
      ],
    );
  });

  it('refuses a bad message with the code, the condition and the place, and stores nothing', async () => {
    const good = frameOf('ADT^A08', PID);
    const cases: readonly (readonly [Frame, string])[] = [
      [{ bytes: Buffer.alloc(0) }, 'AR  100 MSH:'],
      [{ bytes: Buffer.from([0xff, 0xfe, 0]) }, 'AR  100 MSH:'],
      [{ ...good, defect: 'oversized' }, 'AR M1 100 the message is larger'],
      [{ ...good, defect: 'unterminated' }, 'AR M1 100 the MLLP frame'],
      [frameOf('ADT^A08|M1|P|2.5||||||UNICODE UTF-8', `${PID}||王`), 'AR M1 102 MSH-18:'],
      [frameOf('ADT^A08||P|2.5', PID), 'AR  101 MSH-10:'],
      [frameOf('ADT^A08|M1|P|3.0', PID), 'AR M1 203 MSH-12:'],
      [frameOf('ORM^O01', PID), 'AR M1 200 MSH-9: ORM^O01 is not accepted'],
      [frameOf('ADT^A20'), 'AR M1 201 MSH-9:'],
      [frameOf('ADT^A08'), 'AE M1 100 PID:'],
      [frameOf('ADT^A08|M1|P|2.3', 'PID|1'), 'AE M1 101 PID-3:'],
      [frameOf('ADT^A08', `${PID}||||19800231`), 'AE M1 102 PID-7:'],
      [frameOf('ADT^A40', PID), 'AE M1 100 MRG:'],
      [frameOf('SIU^S12', 'SCH|1', PID), 'AE M1 101 TQ1-7:'],
      [frameOf('ORU^R01', PID), 'AE M1 100 OBR:'],
      [frameOf('ADT^A08|M1|P|2.5|||AL|NE'), 'CE M1 100 PID:'],
      [frameOf('ORM^O01|M1|P|2.5|||AL|NE'), 'CR M1 200 MSH-9:'],
    ];
    for (const [frame, expected] of cases) {
      const { code, controlId, condition, text, sink } = await receive(frame);
      assert.is([code, controlId, condition, text].join(' ').slice(0, expected.length), expected);
      assert.equal([sink.accepted.length, sink.refused.length], [0, 1]);
    }
  });

  it('acknowledges only after the store has answered, and asks for a resend if it fails', async () => {
    const sink = new MemorySink();
    const storing = new Promise<(error: Error) => void>((resolve) => {
      sink.accept = () => new Promise((_, reject) => resolve(reject));
    });
    const answer = receive(frameOf('ADT^A08', PID), sink);
    const fail = await storing;
    assert.is(await Promise.race([answer, setImmediate('waiting')]), 'waiting');
    fail(new Error('no quorum'));
    assert.equal([(await answer).code, (await answer).condition], ['AR', '207']);
    sink.accept = () => Promise.resolve();
    assert.is((await receive(frameOf('ADT^A08|M1|P|2.5|||AL|AL', PID), sink)).code, 'CA');
  });

  it('answers every mutation of a valid message', async (t) => {
    const { bytes } = frameOf(
      'SIU^S12',
      'SCH|7|8',
      'TQ1|||||||202701060930',
      `${PID}||王^珅||19800517`,
      'AIL|1||C',
    );
    for (let round = 0; round < 300; round += 1) {
      const mutated = Buffer.from(bytes);
      for (let change = 0; change < 3; change += 1)
        mutated[t.rng.integer(0, bytes.length - 1)] = t.rng.pick([
          ...Buffer.from('|^~\\&\r"9'),
          0,
          0x81,
          0xff,
        ]);
      assert.match((await receive({ bytes: mutated })).code, /^A[AER]$/);
    }
  });
});
