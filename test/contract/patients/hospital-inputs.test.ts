/** What real hospital systems send, from the message to the agent's card, with default settings and a test store. */
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { IndexKeys } from '#appliance/business/patients/patient-index/index-keys.js';
import { encryptFields } from '#appliance/business/patients/patient-index/index-rows.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { LIST_COLUMNS } from '#cluster/schema/campaign-states.js';
import { REMINDER } from '#test/support/business/campaign-scene.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { Hl7Site } from '#test/support/his/hl7-site.js';
import { line, obr, obx, pid } from '#test/support/his/hl7-text.js';
import { reorderWithRepeats } from '#test/support/his/reorder.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { approveFile, uploadFile } from '#test/support/his/load-file.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { waitFor } from '#test/support/wait.js';

const [REGISTER, UPDATE, MERGE, RESULT] = ['ADT^A04', 'ADT^A08', 'ADT^A40', 'ORU^R01'];
const [ZHAO, QIAN] = ['赵^东', '钱^南'];
const [MOBILE, WORK] = ['13922220001', '01055550199'];
const [RESIDENT_ID, OLD_ID] = ['11010519491231002X', '110105491231002'];
const POTASSIUM = [obr('F'), obx('K', '6.8', 'F')];
const START = line('TQ1', { 7: '209901020930' });
const VISIT = ['SCH||A1', START];

const statusesOf = async (site: Hl7Site, id: string) =>
  (await site.card(id)).appointments.map(({ status }) => status).join();

let store: StorePort;

/** Returns a function that loads patient 11 from an NDJSON file, and returns the patient's record. */
async function openFhirFile(t: TestContext, site: Hl7Site) {
  const { url } = await serveHttp(t, () => ({ status: 503, body: '' }));
  await site.a.panel('putInterface', {
    config: { kind: 'fhir', id: 'emr', name: 'EMR', url, uses: ['slots'] },
    by: 'test',
  });
  return async (fields: object) => {
    const text = JSON.stringify({ resourceType: 'Patient', id: '11', ...fields });
    const upload = { nodes: [site.a], interfaceId: 'emr', exportedWallMs: Math.floor(site.a.clock.wallMs()) };
    await approveFile(site.b, await uploadFile(text, upload));
    return (await site.card('11')).patient;
  };
}

