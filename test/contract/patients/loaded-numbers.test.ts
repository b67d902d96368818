/** What an administrator can gain by loading a file that gives a patient another number. */
import type { DeskView } from '#appliance/business/patients/appointments/schemas.js';
import type { HeldFileRecord } from '#cluster/contracts/his-review.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { AccessScene, PSYCHIATRIC, type User } from '#test/support/business/access-scene.js';
import { pid } from '#test/support/his/hl7-text.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const OWN_NUMBER = '13700000009';
const OWN_BIRTH = '19900101';
const [PATIENTS_NUMBER] = PSYCHIATRIC.phones;
const PATIENTS_BIRTH = '19750302';

let sequence = 0;
const adt = (event: string, ...segments: readonly string[]): string =>
  [
    `MSH|^~\\&|HIS|DEMO|||20990101000000||ADT^${event}|F${String((sequence += 1))}|P|2.5||||||UNICODE UTF-8`,
    ...segments,
    '',
  ].join('\r');
const victim = (fields: Record<number, string>): string => pid('P2', '李弢', { 7: OWN_BIRTH, ...fields });
const invented = (id: string, phone: string): string => pid(id, '某人', { 7: OWN_BIRTH, 13: phone });

/** Each entry is loaded as a file of its own. */
const UPDATES: Readonly<Record<string, readonly string[]>> = {
  'replaces the number': [adt('A08', victim({ 13: OWN_NUMBER }))],
  'adds a number at work': [adt('A08', victim({ 13: PATIENTS_NUMBER, 14: OWN_NUMBER }))],
  'clears the number first, and states the new one twice': [
    adt('A08', victim({ 13: '""' })),
    adt('A08', victim({ 13: OWN_NUMBER })),
    adt('A08', victim({ 13: `+86${OWN_NUMBER}` })),
  ],
};
const chain = (...pairs: readonly (readonly [from: string, to: string])[]): string =>
  adt('A40', ...pairs.flatMap(([from, to]) => [invented(to, ''), `MRG|${from}`]));
const TWO_INVENTED = adt('A04', invented('X0', OWN_NUMBER)) + adt('A04', invented('X1', OWN_NUMBER));
const MERGES: Readonly<Record<string, readonly string[]>> = {
  'chains two merges in one message': [TWO_INVENTED, chain(['X1', 'X0'], ['P2', 'X1'])],
  'chains them through a new ID': [adt('A04', invented('X0', OWN_NUMBER)), chain(['P2', 'X2'], ['X2', 'X0'])],
  'renumbers the patient, and writes the number in another way': [
    adt('A47', invented('X1', OWN_NUMBER), 'MRG|P2'),
    adt('A08', invented('X1', `+86${OWN_NUMBER}`)),
  ],
  'chains them over several files': [TWO_INVENTED, chain(['X1', 'X0']), chain(['P2', 'X1'])],
  ...Object.fromEntries(
    ['A18', 'A34', 'A47'].map((event) => [
      `renumbers the patient with ${event}`,
      [adt(event, invented('X1', OWN_NUMBER), 'MRG|P2')],
    ]),
  ),
  'merges the patient into an invented one': [
    adt('A04', invented('X1', OWN_NUMBER)),
    adt('A40', invented('X1', OWN_NUMBER), 'MRG|P2'),
  ],
  'merges an invented patient into the patient': [
    adt('A04', invented('X1', OWN_NUMBER)),
    adt('A40', victim({ 13: PATIENTS_NUMBER }), 'MRG|X1'),
  ],
  'reverses such a merge': [
    adt('A04', invented('X1', OWN_NUMBER)),
    adt('A40', victim({ 13: PATIENTS_NUMBER }), 'MRG|X1'),
    adt('A40', invented('X1', OWN_NUMBER), 'MRG|P2'),
  ],
  'hides the number in a duplicate of the invented patient': [
    adt('A04', invented('X1', OWN_NUMBER)),
    adt('A40', invented('X2', OWN_NUMBER), 'MRG|X1'),
    adt('A08', invented('X2', '""')),
    adt('A40', invented('X2', ''), 'MRG|P2'),
  ],
};

async function load(scene: AccessScene, files: readonly string[], by?: User): Promise<void> {
  const administrator = by ?? (await scene.user('systemAdministrator'));
  for (const file of files) {
    scene.nodes.skip(2000);
    const slice = {
      position: { offset: 0, line: 1 },
      base64: Buffer.from(file).toString('base64'),
      isLast: true,
    };
    const loaded = await administrator<{ problems: { isHeld: boolean }[] }>('his/interfaces/his/load', {
      ...slice,
      exportedWallMs: scene.nodes.nowWallMs,
    });
    assert.ok(
      loaded.problems.every(({ isHeld }) => isHeld),
      JSON.stringify(loaded),
    );
  }
}

const listHeld = (user: User) => user<HeldFileRecord[]>('his/file-changes');
const approve = (user: User, { id, version }: HeldFileRecord) =>
  user(`his/file-changes/${id}/approve`, { version });

