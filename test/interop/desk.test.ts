/** The appointment desk, from the panel's routes to Medplum (FHIR), python-hl7 (HL7 v2) and spyne (SOAP). */
import type { Visit } from '#appliance/business/patients/appointments/schemas.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { withCheckCharacter } from '#cluster/base/written-text.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { WST846_PRESET } from '#web-admin/features/patients/his/model/wst846-preset.js';
import { openDeskNodes, serveDeskCall } from '#test/support/business/desk-scene.js';
import { startMedplum } from '#test/support/interop/fhir-peers.js';
import { PYTHON_HL7, SPYNE_PYTHON } from '#test/support/interop/tools.js';
import { projectRoot } from '#test/support/project-files.js';
import { LineProcess } from '#test/support/sip/line-process.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { eventually, notYet } from '#test/support/wait.js';

/** Every peer starts with these patients, and with the free slots S1 to S3. */
const PATIENTS = [
  { id: 'P1', name: '葉珅弢', birthDate: '1980-05-17', phone: '13800138000' },
  { id: 'P2', name: '李静', birthDate: '1975-11-02', phone: '13900139000' },
] as const;
const NEWCOMER = { name: '欧阳珅', idNumber: withCheckCharacter('99000019900307123'), phone: '13700000001' };
const REGISTERED = `register ${NEWCOMER.name} ${NEWCOMER.idNumber} 19900307 ${NEWCOMER.phone}`;

interface Peer {
  /** The configuration of the interface. */
  readonly config: object;
  /** Lists the changes that the peer has stored, such as `book P1 S1`, in any order. */
  readonly changes: () => Promise<readonly string[]> | readonly string[];
  /** Makes the next two writes wait for each other. */
  readonly overlapWrites?: () => void;
}

async function startFhir(t: TestContext): Promise<Peer> {
  let writesToOverlap = 0;
  let releaseFirst: (() => void) | undefined;
  const { url, repository } = await startMedplum(t, async ({ method }) => {
    if (method !== 'POST' || writesToOverlap === 0) return undefined;
    writesToOverlap -= 1;
    // Medplum's in-memory repository has no isolation, so the two transactions must not interleave.
    if (releaseFirst === undefined) await new Promise<void>((resolve) => (releaseFirst = resolve));
    else setImmediate(releaseFirst);
    return undefined;
  });
  for (const { id, name, birthDate, phone } of PATIENTS) {
    const telecom = [{ system: 'phone', value: phone }];
    await repository.createResource({
      resourceType: 'Patient',
      id,
      name: [{ text: name }],
      birthDate,
      telecom,
    });
  }
  await repository.createResource({ resourceType: 'Schedule', id: 'c1', actor: [{ display: '陈明' }] });
  for (const nth of [1, 2, 3]) {
    const startWallMs = (Math.floor(Date.now() / DAY_MS) + 2) * DAY_MS + nth * HOUR_MS;
    await repository.createResource({
      resourceType: 'Slot',
      id: `S${String(nth)}`,
      status: 'free',
      specialty: [{ coding: [{ code: 'CARD', display: '心内科' }] }],
      schedule: { reference: 'Schedule/c1' },
      start: new Date(startWallMs).toISOString(),
      end: new Date(startWallMs + HOUR_MS).toISOString(),
    });
  }
  const stored = async (resourceType: string): Promise<readonly string[]> =>
    (await repository.searchResources({ resourceType })).map((resource) => JSON.stringify(resource));
  const changes = async (): Promise<readonly string[]> => [
    ...(await stored('Appointment')).flatMap((json) => {
      if (json.includes('entered-in-error')) return [];
      // Medplum gives the new patient a UUID.
      const visit = `${/Patient\/(P\d)/.exec(json)?.[1] ?? 'P3'} ${String(/Slot\/(\w+)/.exec(json)?.[1])}`;
      return json.includes('"cancelled"') ? [`book ${visit}`, `cancel ${visit}`] : [`book ${visit}`];
    }),
    ...(await stored('Patient'))
      .filter((json) => [...Object.values(NEWCOMER), '1990-03-07'].every((value) => json.includes(value)))
      .map(() => REGISTERED),
  ];
  return {
    config: { kind: 'fhir', url, updatesSlots: true },
    changes,
    overlapWrites: () => (writesToOverlap = 2),
  };
}

async function startPython(t: TestContext) {
  const peer = new LineProcess({
    command: [SPYNE_PYTHON, `${projectRoot}/test/support/interop/scheduling_peer.py`],
    environment: { PYTHONPATH: PYTHON_HL7, PYTHONUTF8: '1' },
  });
  t.defer(() => peer.stop());
  await peer.line('the peer listens', (line) => line.startsWith('ports'), 60_000);
  const [, mllpPort, soapPort] = peer.lines[0]!.split(' ');
  // SOAP has the date of birth with hyphens.
  const changes = (): readonly string[] => peer.lines.slice(1).map((line) => line.replaceAll('-', ''));
  return { mllpPort: Number(mllpPort), soapUrl: `http://127.0.0.1:${String(soapPort)}/`, changes };
}

