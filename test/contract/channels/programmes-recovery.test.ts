/** No patient is contacted twice, at night, after opting out or after death, across a promotion, a failback and a restore. */
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { HOLD_UNFINISHED, planCountHeld, planEndMerge, planHeldDecision } from '#cluster/dr/held-work.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import type { HeldView } from '#web-admin/features/site/promotion/schemas.js';
import { backUp, openBareNode } from '#test/support/backup/restore-site.js';
import { resetStore } from '#test/support/business/business-node.js';
import { ProgrammeScene, type Person } from '#test/support/business/programme-scene.js';
import { planServedCall, sendSurveyLinks } from '#test/support/business/served-calls.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { copyTables } from '#test/support/store/copy-tables.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';

const DEADLINE_MS = 10_000;
const PEOPLE = ['王珅', '李弢', '葉芳', '赵敏', '周伟', '吴昊'].map((name, at) => ({
  id: `P${String(at)}`,
  name,
  birth: '19500517',
  number: String(13_911_110_000 + at),
}));
const [SILENT, ANSWERS, OPTS_OUT, DIES, UNREPLICATED, LATER] = PEOPLE as [
  Person,
  Person,
  Person,
  Person,
  Person,
  Person,
];

const read = (store: StorePort, statement: Statement) => store.query(statement, 'weak', DEADLINE_MS);
const countLinks = (scene: ProgrammeScene): string =>
  PEOPLE.map((one) => scene.tokensOf(one).length).join('');

/** Four patients are discharged at night into a programme that sends a link, and calls on the next day. */
async function discharge(scene: ProgrammeScene): Promise<void> {
  await scene.start({ channels: ['link', 'call'] });
  scene.nodes.skipTo(22);
  for (const one of [SILENT, ANSWERS, OPTS_OUT, DIES]) await scene.sendAdt('A03', one);
  await scene.tick(3);
  assert.is(countLinks(scene), '000000');
}

async function answer(scene: ProgrammeScene, person: Person): Promise<string> {
  const submit = scene.browse(await scene.untilToken(person));
  let page = await submit({});
  for (const value of ['5', '5', '5', '5', '']) page = await submit({ value });
  return page;
}

/** What the first site does until the next morning. */
async function workOn(scene: ProgrammeScene): Promise<void> {
  await scene.sendAdt('A03', UNREPLICATED);
  await scene.tick(3);
  scene.nodes.skipTo(10);
  await scene.until('five links are sent', () => countLinks(scene) === '111110' || undefined);
  await answer(scene, ANSWERS);
  await scene.nodes.reply(OPTS_OUT.number, 'TD');
  await scene.sendAdt('A08', DIES, { patient: { 30: 'Y' } });
  await scene.tick(2);
}

/** Lets the clock reach each hour in turn, and returns the calls as the hour and the patient. */
async function listCalls(scene: ProgrammeScene, ...hours: readonly number[]): Promise<readonly string[]> {
  const calls: string[] = [];
  for (const hour of hours) {
    scene.nodes.skipTo(hour);
    await scene.tick(3);
    const claimed = await scene.nodes.claimCalls();
    await scene.nodes.endCalls(claimed);
    calls.push(...claimed.map(({ number }) => `${String(hour)} ${PEOPLE[Number(number.at(-1))]!.name}`));
  }
  return calls;
}

