/** Tests that connected, queued, held and ringing calls survive a crash of the call-control process. */
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const EMERGENCY = '01065129120';
/** Longer than a process takes to start (one or two seconds) plus the time it then waits for live state. */
const LIVE_STATE_OUTAGE_MS = 7000;

interface Waiting {
  readonly mediaNode?: string;
  readonly callId: string;
  readonly arrivedWallMs: number;
}

spec('call recovery after a call-control restart', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  /** A seat that takes emergency calls. */
  let urgent: Phone;
  let first: Phone;
  let second: Phone;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    urgent = await lab.plugIn('8001');
    first = await lab.plugIn('8005');
    second = await lab.plugIn('8011');
    await lab.logIn(urgent, '1001');
    await lab.logIn(first, '1005');
    await lab.logIn(second, '1011');
  });

  const reset = (): Promise<void> => lab.reset([urgent, first, second]);
  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];
  const waiting = (): Promise<readonly Waiting[]> => lab.request<readonly Waiting[]>('a', 'queue');

  let patients = 0;
  const patient = (): string => `1380013${String(8000 + patients)}`;
  const dial = (number = MAIN): Promise<string> => {
    patients += 1;
    return lab.trunk.call('carrier', number, patient());
  };

  const findRinging = (phones: readonly Phone[], caller?: string): Promise<{ phone: Phone; id: string }> =>
    waitFor('a seat rings', async () => {
      for (const phone of phones) {
        const calls = await lab.phones.calls(phone.extension);
        const call = calls.find((one) => rings(one) && one.caller === (caller ?? one.caller));
        if (call !== undefined) return { phone, id: call.id };
      }
      return notYet('no seat rings');
    });

  async function talk(): Promise<{ patient: string; seat: string; phone: Phone }> {
    const called = await dial();
    const { phone, id } = await findRinging([first, second], patient());
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(called), party(phone, id));
    return { patient: called, seat: id, phone };
  }

  async function killCallControl(): Promise<void> {
    await box.killService('a', 'calls');
    await waitFor('call control responds', () => lab.request('a', 'status').then(Boolean, () => false));
  }

  it('keeps a connected call, which can still be held, resumed and ended', async (t) => {
    t.defer(reset);
    const { patient, phone, seat } = await talk();
    await killCallControl();
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
    await waitFor('the call is recovered', async () => {
      const [call] = await lab.request<readonly { name: string }[]>('a', 'calls');
      return call?.name === 'talking' || notYet(call);
    });
    await lab.phones.command({ do: 'hold', call: seat, isHolding: true });
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.phones.command({ do: 'hold', call: seat, isHolding: false });
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await lab.until(lab.phones, phone.extension, seat, isOver, 'the call ends at the seat');
    const seats = await lab.request<readonly { extension: string; state: string }[]>('a', 'seats');
    assert.is(seats.find(({ extension }) => extension === phone.extension)?.state, 'wrapUp');
  });

  it('keeps a connected call when live state is unavailable for longer than the start-up timeout', async (t) => {
    t.defer(reset);
    const { patient, phone, seat } = await talk();
    const isBack = box.freezeService('a', 'redis-own', LIVE_STATE_OUTAGE_MS);
    await killCallControl();
    await isBack;
    await waitFor('the call is recovered', async () => {
      const [call] = await lab.request<readonly { name: string }[]>('a', 'calls');
      return call?.name === 'talking' || notYet(call);
    });
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
    await lab.phones.command({ do: 'hold', call: seat, isHolding: true });
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.phones.command({ do: 'hold', call: seat, isHolding: false });
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
  });

  it('ends a call whose caller hung up during the restart and frees the seat', async (t) => {
    t.defer(reset);
    const { patient, phone, seat } = await talk();
    await box.killService('a', 'calls');
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await lab.until(lab.phones, phone.extension, seat, isOver, 'the call ends at the seat');
    await lab.waitUntilIdle();
  });

  it('keeps the position and arrival time of queued callers and resumes music on hold', async (t) => {
    t.defer(reset);
    const talks = [await talk(), await talk()];
    const ids = [await dial(), await dial()];
    for (const id of ids) await lab.hears(lab.trunk, 'carrier', id, 'music');
    const queued = await waiting();
    assert.is(queued.length, 2);
    await killCallControl();
    await waitFor('both callers are queued again', async () => {
      const now = await waiting();
      return now.length === 2 || notYet(now);
    });
    const clocks = (some: readonly Waiting[]): readonly Waiting[] =>
      some
        .map(({ callId, arrivedWallMs }) => ({ callId, arrivedWallMs }))
        .toSorted((a, b) => a.arrivedWallMs - b.arrivedWallMs);
    assert.equal(clocks(await waiting()), clocks(queued));
    for (const id of ids) await lab.hears(lab.trunk, 'carrier', id, 'music');
    for (const { patient, phone, seat } of talks) {
      await lab.trunk.command({ do: 'hangUp', call: patient });
      // During the call, *13 would only choose the state that follows the wrap-up.
      await lab.until(lab.phones, phone.extension, seat, isOver, 'the call ends at the seat');
      await lab.dialCode(phone, '*13');
    }
    for (const id of ids) {
      const { caller } = await lab.trunk.report(id);
      const { phone, id: seat } = await findRinging([first, second], caller);
      await lab.phones.command({ do: 'answer', call: seat });
      await lab.waitForTwoWayAudio(carrier(id), party(phone, seat));
    }
  });

  it('resumes music on hold for a held call, which can then be retrieved', async (t) => {
    t.defer(reset);
    const { patient, phone, seat } = await talk();
    await lab.phones.command({ do: 'hold', call: seat, isHolding: true });
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await killCallControl();
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.phones.command({ do: 'hold', call: seat, isHolding: false });
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
  });

  it('offers a ringing call again', async (t) => {
    t.defer(reset);
    const patient = await dial();
    await findRinging([first, second]);
    await killCallControl();
    const { phone, id } = await findRinging([first, second]);
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, id));
  });

  it('rings again for an unanswered emergency call, as the same call or on the partner', async (t) => {
    t.defer(reset);
    // Repeated because of a race: in one run out of four, the new process saw the open dialog before the INVITE and
    // ended it.
    for (let times = 0; times < 4; times += 1) {
      const patient = await dial(EMERGENCY);
      await findRinging([urgent]);
      const [before] = await waiting();
      await killCallControl();
      await waitFor('the call is queued again', async () => {
        const [entry] = await waiting();
        // If call control is down for more than 2 s, the call goes to the partner (continuity rule 19b).
        const isBack = entry !== undefined && (entry.callId === before?.callId || entry.mediaNode === 'b');
        return isBack || notYet(entry);
      });
      const { id } = await findRinging([urgent]);
      await lab.phones.command({ do: 'answer', call: id });
      await lab.waitForTwoWayAudio(carrier(patient), party(urgent, id));
      await reset();
    }
  });

  it('leaves one closed CDR with an end reason for each call', async () => {
    await lab.waitUntilIdle();
    const rows = await waitFor('the CDRs are in the store', async () => {
      const found = await lab.query('SELECT caller, end_reason FROM calls WHERE caller LIKE "%1380013%"');
      return (found.length >= patients && found.every(([, reason]) => reason !== null)) || notYet(found);
    }).then(() => lab.query('SELECT caller, end_reason FROM calls WHERE caller LIKE "%1380013%"'));
    const twice = rows.filter(([caller], index) => rows.findIndex((row) => row[0] === caller) !== index);
    const dialled = await lab.query('SELECT caller, dialled FROM calls WHERE caller LIKE "%1380013%"');
    const urgentCallers = new Set(
      dialled.filter(([, number]) => String(number).endsWith('120')).map(([caller]) => caller),
    );
    // An emergency call that went to the partner has one CDR on each node (continuity rule 19b).
    assert.equal(
      twice.filter(([caller]) => !urgentCallers.has(caller)),
      [],
    );
    const served = rows.filter(([, reason]) => reason === 'completed' || reason === 'abandoned');
    assert.is(new Set(served.map(([caller]) => caller)).size, patients);
  });
});