async function startHl7(t: TestContext): Promise<Peer> {
  const { mllpPort: port, changes } = await startPython(t);
  const outbound = { host: '127.0.0.1', port, isTls: false };
  return { config: { kind: 'hl7', charset: 'gb18030', outbound }, changes };
}

function soapOperation(name: string, placeholders: readonly string[], more: object = {}): object {
  const values = placeholders.map((placeholder) => `<value>{{${placeholder}}}</value>`);
  return { name, action: name, template: `<request>${values.join('')}</request>`, ...more };
}

async function startSoap(t: TestContext): Promise<Peer> {
  const { soapUrl: url, changes } = await startPython(t);
  const slots = { itemsPath: '//row', fields: { id: '@id', start: '@start' } };
  const operations = [
    soapOperation('test', []),
    soapOperation('findPatients', ['phone'], {
      itemsPath: '//row',
      fields: { id: '@id', phones: '@phone', name: '@name', birthDate: '@born', idNumber: '@card' },
    }),
    soapOperation('listAppointments', ['patientId'], {
      ...slots,
      fields: { ...slots.fields, status: '@status', patientId: '@patient' },
      statuses: { booked: 'Booked', cancelled: 'Cancelled' },
    }),
    soapOperation('listSlots', [], slots),
    soapOperation('book', ['patientId', 'slotId'], { fields: { id: '//row/@id' } }),
    soapOperation('cancel', ['patientId', 'appointmentId']),
    soapOperation('register', ['patientName', 'idNumber', 'birthDate', 'phone']),
  ];
  return { config: { ...WST846_PRESET, kind: 'soap', url, operations }, changes };
}

const PEERS = { 'Medplum over FHIR': startFhir, 'python-hl7': startHl7, 'spyne over SOAP': startSoap };
const timesOf = (visits: readonly Visit[]): readonly number[] => visits.map(({ startWallMs }) => startWallMs);

spec('appointment desk with third-party systems', { deadlineMs: 90_000 }, (it, before) => {
  let store: StorePort;
  before(async (t) => {
    store = (await startRqlited(t)).client;
  });

  for (const [name, start] of Object.entries(PEERS))
    it(`books, moves, cancels and registers once each, and gives the last slot to one agent (${name})`, async (t) => {
      const { config, changes, overlapWrites } = await start(t);
      const nodes = await openDeskNodes(t, store, { ...config, deadlineMs: 5000 });
      const serve = async (node: typeof nodes.a, { id, phone, birthDate }: (typeof PATIENTS)[number]) => {
        const served = await serveDeskCall(t, store, node, `call-${id}`, phone);
        assert.is(await served.agent.identify(birthDate), 'confirmed');
        return { id, agent: served.agent, patient: await served.agent.patient() };
      };
      const expected: string[] = [];
      const untilStored = async (...added: readonly string[]): Promise<void> => {
        expected.push(...added);
        await eventually(`the peer has ${expected.join(', ')}`, async () => {
          const stored = (await changes()).toSorted();
          return stored.join() === expected.toSorted().join() || notYet(stored);
        });
      };

      const desks = [await serve(nodes.a, PATIENTS[0]), await serve(nodes.b, PATIENTS[1])];
      const { agent, patient } = desks[0]!;
      const [first, second, last] = await agent.slots();
      for (const key of ['same', 'same'])
        assert.is(await agent.change(patient, first, undefined, key), 'done');
      await untilStored('book P1 S1');
      assert.is(await agent.change(patient, second, (await agent.patient()).appointments[0]), 'done');
      const { appointments } = await agent.untilSettled();
      assert.equal(timesOf(appointments), timesOf([second!]));
      await untilStored('book P1 S2', 'cancel P1 S1');
      assert.is(await agent.change(patient, undefined, appointments[0]), 'done');
      assert.equal((await agent.patient()).appointments, []);
      await untilStored('cancel P1 S2');

      const { agent: registrar } = await serveDeskCall(t, store, nodes.a, 'call-new', NEWCOMER.phone);
      for (const requestKey of ['k1', 'k2'])
        assert.is(
          await registrar.request('desk/registration', { ...NEWCOMER, requestKey, isRelative: false }),
          'done',
        );
      assert.is(await registrar.change(await registrar.patient(), first), 'done');
      await untilStored(REGISTERED, 'book P3 S1');

      overlapWrites?.();
      const outcomes = await Promise.all(desks.map((desk) => desk.agent.change(desk.patient, last)));
      assert.equal(outcomes.toSorted(), ['done', 'refused']);
      await untilStored(`book ${desks[outcomes.indexOf('done')]!.id} S3`);
      assert.equal(timesOf(await desks[outcomes.indexOf('refused')]!.agent.slots()), timesOf([second!]));
    });
});