/** One pair of business processes plays both sites. The DR site lacks the primary site's last morning. */
async function promote(t: TestContext) {
  const [outdated, current] = await Promise.all([openRqlitedStore(t), openRqlitedStore(t)]);
  await Promise.all([resetStore(outdated), resetStore(current)]);
  let active = outdated;
  const scene = await ProgrammeScene.open(t, {
    execute: (...request) => active.execute(...request),
    query: (...request) => active.query(...request),
  });
  await discharge(scene);
  await copyTables(outdated, current, /^(sms_|follow_up_|outbound|his_|config_|counted_)/);
  const splitWallMs = scene.nodes.nowWallMs;
  await workOn(scene);
  const note = "INSERT INTO site_merges (epoch, node_id, promoted_wall_ms) VALUES (1, 'a', ?)";
  await current.execute([[note, scene.nodes.nowWallMs], ...HOLD_UNFINISHED], DEADLINE_MS);
  active = current;
  // The HIS repeats a discharge that only the primary site has had.
  await scene.sendAdt('A03', UNREPLICATED, { stay: { 45: scene.timeOf(splitWallMs) } });
  await scene.tick(3);
  assert.equal([await listCalls(scene, 12), countLinks(scene)], [[], '111110']);
  assert.is((await read(current, planCountHeld(scene.nodes.nowWallMs)))[0]!['questionnaires'], 5);
  return { scene, current, merge: () => salvageRecords({ outdated, current }, splitWallMs, false) };
}

