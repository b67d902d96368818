/** A number that comes with a booking, a discharge or a report gets the messages about that record, and nothing else. */
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { encodePatient } from '#appliance/business/patients/patient-index/index-rows.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { ProgrammeScene } from '#test/support/business/programme-scene.js';
import { phoneOf } from '#test/support/his/polled-his.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const PATIENT = { id: 'P4', name: '测甲', birthDate: '1980-05-17' };
const [OWN, RELATIVE, OTHER] = [phoneOf(4), phoneOf(5), phoneOf(6)];

let store: StorePort;

const pid = (number: string): string => `PID|||P4||测甲||19800517||||||${number}`;
const book = (scene: CampaignScene, time: string, number: string) =>
  scene.sendHl7(
    'SIU^S12',
    `SCH||A${time}${'|'.repeat(23)}Booked`,
    `TQ1|||||||${scene.hl7Time(1, time)}`,
    pid(number),
    'AIL|1||CARD',
  );
const identify = async ({ site }: CampaignScene, number: string) =>
  (await site.verify(`call ${number}`, '19800517', site.a, number)).outcome;
const readTimes = (scene: CampaignScene, ...numbers: readonly string[]) =>
  numbers.map((one) => scene.readSms(one).map((text) => text.slice(-5)));

function discharge(scene: CampaignScene, id: string, diagnosis: string, phones: readonly string[]) {
  const stay = { id, isInpatient: true, status: 'ended', isLive: true, departments: ['CARD'] } as const;
  const encounter = { ...stay, endWallMs: scene.nowWallMs, diagnoses: [diagnosis] };
  return scene.feed(
    { kind: 'patient', patient: { ...PATIENT, phones }, isSecondary: true },
    { kind: 'encounter', patientId: 'P4', encounter },
  );
}

/** Rewrites the index as release 1.3 has left it, with the number on the card and none on the items. */
async function makeRelease13({ site }: CampaignScene, number: string): Promise<void> {
  const { keys } = site.a.features.find((one) => one instanceof HisFeature)!.parts;
  const record = { values: { ...PATIENT, homePhones: [number] }, statedWallMs: { homePhones: 0 } };
  const fields = JSON.stringify(encodePatient(dataKey, keys, record, []).fields);
  await store.execute(
    [
      ['UPDATE his_patients SET fields = ?, event_wall_ms = 0 WHERE ref = ?', fields, keys.patientRef('P4')],
      ["UPDATE his_items SET fields = json_remove(fields, '$.messagePhones', '$.stated.messagePhones')"],
    ],
    5000,
  );
}

async function openReminders(t: TestContext): Promise<CampaignScene> {
  const scene = await CampaignScene.open(t, store);
  scene.skipTo(10);
  return scene;
}

async function openFollowUp(t: TestContext) {
  const scene = await ProgrammeScene.open(t, store);
  await scene.approve();
  const personAt = (number: string) => ({ ...PATIENT, birth: '', number });
  return { scene, nodes: scene.nodes, personAt };
}

spec("the number of another record than the patient's own", { deadlineMs: 90_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it("opens no card, passes no identity check and gets no other booking's reminder", async (t) => {
    const scene = await openReminders(t);
    await book(scene, '0900', RELATIVE);
    await book(scene, '0930', '');
    await scene.sendHl7('ORU^R01', pid(OTHER), `OBR|1||O1|CT${'|'.repeat(21)}F`);
    for (const number of [RELATIVE, OTHER])
      assert.equal([await scene.site.cards(number), await identify(scene, number)], [[], 'mismatch']);
    await scene.until(await scene.start({ smsText: '{time}' }), { delivered: 1, 'failed noNumber': 1 });
    assert.equal(readTimes(scene, RELATIVE, OTHER), [['09:00'], []]);
  });

  it('that release 1.3 has put on the card gets the reminders that were due, and nothing else', async (t) => {
    const scene = await openReminders(t);
    await book(scene, '0900', RELATIVE);
    await makeRelease13(scene, RELATIVE);
    await book(scene, '0900', '');
    await book(scene, '0915', RELATIVE);
    await book(scene, '0930', '');
    assert.equal(
      (await scene.site.cards(RELATIVE)).map((card) => [card.patient.phones, card.isNumberUnconfirmed]),
      [[[RELATIVE], true]],
    );
    assert.is(await identify(scene, RELATIVE), 'mismatch');
    await scene.until(await scene.start({ smsText: '{time}' }), { delivered: 2, 'failed noNumber': 1 });
    assert.equal(readTimes(scene, RELATIVE).flat().toSorted(), ['09:00', '09:15']);
    await scene.sendHl7('ADT^A08', pid(OWN));
    assert.equal([await scene.site.cards(RELATIVE), await identify(scene, OWN)], [[], 'matched']);
  });

  it("gets its own discharge's follow-up, until the own record has a number", async (t) => {
    const { scene, nodes, personAt } = await openFollowUp(t);
    await discharge(nodes, 'V1', 'I50.9', [RELATIVE]);
    await discharge(nodes, 'V2', 'J18.9', [OTHER]);
    await scene.untilToken(personAt(RELATIVE));
    await discharge(nodes, 'V2', 'J18.9', [OTHER]);
    await scene.tick(3);
    assert.equal([scene.tokensOf(personAt(RELATIVE)).length, nodes.readSms(OTHER)], [1, []]);
    assert.equal(await nodes.site.cards(RELATIVE), []);
    await nodes.feed({ kind: 'patient', patient: { ...PATIENT, phones: [OWN] } });
    await scene.untilToken(personAt(OWN));
  });

  it('gets no follow-up after its opt-out, which shows as a missing number', async (t) => {
    const { scene, nodes, personAt } = await openFollowUp(t);
    await discharge(nodes, 'V1', 'I50.9', [RELATIVE]);
    await scene.untilToken(personAt(RELATIVE));
    await nodes.reply(RELATIVE, 'TD');
    nodes.skip(DAY_MS);
    const sql = "SELECT 1 FROM follow_up_contacts WHERE problem = 'noNumber'";
    await scene.until('the contact has no number', async () => (await store.query([sql], 'weak', 5000))[0]);
  });

  it('that release 1.3 has put on the card gets the follow-up that was due', async (t) => {
    const { scene, nodes, personAt } = await openFollowUp(t);
    await discharge(nodes, 'V1', 'I50.9', []);
    await makeRelease13(nodes, RELATIVE);
    await scene.untilToken(personAt(RELATIVE));
  });
});
