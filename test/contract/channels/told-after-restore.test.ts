/** A site is restored from a backup, after the HIS has changed and patients have been told more. */
import { writeDate } from '#appliance/business/channels/campaigns/campaign-messages.js';
import type { HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { OperatingError } from '#cluster/base/errors.js';
import { planHeldDecision } from '#cluster/dr/held-work.js';
import { backUp, openBareNode } from '#test/support/backup/restore-site.js';
import type { BusinessNode } from '#test/support/business/business-node.js';
import { ProgrammeScene, type Person } from '#test/support/business/programme-scene.js';
import { CORRECTED, ToldScene } from '#test/support/business/told-scene.js';
import { phoneOf } from '#test/support/his/polled-his.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const stop = (...nodes: readonly BusinessNode[]) => Promise.all(nodes.map(({ business }) => business.stop()));

/** The patients, by the index of their number. Tomorrow's 09:00 is reminded at once, and 15:00 in five hours. */
const [SAME, MOVED, CANCELLED, REASSIGNED, LATER, LATER_CANCELLED, BOOKED_SINCE, BOOKED_AFTER] = [
  0, 1, 2, 3, 4, 5, 6, 7,
];

/** Makes a backup, and lets the site and its HIS work on. */
async function openUsedSite(t: TestContext) {
  const node = await openBareNode(t);
  const told = await ToldScene.open(t, node.store);
  const { site } = told;
  await site.configure({});
  await told.step();
  const id = await told.start();
  site.book(4);
  site.book(2, { start: site.at(1, '15:00') });
  await told.settle();
  const restore = await backUp({ ...node, clock: site.a.clock });
  const change = (index: number, fields: object) => Object.assign(site.his.appointments[index]!, fields);
  change(MOVED, { start: site.at(1, '09:30') });
  change(CANCELLED, { status: 'cancelled' });
  change(REASSIGNED, { patientId: 'Q3' });
  change(LATER_CANCELLED, { status: 'cancelled' });
  site.book(1);
  await told.settle();
  await told.settle();
  assert.is(told.messages.length, 7);
  const date = writeDate(site.at(1).slice(0, 10));
  return {
    node,
    told,
    id,
    restore,
    change,
    reminderOf: (time: string) => `您预约了${date} ${time}王医生的门诊。`,
    /** Returns the messages since the restore. */
    readNew: () => told.messages.slice(7).map(({ to, text }) => [to, text]),
  };
}

spec('what patients are told after a restore', { deadlineMs: 240_000 }, (it) => {
  for (const hisState of ['answers during the restore', 'is down until later'] as const)
    it(`onto bare machines is nothing false and nothing twice, if a polled HIS ${hisState}`, async (t) => {
      const { told, id, restore, change, reminderOf, readNew } = await openUsedSite(t);
      const { his } = told.site;
      await stop(told.site.a, told.site.b);
      const node = await openBareNode(t);
      const bare = await ToldScene.open(t, node.store);
      const { scene } = bare;
      scene.skip(told.scene.nowWallMs + 30 * MINUTE_MS - scene.nowWallMs);
      if (hisState === 'is down until later') his.distort = () => undefined;
      const step = async (): Promise<void> => {
        for (const one of [bare.site.a, bare.site.b]) await one.panel('reloadSettings');
        await bare.step();
      };
      let hasPolled = false;
      // The interfaces return before the records, so a poll may fill the empty index first.
      await restore({
        ...node,
        clock: bare.site.a.clock,
        store: {
          query: (...request) => node.store.query(...request),
          execute: async (statements, deadlineMs) => {
            if (!hasPolled && statements.some(([sql]) => /INTO "his_/.test(sql))) {
              hasPolled = true;
              await step();
            }
            return node.store.execute(statements, deadlineMs);
          },
        },
      });
      assert.ok(hasPolled);
      await step();
      assert.is((await scene.read(id)).state, 'paused');
      if (hisState === 'is down until later') {
        const refusal = await scene
          .control(id, 'resume')
          .catch((error: unknown) => (error as OperatingError).action);
        assert.match(String(refusal), 'since the restore');
        his.distort = (_code, rows) => rows;
        scene.skip(5 * MINUTE_MS);
        await step();
      }
      await scene.control(id, 'resume');
      await bare.settle();
      await bare.settle(20);
      assert.equal([readNew(), await bare.readTickets()], [[], []]);
      // The site cannot know that it has told the two changes, so it asks.
      await scene.until(id, {
        'unknown noOutcome': 5,
        'cancelled withheld': 2,
        'cancelled appointmentChanged': 1,
        waiting: 1,
      });

      told.site.book(1);
      change(SAME, { start: told.site.at(1, '09:45') });
      change(BOOKED_SINCE, { start: told.site.at(1, '09:15') });
      await bare.settle();
      await bare.settle(300);
      assert.equal(readNew().toSorted(), [
        [phoneOf(SAME), CORRECTED + reminderOf('09:45')],
        [phoneOf(LATER), reminderOf('15:00')],
        [phoneOf(BOOKED_SINCE), CORRECTED + reminderOf('09:15')],
        [phoneOf(BOOKED_AFTER), reminderOf('09:00')],
      ]);
    });

  it('into the running site is what they would have been told anyway', async (t) => {
    const { node, told, id, restore, reminderOf, readNew } = await openUsedSite(t);
    await restore({ ...node, clock: told.site.a.clock });
    await told.settle();
    await told.settle(20);
    await told.settle(300);
    assert.equal(
      [readNew(), await told.readTickets(), (await told.scene.read(id)).state],
      [[[phoneOf(LATER), reminderOf('15:00')]], [], 'running'],
    );
  });

  it('is no second invitation to a follow-up: an agent calls instead', async (t) => {
    const [old, node] = [await openBareNode(t), await openBareNode(t)];
    const scene = await ProgrammeScene.open(t, old.store);
    const [invited, discharged, next] = ['王珅', '李娜', '赵敏'].map((name, index) => ({
      id: `P${index}`,
      name,
      birth: '19800517',
      number: phoneOf(index),
    })) as [Person, Person, Person];
    await scene.approve({ channels: ['link'] });
    scene.nodes.skipTo(22);
    await scene.sendAdt('A03', invited);
    await scene.tick(3);
    const restore = await backUp({ ...old, clock: scene.nodes.site.a.clock });
    scene.nodes.skipTo(10);
    await scene.untilToken(invited);
    await scene.sendAdt('A03', discharged);
    await scene.untilToken(discharged);
    await stop(scene.nodes.site.a, scene.nodes.site.b);

    const bare = await ProgrammeScene.open(t, node.store);
    bare.nodes.skip(scene.nodes.nowWallMs + 30 * MINUTE_MS - bare.nodes.nowWallMs);
    await restore({ ...node, clock: bare.nodes.site.a.clock });
    await bare.tick(3);
    // A poll, or a HIS that sends its messages again, brings the discharge that the backup lacks.
    const stay = (person: Person): HisEvent[] => {
      const { id, name, number } = person;
      const encounter = {
        id: 'V1',
        status: 'ended',
        isInpatient: true,
        isLive: true,
        endWallMs: bare.nodes.nowWallMs - 1000,
      } as const;
      return [
        { kind: 'patient', patient: { id, name, birthDate: '1980-05-17', phones: [number] } },
        { kind: 'encounter', patientId: id, encounter: { ...encounter, diagnoses: ['I50.9'] } },
      ];
    };
    await bare.nodes.feed(...stay(discharged));
    const handedOver =
      "SELECT 1 FROM follow_up_contacts WHERE agent_due_wall_ms IS NOT NULL AND problem = 'restored'";
    // Opt-outs and deaths since the backup are missing too, so not even an agent calls until an operator has decided.
    await bare.tick(3);
    assert.equal(await node.store.query([handedOver], 'weak', 5000), []);
    await node.store.execute(planHeldDecision('questionnaires', 'release', bare.nodes.nowWallMs), 5000);
    await bare.until('two patients are on the list of the agents', async () => {
      assert.equal(
        [invited, discharged].map((one) => scene.tokensOf(one).length),
        [1, 1],
      );
      return (await node.store.query([handedOver], 'weak', 5000)).length === 2 || undefined;
    });
    bare.nodes.skipTo(10);
    await bare.nodes.feed(...stay(next));
    await bare.until('a later discharge has its link', () => scene.tokensOf(next)[0]);
    assert.equal(
      [invited, discharged].map((one) => scene.tokensOf(one).length),
      [1, 1],
    );
  });
});
