/** Tests that the partner takes over the address and the calls when a SIP engine cannot be restarted (ADR 84). */
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import { clock, findHolders, makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const PATIENT = '13800138000';
const KILL_INTERVAL_MS = 100;

async function engineState(): Promise<string | undefined> {
  const { services } = await box.status('a');
  return services.find(({ name }) => name === 'sip-engine')?.state;
}

spec('a node whose SIP engine crashes', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let first: Phone;
  let second: Phone;
  const ids = { patient: '', seat: '' };

  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];

  async function talk(phone: Phone): Promise<typeof ids> {
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { id: seat } = await lab.until(lab.phones, phone.extension, undefined, rings, 'a seat rings');
    await lab.phones.command({ do: 'answer', call: seat });
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
    return { patient, seat };
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    first = await lab.plugIn('8005');
    await lab.logIn(first, '1005');
  });

  it('keeps its address when the engine restarts immediately', async () => {
    Object.assign(ids, await talk(first));
    await box.killService('a', 'sip-engine');
    await waitFor(
      'the SIP engine has restarted',
      async () => (await box.requestEngine('a', 'status').catch(() => undefined)) !== undefined,
    );
    assert.equal(await findHolders(box), ['a', 'b']);
  });

  it('hands its address to the partner when the engine keeps crashing', async () => {
    await waitFor(
      'the supervisor marks the engine as failed',
      async () => {
        await box.killService('a', 'sip-engine');
        const state = await engineState();
        return state === 'Failed' || notYet(state);
      },
      { deadlineMs: 25_000, intervalMs: KILL_INTERVAL_MS },
    );
    await waitFor(
      'the partner has both addresses',
      async () => {
        const holders = await findHolders(box);
        return holders.join(' ') === 'b b' || notYet(holders);
      },
      { deadlineMs: 20_000 },
    );
  });

  it('has its calls continued by the partner, which also accepts new ones', async () => {
    await lab.waitForTwoWayAudio(carrier(ids.patient), party(first, ids.seat));
    second = await lab.plugIn('8006');
    await lab.logIn(second, '1006');
    const next = await talk(second);
    for (const { patient, seat } of [ids, next]) {
      await lab.trunk.command({ do: 'hangUp', call: patient });
      const { extension } = seat === ids.seat ? first : second;
      await lab.until(lab.phones, extension, seat, isOver, 'the call ends at the seat');
    }
  });

  it('does not fail back automatically when the engine recovers', async () => {
    await waitFor('the SIP engine is up again', async () => (await engineState()) === 'Up', {
      deadlineMs: 40_000,
    });
    await clock.sleep(3000);
    assert.equal(await findHolders(box), ['b', 'b']);
  });

  it('leaves one closed CDR for every call', async () => {
    assert.equal(await lab.closedRecords('', 2, 'b'), [
      [PATIENT, 'completed'],
      [PATIENT, 'completed'],
    ]);
  });
});