spec('programmes after a disaster', { deadlineMs: 120_000 }, (it) => {
  it('wait for the merge of a failback, and then continue where the primary site stopped', async (t) => {
    const { scene, current, merge } = await promote(t);
    // Each old node merges the same rows.
    await merge();
    await merge();
    await current.execute([planEndMerge('a', 'merged')], DEADLINE_MS);
    assert.equal(await listCalls(scene, 13, 23, 14, 23, 15), ['14 王珅', '14 周伟']);
    assert.is(countLinks(scene), '111110');
    assert.equal(await read(current, ['SELECT COUNT(*) AS count FROM programme_figures']), [{ count: 4 }]);
  });

  for (const isLost of [true, false])
    it(`wait for an operator if the primary site is ${isLost ? 'declared lost' : 'down'}, and then invite only the patients whom it cannot have invited`, async (t) => {
      const { scene, current } = await promote(t);
      if (isLost) await current.execute([planEndMerge('a', 'lost')], DEADLINE_MS);
      assert.equal(await listCalls(scene, 13, 23, 10), []);
      await scene.sendAdt('A03', LATER);
      assert.equal([await listCalls(scene, 14), countLinks(scene)], [[], '111110']);
      await current.execute(
        planHeldDecision('questionnaires', 'release', scene.nodes.nowWallMs),
        DEADLINE_MS,
      );
      scene.nodes.skipTo(15);
      await scene.untilToken(LATER);
      assert.equal(await listCalls(scene, 16), []);
      assert.is(countLinks(scene), '111111');
      assert.match(await answer(scene, SILENT), 'have been submitted');
    });

  it('repeat nothing after a restore into the running site', async (t) => {
    const node = await openBareNode(t);
    const scene = await ProgrammeScene.open(t, node.store);
    await discharge(scene);
    const restore = await backUp({ ...node, clock: scene.nodes.site.a.clock });
    await workOn(scene);
    await restore({ ...node, clock: scene.nodes.site.a.clock });
    assert.equal(await listCalls(scene, 13, 23, 14, 23, 15), ['14 王珅', '14 周伟']);
    assert.is(countLinks(scene), '111110');
  });

  it('contact none of the patients in doubt after a restore onto bare machines, and count their answers again', async (t) => {
    const [old, node] = [await openBareNode(t), await openBareNode(t)];
    const scene = await ProgrammeScene.open(t, old.store);
    await discharge(scene);
    scene.nodes.skipTo(10);
    await answer(scene, ANSWERS);
    await scene.until('four links are sent', () => countLinks(scene) === '111100' || undefined);
    const restore = await backUp({ ...old, clock: scene.nodes.site.a.clock });
    await scene.nodes.reply(OPTS_OUT.number, 'TD');
    await scene.sendAdt('A08', DIES, { patient: { 30: 'Y' } });
    assert.equal(await listCalls(scene, 23, 14), ['14 王珅']);
    await Promise.all([scene.nodes.site.a, scene.nodes.site.b].map(({ business }) => business.stop()));

    const bare = await ProgrammeScene.open(t, node.store);
    bare.nodes.skip(scene.nodes.nowWallMs + DAY_MS / 24 - bare.nodes.nowWallMs);
    await restore({ ...node, clock: bare.nodes.site.a.clock });
    assert.equal([await listCalls(bare, 16, 23, 14), countLinks(scene)], [[], '111100']);
    assert.equal(await read(node.store, ['SELECT COUNT(*) AS count FROM programme_figures']), [{ count: 4 }]);
  });

  it('send no caller a second survey link after such a restore', async (t) => {
    const [old, node] = [await openBareNode(t), await openBareNode(t)];
    const scene = await ProgrammeScene.open(t, old.store);
    await sendSurveyLinks(scene);
    await old.store.execute([planServedCall(scene, SILENT)], DEADLINE_MS);
    await scene.nodes.untilSms(SILENT.number, /\/s\//);
    // The backup has this call, but not yet its survey.
    await old.store.execute([planServedCall(scene, UNREPLICATED)], DEADLINE_MS);
    const restore = await backUp({ ...old, clock: scene.nodes.site.a.clock });
    await scene.nodes.untilSms(UNREPLICATED.number, /\/s\//);
    await Promise.all([scene.nodes.site.a, scene.nodes.site.b].map(({ business }) => business.stop()));

    const bare = await ProgrammeScene.open(t, node.store);
    bare.nodes.skip(scene.nodes.nowWallMs + 10 * MINUTE_MS - bare.nodes.nowWallMs);
    await restore({ ...node, clock: bare.nodes.site.a.clock });
    await bare.tick(3);
    // The first caller calls again within the rest days. The restored settings name the first scene's SMS centre.
    await node.store.execute([planServedCall(bare, SILENT), planServedCall(bare, LATER)], DEADLINE_MS);
    const countSms = (one: Person) => [scene, bare].flatMap(({ nodes }) => nodes.readSms(one.number)).length;
    await bare.until('a new caller has a link', () => countSms(LATER) || undefined);
    await bare.tick(3);
    assert.equal([SILENT, UNREPLICATED, LATER].map(countSms), [1, 1, 1]);
  });

  it('hold later questionnaires after such a restore, until an operator has supplied the opt-outs and deaths since the backup', async (t) => {
    const [old, node] = [await openBareNode(t), await openBareNode(t)];
    const scene = await ProgrammeScene.open(t, old.store);
    await scene.approve({ channels: ['call'], days: [2, 9] });
    for (const one of [SILENT, DIES]) await scene.sendAdt('A03', one);
    await scene.tick(3);
    const restore = await backUp({ ...old, clock: scene.nodes.site.a.clock });
    const backupWallMs = scene.nodes.nowWallMs;
    await scene.sendAdt('A08', DIES, { patient: { 30: 'Y' } });
    await Promise.all([scene.nodes.site.a, scene.nodes.site.b].map(({ business }) => business.stop()));

    const bare = await ProgrammeScene.open(t, node.store);
    bare.nodes.skip(scene.nodes.nowWallMs + DAY_MS / 24 - bare.nodes.nowWallMs);
    await restore({ ...node, clock: bare.nodes.site.a.clock });
    assert.equal(await listCalls(bare, 10, 9, 12), []);
    bare.movePanel(0);
    const operator = await bare.user('operations');
    const { body } = await operator('promotion/held');
    const { held, gaps } = JSON.parse(body) as HeldView;
    assert.equal(held, [{ kind: 'questionnaires', count: 2 }], body);
    assert.ok(gaps[0]!.fromWallMs! <= backupWallMs && backupWallMs < gaps[0]!.toWallMs);

    // A follow-up that expires meanwhile is not dropped.
    assert.equal(await listCalls(bare, 11, 10, 9), []);
    assert.is((await (await bare.user('agent'))('tasks')).body.split('Not sent').length - 1, 2);
    await bare.sendAdt('A08', DIES, { patient: { 30: 'Y' } });
    await operator('promotion/held', { kind: 'questionnaires', decision: 'release' });
    bare.nodes.skip(4 * DAY_MS);
    assert.equal(await listCalls(bare, 10), ['10 王珅']);
  });
});
