/** A SIP engine that does not come back: the partner gets the address, and with it the calls (ADR 37). */
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '../support/box/call-lab.js';
import { clock, findHolders, makeTestBox } from '../support/box/test-box.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const PATIENT = '13800138000';
const KILL_EVERY_MS = 100;

async function engineState(): Promise<string | undefined> {
  const { services } = await box.status('a');
  return services.find(({ name }) => name === 'sip-engine')?.state;
}

spec('a node whose SIP engine does not come back', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let first: Phone;
  let second: Phone;
  const ids = { patient: '', seat: '' };

  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];

  async function talk(phone: Phone): Promise<typeof ids> {
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { id: seat } = await lab.until(lab.phones, phone.extension, undefined, rings, 'a seat rings');
    await lab.phones.order({ do: 'answer', call: seat });
    await lab.talk(carrier(patient), party(phone, seat));
    return { patient, seat };
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    first = await lab.plugIn('8005');
    await lab.logIn(first, '1005');
  });

  it('keeps its address when it is back at once', async () => {
    Object.assign(ids, await talk(first));
    await box.killService('a', 'sip-engine');
    await waitFor(
      'it is back',
      async () => (await box.askEngine('a', 'status').catch(() => undefined)) !== undefined,
    );
    assert.equal(await findHolders(box), ['a', 'b']);
  });

  it('gives it to the partner when it fails again and again', async () => {
    await waitFor(
      'its supervisor lets it rest',
      async () => {
        await box.killService('a', 'sip-engine');
        const state = await engineState();
        return state === 'Failed' || notYet(state);
      },
      { deadlineMs: 25_000, intervalMs: KILL_EVERY_MS },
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

  it('and the partner goes on with the calls, and takes new ones', async () => {
    await lab.talk(carrier(ids.patient), party(first, ids.seat));
    second = await lab.plugIn('8006');
    await lab.logIn(second, '1006');
    const next = await talk(second);
    for (const { patient, seat } of [ids, next]) {
      await lab.trunk.order({ do: 'hangUp', call: patient });
      const { extension } = seat === ids.seat ? first : second;
      await lab.until(lab.phones, extension, seat, isOver, 'the seat hears that it is over');
    }
  });

  it('nothing moves back by itself when the SIP engine is there again', async () => {
    await waitFor('it is back', async () => (await engineState()) === 'Up', { deadlineMs: 40_000 });
    await clock.sleep(3000);
    assert.equal(await findHolders(box), ['b', 'b']);
  });

  it('and every call has one record, closed', async () => {
    assert.equal(await lab.closedRecords('', 2, 'b'), [
      [PATIENT, 'completed'],
      [PATIENT, 'completed'],
    ]);
  });
});
