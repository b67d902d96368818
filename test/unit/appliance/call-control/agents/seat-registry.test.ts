import { openSeat } from '../../../../../appliance/call-control/agents/model/agent-state.js';
import type { PartnerMessage } from '../../../../../appliance/call-control/replication/partner-messages.js';
import { readSeat } from '../../../../../appliance/call-control/replication/model/decode-live-records.js';
import {
  SeatRegistry,
  type SeatRegistryOptions,
} from '../../../../../appliance/call-control/agents/seat-registry.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { examplePin } from '../../../../../firmware-config/defaults/example-telephony.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { assert, spec } from '../../../../support/spec.js';
import type { PersistedSeat } from '../../../../../appliance/call-control/agents/model/stored-seat.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));
/** A seat of node b. */
const SEAT = 'seat-8006';
const OTHER_SEAT = 'seat-8008';
const SEAT_OF_A = 'seat-8005';

/** Opens the seat registry of node b, which has just started. */
function openRegistry(
  noted: string[] = [],
  log = openLog({ name: 'test', level: 'silent' }),
  place: Pick<SeatRegistryOptions, 'node' | 'partner' | 'isStandby'> = {
    node: 'b',
    partner: 'a',
    isStandby: false,
  },
) {
  const clock = new FakeClock();
  const doubted: string[] = [];
  const kept = new Map<string, PersistedSeat>();
  const told: PartnerMessage[] = [];
  const book = new SeatRegistry({
    ...place,
    telephony,
    clock,
    log,
    isPartnerUp: () => true,
    isOurCall: () => false,
    listener: {
      onSeats: () => undefined,
      onPersist: (seatId, seat) => kept.set(seatId, seat),
      onPinAttempts: () => undefined,
      onMirrored: () => undefined,
      onPhoneStateUncertain: (seatId) => doubted.push(seatId),
      onDisposition: (callId, code) => noted.push(`${callId} ${code ?? 'none'}`),
      onPublish: (message) => told.push(message),
    },
  });
  const ready = {
    ...openSeat(SEAT, clock.wallMs()),
    name: 'ready',
    agentId: '1006',
  } as const;
  return { book, kept, told, ready, doubted };
}

spec('seats at the DR site', (it) => {
  it('are all dispatched by the DR node, including those assigned to a primary-site node', async () => {
    const { book } = openRegistry([], undefined, { node: 'd', partner: undefined, isStandby: true });
    const login = { kind: 'login', agentId: '1006', pin: examplePin('1006') } as const;
    assert.is(await book.command(SEAT, login), 'loginOk');
    assert.ok(book.areAllOurs);
  });

  it('are divided between the nodes when it has two', () => {
    const d = openRegistry([], undefined, { node: 'd', partner: 'e', isStandby: true }).book;
    const e = openRegistry([], undefined, { node: 'e', partner: 'd', isStandby: true }).book;
    for (const { id } of telephony.seats) assert.is(d.dispatches(id), !e.dispatches(id), id);
  });
});

spec('seats of a node that has restarted', (it) => {
  it('are persisted as the partner reports them', () => {
    const { book, kept, ready } = openRegistry();
    book.onPartner({
      kind: 'seatState',
      seatId: SEAT,
      state: ready,
      generation: 2,
    });
    assert.is(kept.get(SEAT)?.state.agentId, '1006');
  });

  it('are persisted again when their address moves here', () => {
    const { book, kept, ready } = openRegistry();
    book.setHolder('b', 'a', 2);
    book.onPartner({
      kind: 'seatState',
      seatId: SEAT,
      state: ready,
      generation: 2,
    });
    assert.is(kept.has(SEAT), false);
    book.setHolder('b', 'b', 3);
    assert.is(kept.get(SEAT)?.state.agentId, '1006');
  });

  it('are dispatched by the holder of their address, and a node that loses it requests a resync', () => {
    const { book, told } = openRegistry();
    assert.ok(book.dispatches(SEAT));
    book.setHolder('b', 'a', 2);
    assert.not.ok(book.dispatches(SEAT));
    assert.is(told.filter(({ kind }) => kind === 'again').length, 1);
  });

  it('are inherited from a failed partner into local live state and survive a restart (rule 11)', () => {
    const { book, kept, ready } = openRegistry();
    const uri = 'sip:8005@10.77.0.100';
    const untilWallMs = ready.sinceWallMs + 60_000;
    const state = { ...ready, seatId: SEAT_OF_A, sinceWallMs: ready.sinceWallMs + 1 };
    book.setHolder('a', 'b', 2);
    book.inherit(SEAT_OF_A, readSeat(SEAT_OF_A, { state, bindings: [{ uri, untilWallMs }] }));
    const fact: unknown = JSON.parse(JSON.stringify(kept.get(SEAT_OF_A)));
    const next = openRegistry().book;
    next.restore(SEAT_OF_A, readSeat(SEAT_OF_A, fact));
    assert.is(next.agentOf(SEAT_OF_A), '1006');
    assert.equal(next.devicesOf(SEAT_OF_A), [[uri]]);
  });
});