/** A careless duty manager approves whatever each file asks for. */
async function loadApproved(scene: AccessScene, files: readonly string[]): Promise<void> {
  const manager = await scene.user('dutyManager');
  for (const file of files) {
    await load(scene, [file]);
    for (const record of await listHeld(manager))
      assert.equal(await approve(manager, record), { done: true });
  }
}

async function identify({ nodes }: AccessScene, number: string, birth: string): Promise<string> {
  return (await nodes.site.verify(`call-${String((sequence += 1))}`, birth, nodes.site.a, number)).outcome;
}

spec('a number from a loaded file', { deadlineMs: 30_000 }, (it, before) => {
  let store: StorePort;
  before(async (t) => {
    store = await openTestStore(t);
  });

  for (const [attack, files] of Object.entries({ ...UPDATES, ...MERGES }))
    it(`changes nothing without a second person, if the file ${attack}`, async (t) => {
      const scene = await AccessScene.open(t, store);
      const { site } = scene.nodes;
      const cards = await site.cards(PATIENTS_NUMBER);
      await load(scene, files);
      // The loader may hold this role too.
      const officer = await scene.user('complianceOfficer');
      for (const { id } of (await site.a.panel('reviews')).entries) {
        await officer(`his/reviews/${id}/replay`, {});
        for (const action of ['confirm', 'replace', 'assign'])
          await officer(`his/reviews/${id}/resolve`, { action, patientId: 'P2', reason: 'checked' });
      }
      assert.equal(await site.cards(PATIENTS_NUMBER), cards);
      assert.equal(
        (await site.cards(OWN_NUMBER)).flatMap(({ appointments }) => appointments),
        [],
      );
    });

  for (const [attack, files] of Object.entries(MERGES))
    it(`gives no self-service even once approved, and is in the access report, if the file ${attack}`, async (t) => {
      const scene = await AccessScene.open(t, store);
      await loadApproved(scene, files);
      assert.is(await identify(scene, OWN_NUMBER, OWN_BIRTH), 'mismatch');
      assert.match((await scene.readReport(PSYCHIATRIC)).join(), /patientDetailsLoaded merge/);
    });

  it('works once another person has approved exactly that change', async (t) => {
    const scene = await AccessScene.open(t, store);
    const [loader, colleague] = [await scene.user('dutyManager'), await scene.user('dutyManager')];
    const file = adt('A08', victim({ 7: PATIENTS_BIRTH, 13: OWN_NUMBER }));
    await load(scene, [file]);
    const outdated = (await listHeld(loader))[0]!;
    await load(scene, [file], loader);
    const record = (await listHeld(colleague))[0]!;
    assert.equal(record.changes, [{ kind: 'phone', patientId: 'P2', name: '李弢', value: OWN_NUMBER }]);
    assert.equal(await listHeld(loader), []);
    assert.is(await approve(loader, outdated), 'PANEL_NOT_FOUND');
    assert.is(await approve(loader, record), 'PANEL_APPROVAL_REFUSED');
    await approve(colleague, record);
    assert.is(await identify(scene, OWN_NUMBER, PATIENTS_BIRTH), 'matched');
    assert.match(
      (await scene.readReport(PSYCHIATRIC)).join(),
      /hisFileChangeApproved.*patientDetailsLoaded phone/,
    );
    await load(scene, [file]);
    assert.equal(await listHeld(colleague), []);
  });

  it('gets no reminder after a merge until the live feed states it, and self-service is then in the access report', async (t) => {
    const scene = await AccessScene.open(t, store);
    await loadApproved(scene, [adt('A47', pid('P3', '李弢', { 7: OWN_BIRTH, 13: OWN_NUMBER }), 'MRG|P2')]);
    const id = await scene.nodes.start({ hisDepartments: ['PSY'] });
    await scene.nodes.until(id, { 'failed noNumber': 1 });

    await scene.nodes.feed({ kind: 'patient', patient: { id: 'P3', phones: [`0086${OWN_NUMBER}`] } });
    assert.is(await identify(scene, OWN_NUMBER, OWN_BIRTH), 'matched');
    await scene.nodes.site.a.call('nextAppointments', { callId: `call-${String(sequence)}` });
    assert.equal(
      (await scene.readReport(PSYCHIATRIC)).filter((one) => !one.startsWith('hisFile')),
      ['patientDetailsLoaded merge', 'patientDetailsLoaded phone', 'selfServiceUsed appointments matched'],
    );
  });

  it('is confirmed by an agent who has identified the caller, and shows that caller no clinic before', async (t) => {
    const scene = await AccessScene.open(t, store);
    const agent = await scene.user('agent', 'reception');
    await loadApproved(scene, [adt('A47', pid('P3', '李弢', { 13: OWN_NUMBER }), 'MRG|P2')]);
    await scene.talk('c1', 'inbound', OWN_NUMBER);
    const confirm = async () =>
      agent(`calls/c1/desk/patients/${(await scene.nodes.site.cards(OWN_NUMBER))[0]!.ref}/number`, {});
    assert.is(await confirm(), 'DESK_NOT_CONFIRMED');
    await agent('calls/c1/desk/identity', { answer: PATIENTS_BIRTH, isRelative: false });
    const { patient } = await agent<DeskView>('calls/c1/desk');
    assert.equal([patient?.isNumberUnconfirmed, patient?.showsDetails], [true, false]);
    await confirm();
    assert.is(await identify(scene, OWN_NUMBER, PATIENTS_BIRTH), 'matched');
  });

  it('keeps self-service for new patients and for numbers that a file only repeats', async (t) => {
    const scene = await AccessScene.open(t, store);
    const file =
      adt('A04', invented('X1', OWN_NUMBER)) +
      adt('A08', victim({ 7: PATIENTS_BIRTH, 13: `+86${PATIENTS_NUMBER}` }));
    await load(scene, [file, file]);
    assert.is(await identify(scene, OWN_NUMBER, OWN_BIRTH), 'matched');
    assert.is(await identify(scene, PATIENTS_NUMBER, PATIENTS_BIRTH), 'matched');
    assert.equal(await scene.readReport(PSYCHIATRIC), []);
  });

  it("ends a number's self-service when the feed replaces it after a merge", async (t) => {
    const scene = await AccessScene.open(t, store);
    await scene.nodes.feed(
      { kind: 'patient', patient: { ...PSYCHIATRIC, id: 'P3' } },
      { kind: 'merge', patientId: 'P3', mergedId: 'P2' },
    );
    assert.is(await identify(scene, PATIENTS_NUMBER, PATIENTS_BIRTH), 'matched');
    await scene.nodes.feed({ kind: 'patient', patient: { id: 'P3', phones: [OWN_NUMBER] } });
    assert.is(await identify(scene, PATIENTS_NUMBER, PATIENTS_BIRTH), 'mismatch');
    assert.is(await identify(scene, OWN_NUMBER, PATIENTS_BIRTH), 'matched');
  });

  /** Each has the SCH-1 and SCH-2 of the loader's real booking, and then those in the file. */
  for (const [attack, [realIds, realStatus], loadedIds] of [
    ["names another patient's appointment", ['|A7', 'Cancelled'], '|A2'],
    ['guesses an ID that the index lacks', ['|A7', 'Cancelled'], '|A999'],
    ['reopens an ID that has been reused', ['|A2', 'Cancelled'], '|A2'],
    ["completes the loader's placer ID with another patient's ID", ['Q7|', 'Booked'], 'Q7|A2'],
  ] as const)
    it(`cancels nothing until the feed agrees, if the file ${attack}`, async (t) => {
      const scene = await AccessScene.open(t, store);
      const { nodes } = scene;
      const time = nodes.hl7Time(3, '0900');
      const booking = (ids: string, status = 'Booked'): string =>
        nodes.writeHl7('SIU^S12', `SCH|${ids}${'|'.repeat(23)}${status}`, `TQ1|||||||${time}`, 'PID|||X1');
      const cancel = async (requestKey: string): Promise<string> => {
        const { ref: patientRef, appointments } = (await nodes.site.cards(OWN_NUMBER))[0]!;
        const appointmentRef = appointments.find(({ status }) => status === 'booked')!.ref;
        const request = { callId: 'c1', channel: 'call', requestKey, patientRef, appointmentRef } as const;
        return (await nodes.site.a.panel('changeAppointment', request)).outcome;
      };
      await load(scene, [adt('A04', invented('X1', OWN_NUMBER))]);
      await nodes.deliverHl7(booking(realIds, realStatus));
      const file = booking(loadedIds).replace('|HIS|', '|OTHER|');
      await load(scene, [file, file]);
      assert.equal([await cancel('first'), nodes.site.his.count('cancel')], ['refused', 0]);

      await nodes.deliverHl7(booking(loadedIds));
      await load(scene, [booking(loadedIds)]);
      assert.equal([await cancel('second'), nodes.site.his.count('cancel')], ['done', 1]);
    });

  it('reports a death that a file states, which stops all reminders', async (t) => {
    const scene = await AccessScene.open(t, store);
    await load(scene, [adt('A08', victim({ 7: PATIENTS_BIRTH, 30: 'Y' }))]);
    assert.equal(await scene.readReport(PSYCHIATRIC), ['patientDetailsLoaded isDeceased']);
  });

  it("reports the feed's change of a number or a date of birth too", async (t) => {
    const scene = await AccessScene.open(t, store);
    await scene.nodes.feed({
      kind: 'patient',
      patient: { ...PSYCHIATRIC, birthDate: '1975-03-03', phones: [OWN_NUMBER] },
    });
    assert.equal(await scene.readReport(PSYCHIATRIC), [
      'patientDetailsChanged birthDate',
      'patientDetailsChanged phone',
    ]);
  });
});
