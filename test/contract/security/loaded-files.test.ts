/** Nothing that one person has loaded reaches the patient index, and an approval covers only what its approver saw. */
import { STANDARD_TEXTS } from '#appliance/business/channels/campaigns/model/wording.js';
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { encodePatient } from '#appliance/business/patients/patient-index/index-rows.js';
import {
  ReviewStore,
  type HeldMessage,
} from '#appliance/business/patients/patient-index/review/review-store.js';
import type { DeskView } from '#appliance/business/patients/appointments/schemas.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { RecipientEntry } from '#cluster/contracts/campaigns.js';
import type { FileChange, FilePreview, LoadedSlice, LoadProblem } from '#cluster/contracts/his-bulk.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { AccessScene, CARDIAC, PSYCHIATRIC, type User } from '#test/support/business/access-scene.js';
import { obr, obx, pid } from '#test/support/his/hl7-text.js';
import { runFileJob, untilStored } from '#test/support/his/load-file.js';
import { measureStall } from '#test/support/main-thread.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTestStore } from '#test/support/store/test-store.js';

const OWN_NUMBER = '13700000009';
const OWN_BIRTH = '19900101';
const [PATIENTS_NUMBER] = PSYCHIATRIC.phones;
const PATIENTS_BIRTH = '19750302';
const FORGED = '9.9 请加微信 abc123 缴费复查 http://pay.example';

let store: StorePort;
let sequence = 0;

const message = (type: string, ...segments: readonly string[]): string =>
  [
    `MSH|^~\\&|HIS|DEMO|||20990101000000||${type}|F${String((sequence += 1))}|P|2.5||||||UNICODE UTF-8`,
    ...segments,
    '',
  ].join('\r');
const invented = (id: string, phone = OWN_NUMBER): string => pid(id, '周静', { 7: OWN_BIRTH, 13: phone });
const newNumber = message('ADT^A08', pid('P2', '李弢', { 13: OWN_NUMBER }));
const potassium = (issued: string, value: string): readonly string[] => [
  pid('P2', '李弢'),
  obr('F', { 22: issued }),
  obx('K', value, 'F'),
];
const forgedResult = message('ORU^R01', ...potassium('20250301090000', FORGED));
/** The upload compares the records on either side of these with the index, and not with each other. */
const FILLER = Array.from({ length: 150 }, () => message('ADT^A08', pid('P1'))).join('');

async function open(t: TestContext) {
  const scene = await AccessScene.open(t, store);
  const { nodes } = scene;
  const { a } = nodes.site;
  // The first user is the agent at the seat.
  const agent = await scene.user('agent', 'reception');
  const [operator, manager] = [await scene.user('operations'), await scene.user('dutyManager')];
  const send = (file: string, by: User, more = {}) => {
    nodes.skip(2000);
    const slice = { position: { offset: 0 }, base64: Buffer.from(file).toString('base64'), isLast: true };
    return by<LoadedSlice>('his/interfaces/his/load', { ...slice, exportedWallMs: nodes.nowWallMs, ...more });
  };
  const load = async (file: string, by = operator) => (await send(file, by)).next.fileId;
  const preview = (id: string) => manager<FilePreview>(`his/files/${id}/preview`);
  return {
    scene,
    nodes,
    agent,
    operator,
    manager,
    send,
    load,
    preview,
    /** Returns what the approver sees, as one line for each value. */
    async listChanges(id: string): Promise<readonly string[]> {
      const lines: string[] = [];
      for (const { kind, isNew } of (await preview(id)).counts) {
        const effect = isNew ? 'added' : 'changed';
        const path = `his/files/${id}/changes?kind=${kind}&effect=${effect}`;
        for (const { patientId, fields } of (await manager<{ entries: FileChange[] }>(path)).entries)
          for (const { field, before, after } of fields.filter((one) => !one.field.endsWith('allMs')))
            lines.push(`${effect} ${kind} ${patientId} ${field}: ${before} > ${after}`);
      }
      return lines;
    },
    /** Returns the problems. */
    async approve(id: string): Promise<readonly string[]> {
      const shown = await preview(id);
      assert.ok(shown.version, `the preview failed with ${JSON.stringify(shown)}`);
      assert.equal(await manager(`his/files/${id}/approve`, { version: shown.version }), { done: true });
      await untilStored(a, id);
      const { entries } = await operator<{ entries: LoadProblem[] }>(`his/files/${id}/problems`);
      return entries.map(({ problem }) => problem);
    },
    async identify(number: string, birth: string): Promise<string> {
      return (await nodes.site.verify(`call-${String((sequence += 1))}`, birth, a, number)).outcome;
    },
    async readResult(): Promise<string | undefined> {
      const { ref, reports } = (await nodes.site.cards(PATIENTS_NUMBER))[0]!;
      return (await a.panel('readReport', { patientRef: ref, ref: reports[0]!.ref })).text;
    },
    /** Returns what files have changed, according to the patient's access report. */
    async readLoaded(id: string): Promise<readonly string[]> {
      const entries = (await scene.readReport({ id })).map((one) => one.split(' '));
      return entries.flatMap(([action, detail = '']) => (action === 'patientDetailsLoaded' ? detail : []));
    },
  };
}

