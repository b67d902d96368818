/** What people do besides talking when their node dies: they consult, transfer, write up a call, dial out. */
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '../support/box/call-lab.js';
import { makeTestBox } from '../support/box/test-box.js';
import { assert, spec } from '../support/spec.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const PATIENTS = '138001374';
const APPOINTMENTS = '01065129114';
const OUTSIDE = '01088880000';

spec('a node that dies while call-takers are busy', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let patients = 0;
  const phones = new Map<string, Phone>();
  const ids = { consulted: '', consultation: '', asked: '', transferred: '', outgoing: '', waiting: '' };
  let holding = { patient: '', seat: '' };

  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (extension: string, id: string): Party => {
    return [lab.phones, extension, id, phones.get(extension)?.hz ?? 0];
  };

  async function answer(extension: string): Promise<string> {
    const { id } = await lab.until(lab.phones, extension, undefined, rings, `${extension} rings`);
    await lab.phones.order({ do: 'answer', call: id });
    return id;
  }

  function dial(dialled: string): Promise<string> {
    patients += 1;
    return lab.trunk.call('carrier', dialled, `${PATIENTS}${String(patients).padStart(2, '0')}`);
  }

  /** A patient for the call-taker who has just logged in there. */
  async function talk(
    extension: string,
    dialled: string,
  ): Promise<{ readonly patient: string; readonly seat: string }> {
    await lab.logIn({ extension, hz: 0 }, `1${extension.slice(1)}`);
    const patient = await dial(dialled);
    const seat = await answer(extension);
    await lab.talk(carrier(patient), party(extension, seat));
    return { patient, seat };
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    for (const extension of ['8001', '8005', '8006', '8007', '8008', '8009', '8010', '8011'])
      phones.set(extension, await lab.plugIn(extension));
  });

  it('has a consultation, a patient who holds, one who waits, a transfer that rings, a call that is written up, one that rings outside', async () => {
    const { patient, seat } = await talk('8005', MAIN);
    [ids.consulted, ids.asked] = [patient, seat];
    await lab.phones.order({ do: 'hold', call: seat, isHolding: true });
    ids.consultation = await lab.phones.call('8005', '8006');
    await lab.talk(party('8005', ids.consultation), party('8006', await answer('8006')));

    holding = await talk('8011', MAIN);
    await lab.trunk.order({ do: 'hold', call: holding.patient, isHolding: true });
    await lab.hears(lab.phones, '8011', holding.seat, 'music');
    await lab.logIn({ extension: '8001', hz: 0 }, '1001');
    ids.waiting = await dial(MAIN);
    await lab.hears(lab.trunk, 'carrier', ids.waiting, 'music');

    const noted = await talk('8007', APPOINTMENTS);
    await lab.trunk.order({ do: 'hangUp', call: noted.patient });
    await lab.until(lab.phones, '8007', noted.seat, isOver, 'the call is over');

    const passed = await talk('8008', APPOINTMENTS);
    ids.transferred = passed.patient;
    assert.is(await lab.phones.order({ do: 'refer', call: passed.seat, to: '8009' }), 202);
    await lab.until(lab.phones, '8009', undefined, rings, 'the transfer rings');

    ids.outgoing = await lab.phones.call('8010', OUTSIDE);
    await lab.until(lab.trunk, 'carrier', undefined, rings, 'it rings outside');
    await box.kill('a');
  });

  it('who waits presses the key for emergencies, and a seat for them rings', async () => {
    await lab.hears(lab.trunk, 'carrier', ids.waiting, 'music');
    await lab.trunk.order({ do: 'press', call: ids.waiting, keys: '1' });
    await lab.talk(carrier(ids.waiting), party('8001', await answer('8001')));
  });

  it('both who consult hear each other, and bring the patient together with the colleague', async () => {
    const { id } = await lab.until(
      lab.phones,
      '8006',
      undefined,
      ({ progress }) => progress === 'up',
      'they talk',
    );
    await lab.talk(party('8005', ids.consultation), party('8006', id));
    await lab.hears(lab.trunk, 'carrier', ids.consulted, 'music');
    const order = { do: 'refer', call: ids.asked, to: '8006', replaced: ids.consultation } as const;
    assert.is(await lab.phones.order(order), 202);
    await lab.talk(carrier(ids.consulted), party('8006', id));
  });

  it('who is held by a patient hears music, and him when he is back', async () => {
    await lab.hears(lab.phones, '8011', holding.seat, 'music');
    assert.is(await lab.trunk.order({ do: 'hold', call: holding.patient, isHolding: false }), 200);
    await lab.talk(carrier(holding.patient), party('8011', holding.seat));
  });

  it('who was being transferred reaches the colleague', async () => {
    await lab.talk(carrier(ids.transferred), party('8009', await answer('8009')));
  });

  it('who is called outside is rung again and answers, and both hear each other', async () => {
    const { id } = await lab.until(lab.trunk, 'carrier', undefined, rings, 'it rings outside');
    await lab.trunk.order({ do: 'answer', call: id });
    await lab.talk(party('8010', ids.outgoing), carrier(id));
  });

  it('who wrote up a call goes on doing so', async () => {
    const seats = await lab.ask<readonly { extension: string; state: string }[]>('b', 'seats');
    assert.is(seats.find(({ extension }) => extension === '8007')?.state, 'wrapUp');
  });

  it('each call has one record', async () => {
    for (const { id } of await lab.trunk.allCalls()) await lab.trunk.order({ do: 'hangUp', call: id });
    await lab.isQuiet('b');
    await lab.closedRecords(PATIENTS, patients, 'b');
  });
});
