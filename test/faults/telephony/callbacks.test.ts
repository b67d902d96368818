/** Tests queue callbacks. The caller keeps the queue position, even if one or both nodes fail. */
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const PATIENT = '13800138000';
const OTHER = '13900139000';

interface Waiting {
  readonly callId: string;
  readonly arrivedWallMs: number;
  readonly mediaNode?: string;
  readonly callback?: { readonly number: string; readonly dueWallMs: number };
}

spec('queue callbacks', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let seat: Phone;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    seat = await lab.plugIn('8005');
    await lab.logIn(seat, '1005');
    // The agent stays unavailable until a test makes it ready.
    await lab.dialCode(seat, '*14');
  });

  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];

  async function requestCallback(node: 'a' | 'b' = 'a'): Promise<Waiting> {
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.trunk.command({ do: 'press', call: patient, keys: '2' });
    await lab.until(
      lab.trunk,
      'carrier',
      patient,
      isOver,
      'the callback is confirmed and the call ends',
      30_000,
    );
    return waitFor(
      'the callback is due',
      async () => {
        const [entry] = await lab.request<readonly Waiting[]>(node, 'queue');
        assert.is(entry?.callback?.number, PATIENT);
        return entry?.callback !== undefined && entry.callback.dueWallMs <= Date.now()
          ? entry
          : notYet(entry);
      },
      { deadlineMs: 10_000 },
    );
  }

  /** Completes a callback: the seat answers and hears music on hold while the patient is called, and then both talk. */
  async function callBack(): Promise<void> {
    const there = await lab.until(lab.phones, '8005', undefined, rings, 'the seat rings', 20_000);
    assert.is(there.caller, PATIENT);
    await lab.phones.command({ do: 'answer', call: there.id });
    const { id } = await lab.until(lab.trunk, 'carrier', undefined, rings, 'the patient is called');
    await lab.hears(lab.phones, '8005', there.id, 'music');
    await lab.trunk.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(id), [lab.phones, '8005', there.id, seat.hz]);
    await lab.trunk.command({ do: 'hangUp', call: id });
    await lab.until(lab.phones, '8005', there.id, isOver, 'the call ends at the seat');
  }

  it('serves a callback before a later caller and records it as done', async () => {
    const entry = await requestCallback();
    const later = await lab.trunk.call('carrier', MAIN, OTHER);
    await lab.hears(lab.trunk, 'carrier', later, 'music');
    await lab.dialCode(seat, '*13');
    await callBack();
    // The agent ends wrap-up, so the next caller is served.
    await lab.dialCode(seat, '*13');
    const next = await lab.until(lab.phones, '8005', undefined, rings, 'the seat rings for the next caller');
    assert.is(next.caller, OTHER);
    await lab.phones.command({ do: 'answer', call: next.id });
    await lab.waitForTwoWayAudio(carrier(later), [lab.phones, '8005', next.id, seat.hz]);
    await lab.trunk.command({ do: 'hangUp', call: later });
    await lab.waitUntilIdle();
    await waitFor('the callback is stored as done', async () => {
      const rows = await lab.query(
        `SELECT state, attempts FROM queue_entries WHERE entry_id = '${entry.callId}'`,
      );
      return (rows[0]?.[0] === 'done' && rows[0][1] === 1) || notYet(rows);
    });
  });

  it('keeps the queue position on the partner when the node fails', async () => {
    await lab.dialCode(seat, '*14');
    const entry = await requestCallback();
    await box.kill('a');
    // The code is dialled during the failover, and the failed node was this seat's dispatch node.
    await lab.dialCode(seat, '*13');
    await waitFor('node b owns the queue entry', async () => {
      const entries = await lab.request<readonly Waiting[]>('b', 'queue');
      const known = entries.find(({ callId }) => callId === entry.callId);
      const isKept = known?.mediaNode === 'b' && known.arrivedWallMs === entry.arrivedWallMs;
      return isKept || notYet(entries);
    });
    await callBack();
  });

  it('keeps the queue position after both nodes lose power', async () => {
    await lab.dialCode(seat, '*14');
    const entry = await requestCallback('b');
    await waitFor('the callback request is in the store', async () => {
      const sql = `SELECT state FROM queue_entries WHERE entry_id = '${entry.callId}'`;
      const rows = await lab.query(sql, 'b');
      return rows[0]?.[0] === 'waiting' || notYet(rows);
    });
    await box.kill('b');
    await Promise.all([box.powerOn('a'), box.powerOn('b')]);
    const queueEntries = (): Promise<readonly Waiting[]> => lab.request<readonly Waiting[]>('a', 'queue');
    await waitFor(
      'the queue entry is restored',
      async () => {
        const entries = await queueEntries().catch(() => []);
        return entries.some(({ arrivedWallMs }) => arrivedWallMs === entry.arrivedWallMs) || notYet(entries);
      },
      { deadlineMs: 30_000 },
    );
    assert.is(await lab.phones.register('8005'), 200);
    // The power loss also cleared the logins. An agent is ready after logging in.
    await lab.logIn(seat, '1005');
    await callBack();
    assert.equal(await queueEntries(), []);
  });

  it('writes one closed CDR for the original call and one for the callback', async () => {
    const rows = await lab.closedRecords('', 7, 'a');
    assert.is(rows.filter(([caller]) => caller === PATIENT).length, 3);
    // The original call may have ended so shortly before a node failure that its end reason was never written.
    const others = rows.filter(([caller]) => caller !== PATIENT);
    assert.equal([...new Set(others.map(([, reason]) => reason))], ['completed']);
  });
});
