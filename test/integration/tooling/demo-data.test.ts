/** The data of `npm start`, added to a lab site with production timers and read through the other node's API. */
import { stat } from 'node:fs/promises';
import { ChatClient } from '#ops/tooling/lab/chat/chat-client.js';
import { seedDemo, startDemoAgents } from '#ops/tooling/lab/demo/lab-demo.js';
import { clock, makeTestBox, requestStore, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { Hospital } from '#test/support/site/hospital.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';

const SLOW = { deadlineMs: 60_000, intervalMs: 1000 };
const TABLES =
  `article_versions tickets ticket_events ticket_attachments consent_templates consents licences courses
  course_attempts quality_reviews risk_events risk_packs survey_responses report_segments agent_states rosters
  sharing_partners sharing_agreements sharing_consents`.split(/\s+/);
/** The site adds report segments of its own for the demo's tickets and surveys, in the background. */
const SEEDED_ROWS: Readonly<Record<string, string>> = {
  report_segments: "period_wall_ms IS NULL AND kind <> 'rating'",
};

spec('the demo data', { deadlineMs: 90_000 }, (it, before) => {
  const { box, warnings } = makeTestBox({ hasDemoLogin: true, hasPublicListener: true });
  const hospital = new Hospital(box);

  async function countRows(tables: readonly string[]): Promise<Record<string, number>> {
    const counts = tables.map(
      (table) => `(SELECT COUNT(*) FROM ${table} WHERE ${SEEDED_ROWS[table] ?? 'TRUE'}) AS ${table}`,
    );
    const body = [`SELECT ${counts.join()}`];
    const answer = await requestStore(box, 'a', { path: 'db/query?associative', user: 'admin', body });
    assert.match(answer, '"rows"');
    return (JSON.parse(answer) as { results: [{ rows: [Record<string, number>] }] }).results[0].rows[0];
  }

  before({ deadlineMs: 300_000 }, async (t) => {
    t.defer(() => box.stop());
    t.defer(() => hospital.stop());
    await box.start();
    await hospital.connect();
    await seedDemo(box, 'all');
  });

  it('fills every table once, and creates no account', async () => {
    const counts = await countRows(TABLES);
    assert.equal(
      TABLES.filter((table) => counts[table] === 0),
      [],
    );
    await seedDemo(box, 'all');
    assert.equal(await countRows(TABLES), counts);
    assert.equal(await countRows(['accounts']), { accounts: 0 });
  });

  it('is served by the other node, and raises no alarm', async () => {
    const panel = await RecordingClient.logIn(box, SERVICE_ADDRESSES.b);
    const { agreements, partners } = await panel.call<ApiResponse<'GET /api/sharing'>>(
      'complianceOfficer',
      'sharing',
    );
    assert.equal(agreements.map(({ state }) => state).toSorted(), ['active', 'unsigned']);
    assert.is(partners[0]?.witnessed.length, 1);
    const { isDemo, suggestions } = await panel.call<ApiResponse<'GET /api/routing/suggestions'>>(
      'dutyManager',
      'routing/suggestions',
    );
    assert.ok(isDemo && suggestions.length > 0);
    assert.match(
      (await panel.download('dutyManager', 'licences/demo-1001/file')).toString(),
      'NOT A REAL LICENCE',
    );
    await waitFor(
      "the backup target has the attachments and the vaults' keys",
      async () => {
        const { status } = await panel.call<ApiResponse<'GET /api/backup-target'>>(
          'dutyManager',
          'backup-target',
        );
        const isCopied =
          status?.failure === null &&
          status.kinds.every(({ kind, pending }) => kind === 'store' || pending === 0);
        return isCopied || notYet(status);
      },
      SLOW,
    );
    const { alarms } = await panel.call<SiteSnapshot>('dutyManager', 'live');
    // The test has no carrier and no phones, and the lab's disk and vault are not set up as in production.
    assert.equal(
      alarms.filter(
        ({ code }) => !/^(trunk|allTrunksDown|emergencyUnstaffed|vault|backup(?!Target|Missing))/.test(code),
      ),
      [],
    );
    assert.equal(warnings, []);
    const ownerOf = async (node: string) =>
      (await stat(`${await box.rootOf(node)}/var/lib/wardline/admin`)).uid;
    assert.is(await ownerOf('d'), await ownerOf('a'), 'a promoted DR node can write to the backup target');
  });

  it('has simulated agents who answer a chat, also without the first node', async (t) => {
    const stop = new AbortController();
    t.defer(() => stop.abort());
    startDemoAgents(box, clock, stop.signal);
    const patient = new ChatClient(hospital.url);
    await patient.send('转人工', 'agent');
    await waitFor('the chat is queued', async () => (await patient.wait()).state === 'queued', SLOW);
    await box.kill('a');
    await waitFor(
      'the chat ends',
      async () => (await patient.wait()).state === 'ended' || notYet(patient.messages),
      SLOW,
    );
    assert.is(patient.messages.filter(({ sender }) => sender === 'agent').length, 1);
  });
});