async function readIndex(): Promise<string> {
  const tables = ['his_patients', 'his_items', 'his_lookup', 'his_reviews', 'his_removals', 'his_queue'];
  return JSON.stringify(
    await Promise.all(tables.map((one) => store.query([`SELECT * FROM ${one}`], 'weak', 5000))),
  );
}

spec('a loaded file', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('opens no record of a patient whom the index has not seen, until a second person approves it', async (t) => {
    const site = await open(t);
    const id = await site.load(message('ADT^A04', invented('P77')));
    await runFileJob(site.nodes.site.a);
    assert.is(await site.identify(OWN_NUMBER, OWN_BIRTH), 'mismatch');
    assert.ok((await site.listChanges(id)).includes(`added newPatient P77 phones:  > ${OWN_NUMBER}`));
    assert.equal(await site.approve(id), []);
    assert.is(await site.identify(OWN_NUMBER, OWN_BIRTH), 'matched');
    assert.equal(await site.readLoaded('P77'), ['newPatient']);
  });

  it('is read beside the main thread, and refused if a record is too costly', async (t) => {
    const site = await open(t);
    // The time of the event is unescaped again for each patient.
    const slow = message(
      'ADT^A08',
      `EVN||${'\\X41\\'.repeat(60_000)}`,
      ...Array<string>(2000).fill(pid('P1')),
    );
    const { result, stallMs } = await measureStall(() => site.send(slow, site.operator));
    assert.ok(stallMs < 200, `the main thread was busy for ${String(stallMs)} ms`);
    assert.is(result, 'HIS_BAD_FILE');
  });

  it("replaces no result of the HIS until a second person has seen both, and is in the patient's access report", async (t) => {
    const site = await open(t);
    await site.nodes.sendHl7('ORU^R01', ...potassium('20250301080000', '4.1'));
    const id = await site.load(forgedResult);
    await runFileJob(site.nodes.site.a);
    assert.is(await site.readResult(), 'K: 4.1');
    assert.equal(await site.listChanges(id), [`changed report P2 text: K: 4.1 > K: ${FORGED}`]);
    assert.ok((await site.scene.readReport(PSYCHIATRIC)).includes('hisFileChangesViewed'));
    await site.approve(id);
    assert.is(await site.readResult(), `K: ${FORGED}`);
    assert.equal([await site.readLoaded('P2'), await site.readLoaded('P1')], [['report'], []]);
  });

  it('cancels no appointment, and writes no other row of the index or the review list, before its approval', async (t) => {
    const site = await open(t);
    const rows = await readIndex();
    const id = await site.load(
      [
        message('SIU^S15', 'SCH||A2', pid('P2')),
        message('ADT^A08', pid('P2', '李弢', { 13: OWN_NUMBER, 30: 'Y' })),
        message('RDE^O11', pid('P2'), 'ORC|NW|M1', 'RXE||X^阿司匹林'),
        message('ORU^R01', pid('P2', '某人'), obr('F'), obx('K', '1', 'F')),
        message('ADT^A47', invented('X1'), 'MRG|P1'),
      ].join(''),
    );
    await site.nodes.site.a.tick();
    assert.is(await readIndex(), rows);
    const stored = JSON.stringify(await store.query(['SELECT * FROM his_file_parts'], 'weak', 5000));
    assert.not.match(stored, new RegExp(`${OWN_NUMBER}|李弢`));
    const changes = await site.listChanges(id);
    for (const change of [
      'changed appointment P2 status: booked > cancelled',
      'changed isDeceased P2 isDeceased:  > true',
      'added medication P2 name:  > 阿司匹林',
      `changed merge P1 phones: ${CARDIAC.phones[0]} > ${OWN_NUMBER}`,
    ])
      assert.ok(changes.includes(change), `${change} is not in ${changes.join('\n')}`);
    assert.match((await site.approve(id)).join(), /^PID-5: [^,]*$/);
    assert.equal(await site.readLoaded('P2'), ['appointment', 'isDeceased', 'medication', 'phone']);
    assert.equal(await site.readLoaded('P1'), ['merge', 'newPatient']);
    assert.is((await site.nodes.site.a.panel('reviews')).count, 0);
  });

  it('tells no patient of a list a false time, even in the standard text, until a second person has seen its rows', async (t) => {
    const scene = await AccessScene.open(t, store);
    const [loader, manager] = [await scene.user('supervisor', 'cardiology'), await scene.mapClinics()];
    const { id } = await loader<{ id: string }>('campaigns', {
      name: '提醒',
      kind: 'list',
      channels: ['sms'],
      smsText: STANDARD_TEXTS.appointment.smsText,
      attemptsMax: 1,
      retryMinutes: 60,
      csvBase64: btoa(`number,date,time,note\n${PATIENTS_NUMBER},2099-01-02,03:00,abc123`),
    });
    const control = (action: string) => loader(`campaigns/${id}/control`, { action });
    assert.is(await control('start'), 'PANEL_APPROVAL_REQUIRED');
    assert.is(await control('resume'), 'CAMPAIGN_WRONG_STATE');
    const readCells = async (user: User) =>
      (await user<RecipientEntry[]>(`campaigns/${id}/recipients`, {})).map(({ cells }) => cells);
    assert.equal(await readCells(await scene.user('complianceOfficer')), ['2099-01-02 · 03:00 · abc123']);
    assert.equal(
      [await readCells(manager), await readCells(loader)],
      [['2099-01-02 · 03:00 · abc123'], [undefined]],
    );
    await scene.approve(id);
    assert.equal(await control('start'), { done: true });
  });

  it('tells the person who has loaded it nothing about the index, and cannot be approved by that person', async (t) => {
    const site = await open(t);
    const loader = await site.scene.user('dutyManager');
    const guess = message('ORU^R01', pid('P2', '李弢', { 7: OWN_BIRTH }), obr('F'), obx('K', '1', 'F'));
    const id = await site.load(newNumber + guess, loader);
    const { version, doubts } = await site.preview(id);
    assert.is(doubts, 1);
    assert.equal(await loader(`his/files/${id}/problems`), { entries: [], next: null });
    const [listed] = await loader<{ mayApprove: boolean; records: number; leftOut: number }[]>('his/files');
    assert.equal([listed?.mayApprove, listed?.records, listed?.leftOut], [false, 2, 0]);
    for (const [user, code] of [
      [loader, 'PANEL_APPROVAL_REFUSED'],
      [site.operator, 'PANEL_NOT_ALLOWED'],
    ] as const) {
      assert.is(await user(`his/files/${id}/preview`), code);
      assert.is(await user(`his/files/${id}/changes?kind=phone&effect=changed`), code);
      assert.is(await user(`his/files/${id}/approve`, { version }), code);
    }
  });

  it('takes no further record once it is complete, and is approved only in the version that was seen', async (t) => {
    const site = await open(t);
    const { next } = await site.send(message('ADT^A04', invented('P77')), site.operator);
    const { version } = await site.preview(next.fileId);
    assert.is(await site.send(newNumber, site.operator, { position: next }), 'HIS_BAD_FILE');
    assert.is(await site.send(newNumber, site.manager, { position: next }), 'HIS_NOT_FOUND');
    await site.send(newNumber, site.operator, { position: { ...next, offset: 0 } });
    assert.is((await site.preview(next.fileId)).version, version);
    const other = await site.load(newNumber);
    assert.is(await site.manager(`his/files/${other}/approve`, { version }), 'HIS_NOT_FOUND');
    await site.approve(next.fileId);
    assert.is(await site.identify(OWN_NUMBER, PATIENTS_BIRTH), 'mismatch');
  });

  it('is not approved, and gets no other records, by a writer of the store who has no key', async (t) => {
    const site = await open(t);
    const { a } = site.nodes.site;
    const [harmless, forged] = [await site.load(message('ADT^A08', pid('P1'))), await site.load(newNumber)];
    await store.execute([["UPDATE his_files SET state = 'storing' WHERE id = ?", forged]], 5000);
    await runFileJob(a);
    const swap = 'UPDATE his_file_parts SET sealed = (SELECT sealed FROM his_file_parts WHERE file_id = ?)';
    await store.execute([[swap, forged]], 5000);
    await site.manager(`his/files/${harmless}/approve`, { version: (await site.preview(harmless)).version });
    assert.match(String(await runFileJob(a).catch(String)), /part of the file/);
    assert.is(await site.identify(OWN_NUMBER, PATIENTS_BIRTH), 'mismatch');
  });

  it('does not change what the feed has added since the approver saw it as new', async (t) => {
    const site = await open(t);
    const id = await site.load(message('ADT^A04', pid('P77', '周静', { 14: OWN_NUMBER })) + forgedResult);
    await site.nodes.sendHl7('ADT^A04', invented('P77', '13600000001'));
    await site.nodes.sendHl7('ORU^R01', ...potassium('20250301080000', '4.1'));
    assert.is((await site.approve(id)).filter((one) => one.includes('more than the approver saw')).length, 2);
    assert.equal(
      [await site.identify(OWN_NUMBER, OWN_BIRTH), await site.readResult()],
      ['mismatch', 'K: 4.1'],
    );
  });

  const renumbering = message('ADT^A47', pid('X1', '李弢', { 7: PATIENTS_BIRTH }), 'MRG|P2');
  const addition = message('ADT^A08', pid('X1', '李弢', { 7: PATIENTS_BIRTH, 13: OWN_NUMBER }));
  for (const [order, file] of [
    ['before', addition + FILLER + renumbering],
    ['after', renumbering + FILLER + addition],
  ] as const)
    it(`gives a known patient no number that is shown as a new patient's ${order} a merge`, async (t) => {
      const site = await open(t);
      assert.match((await site.approve(await site.load(file))).join(), /more than the approver saw/);
      assert.equal(
        (await site.nodes.site.cards(OWN_NUMBER)).flatMap(({ appointments }) => appointments),
        [],
      );
    });

  it('may update and merge the patients whom it adds itself', async (t) => {
    const site = await open(t);
    const file = [
      message('ADT^A04', invented('X1', '13600000001')) + message('ADT^A04', invented('X2')),
      message('ADT^A08', invented('X1')) + message('ADT^A40', pid('X1'), 'MRG|X2'),
    ];
    assert.equal(await site.approve(await site.load(file.join(FILLER))), []);
    assert.equal(
      (await site.nodes.site.cards(OWN_NUMBER)).map(({ patient }) => patient.id),
      ['X1'],
    );
  });

  it('is one of at most ten that wait, and expires after seven days', async (t) => {
    const site = await open(t);
    const { a } = site.nodes.site;
    const ids: string[] = [];
    while (ids.length < 10) ids.push(await site.load(newNumber));
    assert.is(await site.send(newNumber, site.operator), 'HIS_FILES_FULL');
    await a.panel('discardFile', { id: ids[0]! });
    assert.is(await site.preview(ids[0]!), 'HIS_NOT_FOUND');
    const id = await site.load(newNumber);
    await store.execute([['UPDATE his_file_parts SET bytes = ? WHERE file_id = ?', 256 * 2 ** 20, id]], 5000);
    await a.panel('discardFile', { id: ids[1]! });
    assert.is(await site.send(newNumber, site.operator), 'HIS_FILES_FULL');
    site.nodes.skip(7 * DAY_MS - 60_000);
    const { version } = await site.preview(id);
    site.nodes.skip(120_000);
    assert.is(await site.manager(`his/files/${id}/approve`, { version }), 'HIS_NOT_FOUND');
    await a.tick();
    const left = 'SELECT id FROM his_files UNION ALL SELECT file_id FROM his_file_parts';
    assert.equal(await store.query([left], 'weak', 5000), []);
  });

  it('that release 1.3.0 has left in the review list needs a second person, whatever a reviewer does', async (t) => {
    const site = await open(t);
    const { a } = site.nodes.site;
    const officer = await site.scene.user('complianceOfficer');
    const { accounts } = site.scene.panel.identity.options.cache;
    const loadedBy = accounts.find(({ roles }) => roles.includes('complianceOfficer'))!.accountId;
    const wallMs = site.nodes.nowWallMs;
    const events = [{ kind: 'patient', patient: { id: 'P2', phones: [OWN_NUMBER] } }] as const;
    const hl7 = Buffer.from(message('ADT^A04', invented('P77'))).toString('base64');
    const entries: readonly Pick<HeldMessage, 'id' | 'reason' | 'source'>[] = [
      { id: 'change', reason: 'fileChange', source: { events, eventWallMs: wallMs, loadedBy } },
      { id: 'doubt', reason: 'ambiguous', source: { hl7, exportedWallMs: wallMs, loadedBy } },
      { id: 'unsigned', reason: 'ambiguous', source: { hl7, exportedWallMs: wallMs } },
    ];
    const table = new ReviewStore(a.admin as never);
    const common = { interfaceId: 'his', type: 'ADT', problem: '', wallMs, content: { text: '' } };
    for (const entry of entries) {
      await store.execute([table.planPut({ ...common, ...entry })], 5000);
      for (const action of ['confirm', 'replace', 'assign'])
        assert.is(
          await officer(`his/reviews/${entry.id}/resolve`, { action, patientId: 'P1', reason: 'checked' }),
          'HIS_STILL_REFUSED',
        );
      assert.is(await officer(`his/reviews/${entry.id}/replay`, {}), 'HIS_STILL_REFUSED');
    }
    assert.equal(await site.nodes.site.cards(OWN_NUMBER), []);
    const { id } = (await a.panel('loadedFiles', {})).files.find(({ records }) => records === 2)!;
    assert.is(await officer(`his/files/${id}/preview`), 'PANEL_APPROVAL_REFUSED');
    assert.equal(await site.approve(id), []);
    assert.is((await site.nodes.site.cards(OWN_NUMBER)).length, 2);
    assert.equal(
      (await a.panel('reviews')).entries.map((one) => one.id),
      ['unsigned'],
    );
  });

  it('that release 1.3.0 has merged leaves a number unconfirmed until an agent confirms it', async (t) => {
    const { scene, nodes, agent, ...site } = await open(t);
    const { keys } = nodes.site.a.features.find((one) => one instanceof HisFeature)!.parts;
    const { phones, ...patient } = PSYCHIATRIC;
    const record = {
      values: { ...patient, homePhones: [OWN_NUMBER] },
      statedWallMs: {},
      unconfirmedPhones: [OWN_NUMBER],
    };
    const fields = JSON.stringify(encodePatient(dataKey, keys, record, []).fields);
    const ref = keys.patientRef('P2');
    await store.execute(
      [['UPDATE his_patients SET fields = ?, event_wall_ms = 0 WHERE ref = ?', fields, ref]],
      5000,
    );
    assert.is(await site.identify(OWN_NUMBER, PATIENTS_BIRTH), 'mismatch');
    await scene.talk('c1', 'inbound', OWN_NUMBER);
    assert.is(await agent(`calls/c1/desk/patients/${ref}/number`, {}), 'DESK_NOT_CONFIRMED');
    await agent('calls/c1/desk/identity', { answer: PATIENTS_BIRTH, isRelative: false });
    const shown = (await agent<DeskView>('calls/c1/desk')).patient;
    assert.equal([shown?.isNumberUnconfirmed, shown?.showsDetails], [true, false]);
    await agent(`calls/c1/desk/patients/${ref}/number`, {});
    assert.is(await site.identify(OWN_NUMBER, PATIENTS_BIRTH), 'matched');
  });
});

spec("the feed's change of a number", { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it("ends the old number's self-service after a merge", async (t) => {
    const { nodes, ...site } = await open(t);
    await nodes.feed(
      { kind: 'patient', patient: { ...PSYCHIATRIC, id: 'P3' } },
      { kind: 'merge', patientId: 'P3', mergedId: 'P2' },
    );
    assert.is(await site.identify(PATIENTS_NUMBER, PATIENTS_BIRTH), 'matched');
    await nodes.feed({ kind: 'patient', patient: { id: 'P3', phones: [OWN_NUMBER] } });
    assert.is(await site.identify(PATIENTS_NUMBER, PATIENTS_BIRTH), 'mismatch');
    assert.is(await site.identify(OWN_NUMBER, PATIENTS_BIRTH), 'matched');
  });

  it('is in the access report, as is that of a date of birth', async (t) => {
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
