/** Tests a takeover during consultation, transfer, wrap-up and outbound dialling. */
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const PATIENTS = '138001374';
const APPOINTMENTS = '01065129114';
const EXTERNAL = '01088880000';

spec('takeover of calls in intermediate states', { deadlineMs: 120_000 }, (it, before) => {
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
    await lab.phones.command({ do: 'answer', call: id });
    return id;
  }

  function dial(dialled: string): Promise<string> {
    patients += 1;
    return lab.trunk.call('carrier', dialled, `${PATIENTS}${String(patients).padStart(2, '0')}`);
  }

  /** Logs in the agent at this extension and connects a patient. */
  async function talk(
    extension: string,
    dialled: string,
  ): Promise<{ readonly patient: string; readonly seat: string }> {
    await lab.logIn({ extension, hz: 0 }, `1${extension.slice(1)}`);
    const patient = await dial(dialled);
    const seat = await answer(extension);
    await lab.waitForTwoWayAudio(carrier(patient), party(extension, seat));
    return { patient, seat };
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    for (const extension of ['8001', '8005', '8006', '8007', '8008', '8009', '8010', '8011'])
      phones.set(extension, await lab.plugIn(extension));
  });

  it('sets up a consultation, a remote hold, a queued call, a ringing transfer, a wrap-up and an outbound call, then kills the node', async () => {
    const { patient, seat } = await talk('8005', MAIN);
    [ids.consulted, ids.asked] = [patient, seat];
    await lab.phones.command({ do: 'hold', call: seat, isHolding: true });
    ids.consultation = await lab.phones.call('8005', '8006');
    await lab.waitForTwoWayAudio(party('8005', ids.consultation), party('8006', await answer('8006')));

    holding = await talk('8011', MAIN);
    await lab.trunk.command({ do: 'hold', call: holding.patient, isHolding: true });
    await lab.hears(lab.phones, '8011', holding.seat, 'music');
    await lab.logIn({ extension: '8001', hz: 0 }, '1001');
    ids.waiting = await dial(MAIN);
    await lab.hears(lab.trunk, 'carrier', ids.waiting, 'music');

    const noted = await talk('8007', APPOINTMENTS);
    await lab.trunk.command({ do: 'hangUp', call: noted.patient });
    await lab.until(lab.phones, '8007', noted.seat, isOver, 'the call is over');

    const passed = await talk('8008', APPOINTMENTS);
    ids.transferred = passed.patient;
    assert.is(await lab.phones.command({ do: 'refer', call: passed.seat, to: '8009' }), 202);
    await lab.until(lab.phones, '8009', undefined, rings, 'the transfer target rings');

    ids.outgoing = await lab.phones.call('8010', EXTERNAL);
    await lab.until(lab.trunk, 'carrier', undefined, rings, 'the external number rings');
    await box.kill('a');
  });

  it('lets the queued caller raise an emergency by DTMF', async () => {
    await lab.hears(lab.trunk, 'carrier', ids.waiting, 'music');
    await lab.trunk.command({ do: 'press', call: ids.waiting, keys: '1' });
    await lab.waitForTwoWayAudio(carrier(ids.waiting), party('8001', await answer('8001')));
  });

  it('keeps the consultation and completes the attended transfer', async () => {
    const { id } = await lab.until(
      lab.phones,
      '8006',
      undefined,
      ({ progress }) => progress === 'up',
      'the call is connected',
    );
    await lab.waitForTwoWayAudio(party('8005', ids.consultation), party('8006', id));
    await lab.hears(lab.trunk, 'carrier', ids.consulted, 'music');
    const request = { do: 'refer', call: ids.asked, to: '8006', replaced: ids.consultation } as const;
    assert.is(await lab.phones.command(request), 202);
    await lab.waitForTwoWayAudio(carrier(ids.consulted), party('8006', id));
  });

  it('keeps music on hold for an agent held by the patient and resumes the call', async () => {
    await lab.hears(lab.phones, '8011', holding.seat, 'music');
    assert.is(await lab.trunk.command({ do: 'hold', call: holding.patient, isHolding: false }), 200);
    await lab.waitForTwoWayAudio(carrier(holding.patient), party('8011', holding.seat));
  });

  it('completes the ringing blind transfer', async () => {
    await lab.waitForTwoWayAudio(carrier(ids.transferred), party('8009', await answer('8009')));
  });

  it('rings the external number again and connects the outbound call', async () => {
    const { id } = await lab.until(lab.trunk, 'carrier', undefined, rings, 'the external number rings');
    await lab.trunk.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(party('8010', ids.outgoing), carrier(id));
  });

  it('keeps the agent in wrap-up', async () => {
    const seats = await lab.request<readonly { extension: string; state: string }[]>('b', 'seats');
    assert.is(seats.find(({ extension }) => extension === '8007')?.state, 'wrapUp');
  });

  it('leaves one CDR per call', async () => {
    for (const { id } of await lab.trunk.allCalls()) await lab.trunk.command({ do: 'hangUp', call: id });
    await lab.waitUntilIdle('b');
    await lab.closedRecords(PATIENTS, patients, 'b');
  });
});