spec('inputs from hospital systems', { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it("holds a report with the IDs of two authorities until the hospital's is chosen", async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11^^^HIS^MR', ZHAO));
    await site.store(REGISTER, pid('22^^^HIS^MR', QIAN));
    const report = site.next(RESULT, pid('11^^^LIS^PI~22^^^HIS^MR', QIAN), ...POTASSIUM);
    assert.equal([await site.deliver(report), await site.deliver(report)], ['AE PID-3', 'AE PID-3']);
    assert.equal(
      [await site.reports('11'), await site.reports('22'), await site.reasons()],
      [[], [], ['ambiguous']],
    );
    assert.equal(await site.counts(), { 'HIS^MR': 4, 'LIS^PI': 2 });
    await site.b.tick();
    assert.equal((await site.b.panel('status')).alarms, [{ code: 'hisReview', detail: '1' }]);
    await assertRejects(site.resolve('replay'), /PID-3: IDs of several authorities/);
    await site.configure({ assigningAuthority: 'HIS' });
    await site.resolve('replay');
    assert.equal(
      [await site.reports('11'), await site.reports('22'), await site.reasons()],
      [[], ['final K: 6.8'], []],
    );
  });

  it('puts nothing on a card from a message that is ambiguous or contradicts the patient', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11^^^HIS&1.2.3^MR', ZHAO, { 7: '19491231', 8: 'F', 19: RESIDENT_ID }));
    await site.store(REGISTER, pid('22^^^HIS^MR', QIAN));
    const readCards = () => Promise.all([site.card('11'), site.card('22')]);
    const cards = await readCards();
    const cases = [
      ['held PID-3', RESULT, pid('11^^^LIS^MR'), ...POTASSIUM],
      ['held PID-3', UPDATE, pid('11^^^EAST^MR', QIAN)],
      ['held PID-3', UPDATE, pid('11^^^HIS&1.2.4^MR', QIAN)],
      ['AE PID-3', RESULT, pid('11~22'), ...POTASSIUM],
      ['AE PID-3', RESULT, pid('11^^^HIS^PI~22^^^HIS^MR'), ...POTASSIUM],
      ['AE PID-3', RESULT, pid('11^^^HIS^VN'), ...POTASSIUM],
      ['held PID-3', RESULT, pid('11', ZHAO, { 19: '110105491231004' }), ...POTASSIUM],
      ['held PID-5', RESULT, pid('11', 'QIAN^NAN'), ...POTASSIUM],
      ['held PID-5', RESULT, pid('22', QIAN), ...POTASSIUM, pid('11', QIAN), ...POTASSIUM],
      ['AE OBR', RESULT, ...POTASSIUM, pid('11'), ...POTASSIUM],
      ['held PID-5', REGISTER, pid('11', QIAN, { 13: MOBILE })],
      ['held PID-7', 'SIU^S12', ...VISIT, pid('11', ZHAO, { 7: '1950' })],
      ['AE PID', 'SIU^S12', ...VISIT, pid('11'), pid('22')],
      ['held PID-8', 'RDE^O11', pid('11', ZHAO, { 8: '男' }), 'ORC|NW||M1', 'RXE||D1'],
      ['AE MRG-1', MERGE, pid('22^^^HIS'), 'MRG|11^^^LIS'],
      ['held PID-3', MERGE, pid('33^^^LIS'), 'MRG|11^^^LIS'],
      ['held PID-5', MERGE, pid('22', '孙^西'), 'MRG|11'],
    ] as const;
    for (const [outcome, type, ...segments] of cases)
      assert.is(await site.send(type, ...segments), outcome, segments.join());
    assert.equal(await readCards(), cards);
    assert.is((await site.reasons()).length, cases.length);
    assert.not.match(
      JSON.stringify(await store.query(['SELECT * FROM his_reviews'], 'weak', 5000)),
      /钱|13922220001/,
    );
  });

  it('accepts other spellings of the same patient, corrections by ADT, and a merged ID', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11^^^HIS^MR', ZHAO, { 7: '19491231', 8: 'F', 19: RESIDENT_ID }));
    const early = site.next(
      RESULT,
      pid('V9^^^EMR^VN~11^^^HIS', '趙 東', { 7: '1949', 8: 'U', 19: OLD_ID }),
      ...POTASSIUM,
    );
    assert.is(await site.deliver(early), 'AA');
    await site.store(RESULT, pid('11', 'ZHAO^DONG', { 7: '1949-12-31' }), ...POTASSIUM);
    await site.store(UPDATE, pid('11', '赵^冬', { 7: '19500101', 8: 'M' }));
    assert.is((await site.card('11')).patient.name, '赵冬');
    assert.is(await site.deliver(early), 'AA', 'a repeat is a duplicate, not a contradiction');
    await site.store(MERGE, pid('11^^^HIS'), 'MRG|12^^^HIS');
    await site.store(RESULT, pid('12', '赵^冬'), ...POTASSIUM);
    assert.is(await site.send(RESULT, pid('12', QIAN), ...POTASSIUM), 'held PID-5');
  });

  it('checks a registration against the results that arrived before it', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(RESULT, pid('11', QIAN), ...POTASSIUM, pid('22'), ...POTASSIUM);
    assert.is(await site.send(UPDATE, pid('11', ZHAO)), 'held PID-5');
    await site.store(REGISTER, pid('22^^^HIS', ZHAO));
  });

  it('takes neither details nor reports from a FHIR server that has another person under the ID', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO, { 13: MOBILE }));
    const patient = {
      resourceType: 'Patient',
      id: '11',
      name: [{ text: '钱南' }],
      telecom: [{ system: 'phone', value: MOBILE }],
    };
    const report = {
      resourceType: 'DiagnosticReport',
      id: 'r1',
      status: 'final',
      code: { text: 'K' },
      subject: { reference: 'Patient/11' },
      issued: '2025-03-01T08:00:00Z',
      conclusion: '6.8',
    };
    const { url } = await serveHttp(t, ({ url: { pathname } }) => {
      if (pathname === '/metadata')
        return { body: { resourceType: 'CapabilityStatement', fhirVersion: '4.0.1' } };
      const entry = [{ resource: pathname === '/Patient' ? patient : report }];
      return {
        body: pathname === '/Patient/11' ? patient : { resourceType: 'Bundle', type: 'searchset', entry },
      };
    });
    await site.a.panel('putInterface', {
      config: { kind: 'fhir', id: 'emr', name: 'EMR', url, uses: ['patients', 'reports'] },
      by: 'test',
    });
    const refresh = async () => {
      await site.a.panel('patientCards', { number: MOBILE, refresh: true });
      return [(await site.card('11')).patient.name, ...(await site.reports('11'))];
    };
    assert.equal(await refresh(), ['赵东']);
    await waitFor('both answers are held', async () => (await site.reasons()).join() === 'name,name');
    patient.name = [{ text: '赵东' }];
    assert.equal(await refresh(), ['赵东', 'final 6.8']);
    report.status = 'entered-in-error';
    assert.equal(await refresh(), ['赵东', 'withdrawn ']);
  });

  it('shows the usable part of a FHIR answer, counts the rest, and drops a doctor who has left it', async (t) => {
    const site = await Hl7Site.open(t, store);
    const patient = { resourceType: 'Patient', id: '11', telecom: [{ system: 'phone', value: MOBILE }] };
    const participant = [
      { actor: { reference: 'Patient/11' } },
      { actor: { reference: 'Practitioner/d1', display: '陈甲' } },
    ];
    const booked = {
      resourceType: 'Appointment',
      id: 'a1',
      status: 'booked',
      start: '2099-01-02T09:30:00+08:00',
      participant,
    };
    const entry = [patient, booked, { ...booked, id: 'a2', status: undefined }].map((resource) => ({
      resource,
    }));
    const { url } = await serveHttp(t, ({ url: { pathname } }) => ({
      body:
        pathname === '/metadata'
          ? { resourceType: 'CapabilityStatement', fhirVersion: '4.0.1' }
          : { resourceType: 'Bundle', type: 'collection', entry },
    }));
    await site.a.panel('removeInterface', { id: 'his', by: 'test' });
    await site.a.panel('putInterface', {
      config: { kind: 'fhir', id: 'emr', name: 'EMR', url, uses: ['patients', 'appointments'] },
      by: 'test',
    });
    const readDoctors = async () => {
      const { cards } = await site.a.panel('patientCards', { number: MOBILE, refresh: true });
      return cards.flatMap(({ appointments }) => appointments.map(({ doctor }) => doctor));
    };
    assert.equal(await readDoctors(), ['陈甲']);
    assert.equal(await site.counts(), { 'Appointment.status': 1 });
    participant.pop();
    assert.equal(await readDoctors(), [undefined]);
  });

  it("reads a campaign's list as it is written, and refuses a row with another patient's ID", async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO));
    const rows = ['趙東', '赵先生', '钱南', '钱女士'].map((name, index) => {
      const cells: Record<string, string> = {
        number: `(+86)${MOBILE}（儿子）`,
        name,
        patientId: '11',
        appointmentId: 'A1',
        date: '2099年1月2日',
        time: '９：３０',
      };
      return { line: index + 2, cells: LIST_COLUMNS.map((column) => cells[column] ?? '') };
    });
    const settings = { ...REMINDER, kind: 'list', channels: ['call'], callText: '请按时就诊' } as const;
    const error = await site.a
      .panel('createCampaign', { settings, rows, by: 'test' })
      .catch((thrown: unknown) => thrown);
    assert.ok(isOperatingError(error, 'CAMPAIGN_BAD_CSV'), String(error));
    assert.equal(
      (error.details['problems'] as { path: string }[]).map(({ path }) => path),
      ['4:patientId', '5:patientId'],
    );
  });

  it('stores only one of two persons that both nodes receive under one ID at once', async (t) => {
    const site = await Hl7Site.open(t, store);
    const [first = '', second = ''] = [ZHAO, QIAN].map((name) =>
      site.next(RESULT, pid('11', name), ...POTASSIUM),
    );
    await Promise.all([site.deliver(first), site.deliver(second, 'b')]);
    assert.equal([await site.reasons(), await site.reports('11')], [['name'], ['final K: 6.8']]);
  });

  it("carries out a reviewer's decision", async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11^^^LIS', ZHAO, { 13: MOBILE }));
    await site.store(REGISTER, pid('22', QIAN));
    await site.send(RESULT, pid('11', QIAN), ...POTASSIUM);
    await assertRejects(site.resolve('assign', '99'), /no patient with this ID/);
    await assertRejects(site.resolve('assign', '11'), /PID-5/);
    await site.resolve('assign', '22');
    assert.equal([await site.reports('11'), await site.reports('22')], [[], ['final K: 6.8']]);

    await site.send(RESULT, pid('11', '赵^冬'), ...POTASSIUM);
    await site.resolve('confirm');
    assert.equal(
      [(await site.card('11')).patient.name, await site.reports('11')],
      ['赵东', ['final K: 6.8']],
    );

    await site.configure({ assigningAuthority: 'HIS', patientIdType: 'MR' });
    assert.is(await site.send(UPDATE, pid('22^^^HIS^PI~11^^^HIS^MR', '孙^西')), 'held PID-3');
    await site.send(RESULT, pid('11^^^HIS^MR', ZHAO), ...POTASSIUM);
    await site.resolve('replace');
    // The report was compared with the card that has just been replaced.
    await assertRejects(site.resolve('confirm'), /PID-5/);
    assert.equal(
      [(await site.card('11')).patient, await site.reports('11')],
      [{ id: '11', name: '孙西' }, []],
    );
    assert.equal(await site.idsOf({ number: MOBILE }), []);
  });

  it('keeps refused messages until they are discarded or expire, and asks again if it cannot', async (t) => {
    const site = await Hl7Site.open(t, store);
    assert.is(await site.send('ORM^O01', pid('11')), 'AR MSH-9');
    assert.is(await site.send(RESULT, pid('11'), obr('F'), obx('K', '1', 'Q')), 'AE OBX-11');
    site.a.storeState = 'lost';
    assert.match(await site.send(RESULT, pid('11')), /^AR .*send it again/);
    const { id } = (await site.b.panel('reviews')).entries[0]!;
    await site.b.panel('discardReview', { id });
    await assertRejects(site.b.panel('reviewContent', { id }), /not found/);
    assert.equal(await site.reasons(), ['unsupported']);
    site.b.clock.skipMs(91 * 86_400_000);
    await site.b.tick();
    await waitFor('the entry has expired', async () => (await site.reasons()).length === 0);
  });

  it('changes only the kind of phone that an update states', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO, { 13: MOBILE }));
    for (const fields of [
      { 14: WORK },
      { 13: '^NET^Internet^a@b.example' },
      { 13: '139****0001' },
      { 13: '^^^' },
    ]) {
      await site.store(UPDATE, pid('11', ZHAO, fields));
      assert.equal(
        [await site.idsOf({ number: MOBILE }), await site.idsOf({ number: WORK })],
        [['11'], ['11']],
      );
    }
    await site.store(UPDATE, pid('11', ZHAO, { 13: '""' }));
    assert.equal([await site.idsOf({ number: MOBILE }), await site.idsOf({ number: WORK })], [[], ['11']]);
  });

  it('keeps a number that an update replaces by a placeholder or masks', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO, { 13: MOBILE }));
    for (const phone of ['00000000000', '11111111111', '1392222000', `139****0001~${WORK}`]) {
      await site.store(UPDATE, pid('11', ZHAO, { 13: phone }));
      assert.equal(await site.idsOf({ number: MOBILE }), ['11'], phone);
    }
    await site.store(UPDATE, pid('11', ZHAO, { 13: `138****0002~${WORK}` }));
    assert.equal((await site.card('11')).patient.phones, [WORK]);
  });

  it('changes only the kind of phone that a FHIR Patient states', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO, { 13: MOBILE }));
    const load = await openFhirFile(t, site);
    const update = async (...phones: readonly (readonly [string, string])[]) =>
      (await load({ telecom: phones.map(([use, value]) => ({ system: 'phone', use, value })) })).phones;
    assert.equal(await update(['work', WORK]), [MOBILE, WORK]);
    assert.equal(await update(['mobile', '13922220002']), ['13922220002', WORK]);
    assert.equal(await update(['mobile', MOBILE], ['old', WORK]), [MOBILE]);
  });

  it('records the death of a FHIR Patient whose record has been closed', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO));
    const load = await openFhirFile(t, site);
    assert.is((await load({ active: false, deceasedBoolean: true })).isDeceased, true);
  });

  it('neither identifies a patient by a placeholder nor stores it', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('22', ZHAO, { 7: '19491231', 19: RESIDENT_ID }));
    const { patient } = await site.card('22');
    for (const fields of [{ 7: '19000101' }, { 7: '18991230' }, { 7: '99991231' }, { 19: '0'.repeat(18) }]) {
      await site.store(UPDATE, pid('11', ZHAO, fields), pid('22', ZHAO, fields));
      assert.is(await site.send(RESULT, pid('11', 'QIAN^NAN', fields), ...POTASSIUM), 'held PID-5');
      assert.is(await site.send(REGISTER, pid('11', QIAN, fields)), 'held PID-5');
      assert.equal((await site.card('22')).patient, patient);
    }
  });

  it("does not give a laboratory's earlier report to a patient who only has the same number", async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(RESULT, pid('11^^^LIS'), ...POTASSIUM, pid('22^^^LIS', QIAN), ...POTASSIUM);
    assert.is(await site.send(REGISTER, pid('11', ZHAO, { 13: MOBILE })), 'held PID-3');
    await site.store(REGISTER, pid('22', QIAN));
  });

  it('keeps the details of a patient whose ID changes, and checks reports against them', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO, { 7: '19491231', 8: 'F', 13: MOBILE }));
    const { patient } = await site.card('11');
    await site.store('ADT^A47', pid('12', '', { 14: WORK }), 'MRG|11');
    assert.equal((await site.card('12')).patient, { ...patient, id: '12', phones: [MOBILE, WORK] });
    assert.is(await site.send(RESULT, pid('12', QIAN), ...POTASSIUM), 'held PID-5');
  });

  it('keeps the details too if a booking under the new ID overtakes the change of the ID', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO, { 7: '19491231', 13: MOBILE }));
    const { patient } = await site.card('11');
    const late = site.next('ADT^A47', pid('12'), 'MRG|11');
    await site.store('SIU^S12', 'SCH||A1', START, pid('12'));
    assert.is(await site.deliver(late), 'AA');
    assert.equal((await site.card('12')).patient, { ...patient, id: '12' });
  });

  it('closes an appointment that a change cancels without a time, or returns to the waiting list', async (t) => {
    const site = await Hl7Site.open(t, store);
    for (const status of ['Waitlist', 'Pending', 'Cancelled']) {
      const readStatuses = async () => (await site.card(status)).appointments.map((one) => one.status);
      await site.store('SIU^S12', `SCH||${status}`, START, pid(status));
      await site.store('SIU^S14', line('SCH', { 2: status, 25: status }), pid(status));
      assert.equal(await readStatuses(), [status === 'Cancelled' ? 'cancelled' : 'requested'], status);
      await site.store('SIU^S13', `SCH||${status}`, START, pid(status));
      assert.equal(await readStatuses(), ['booked'], status);
    }
  });

  it('has an appointment in doubt after a message about it that cannot be used', async (t) => {
    const site = await Hl7Site.open(t, store);
    const booking = [...VISIT, pid('1', ZHAO)];
    const read = async () =>
      (await site.card('1')).appointments.map(({ status, doubt }) => doubt?.reason ?? status).join();
    for (const [type, segments, reason] of [
      ['SIU^S14', [line('SCH', { 2: 'A1', 25: 'TINGZHEN' }), START, pid('1')], 'unknownStatus'],
      ['SIU^S13', ['SCH||A1', line('TQ1', { 7: 'tomorrow' }), pid('1')], 'unreadable'],
      ['SIU^S15', [...VISIT, pid('1', QIAN)], 'unreadable'],
    ] as const) {
      await site.store('SIU^S12', ...booking);
      assert.is(await read(), 'booked');
      assert.match(await site.send(type, ...segments), /^(AE|held) /);
      await site.a.indexMessages();
      assert.is(await read(), reason, type);
    }
    // A change need not state a status.
    await site.store('SIU^S14', ...booking);
    assert.is(await read(), 'booked');
    await site.store('SIU^S15', ...booking);
    await site.send('SIU^S13', 'SCH||A1', pid('1'));
    await site.a.indexMessages();
    assert.is(await read(), 'cancelled');
  });

  it('applies a cancellation that arrives after a later change without a status', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store('SIU^S12', ...VISIT, pid('1'));
    const late = site.next('SIU^S15', ...VISIT, pid('1'));
    await site.store('SIU^S14', ...VISIT, pid('1'));
    await site.deliver(late);
    assert.is(await statusesOf(site, '1'), 'cancelled');
  });

  it('holds a message whose ID has the same number but another type', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11^^^HIS^MR', ZHAO));
    assert.is(await site.send(RESULT, pid('11^^^HIS^IP'), ...POTASSIUM), 'held PID-3');
    assert.is(await site.send(UPDATE, pid('11^^^HIS^PI', QIAN)), 'held PID-3');
    assert.equal(await site.reports('11'), []);
    await site.store(RESULT, pid('11^^^HIS^PI', ZHAO), ...POTASSIUM, pid('22^^^HIS^IP'), ...POTASSIUM);
    await site.store(RESULT, pid('11^^^HIS^MR'), ...POTASSIUM);
    assert.is(await site.send(REGISTER, pid('22^^^HIS^MR', QIAN)), 'held PID-3');
  });

  it('finds an appointment by either of its IDs, and holds a cancellation that is in doubt', async (t) => {
    const site = await Hl7Site.open(t, store);
    const cases = [
      ['1', ['P1|F1'], 'P1', 'AA', 'cancelled'],
      ['2', ['P2'], 'P2|F2', 'AA', 'cancelled'],
      ['3', ['|F3'], 'P3', 'held SCH-2', 'unconfirmed'],
      ['4', ['P4'], '|F4', 'held SCH-2', 'unconfirmed'],
      ['5', ['P5|F5', 'P5|G5'], 'P5', 'held SCH-2', 'unconfirmed,unconfirmed'],
      ['6', ['P6|F6'], 'F6', 'held SCH-2', 'unconfirmed'],
    ] as const;
    for (const [id, bookings, cancelled, ...expected] of cases) {
      for (const ids of bookings) await site.store('SIU^S12', `SCH|${ids}`, START, pid(id));
      assert.equal(
        [await site.send('SIU^S15', `SCH|${cancelled}`, pid(id)), await statusesOf(site, id)],
        expected,
        id,
      );
    }
    const late = site.next('SIU^S12', 'SCH|P7|F7', START, pid('7'));
    await site.store('SIU^S15', 'SCH|P7', pid('7'));
    await site.deliver(late);
    assert.is(await statusesOf(site, '7'), 'cancelled');
  });

  it('leaves an appointment that moves to another patient on one card, and cancelled on none', async (t) => {
    const site = await Hl7Site.open(t, store);
    const read = () => Promise.all(['1', '2', '3'].map((id) => statusesOf(site, id)));
    await site.store('SIU^S12', ...VISIT, pid('1'));
    const late = site.next('SIU^S13', ...VISIT, pid('2'));
    await site.store('SIU^S14', ...VISIT, pid('3'));
    await site.deliver(late);
    assert.equal(await read(), ['', '', 'booked']);
    assert.is(await site.send('SIU^S12', ...VISIT, pid('2')), 'held SCH-2');
    await site.store('SIU^S14', ...VISIT, pid('1'));
    assert.equal(await read(), ['booked', '', '']);
    const { directory, keys } = site.a.features.find((one) => one instanceof HisFeature)!.parts;
    const [moved] = await directory.latest.listItems(
      (await directory.latest.find(keys.patientRef('1')))!,
      'appointment',
    );
    assert.equal(
      [moved?.formerPatientIds, await directory.latest.findMove(keys.itemRef('appointment', '3', 'A1'))],
      [['1', '3'], '1'],
    );
    await site.store(MERGE, pid('4'), 'MRG|1');
    await site.store('SIU^S14', ...VISIT, pid('4'));
    assert.is(await statusesOf(site, '4'), 'booked');
  });

  it('marks a series as doubtful if a correction does not say which value it replaces, in either order', async (t) => {
    const site = await Hl7Site.open(t, store);
    const series = (status: string, ...values: string[]) => [
      obr(status),
      ...values.map((value) => obx('GLU', value, 'F')),
    ];
    const numbered = [obr('F'), obx('GLU', '5', 'F', { 4: '1' }), obx('GLU', '9', 'F', { 4: '2' })];
    const doubt = '[可能已被更正 possibly superseded]';
    for (const [id, original, text] of [
      ['1', series('F', '5', '9'), `GLU: 5\n9 ${doubt}`],
      ['2', numbered, `GLU: 5 ${doubt}\nGLU: 9 ${doubt}`],
    ] as const) {
      const messages = [original, series('C', '8')];
      for (const one of messages) await site.store(RESULT, pid(id), ...one);
      for (const one of messages.toReversed()) await site.store(RESULT, pid(`${id}R`), ...one);
      for (const own of [id, `${id}R`]) assert.equal(await site.reports(own), [`corrected GLU: 8\n${text}`]);
    }
    await site.store(RESULT, pid('1'), ...series('C', '5', '8'));
    assert.equal(await site.reports('1'), ['corrected GLU: 5\n8']);
  });

  it('believes a date of death that the indicator denies, and counts the contradiction', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(
      REGISTER,
      pid('1', ZHAO, { 29: '20250228', 30: 'N' }),
      pid('2', QIAN, { 29: '19000101', 30: 'N' }),
    );
    assert.is((await site.card('1')).patient.isDeceased, true);
    assert.is((await site.card('2')).patient.isDeceased, false);
    assert.is((await site.counts())['death'], 1);
  });

  it('tells an absent or unusable value from a cleared one, and counts the unusable', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO, { 7: '19491231', 8: 'F', 19: RESIDENT_ID }));
    const { patient } = await site.card('11');
    await site.store(UPDATE, pid('11~E1234567^^^^PPN', '^', { 7: '1949', 8: 'U', 19: 'YB-77' }));
    await site.store(UPDATE, pid('11', '', { 7: '不详', 8: '?', 13: '无', 30: 'maybe' }));
    assert.equal((await site.card('11')).patient, patient);
    assert.equal(await site.counts(), { '^': 3, birthDate: 1, death: 1, idNumber: 1, phone: 1, sex: 1 });
    await site.store(UPDATE, pid('11~""^^^^NI', '', { 7: '""', 8: '""' }));
    assert.equal((await site.card('11')).patient, { id: '11', name: '赵东' });
    assert.equal(await site.idsOf({ identifier: RESIDENT_ID }), []);
  });

  it('invents no day of birth, time of day or appointment status', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(RESULT, pid('11', ZHAO, { 7: '194912' }), obr('F', { 7: '20250228' }));
    assert.is(await site.send('SIU^S12', 'SCH||A2', line('TQ1', { 7: '20990102' }), pid('11')), 'AE TQ1-7');
    for (const event of ['S12', 'S15', 'S14']) await site.store(`SIU^${event}`, ...VISIT, pid('11'));
    const { patient, reports, appointments } = await site.card('11');
    assert.equal(
      [patient.birthDate, reports[0]?.date, appointments.map(({ status }) => status)],
      ['1949-12', '2025-02-28', ['cancelled']],
    );
  });

  it('records a death from a late update, a discharge, a laboratory or a duplicate, until it is revoked', async (t) => {
    const site = await Hl7Site.open(t, store);
    const ids = ['1', '2', '3', '4', '5'];
    const readDeaths = () => Promise.all(ids.map(async (id) => (await site.card(id)).patient.isDeceased));
    await site.store(REGISTER, ...ids.map((id) => pid(id, ZHAO, { 30: 'N' })));
    const late = site.next(UPDATE, pid('1', ZHAO, { 29: '20250301080000', 30: 'Y' }));
    await site.store(UPDATE, pid('1', ZHAO, { 13: MOBILE }));
    await site.deliver(late);
    await site.store('ADT^A03', pid('2'), line('PV1', { 36: '20' }));
    await site.store(RESULT, pid('3', ZHAO, { 30: 'Y' }), ...POTASSIUM);
    await site.store(UPDATE, pid('44', ZHAO, { 29: '202502' }));
    await site.store(MERGE, pid('4'), 'MRG|44');
    await site.store('ADT^A03', pid('5', ZHAO, { 29: '19000101' }), line('PV1', { 36: '05' }));
    await site.store(RESULT, pid('1', ZHAO, { 30: 'N' }), ...POTASSIUM);
    assert.equal(await readDeaths(), [true, true, true, true, false]);
    await site.store(UPDATE, ...ids.map((id) => pid(id, ZHAO, { 30: 'N' })));
    assert.equal(await readDeaths(), [false, false, false, false, false]);
  });

  it('removes a withdrawn value, also after a merge', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(RESULT, pid('11'), ...POTASSIUM);
    await site.store(RESULT, pid('11'), obr('C'), obx('K', '6.8', 'W'));
    assert.equal(await site.reports('11'), ['withdrawn K: [已撤回 withdrawn]']);
    await site.store(RESULT, pid('22'), ...POTASSIUM, obx('Na', '140', 'F'));
    await site.store(MERGE, pid('23'), 'MRG|22');
    await site.store(RESULT, pid('23'), obr('C'), obx('K', '', 'D'));
    assert.equal(await site.reports('23'), ['corrected K: [已撤回 withdrawn]\nNa: 140']);
    assert.not.match(JSON.stringify(await site.card('23')), /Na: /);
  });

  it('shows the same card for results that reach both nodes in any order and with repeats', async (t) => {
    const site = await Hl7Site.open(t, store);
    const versions = [
      [obr('P', { 22: '202503010800' }), obx('K', '6.9', 'P')],
      [obr('F', { 22: '202503010900' }), obx('K', '6.8', 'F'), obx('Na', '140', 'F'), obx('Cl', '99', 'F')],
      [obr('C', { 22: '202503011000' }), obx('K', '4.1', 'C')],
      [obr('C', { 22: '202503011100' }), obx('Na', '140', 'W')],
    ];
    await Promise.all(
      ['1', '2', '3', '4', '5', '6'].map(async (id) => {
        const deliveries = reorderWithRepeats(versions, t.rng);
        for (const segments of deliveries)
          assert.is(
            await site.deliver(site.next(RESULT, pid(id), ...segments), t.rng.pick(['a', 'b'] as const)),
            'AA',
          );
        assert.equal(await site.reports(id), [
          'corrected K: 4.1 [已更正 corrected]\nNa: [已撤回 withdrawn]\nCl: 99',
        ]);
        assert.is((await site.card(id)).reports[0]?.wallMs, Date.parse('2025-03-01T11:00+08:00'));
      }),
    );
  });

  it('stores the text of a report of 16 MiB, and can replay a large one', async (t) => {
    const site = await Hl7Site.open(t, store);
    const withPdf = (bytes: number) => [
      obr('F'),
      obx('PDF', `^AP^PDF^Base64^${'A'.repeat(bytes)}`, 'F', { 2: 'ED' }),
      obx('K', '6.8', 'F'),
    ];
    await site.store(RESULT, pid('11', ZHAO), ...withPdf(2 ** 24 - 500));
    assert.equal(await site.reports('11'), ['final PDF: [attachment]\nK: 6.8']);
    await site.store(REGISTER, pid('22', QIAN));
    await site.send(RESULT, pid('11', QIAN), ...withPdf(2 ** 21));
    await site.resolve('assign', '22');
    assert.equal(await site.reports('22'), await site.reports('11'));
  });

  it('replays a refused message with megabytes of text, and then keeps none of it', async (t) => {
    const site = await Hl7Site.open(t, store);
    await site.store(REGISTER, pid('11', ZHAO));
    assert.is(
      await site.send(RESULT, pid('11', QIAN), `ZTX|${'文'.repeat(700_000)}`, ...POTASSIUM),
      'AE PID-5',
    );
    await assertRejects(site.resolve('replay'), /PID-5/);
    await site.resolve('confirm');
    assert.equal(await site.reports('11'), ['final K: 6.8']);
    assert.equal(await store.query(['SELECT id FROM his_review_parts'], 'weak', 5000), []);
  });

  it('finds a patient by a phone number however either side spells it', async (t) => {
    const site = await Hl7Site.open(t, store);
    const spellings = [
      `${MOBILE}/13922220002`,
      `13922220002,${MOBILE}`,
      `${MOBILE}(儿子)`,
      '１３９２２２２０００１',
      `(+86)${MOBILE}`,
      `010-55550199转8 手机139 2222 0001`,
      `^PRN^CP^^86^^${MOBILE}`,
    ];
    const ids = spellings.map((_, index) => `P${String(index)}`);
    await site.store(REGISTER, ...ids.map((id, index) => pid(id, ZHAO, { 13: spellings[index] })));
    for (const number of [MOBILE, '＋８６ 139–2222–0001']) assert.equal(await site.idsOf({ number }), ids);
  });

  it('finds a resident ID under any type code, in both of its lengths', async (t) => {
    const site = await Hl7Site.open(t, store);
    const written = [
      ...['NI', 'NNCHN', 'NN', 'ID', '01', '', 'SFZ'].map((type) => `${RESIDENT_ID}^^^^${type}`),
      OLD_ID,
      '110105 19491231 002ｘ^^^GA^NI',
    ];
    const ids = written.map((_, index) => `P${String(index)}`);
    await site.store(REGISTER, ...written.map((one, index) => pid(`${one}~P${String(index)}^^^HIS^MR`)));
    await site.store(REGISTER, pid(`Q^^^HIS^MR~${OLD_ID}^^^HIS^VN`));
    for (const identifier of [RESIDENT_ID, OLD_ID]) assert.equal(await site.idsOf({ identifier }), ids);
  });

  it('finds, checks and updates rows in the older format', async (t) => {
    const site = await Hl7Site.open(t, store);
    const [config] = await store.query(
      ["SELECT json FROM config_versions WHERE kind = 'interfaces'"],
      'weak',
      5000,
    );
    const { indexKey } = JSON.parse(dataKey.decrypt('config_versions.json', String(config?.['json']))) as {
      indexKey: string;
    };
    const keys = new IndexKeys(() => ({ indexKey, numberPlan: parseRouting(exampleRouting).numberPlan }));
    const ref = keys.hash('patient', '11');
    const patient = {
      ...encryptFields(dataKey, 'his_patients.fields', {
        id: '11',
        name: '赵东',
        birthDate: '',
        idNumber: OLD_ID,
        phones: [MOBILE],
      }),
      phoneKeys: [keys.hash('phone', `+86${MOBILE}`)],
      idKeys: [keys.hash('idNumber', OLD_ID)],
    };
    const report = encryptFields(dataKey, 'his_items.fields', {
      id: 'L1^LYTE',
      title: '电解质',
      status: 'final',
      wallMs: 1,
      text: 'K: 6.8',
    });
    await store.execute(
      [
        [
          'INSERT INTO his_patients (ref, fields, event_wall_ms, changed_wall_ms) VALUES (?, ?, 1, 1)',
          ref,
          JSON.stringify(patient),
        ],
        [
          "INSERT INTO his_items VALUES (?, ?, 'report', 0, ?, 1, ?)",
          keys.hash('report', '11', 'L1^LYTE'),
          ref,
          JSON.stringify(report),
          Date.now(),
        ],
      ],
      5000,
    );
    const find = () =>
      Promise.all(
        [{ number: MOBILE }, { identifier: OLD_ID }, { identifier: RESIDENT_ID }].map((query) =>
          site.idsOf(query),
        ),
      );
    assert.equal(await find(), [['11'], ['11'], ['11']]);
    assert.is(await site.send(RESULT, pid('11', QIAN), ...POTASSIUM), 'held PID-5');
    assert.is(await site.send(RESULT, pid('11^^^LIS'), ...POTASSIUM), 'held PID-3');
    await site.store(UPDATE, pid('11^^^HIS', ZHAO, { 14: WORK }));
    assert.equal(await find(), [['11'], ['11'], ['11']]);
    await site.store(RESULT, pid('11'), obr('P'), obx('K', '6.9', 'P'));
    assert.equal(await site.reports('11'), ['final K: 6.8']);
    await site.store(RESULT, pid('11'), obr(''), obx('K', '6.8', 'W'));
    assert.equal(await site.reports('11'), ['withdrawn K: [已撤回 withdrawn]']);
  });
});
