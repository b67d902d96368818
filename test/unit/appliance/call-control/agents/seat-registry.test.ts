import { openSeat } from '#appliance/call-control/agents/model/agent-state.js';
import type { PartnerMessage } from '#appliance/call-control/replication/partner-messages.js';
import { readSeat } from '#appliance/call-control/replication/model/decode-live-records.js';
import { SeatRegistry, type SeatRegistryOptions } from '#appliance/call-control/agents/seat-registry.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';
import type { PersistedSeat } from '#appliance/call-control/agents/model/stored-seat.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));
/** A seat of node b. */
const SEAT = 'seat-8006';
const OTHER_SEAT = 'seat-8008';
const SEAT_OF_A = 'seat-8005';

/** Opens the seat registry of node b, which has just started. */
function openRegistry(
  noted: string[] = [],
  log = openLog({ name: 'test', level: 'silent' }),
  topology: Pick<SeatRegistryOptions, 'node' | 'partner'> = {
    node: 'b',
    partner: 'a',
  },
) {
  const clock = new FakeClock();
  const doubted: string[] = [];
  const kept = new Map<string, PersistedSeat>();
  const reported: PartnerMessage[] = [];
  const registry = new SeatRegistry({
    ...topology,
    telephony,
    clock,
    log,
    isPartnerUp: () => true,
    isOurCall: () => false,
    listener: {
      onSeats: () => undefined,
      onRemoved: () => undefined,
      onPersist: (seatId, seat) => kept.set(seatId, seat),
      onPinAttempts: () => undefined,
      onLogin: () => undefined,
      onStateEnded: () => undefined,
      onMirrored: () => undefined,
      onPhoneStateUncertain: (seatId) => doubted.push(seatId),
      onDisposition: (callId, code) => noted.push(`${callId} ${code ?? 'none'}`),
      onPublish: (message) => reported.push(message),
    },
  });
  const ready = {
    ...openSeat(SEAT, clock.wallMs()),
    name: 'ready',
    agentId: '1006',
  } as const;
  return { registry, kept, reported, ready, doubted };
}

spec('seats at the DR site', (it) => {
  it('are all dispatched by the DR node, including those assigned to a primary-site node', async () => {
    const { registry } = openRegistry([], undefined, { node: 'd', partner: undefined });
    const login = { kind: 'login', agentId: '1006', pin: examplePin('1006') } as const;
    assert.is(await registry.command(SEAT, login), 'loginOk');
    assert.ok(registry.areAllOurs);
  });

  it('are divided between the nodes when it has two', () => {
    const d = openRegistry([], undefined, { node: 'd', partner: 'e' }).registry;
    const e = openRegistry([], undefined, { node: 'e', partner: 'd' }).registry;
    for (const { id } of telephony.seats) assert.is(d.dispatches(id), !e.dispatches(id), id);
  });
});

spec('seats of a node that has restarted', (it) => {
  it('are persisted as the partner reports them', () => {
    const { registry, kept, ready } = openRegistry();
    registry.onPartner({
      kind: 'seatState',
      seatId: SEAT,
      state: ready,
      generation: 2,
    });
    assert.is(kept.get(SEAT)?.state.agentId, '1006');
  });

  it('are persisted again when their address moves here', () => {
    const { registry, kept, ready } = openRegistry();
    registry.setHolder('b', 'a', 2);
    registry.onPartner({
      kind: 'seatState',
      seatId: SEAT,
      state: ready,
      generation: 2,
    });
    assert.is(kept.has(SEAT), false);
    registry.setHolder('b', 'b', 3);
    assert.is(kept.get(SEAT)?.state.agentId, '1006');
  });

  it('are dispatched by the holder of their address, and a node that loses it requests a resync', () => {
    const { registry, reported } = openRegistry();
    assert.ok(registry.dispatches(SEAT));
    registry.setHolder('b', 'a', 2);
    assert.not.ok(registry.dispatches(SEAT));
    assert.is(reported.filter(({ kind }) => kind === 'again').length, 1);
  });

  it('are inherited from a failed partner into local live state and survive a restart (rule 11)', () => {
    const { registry, kept, ready } = openRegistry();
    const uri = 'sip:8005@10.77.0.100';
    const untilWallMs = ready.sinceWallMs + 60_000;
    const state = { ...ready, seatId: SEAT_OF_A, sinceWallMs: ready.sinceWallMs + 1 };
    registry.setHolder('a', 'b', 2);
    registry.inherit(SEAT_OF_A, readSeat(SEAT_OF_A, { state, bindings: [{ uri, untilWallMs }] }));
    const record: unknown = JSON.parse(JSON.stringify(kept.get(SEAT_OF_A)));
    const next = openRegistry().registry;
    next.restore(SEAT_OF_A, readSeat(SEAT_OF_A, record));
    assert.is(next.agentOf(SEAT_OF_A), '1006');
    assert.equal(next.devicesOf(SEAT_OF_A), [[uri]]);
  });
});

