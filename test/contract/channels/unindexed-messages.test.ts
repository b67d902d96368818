/** No patient is contacted on the strength of an index that lacks an acknowledged HL7 message. */
import type { HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import { PatientAccess } from '#appliance/business/patients/access/feature.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { NUMBER, PATIENT } from '#test/support/business/his-scene.js';
import { stallIndexing } from '#test/support/business/stall-indexing.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { query } from '#test/support/store/sample-rows.js';

const DEATH: HisEvent = { kind: 'patient', patient: { id: 'P1', isDeceased: true } };
const NEW_NUMBER = '13911110009';
const MOVE: HisEvent = { kind: 'patient', patient: { id: PATIENT.id, phones: [NEW_NUMBER] } };
const AGENT = { agent: 'agent' };

let store: StorePort;

/** Acknowledges a message that no node can index until the returned function is called. */
async function queueStalled(scene: CampaignScene, event: HisEvent): Promise<() => void> {
  const resume = stallIndexing(scene.site.a, scene.site.b);
  await scene.site.queue(scene.nowWallMs, event);
  return resume;
}

spec('contacts while HL7 messages wait', { deadlineMs: 40_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('holds a reminder in the SMS outbox, but not a code, and then stops it', async (t) => {
    const scene = await CampaignScene.open(t, store);
    await scene.book(1, 0);
    const resume = await queueStalled(scene, DEATH);
    for (const purpose of ['reminder', 'code'] as const) {
      const messages = [{ key: purpose, number: '13911110001', values: [{ name: 'text', value: purpose }] }];
      await scene.site.a.panel('queueSms', { purpose, validMs: HOUR_MS, messages });
    }
    const hasProblem = async (pattern: string) =>
      (await query(store, 'SELECT 1 FROM sms_messages WHERE problem LIKE ?', pattern)).length > 0;
    await scene.untilSms('13911110001', /code/);
    await scene.untilTrue('the reminder is put back', () => hasProblem('%could not be checked'));
    resume();
    await scene.catchUp();
    await scene.untilTrue('the reminder is stopped', () => hasProblem('deceased'));
    assert.is(scene.readSms('13911110001').length, 1);
  });

  it('holds automated calls and call lists, and then stops them', async (t) => {
    const scene = await CampaignScene.open(t, store);
    await scene.book(1, scene.nowWallMs + 23 * HOUR_MS);
    const [calls, list] = [
      await scene.start({ channels: ['call'] }),
      await scene.start({ channels: ['agent'] }),
    ];
    await scene.until(calls, { queued: 1 });
    await scene.until(list, { waiting: 1 });
    const { b } = scene.site;
    let resume = await queueStalled(scene, { kind: 'patient', patient: { id: 'P2' } });
    await assertRejects(b.panel('takeCallTask', { ...AGENT, id: list }));
    resume();
    const { task } = await b.panel('takeCallTask', { ...AGENT, id: list });
    resume = await queueStalled(scene, DEATH);
    assert.equal(await scene.claimCalls(), []);
    await assertRejects(b.panel('dialCallTask', { ...AGENT, id: task!.id }));
    assert.is((await b.panel('callLists', AGENT)).task?.id, task!.id, 'the agent keeps the task on the page');
    resume();
    await assertRejects(b.panel('dialCallTask', { ...AGENT, id: task!.id }), /withdrawn|no longer/);
    assert.equal(await scene.claimCalls(), []);
    await scene.until(calls, { 'cancelled deceased': 1 });
  });

  it('neither identifies a caller by a number that a waiting message replaces, nor sends a code to it', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const { site } = scene;
    const access = site.b.features.find((one) => one instanceof PatientAccess)!;
    await scene.feed({ kind: 'patient', patient: PATIENT });
    const { ref } = (await site.cards())[0]!;
    assert.is((await site.verify('first')).outcome, 'matched');
    site.his.patients = [];
    const resume = await queueStalled(scene, MOVE);
    const askForCode = async () => (await site.b.call('reportStatus', { callId: 'first' })).outcome;
    assert.equal([(await site.verify('second')).outcome, await askForCode()], ['unavailable', 'unavailable']);
    await assertRejects(access.isPatientsNumber(NUMBER, false));
    await assertRejects(access.getCurrentAddressee(ref));
    resume();
    assert.is(await askForCode(), 'needsCode');
    assert.equal(
      [(await site.verify('second')).outcome, await access.isPatientsNumber(NUMBER, false)],
      ['mismatch', false],
    );
    await scene.untilSms(NEW_NUMBER, /验证码/);
    assert.equal(scene.readSms(PATIENT.phones![0]!), []);
  });
});
