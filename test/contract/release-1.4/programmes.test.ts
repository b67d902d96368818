/**
 * The code of release 1.4.0 has made both files, from answers that were given through the links: `programmes.sql` has the rows of
 * two plans and a survey, and `programme-results.json` what its panel showed for them once the month had closed. Never edit them.
 * The data key is that of the 1.3 data set.
 */
import { readFileSync } from 'node:fs';
import { readSurveySettings, saveSurveySettings } from '#appliance/business/channels/programmes/index.js';
import type { PlanView, Remark, Results } from '#appliance/business/channels/programmes/schemas.js';
import { RealClock } from '#cluster/base/clock.js';
import { applyMigrations, MIGRATIONS } from '#cluster/store/migrations.js';
import { Store } from '#cluster/store/store.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { FakeHis } from '#test/support/business/fake-his.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { openMemoryStore } from '#test/support/store/test-store.js';
import { openTicketPanel } from '#test/support/tickets/ticket-site.js';
import { waitFor } from '#test/support/wait.js';
import { dataKey } from '../release-1.3/open-site.js';

const DEADLINE_MS = 30_000;
const SCHEMA_VERSION = 78;

const readFixture = (name: string): string =>
  readFileSync(`${projectRoot}/test/contract/release-1.4/${name}`, 'utf8');

spec('the programmes of an upgraded 1.4 site', { deadlineMs: 90_000 }, (it) => {
  it('have the same figures, rankings and remarks, before and after the surveys are migrated at the last switch', async (t) => {
    const { day, wallMs, results } = JSON.parse(readFixture('programme-results.json')) as {
      day: string;
      wallMs: number;
      results: Record<string, object>;
    };
    const store = openMemoryStore(t);
    const options = { nowWallMs: wallMs, deadlineMs: DEADLINE_MS };
    const migrations = MIGRATIONS.filter(({ version }) => version <= SCHEMA_VERSION);
    await applyMigrations(store, { ...options, migrations });
    const rows = readFixture('programmes.sql').trim().split('\n');
    await store.execute(
      rows.map((sql) => [sql]),
      DEADLINE_MS,
    );
    const { configVersions } = new Store(store, new RealClock());
    await configVersions.addFirst('routing', withChecksum('routing', parseRouting(exampleRouting)), 'setup');
    const query = (sql: string) => store.query([sql], 'weak', DEADLINE_MS);
    const before = await query('SELECT * FROM follow_up_figures');

    await applyMigrations(store, options);
    await store.execute(
      [["INSERT INTO operations VALUES ('u', 'upgrade', 'running', 1, 1, '{}')"]],
      DEADLINE_MS,
    );
    const node = new BusinessNode(t, store, async () => new FakeHis().createAdapter(false), dataKey);
    node.clock.shiftMs = wallMs - Date.now();
    await waitFor('the answers are counted', async () => {
      node.clock.skipMs(2000);
      await node.tick();
      return (await query('SELECT 1 FROM programme_untallied')).length === 0;
    });

    const manager = await (await openTicketPanel(t, store, { dataKey })).user(['dutyManager']);
    const assertResults = async (): Promise<void> => {
      for (const [id, expected] of Object.entries(results)) {
        const read = <T>(what: string) => manager<T>('GET', `programmes/${id}/${what}?from=${day}&to=${day}`);
        const { reach, questions, rankings } = await read<Results>('results');
        const remarks = Object.values(await read<Remark[]>('remarks')) as readonly Partial<Remark>[];
        assert.equal(
          {
            reach,
            questions: questions.map(({ question, answers, average, counts }) => ({
              text: question.texts.zh,
              answers,
              average,
              counts,
            })),
            rankings,
            remarks: remarks.flatMap(({ text }) => text ?? []),
          },
          expected,
        );
      }
    };
    const readSurvey = async () =>
      (Object.values(await manager<PlanView[]>('GET', 'programmes')) as Partial<PlanView>[]).find(
        ({ id }) => id === 'survey.standard',
      )!.draft;
    const MIGRATED = "SELECT 1 FROM follow_up_plans WHERE id = 'survey.standard'";
    const readDocument = async () =>
      JSON.parse((await node.admin.settingsVersions.findActiveAtLeader('surveys'))!.json) as object;

    // A rollback must find what release 1.4 has left.
    await assertResults();
    const [inherited, document] = [await readSurvey(), await readDocument()];
    await node.tick();
    assert.equal([await query(MIGRATED), await query('SELECT * FROM follow_up_figures')], [[], before]);

    await store.execute([["UPDATE operations SET state = 'done'"]], DEADLINE_MS);
    // An operator who is faster than the migration must not drop the surveys from the settings.
    await saveSurveySettings(node.admin, { ...(await readSurveySettings(node.admin)), by: 'test' });
    assert.equal(await readDocument(), document);
    await waitFor('the survey is migrated', async () => {
      node.clock.skipMs(2000);
      await node.tick();
      return (await query(MIGRATED)).length > 0;
    });
    await assertResults();
    assert.equal(await readSurvey(), inherited);
    assert.equal([inherited!.rules, inherited!.restDays], [[{ channel: 'sms', percent: 100 }], 7]);
  });
});