spec('phone registration', (it) => {
  it('is logged once with its source address', () => {
    const lines: string[] = [];
    const destination = { write: (line: string) => lines.push(line) };
    const { book } = openRegistry([], openLog({ name: 'test', destination }));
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
  it('stays busy when its dispatching node fails before reporting the call', () => {
    const { book, kept, ready } = openRegistry();
    const seat = { ...ready, seatId: SEAT_OF_A };
    book.onPartner({ kind: 'seatState', seatId: SEAT_OF_A, state: seat, generation: 1 });
    book.callBegan(SEAT_OF_A, 'c1');
    book.setHolder('a', 'b', 2);
    assert.is(kept.get(SEAT_OF_A)?.state.name, 'talking');
    book.callEnded(SEAT_OF_A, 'c1', false);
    assert.is(kept.get(SEAT_OF_A)?.state.name, 'ready');
  });

  it('is free after the partner, which dispatched it, has ended its call', () => {
    const { book, kept, ready } = openRegistry();
    book.setHolder('b', 'a', 2);
    // A node that has just started does not know yet that it holds the address.
    book.onPartner({ kind: 'seatBusy', seatId: SEAT, callId: 'c1' });
    book.onPartner({ kind: 'seatState', seatId: SEAT, state: ready, generation: 2 });
    book.setHolder('b', 'b', 3);
    assert.is(kept.get(SEAT)?.state.name, 'ready');
  });

  it('refuses a login until the call has ended, because it would be offered another', async () => {
    const { book, doubted } = openRegistry();
    const login = { kind: 'login', agentId: '1006', pin: examplePin('1006') } as const;
    book.callBegan(SEAT, 'c1');
    assert.is(await book.command(SEAT, login), 'inCall');
    assert.equal(doubted, [SEAT], 'the phone is probed, because it may have hung up unnoticed');
    book.callEnded(SEAT, 'c1', false);
    assert.is(await book.command(SEAT, login), 'loginOk');
  });
});

spec('seat commands', (it) => {
  const login = (agentId: string) => ({ kind: 'login', agentId, pin: examplePin(agentId) }) as const;

  it('allow a login during wrap-up but not during a call', async () => {
    const { book } = openRegistry();
    assert.is(await book.command(SEAT, login('1006')), 'loginOk');
    book.callBegan(SEAT, 'c1');
    assert.is(await book.command(SEAT, login('1005')), 'inCall');
    assert.is(book.agentOf(SEAT), '1006');
    book.callEnded(SEAT, 'c1', true);
    assert.is(await book.command(SEAT, login('1005')), 'loginOk');
    assert.is(book.agentOf(SEAT), '1005');
  });

  it('allow a login at another seat while a dead phone is still in a call, and mark the old seat as leaving', async () => {
    const { book } = openRegistry();
    await book.command(SEAT, login('1006'));
    book.callBegan(SEAT, 'c1');
    assert.is(await book.command(OTHER_SEAT, login('1006')), 'loginOk');
    const own = book.list().filter(({ agentId }) => agentId === '1006');
    assert.equal(
      own.map(({ seatId, isLeaving }) => [seatId, isLeaving]),
      [
        [SEAT, true],
        [OTHER_SEAT, false],
      ],
    );
  });

  it('accept a disposition only for an existing call, and only listed codes', async () => {
    const { book } = openRegistry();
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

  it('apply a disposition to the last queue call, even after a follow-up call to a ward', async () => {
    const noted: string[] = [];
    const { book } = openRegistry(noted);
    await book.command(SEAT, login('1006'));
    book.callBegan(SEAT, 'patient');
    book.callEnded(SEAT, 'patient', true);
    book.callBegan(SEAT, 'ward');
    book.callEnded(SEAT, 'ward', false);
    assert.is(await book.command(SEAT, { kind: 'disposition', code: '1' }), 'dispositionOk');
    assert.equal(noted, ['patient none', 'patient 1']);
    assert.is(await book.command(SEAT, { kind: 'disposition', code: '1' }), 'nothingToNote');
  });

  it("apply a disposition to the patient's call, even if it ends during a consultation", async () => {
    const noted: string[] = [];
    const { book } = openRegistry(noted);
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
