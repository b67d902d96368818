import { openSeat } from '../../../../../appliance/call-control/agents/model/agent-state.js';
import type { PartnerMessage } from '../../../../../appliance/call-control/replication/partner-messages.js';
import { readSeat } from '../../../../../appliance/call-control/replication/model/decode-live-records.js';
import {
  SeatBook,
  type SeatBookOptions,
} from '../../../../../appliance/call-control/agents/seat-registry.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { examplePin } from '../../../../../firmware-config/defaults/example-telephony.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { assert, spec } from '../../../../support/spec.js';
import type { KeptSeat } from '../../../../../appliance/call-control/agents/model/stored-seat.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));
/** Of node b. */
const SEAT = 'seat-8006';
const OTHER_SEAT = 'seat-8008';
const SEAT_OF_A = 'seat-8005';

/** The seats of node b, which has just started. */
function openBook(
  noted: string[] = [],
  log = openLog({ name: 'test', level: 'silent' }),
  place: Pick<SeatBookOptions, 'node' | 'partner' | 'isStandby'> = {
    node: 'b',
    partner: 'a',
    isStandby: false,
  },
) {
  const clock = new FakeClock();
  const doubted: string[] = [];
  const kept = new Map<string, KeptSeat>();
  const told: PartnerMessage[] = [];
  const book = new SeatBook({
    ...place,
    telephony,
    clock,
    log,
    isPartnerThere: () => true,
    isOurCall: () => false,
    listener: {
      onSeats: () => undefined,
      onKeep: (seatId, seat) => kept.set(seatId, seat),
      onPinAttempts: () => undefined,
      onMirrored: () => undefined,
      onPhoneInDoubt: (seatId) => doubted.push(seatId),
      onDisposition: (callId, code) => noted.push(`${callId} ${code ?? 'none'}`),
      onTell: (message) => told.push(message),
    },
  });
  const ready = {
    ...openSeat(SEAT, clock.wallMs()),
    name: 'ready',
    callTakerId: '1006',
  } as const;
  return { book, kept, told, ready, doubted };
}

spec('seats at the DR site', (it) => {
  it('are all its own, also those that name a node of the hospital: who logs in there is rung from there', async () => {
    const { book } = openBook([], undefined, { node: 'd', partner: undefined, isStandby: true });
    const login = { kind: 'login', callTakerId: '1006', pin: examplePin('1006') } as const;
    assert.is(await book.command(SEAT, login), 'loginOk');
    assert.ok(book.areAllOurs);
  });

  it('are shared out when it has two nodes', () => {
    const d = openBook([], undefined, { node: 'd', partner: 'e', isStandby: true }).book;
    const e = openBook([], undefined, { node: 'e', partner: 'd', isStandby: true }).book;
    for (const { id } of telephony.seats) assert.is(d.dispatches(id), !e.dispatches(id), id);
  });
});

spec('seats of a node that has come back', (it) => {
  it('are kept as the partner tells them, for whoever goes on after this node', () => {
    const { book, kept, ready } = openBook();
    book.onPartner({
      kind: 'seatState',
      seatId: SEAT,
      state: ready,
      generation: 2,
    });
    assert.is(kept.get(SEAT)?.state.callTakerId, '1006');
  });

  it('are kept anew when their address comes here', () => {
    const { book, kept, ready } = openBook();
    book.setHolder('b', 'a', 2);
    book.onPartner({
      kind: 'seatState',
      seatId: SEAT,
      state: ready,
      generation: 2,
    });
    assert.is(kept.has(SEAT), false);
    book.setHolder('b', 'b', 3);
    assert.is(kept.get(SEAT)?.state.callTakerId, '1006');
  });

  it('are dispatched by whoever has their address; who learns that it is elsewhere wants to hear all again', () => {
    const { book, told } = openBook();
    assert.ok(book.dispatches(SEAT));
    book.setHolder('b', 'a', 2);
    assert.not.ok(book.dispatches(SEAT));
    assert.is(told.filter(({ kind }) => kind === 'again').length, 1);
  });

  it('of a partner that is gone stand in the own live state, so that they outlive this process too (rule 11)', () => {
    const { book, kept, ready } = openBook();
    const uri = 'sip:8005@10.77.0.100';
    const untilWallMs = ready.sinceWallMs + 60_000;
    const state = { ...ready, seatId: SEAT_OF_A, sinceWallMs: ready.sinceWallMs + 1 };
    book.setHolder('a', 'b', 2);
    book.inherit(SEAT_OF_A, readSeat(SEAT_OF_A, { state, bindings: [{ uri, untilWallMs }] }));
    const fact: unknown = JSON.parse(JSON.stringify(kept.get(SEAT_OF_A)));
    const next = openBook().book;
    next.restore(SEAT_OF_A, readSeat(SEAT_OF_A, fact));
    assert.is(next.callTakerOf(SEAT_OF_A), '1006');
    assert.equal(next.devicesOf(SEAT_OF_A), [[uri]]);
  });
});

spec('a phone that registers', (it) => {
  it('stands in the log with where it is, once', () => {
    const lines: string[] = [];
    const destination = { write: (line: string) => lines.push(line) };
    const { book } = openBook([], openLog({ name: 'test', destination }));
    const [seat] = telephony.seats;
    const source = { address: '203.0.113.7', port: 5060, protocol: 'udp' };
    const contact = { expiresSeconds: 120, instance: undefined, regId: undefined };
    for (const cseq of [1, 2])
      book.register(seat!, {
        user: '8001',
        aor: '8001',
        isRemoveAll: false,
        sipCallId: 'r',
        cseq,
        source,
        contacts: [{ uri: 'sip:8001@10.0.0.9', ...contact }],
      });
    assert.is(lines.filter((line) => line.includes('203.0.113.7')).length, 1);
  });
});

