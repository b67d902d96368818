/** The plans, surveys and answers of a 1.3 site are programmes with results after the upgrade. See README.md. */
import type { ContactView, PlanView, Results } from '#appliance/business/channels/programmes/schemas.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement } from '#cluster/store/store-port.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { FakeHis } from '#test/support/business/fake-his.js';
import { Person } from '#test/support/panel/person.js';
import { totpCodeOf } from '#test/support/panel/visit.js';
import { assert, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';
import { dataKey, DEADLINE_MS, loadDump, NOW_WALL_MS, openSite } from './open-site.js';

const ENROLMENT = 'xwJNO6oTlhFzXU2z-9Fvl0';
const DAY = 'from=2026-12-28&to=2026-12-28';

/** The statement with which release 1.3 stores the answer to a link. */
const ANSWER_SURVEY: Statement = [
  `UPDATE survey_responses SET answered_wall_ms = ?, score = 5, answers = '{"overall":5}', ticket = NULL, sealed = ?
    WHERE contact_id = '01max48ddja-------000j25kec3w' AND answered_wall_ms IS NULL`,
  NOW_WALL_MS,
  dataKey.encrypt('survey_responses.sealed', JSON.stringify({ phone: '', comment: '态度很好' })),
];

/** The dump's plan has no answers, so this stores some in the columns and the format of release 1.3. */
function planAnswers(day: number, breath: string): Statement {
  const answers = [
    { questionId: 'breath', value: breath },
    { questionId: 'weight', value: '1' },
  ];
  return [
    `INSERT INTO follow_up_contacts (id, enrolment_id, day, state, step, channel, answer_count, opens_wall_ms, expires_wall_ms, changed_wall_ms, sealed)
      SELECT id || ?1, enrolment_id, ?1, 'partial', 1, 'link', 2, opens_wall_ms, expires_wall_ms, changed_wall_ms, ?2
      FROM follow_up_contacts WHERE day = 0`,
    day,
    dataKey.encrypt('follow_up_contacts.sealed', JSON.stringify(answers)),
  ];
}

spec('the programmes of an upgraded 1.3 site', { deadlineMs: 90_000 }, (it) => {
  it('are its plans and surveys, with the answers from before and during the upgrade', async (t) => {
    const store = await openRqlitedStore(t);
    await loadDump(store);
    await store.execute(
      ['1', '1', '2', '3'].map((breath, at) => planAnswers(at + 2, breath)),
      DEADLINE_MS,
    );
    await applyMigrations(store, { nowWallMs: NOW_WALL_MS, deadlineMs: DEADLINE_MS });
    // The other node still runs the previous release.
    await store.execute([planAnswers(6, '3'), ANSWER_SURVEY], DEADLINE_MS);
    const { panel } = await openSite(t, store);
    const node = new BusinessNode(t, store, async () => new FakeHis().createAdapter(false), dataKey);
    node.clock.shiftMs = NOW_WALL_MS - Date.now();
    const manager = Person.at(panel, 'li.na');
    await manager.call('session', { name: 'li.na', password: manager.password });
    await manager.call('session/totp', { code: totpCodeOf('VA7TD6RVUV5HVQ6DPJYYHVX4GK6DRD25', panel) });

    const [plan, inherited, ...others] = await manager.call<PlanView[]>('programmes');
    assert.equal(
      [plan!.id, plan!.isEnrolling, plan!.needsApproval, plan!.draft.questions.length, others],
      ['heart', true, false, 6, []],
    );
    const contacts = await manager.call<ContactView[]>(`enrolments/${ENROLMENT}?language=zh`);
    assert.equal(
      contacts.at(-1)!.lines.map(({ answer, level }) => `${answer} ${level}`),
      ['比出院时加重 worrying', '没有 normal'],
    );
    const results = await waitFor('the answers are counted', async () => {
      node.clock.skipMs(2000);
      await node.tick();
      const read = await manager.call<Results>(`programmes/heart/results?${DAY}`);
      return read.questions[0]!.answers > 0 && read;
    });
    assert.equal(results.reach, [{ channel: 'link', due: 6, answered: 5, completed: 0 }]);
    assert.equal(
      results.questions[0]!.counts.map(({ value, count }) => [value, count]),
      [
        [1, 2],
        [2, 1],
        [3, 2],
      ],
    );

    const survey = await manager.call<Results>(`programmes/survey.standard/results?${DAY}`);
    assert.equal(survey.reach, [{ channel: 'after.sms', due: 3, answered: 2, completed: 2 }]);
    assert.equal(
      survey.questions.map(({ key, answers }) => `${key} ${String(answers)}`),
      ['overall 2', 'resolved 1'],
    );
    assert.equal(
      survey.rankings.map(({ by, rows }) => [by, rows[0]!.id, rows[0]!.rank]),
      [
        ['department', 'appointments', null],
        ['agent', '1005', null],
      ],
    );
    assert.equal(
      (await manager.call<{ text: string }[]>(`programmes/survey.standard/remarks?${DAY}`)).map(
        ({ text }) => text,
      ),
      ['态度很好', '解释得很清楚'],
    );

    // Both old formats pass today's checks, so they can be edited.
    await manager.call('programmes/survey.standard', { ...inherited!.draft, revision: inherited!.revision });
    await manager.call('programmes/heart', { ...plan!.draft, revision: plan!.revision });
  });
});