spec('phone registration', (it) => {
  it('is logged once with its source address', () => {
    const lines: string[] = [];
    const destination = { write: (line: string) => lines.push(line) };
    const { registry } = openRegistry([], openLog({ name: 'test', destination }));
    const [seat] = telephony.seats;
    const source = { address: '203.0.113.7', port: 5060, protocol: 'udp' };
    const contact = { expiresSeconds: 120, instance: undefined, regId: undefined };
    for (const cseq of [1, 2])
      registry.register(seat!, {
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
    const { registry, kept, ready } = openRegistry();
    const seat = { ...ready, seatId: SEAT_OF_A };
    registry.onPartner({ kind: 'seatState', seatId: SEAT_OF_A, state: seat, generation: 1 });
    registry.callBegan(SEAT_OF_A, 'c1');
    registry.setHolder('a', 'b', 2);
    assert.is(kept.get(SEAT_OF_A)?.state.name, 'talking');
    registry.callEnded(SEAT_OF_A, 'c1', false);
    assert.is(kept.get(SEAT_OF_A)?.state.name, 'ready');
  });

  it('is free after the partner, which dispatched it, has ended its call', () => {
    const { registry, kept, ready } = openRegistry();
    registry.setHolder('b', 'a', 2);
    // A node that has just started does not know yet that it holds the address.
    registry.onPartner({ kind: 'seatBusy', seatId: SEAT, callId: 'c1' });
    registry.onPartner({ kind: 'seatState', seatId: SEAT, state: ready, generation: 2 });
    registry.setHolder('b', 'b', 3);
    assert.is(kept.get(SEAT)?.state.name, 'ready');
  });

  it('refuses a login until the call has ended, because it would be offered another', async () => {
    const { registry, doubted } = openRegistry();
    const login = { kind: 'login', agentId: '1006', pin: examplePin('1006') } as const;
    registry.callBegan(SEAT, 'c1');
    assert.is(await registry.command(SEAT, login), 'inCall');
    assert.equal(doubted, [SEAT], 'the phone is probed, because it may have hung up unnoticed');
    registry.callEnded(SEAT, 'c1', false);
    assert.is(await registry.command(SEAT, login), 'loginOk');
  });
});

spec('seat commands', (it) => {
  const login = (agentId: string) => ({ kind: 'login', agentId, pin: examplePin(agentId) }) as const;

  it('allow a login during wrap-up but not during a call', async () => {
    const { registry } = openRegistry();
    assert.is(await registry.command(SEAT, login('1006')), 'loginOk');
    registry.callBegan(SEAT, 'c1');
    assert.is(await registry.command(SEAT, login('1005')), 'inCall');
    assert.is(registry.agentOf(SEAT), '1006');
    registry.callEnded(SEAT, 'c1', true);
    assert.is(await registry.command(SEAT, login('1005')), 'loginOk');
    assert.is(registry.agentOf(SEAT), '1005');
  });

  it('allow a login at another seat while a dead phone is still in a call, and mark the old seat as leaving', async () => {
    const { registry } = openRegistry();
    await registry.command(SEAT, login('1006'));
    registry.callBegan(SEAT, 'c1');
    assert.is(await registry.command(OTHER_SEAT, login('1006')), 'loginOk');
    const own = registry.list().filter(({ agentId }) => agentId === '1006');
    assert.equal(
      own.map(({ seatId, isLeaving }) => [seatId, isLeaving]),
      [
        [SEAT, true],
        [OTHER_SEAT, false],
      ],
    );
  });

  it('accept a disposition only for an existing call, and only listed codes', async () => {
    const { registry } = openRegistry();
    await registry.command(SEAT, login('1006'));
    const note = (code: string) => registry.command(SEAT, { kind: 'disposition', code });
    assert.is(await note('1'), 'nothingToNote');
    registry.callBegan(SEAT, 'c1');
    registry.callEnded(SEAT, 'c1', true);
    assert.is(await note('77'), 'unknownCode');
    assert.is(await note('1'), 'dispositionOk');
    assert.is(await registry.command(SEAT, { kind: 'notReady', reason: '77' }), 'unknownCode');
    assert.is(await registry.command(SEAT, { kind: 'notReady', reason: '' }), 'notReadyOk');
  });

  it('apply a disposition to the last queue call, even after a follow-up call to a ward', async () => {
    const noted: string[] = [];
    const { registry } = openRegistry(noted);
    await registry.command(SEAT, login('1006'));
    registry.callBegan(SEAT, 'patient');
    registry.callEnded(SEAT, 'patient', true);
    registry.callBegan(SEAT, 'ward');
    registry.callEnded(SEAT, 'ward', false);
    assert.is(await registry.command(SEAT, { kind: 'disposition', code: '1' }), 'dispositionOk');
    assert.equal(noted, ['patient none', 'patient 1']);
    assert.is(await registry.command(SEAT, { kind: 'disposition', code: '1' }), 'nothingToNote');
  });

  it("apply a disposition to the patient's call, even if it ends during a consultation", async () => {
    const noted: string[] = [];
    const { registry } = openRegistry(noted);
    await registry.command(SEAT, login('1006'));
    const note = (code: string) => registry.command(SEAT, { kind: 'disposition', code });
    registry.callBegan(SEAT, 'patient');
    registry.callBegan(SEAT, 'consultation');
    registry.callEnded(SEAT, 'patient', true);
    await note('1');
    registry.callEnded(SEAT, 'consultation', false);
    await note('2');
    assert.equal(noted, ['patient 1', 'patient 2']);
  });
});