spec('a seat that is in a call', (it) => {
  it('is offered no other when its dispatcher dies before it has said so', () => {
    const { book, kept, ready } = openBook();
    const seat = { ...ready, seatId: SEAT_OF_A };
    book.onPartner({ kind: 'seatState', seatId: SEAT_OF_A, state: seat, generation: 1 });
    book.callBegan(SEAT_OF_A, 'c1');
    book.setHolder('a', 'b', 2);
    assert.is(kept.get(SEAT_OF_A)?.state.name, 'talking');
    book.callEnded(SEAT_OF_A, 'c1', false);
    assert.is(kept.get(SEAT_OF_A)?.state.name, 'ready');
  });

  it('is free when the partner ended its call there while it dispatched the seat itself', () => {
    const { book, kept, ready } = openBook();
    book.setHolder('b', 'a', 2);
    // A node that has just started does not know yet that the address is there.
    book.onPartner({ kind: 'seatBusy', seatId: SEAT, callId: 'c1' });
    book.onPartner({ kind: 'seatState', seatId: SEAT, state: ready, generation: 2 });
    book.setHolder('b', 'b', 3);
    assert.is(kept.get(SEAT)?.state.name, 'ready');
  });

  it('is not logged in before that is over: it would be offered another', async () => {
    const { book, doubted } = openBook();
    const login = { kind: 'login', callTakerId: '1006', pin: examplePin('1006') } as const;
    book.callBegan(SEAT, 'c1');
    assert.is(await book.command(SEAT, login), 'inCall');
    assert.equal(doubted, [SEAT], 'the phone is asked: it may have hung up, and nobody was told');
    book.callEnded(SEAT, 'c1', false);
    assert.is(await book.command(SEAT, login), 'loginOk');
  });
});

spec('what is dialled at a seat', (it) => {
  const login = (callTakerId: string) =>
    ({ kind: 'login', callTakerId, pin: examplePin(callTakerId) }) as const;

  it('is a login also where the last call is written up, but not where somebody talks', async () => {
    const { book } = openBook();
    assert.is(await book.command(SEAT, login('1006')), 'loginOk');
    book.callBegan(SEAT, 'c1');
    assert.is(await book.command(SEAT, login('1005')), 'inCall');
    assert.is(book.callTakerOf(SEAT), '1006');
    book.callEnded(SEAT, 'c1', true);
    assert.is(await book.command(SEAT, login('1005')), 'loginOk');
    assert.is(book.callTakerOf(SEAT), '1005');
  });

  it('is a login elsewhere while a call goes on at a phone that has died: the panel is told which one she leaves', async () => {
    const { book } = openBook();
    await book.command(SEAT, login('1006'));
    book.callBegan(SEAT, 'c1');
    assert.is(await book.command(OTHER_SEAT, login('1006')), 'loginOk');
    const own = book.list().filter(({ callTakerId }) => callTakerId === '1006');
    assert.equal(
      own.map(({ seatId, isLeaving }) => [seatId, isLeaving]),
      [
        [SEAT, true],
        [OTHER_SEAT, false],
      ],
    );
  });

  it('is noted for a call that there is, with a code that the house knows', async () => {
    const { book } = openBook();
    await book.command(SEAT, login('1006'));
    const note = (code: string) => book.command(SEAT, { kind: 'disposition', code });
    assert.is(await note('1'), 'nothingToNote');
    book.callBegan(SEAT, 'c1');
    book.callEnded(SEAT, 'c1', true);
    assert.is(await note('77'), 'unknownCode');
    assert.is(await note('1'), 'dispositionOk');
    assert.is(await book.command(SEAT, { kind: 'notReady', reason: '77' }), 'unknownCode');
    assert.is(await book.command(SEAT, { kind: 'notReady', reason: '' }), 'notReadyOk');
  });

  it('is noted for the last call of a queue, also after one to the ward about it', async () => {
    const noted: string[] = [];
    const { book } = openBook(noted);
    await book.command(SEAT, login('1006'));
    book.callBegan(SEAT, 'patient');
    book.callEnded(SEAT, 'patient', true);
    book.callBegan(SEAT, 'ward');
    book.callEnded(SEAT, 'ward', false);
    assert.is(await book.command(SEAT, { kind: 'disposition', code: '1' }), 'dispositionOk');
    assert.equal(noted, ['patient none', 'patient 1']);
    assert.is(await book.command(SEAT, { kind: 'disposition', code: '1' }), 'nothingToNote');
  });

  it('is noted for the patient, also when he hangs up while she consults somebody', async () => {
    const noted: string[] = [];
    const { book } = openBook(noted);
    await book.command(SEAT, login('1006'));
    const note = (code: string) => book.command(SEAT, { kind: 'disposition', code });
    book.callBegan(SEAT, 'patient');
    book.callBegan(SEAT, 'consultation');
    book.callEnded(SEAT, 'patient', true);
    await note('1');
    book.callEnded(SEAT, 'consultation', false);
    await note('2');
    assert.equal(noted, ['patient 1', 'patient 2']);
  });
});
