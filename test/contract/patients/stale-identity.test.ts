/** A number that the HIS cannot confirm now proves an identity for one day (docs/administrator/ivr.md). */
import type { StorePort } from '#cluster/store/store-port.js';
import { DAY_MS, HisScene, INTERFACE, PATIENT } from '#test/support/business/his-scene.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const OTHER = { id: 'P2', name: '李一', phones: ['13700137000'] };

function skipDays({ a, b }: HisScene, days: number): void {
  for (const { clock } of [a, b]) clock.shiftMs += days * DAY_MS;
}

spec("a caller's number in the patient index", { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  before(async (t) => {
    store = await openTestStore(t);
  });

  for (const [days, mode, expected] of [
    [0.9, 'hung', 'matched'],
    [1.1, 'down', 'unavailable'],
    [180, 'hung', 'unavailable'],
    [180, 'up', 'matched'],
  ] as const)
    it(`is ${expected} after ${String(days)} days if the HIS is ${mode}`, async (t) => {
      const scene = await HisScene.open(t, store);
      assert.is((await scene.verify('first')).outcome, 'matched');
      skipDays(scene, days);
      scene.his.mode = mode;
      assert.is((await scene.verify('later')).outcome, expected);
    });

  it("is not renewed by the laboratory's report of yesterday", async (t) => {
    const scene = await HisScene.open(t, store);
    await scene.verify('first');
    skipDays(scene, 180);
    const laboratory = { ...INTERFACE, id: 'lis', uses: ['reports'] };
    await scene.a.panel('putInterface', { config: laboratory, by: 'test' });
    await store.execute(
      [['UPDATE his_patients SET changed_wall_ms = ?', Math.floor(scene.a.clock.wallMs())]],
      5000,
    );
    scene.his.mode = 'hung';
    assert.is((await scene.verify('later')).outcome, 'unavailable');
    assert.is((await scene.a.call('reportStatus', { callId: 'later' })).outcome, 'notVerified');
  });

  it('proves nothing while a change of the patient awaits review, until the HIS states it again', async (t) => {
    const scene = await HisScene.open(t, store, true);
    const verify = async (callId: string, digits?: string) => (await scene.verify(callId, digits)).outcome;
    const [sink] = scene.his.sinks;
    const hold = (type: string, id: string) =>
      sink!.refuse({
        type,
        text: `PID|||${id}||王申||19800517||||||13900139000`,
        problem: 'PID-5',
        review: { messageId: type + id, reason: 'name' },
      });
    await scene.feed(Date.now() - 60_000, { kind: 'patient', patient: PATIENT });
    await hold('ORU^R01', PATIENT.id);
    await hold('ADT^A08', OTHER.id);
    assert.is(await verify('unrelated'), 'matched');
    await hold('ADT^A08', PATIENT.id);
    scene.his.patients = [];
    assert.equal([await verify('held'), await verify('guess', '19700101')], ['unavailable', 'mismatch']);
    skipDays(scene, 0.1);
    await scene.feed(Math.floor(scene.a.clock.wallMs()), { kind: 'patient', patient: PATIENT });
    assert.is(await verify('restated'), 'matched');
  });

  it('counts for a day at a site that neither asks the HIS nor has its feed', async (t) => {
    const scene = await HisScene.open(t, store);
    await scene.verify('first');
    scene.his.createAdapter = () => ({ test: () => Promise.resolve('files only') });
    await scene.a.panel('putInterface', { config: { ...INTERFACE, name: 'Files' }, by: 'test' });
    assert.is((await scene.verify('recent')).outcome, 'matched');
    skipDays(scene, 1.1);
    assert.is((await scene.verify('old')).outcome, 'unavailable');
  });

  it('stays current while a feed delivers, and is asked for again once the feed has been silent for a day', async (t) => {
    const scene = await HisScene.open(t, store, true);
    const verify = async (callId: string) => (await scene.verify(callId)).outcome;
    await scene.feed(Date.now(), { kind: 'patient', patient: PATIENT });
    skipDays(scene, 180);
    await scene.feed(Math.floor(scene.a.clock.wallMs()), { kind: 'patient', patient: OTHER });
    scene.his.mode = 'down';
    assert.is(await verify('fed'), 'matched');
    skipDays(scene, 2);
    assert.is(await verify('silent'), 'unavailable');
    scene.his.mode = 'up';
    scene.his.patients = [{ ...PATIENT, phones: ['13900139000'] }];
    assert.is(await verify('replaced'), 'mismatch');
    scene.his.patients = [PATIENT];
    assert.is(await verify('confirmed'), 'matched');
  });
});
