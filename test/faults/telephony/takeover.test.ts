/**
 * Kills a node that has calls in every state. Its partner must take over each call without any action by the parties.
 */
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const EMERGENCY = '01065129120';
const COMPLAINTS = '01065129315';

interface Waiting {
  readonly callId: string;
  readonly arrivedWallMs: number;
}

interface SeatStatus {
  readonly extension: string;
  readonly state: string;
}

spec('takeover after a node failure', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let urgent: Phone;
  let talking: Phone;
  let holding: Phone;
  let secure: Phone;
  const ids = {
    secure: '',
    secureSeat: '',
    talk: '',
    talkSeat: '',
    hold: '',
    holdSeat: '',
    emergency: '',
    first: '',
    second: '',
  };
  let queued: readonly Waiting[] = [];

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ firstSequence: 65_500 });
    urgent = await lab.plugIn('8001');
    talking = await lab.plugIn('8005');
    holding = await lab.plugIn('8006');
    await lab.logIn(urgent, '1001');
    await lab.logIn(talking, '1005');
  });

  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];
  const dial = (number: string, index: number): Promise<string> =>
    lab.trunk.call('carrier', number, `1380013700${String(index)}`);

  async function answer(phone: Phone, patient: string): Promise<string> {
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, `${phone.extension} rings`);
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, id));
    return id;
  }

  it('sets up connected, held, queued and ringing calls', async () => {
    // The SRTP rollover counters are at 1 when the node fails, so a replica that restarted them could not decrypt.
    secure = await lab.plugIn('8012', { isSecure: true, firstSequence: 65_500 });
    await lab.logIn(secure, '1012');
    ids.secure = await dial(COMPLAINTS, 6);
    ids.secureSeat = await answer(secure, ids.secure);
    ids.talk = await dial(MAIN, 1);
    ids.talkSeat = await answer(talking, ids.talk);
    await lab.logIn(holding, '1006');
    ids.hold = await dial(MAIN, 2);
    ids.holdSeat = await answer(holding, ids.hold);
    await lab.phones.command({ do: 'hold', call: ids.holdSeat, isHolding: true });
    await lab.hears(lab.trunk, 'carrier', ids.hold, 'music');
    ids.first = await dial(MAIN, 3);
    await lab.hears(lab.trunk, 'carrier', ids.first, 'music');
    ids.second = await dial(MAIN, 4);
    await lab.hears(lab.trunk, 'carrier', ids.second, 'music');
    ids.emergency = await dial(EMERGENCY, 5);
    await lab.until(lab.phones, urgent.extension, undefined, rings, 'the emergency seat rings');
    queued = await lab.request<readonly Waiting[]>('a', 'queue');
    assert.is(queued.length, 3);
  });

  it('preserves two-way audio, queue positions and music on hold', async () => {
    await box.kill('a');
    await lab.waitForTwoWayAudio(carrier(ids.talk), party(talking, ids.talkSeat));
    const now = await waitFor('b has the queue', async () => {
      const entries = await lab.request<readonly Waiting[]>('b', 'queue');
      return entries.length === 3 ? entries : notYet(entries);
    });
    const clocks = (some: readonly Waiting[]): readonly Waiting[] =>
      some
        .map(({ callId, arrivedWallMs }) => ({ callId, arrivedWallMs }))
        .toSorted((a, b) => a.arrivedWallMs - b.arrivedWallMs);
    assert.equal(clocks(now), clocks(queued));
    for (const id of [ids.hold, ids.first, ids.second]) await lab.hears(lab.trunk, 'carrier', id, 'music');
  });

  it('preserves two-way audio between an SRTP party and an RTP party', async () => {
    await lab.waitForTwoWayAudio(carrier(ids.secure), party(secure, ids.secureSeat));
    await lab.phones.command({ do: 'hangUp', call: ids.secureSeat });
    await lab.until(lab.trunk, 'carrier', ids.secure, isOver, 'the call ends for the patient');
  });

  it('rings again for the emergency call and connects it', async () => {
    const { id } = await lab.until(
      lab.phones,
      urgent.extension,
      undefined,
      rings,
      'the emergency seat rings',
    );
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(ids.emergency), party(urgent, id));
  });

  it('can resume, hold and end the adopted calls', async () => {
    await lab.phones.command({ do: 'hold', call: ids.holdSeat, isHolding: false });
    await lab.waitForTwoWayAudio(carrier(ids.hold), party(holding, ids.holdSeat));
    await lab.phones.command({ do: 'hold', call: ids.talkSeat, isHolding: true });
    await lab.hears(lab.trunk, 'carrier', ids.talk, 'music');
    await lab.phones.command({ do: 'hold', call: ids.talkSeat, isHolding: false });
    await lab.waitForTwoWayAudio(carrier(ids.talk), party(talking, ids.talkSeat));
    await lab.phones.command({ do: 'hangUp', call: ids.talkSeat });
    await lab.until(lab.trunk, 'carrier', ids.talk, isOver, 'the call ends for the patient');
    await waitFor('the seat is in wrap-up', async () => {
      const seats = await lab.request<readonly SeatStatus[]>('b', 'seats');
      const seat = seats.find(({ extension }) => extension === talking.extension);
      return seat?.state === 'wrapUp' || notYet(seat);
    });
  });

  it('serves the queued callers in their original order', async () => {
    await lab.dialCode(talking, '*13');
    const served = await answer(talking, ids.first);
    await lab.trunk.command({ do: 'hangUp', call: ids.first });
    await lab.until(lab.phones, talking.extension, served, isOver, 'the call ends at the seat');
    await lab.dialCode(talking, '*13');
    await answer(talking, ids.second);
  });

  it('leaves one CDR per call', async () => {
    for (const { id } of await lab.trunk.allCalls()) await lab.trunk.command({ do: 'hangUp', call: id });
    await lab.waitUntilIdle('b');
    const sql = "SELECT caller, end_reason FROM calls WHERE caller LIKE '%1380013700%' ORDER BY caller";
    const rows = await waitFor(
      'the CDRs are closed',
      async () => {
        const found = await lab.query(sql, 'b');
        return (
          (found.length >= 6 && found.every(([, reason]) => reason !== null) ? found : undefined) ??
          notYet(found)
        );
      },
      { deadlineMs: 20_000 },
    );
    assert.equal(
      rows.map(([, reason]) => reason),
      Array.from({ length: 6 }, () => 'completed'),
    );
  });
});
