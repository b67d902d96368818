/** The patient index, the message log and the interface configuration, on a test store. */
import type { HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Restorer } from '#ops/backup/restorer.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import {
  APPOINTMENT,
  DAY_MS,
  HisScene,
  INTERFACE,
  NUMBER,
  PATIENT,
} from '#test/support/business/his-scene.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { copyTables } from '#test/support/store/copy-tables.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { waitFor } from '#test/support/wait.js';

const patient = (fields: Patient): HisEvent => ({ kind: 'patient', patient: fields });
const merge = (mergedId: string, patientId: string): HisEvent => ({ kind: 'merge', patientId, mergedId });
const FHIR = { kind: 'fhir', id: 'emr', name: 'EMR', url: 'https://emr.example/fhir' };

let store: StorePort;

async function count(table: string): Promise<number> {
  return Number((await store.query([`SELECT COUNT(*) AS count FROM ${table}`], 'weak', 5000))[0]?.['count']);
}

spec('the patient index', { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('finds all patients of a number in any format, and forgets a number that was replaced', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(
      1,
      patient(PATIENT),
      patient({ id: 'P2', phones: ['+86 138-0013-8000', '13800138000', '65123456'] }),
    );
    assert.equal((await scene.cards()).map((card) => card.patient.id).toSorted(), ['P1', 'P2']);
    assert.is((await scene.cards('01065123456')).length, 1);
    await scene.feed(2, patient({ id: 'P2', phones: [] }));
    assert.equal(
      (await scene.cards()).map((card) => card.patient),
      [PATIENT],
    );
    assert.equal(await scene.cards('anonymous'), []);
    for (const identifier of ['P1', '11010119800517123x'])
      assert.is(
        (await scene.a.panel('patientCards', { identifier, refresh: false })).cards[0]?.patient.name,
        '王珅',
      );
  });

  it('lets a late event or a secondary source only fill in missing fields', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(20, patient({ id: 'P1', name: 'new', idNumber: '', phones: ['13800138000'] }));
    await scene.feed(10, patient({ ...PATIENT, phones: ['13900000000'] }));
    await scene.feed(30, {
      kind: 'patient',
      patient: { id: 'P1', phones: ['13900000000'], sex: 'male' },
      isSecondary: true,
    });
    await scene.feed(20, {
      kind: 'appointment',
      patientId: 'P1',
      appointment: { id: 'A1', status: 'cancelled' },
    });
    assert.equal((await scene.cards())[0]?.appointments, []);
    await scene.feed(10, { kind: 'appointment', patientId: 'P1', appointment: APPOINTMENT });
    const [card] = await scene.cards();
    assert.equal(card?.patient, {
      id: 'P1',
      name: 'new',
      birthDate: '1980-05-17',
      sex: 'male',
      phones: ['13800138000'],
    });
    assert.equal(
      card?.appointments.map(({ status, startWallMs }) => [status, startWallMs]),
      [['cancelled', APPOINTMENT.startWallMs]],
    );
    assert.equal(await scene.cards('13900000000'), []);
  });

  it('is not blocked by an event from the future', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(Date.now() + 365 * DAY_MS, patient(PATIENT));
    await scene.feed(Date.now(), patient({ id: 'P1', name: 'corrected' }));
    assert.is((await scene.cards())[0]?.patient.name, 'corrected');
  });

  it('follows merges, also in chains, in reverse and for later events of the duplicate', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(1, patient(PATIENT), { kind: 'appointment', patientId: 'P1', appointment: APPOINTMENT });
    const { ref: patientRef = '' } = (await scene.cards())[0] ?? {};
    await scene.feed(2, merge('P1', 'P2'));
    await scene.feed(3, merge('P2', 'P3'));
    await scene.feed(4, {
      kind: 'appointment',
      patientId: 'P3',
      appointment: { id: 'A1', status: 'cancelled' },
    });
    const report = { id: 'R1', title: 'CT', status: 'final', wallMs: 4, text: 'findings' } as const;
    await scene.feed(4, { kind: 'report', patientId: 'P1', report });
    const card = await scene.a.panel('patientCard', { patientRef, refresh: false });
    assert.equal([card.patient.id, card.mergedRefs.length], ['P3', 2]);
    assert.equal(
      card.appointments.map(({ status }) => status),
      ['cancelled'],
    );
    assert.not.match(JSON.stringify(card), /findings/);
    const ref = card.reports[0]?.ref ?? '';
    assert.is((await scene.a.panel('readReport', { patientRef, ref })).text, 'findings');
    await scene.feed(5, merge('P3', 'P1'), merge('P1', 'P1'), patient({ id: 'P9', phones: ['13900000000'] }));
    assert.equal(
      (await scene.cards()).map((one) => [one.patient.id, one.mergedRefs.length]),
      [['P1', 2]],
    );
    const stranger = (await scene.cards('13900000000'))[0]?.ref ?? '';
    await assertRejects(scene.a.panel('readReport', { patientRef: stranger, ref }), /not found/);
  });

  it('commits concurrent messages together, and applies a duplicate once on either node', async (t) => {
    const scene = await HisScene.open(t, store, true);
    const [first, second] = scene.his.sinks;
    assert.ok(first !== undefined && second !== undefined);
    const message = (index: number, name: string) => ({
      messageId: String(index),
      type: index === 0 ? '13800138000' : 'ADT^A08',
      text: `message ${String(index)}`,
      events: [patient({ id: `P${String(index)}`, name, phones: [String(13_900_000_000 + index)] })],
    });
    const before = scene.a.transactions;
    await Promise.all(Array.from({ length: 100 }, (_, index) => first.accept(message(index, 'first'))));
    await scene.a.indexMessages();
    assert.ok(scene.a.transactions - before <= 4);
    assert.is(await count('his_patients'), 100);
    await Promise.all([100, 7, 101, 101].map((index) => second.accept(message(index, 'again'))));
    await scene.b.indexMessages();
    const latest = (await scene.b.panel('messages', { limit: 4 })).messages;
    assert.equal(latest.map(({ outcome }) => outcome).toReversed(), ['ok', 'duplicate', 'ok', 'duplicate']);
    assert.is((await scene.cards('13900000007'))[0]?.patient.name, 'first');
    const { messages } = await scene.a.panel('messages', { beforeId: 2, limit: 5 });
    assert.equal(
      messages.map(({ type }) => type),
      ['other'],
    );
    assert.equal(await scene.a.panel('messageContent', { id: 1 }), { request: 'message 0' });
  });

  it('acknowledges nothing without a leader, but still shows cards', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(1, patient(PATIENT));
    scene.a.storeState = 'replicaOnly';
    await assertRejects(scene.feed(2, patient({ id: 'P1', name: 'lost' })));
    const { cards } = await scene.a.panel('patientCards', { number: NUMBER, refresh: true });
    assert.equal(
      cards.map((card) => [card.patient.name, card.isStale]),
      [['王珅', true]],
    );
    assert.is((await scene.verify('call')).outcome, 'unavailable');
  });

  it('neither listens nor contacts the HIS on standby, and starts once it is promoted', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(1, patient(PATIENT));
    scene.b.isServing = false;
    await scene.b.tick();
    assert.is(scene.his.sinks.size, 1);
    const [requests, transactions] = [scene.his.received.length, scene.b.transactions];
    assert.is((await scene.verify('call', '19800517', scene.b)).outcome, 'unavailable');
    const { cards } = await scene.b.panel('patientCards', { number: NUMBER, refresh: true });
    assert.equal(
      cards.map(({ isStale }) => isStale),
      [true],
    );
    assert.is((await scene.b.panel('status')).interfaces[0]?.health, 'standby');
    assert.equal([scene.his.received.length, scene.b.transactions], [requests, transactions]);
    scene.b.isServing = true;
    await scene.b.tick();
    assert.is(scene.his.sinks.size, 2);
    assert.is((await scene.verify('call', '19800517', scene.b)).outcome, 'matched');
  });

  it('deletes expired messages, checks and items, and keeps patients and future appointments', async (t) => {
    const scene = await HisScene.open(t, store, true);
    const far = { ...APPOINTMENT, id: 'A2', startWallMs: Date.now() + 500 * DAY_MS };
    const events = [APPOINTMENT, far].map(
      (appointment) => ({ kind: 'appointment', patientId: 'P1', appointment }) as const,
    );
    await scene.feed(1, patient(PATIENT), ...events);
    await scene.verify('call');
    scene.a.clock.shiftMs = 401 * DAY_MS;
    await scene.a.tick();
    await waitFor('the old appointment is deleted', async () => (await count('his_items')) === 1);
    assert.equal(
      await Promise.all(['his_messages', 'his_identity_checks', 'his_patients'].map(count)),
      [0, 0, 1],
    );
  });

  it('is restored at a site with another data key, without sending the backed-up writes', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(1, patient(PATIENT), { kind: 'appointment', patientId: 'P1', appointment: APPOINTMENT });
    await scene.hold('MSH|held');
    scene.his.mode = 'down';
    const note = { callId: 'call', callWallMs: 1, writtenWallMs: 2, author: 'li.na', text: 'note' };
    const [card] = await scene.cards();
    await scene.a.panel('writeCallNote', { requestKey: 'note', patientRef: card?.ref ?? '', note });
    await Promise.all([scene.a.business.stop(), scene.b.business.stop()]);
    scene.his.mode = 'up';

    const client = await openTestStore(t);
    await resetStore(client);
    const newKey = DataKey.parse(createDataKeyFile());
    const restorer = new Restorer({
      sealed: [],
      seals: createSeals(client),
      backup: store,
      createdWallMs: Date.now(),
      store: client,
      dataKey: newKey,
      formerKey: dataKey,
      clock: scene.a.clock,
      signal: t.signal,
    });
    await restorer.restoreConfiguration(false, 'test');
    await restorer.restoreRecords();
    const node = new BusinessNode(t, client, () => Promise.resolve(scene.his.createAdapter(true)), newKey);
    await node.tick();
    assert.equal((await node.panel('patientCards', { number: NUMBER, refresh: false })).cards, [card]);
    const { id } = (await node.panel('reviews')).entries[0]!;
    assert.equal(await node.panel('reviewContent', { id }), { text: 'MSH|held' });
    assert.equal(
      (await node.panel('outbox')).entries.map(({ state }) => state),
      ['unknown'],
    );
  });

  it('merges at failback the events that the DR site never received', async (t) => {
    const current = await openTestStore(t);
    await resetStore(current);
    const scene = await HisScene.open(t, store, true);
    const salvage = () => salvageRecords({ outdated: store, current }, Date.now());
    const readLookup = (from: StorePort) => from.query(['SELECT * FROM his_lookup'], 'weak', 5000);
    await scene.feed(1, patient(PATIENT));
    await salvage();
    await scene.feed(2, patient({ id: 'P1', phones: ['13900000000'] }));
    await scene.hold('MSH|held');
    const { unmerged } = await salvage();
    const countOpen = async () =>
      (await current.query(['SELECT id FROM his_reviews WHERE sealed IS NOT NULL'], 'weak', 5000)).length;
    assert.is(await countOpen(), 1);
    await scene.a.panel('discardReview', { id: (await scene.a.panel('reviews')).entries[0]!.id });
    await salvage();
    assert.is(await countOpen(), 0);
    await copyTables(store, current, /^config_versions$/);
    await new BusinessNode(t, current, () => Promise.resolve(scene.his.createAdapter(true))).tick();
    await waitFor(
      'the versions are joined',
      async () => (await current.query(['SELECT ref FROM his_conflicts'], 'weak', 5000)).length === 0,
    );
    assert.equal(await readLookup(current), await readLookup(store));
    assert.not.match(JSON.stringify(unmerged), /his_/);
  });

  it('keeps secrets write-only, and drops them when the address changes', async (t) => {
    const { a, b } = await HisScene.open(t, store);
    const put = (config: object) => b.panel('putInterface', { config: { ...FHIR, ...config }, by: 'test' });
    const saved = await put({ secrets: { clientSecret: 'hunter2' } });
    assert.not.match(
      JSON.stringify([saved, await store.query(['SELECT * FROM config_versions'], 'weak', 5000)]),
      /hunter2/,
    );
    assert.equal((await put({ name: 'renamed' })).interfaces[1]?.secretNames, ['clientSecret']);
    assert.equal((await put({ url: 'https://thief.example/fhir' })).interfaces[1]?.secretNames, []);
    await assertRejects(
      a.panel('putInterface', { config: FHIR, version: saved.version, by: 'test' }),
      /another user/,
    );
    await b.panel('removeInterface', { id: 'his', by: 'test' });
    await a.tick();
    assert.equal(
      (await a.panel('status')).interfaces.map(({ id }) => id),
      ['emr'],
    );
  });

  it('names the field of an invalid interface', async (t) => {
    const { a } = await HisScene.open(t, store);
    const invalid: readonly (readonly [string, unknown])[] = [
      ['kind', null],
      ['url', { ...FHIR, url: 'emr.example' }],
      ['url', { ...FHIR, url: 'https://emr.example:port' }],
      ['uses', { ...FHIR, uses: ['patients'] }],
      ['caCertificate', { ...FHIR, caCertificate: '-----BEGIN CERTIFICATE-----' }],
      ['inbound.port', { ...INTERFACE, inbound: { port: 22, sources: ['10.0.0.1'] } }],
      ['certificate', { ...INTERFACE, inbound: { sources: ['10.0.0.1'] } }],
    ];
    for (const [path, config] of invalid) {
      const error = await a.panel('putInterface', { config, by: 'test' }).catch((thrown: unknown) => thrown);
      assert.ok(isOperatingError(error, 'CONFIG_INVALID'), path);
      assert.equal(
        (error.details['problems'] as { path: string }[]).map((one) => one.path),
        [path],
      );
    }
  });
});
