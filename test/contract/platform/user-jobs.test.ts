/** Exports as jobs, over real HTTP connections, with real workers and a test store. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { OpenedPanel } from '#test/support/panel/open-panel.js';
import { CONTACTS, startLargeHistory, type LargeHistory } from '#test/support/reports/large-history.js';
import { openReportPanel } from '#test/support/reports/report-site.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { ApiResponse } from '#web-admin/http/contract.js';

const EXPORT = { first: '2027-01-01', last: '2027-01-15', format: 'csv', language: 'en' };

const outcomeOf = (response: Response): Promise<string> =>
  response.text().then(
    () => 'complete',
    () => 'broken',
  );

spec('an export of 100,000 rows', { deadlineMs: 60_000 }, (it, before) => {
  let history: LargeHistory;
  let panel: OpenedPanel;
  let origin: string;

  before(async (t) => {
    history = await startLargeHistory(t);
    panel = await openReportPanel(t, history);
    origin = await panel.server.listen({ host: '127.0.0.1', port: 0 });
  });

  async function logIn() {
    const headers = panel.headers(await panel.logIn(['dutyManager']));
    const send = (method: string, path: string) => fetch(`${origin}/api/${path}`, { method, headers });
    return {
      send,
      jobs: async () => (await (await send('GET', 'jobs')).json()) as ApiResponse<'GET /api/jobs'>,
      start: (id: string, changes = {}) =>
        fetch(`${origin}/api/reports/contacts/export`, {
          method: 'POST',
          headers: { ...headers, 'content-type': 'application/json', 'x-wardline-job': id },
          body: JSON.stringify({ ...EXPORT, ...changes }),
        }),
    };
  }

  const countCancelled = (): number =>
    panel.store.entries.filter(({ action }) => action === 'jobCancelled').length;

  it('shows its progress while other requests are answered, and only its owner can cancel it', async (t) => {
    const [owner, other] = [await logIn(), await logIn()];
    const resume = history.pause();
    const outcome = outcomeOf(await owner.start('mine', { format: 'xlsx' }));
    await waitFor('the first page and the total are reported', async () => {
      const [job] = await owner.jobs();
      return (job?.done === 500 && job.total === CONTACTS) || notYet(job);
    });
    resume();
    await waitFor(
      'the export advances',
      async () => (await owner.jobs())[0]!.done > 1000 || notYet('no progress'),
    );
    t.defer(history.pause());
    assert.is((await other.send('GET', 'reports/contacts?first=2027-01-10&last=2027-01-10')).status, 200);
    assert.equal(await other.jobs(), []);
    assert.equal(await (await other.send('DELETE', 'jobs/mine')).json(), { done: false });
    assert.equal(await (await owner.send('DELETE', 'jobs/mine')).json(), { done: true });
    assert.equal([await outcome, await owner.jobs(), countCancelled()], ['broken', [], 1]);
  });

  it('leaves no job behind when it is complete or refused', async () => {
    const [user, cancelled] = [await logIn(), countCancelled()];
    const file = await (
      await user.start('hours', { first: '2027-01-10', last: '2027-01-12', hour: 9 })
    ).text();
    assert.is(new Set(file.match(/call-\d+/g)).size, 3 * 360);
    assert.is((await user.start('reversed', { first: '2027-02-01' })).status, 400);
    assert.equal([await user.jobs(), countCancelled()], [[], cancelled]);
  });

  it('ends with the session', async () => {
    const user = await logIn();
    const resume = history.pause();
    const outcome = outcomeOf(await user.start('revoked'));
    await user.send('DELETE', 'session');
    resume();
    assert.is(await outcome, 'broken');
  });

  it('is one of at most three, and frees its place when the client leaves or it stalls', async (t) => {
    t.defer(history.pause());
    const user = await logIn();
    const [first, ...others] = await Promise.all(['a', 'b', 'c'].map((id) => user.start(id)));
    const outcomes = Promise.all(others.map(outcomeOf));
    assert.is((await user.start('d')).status, 429);
    await first?.body?.cancel();
    await waitFor('two jobs are left, waiting for the store', async () => {
      const jobs = await user.jobs();
      return (
        (jobs.length === 2 && jobs.every(({ done, total }) => done > 0 && total !== null)) || notYet(jobs)
      );
    });
    await panel.clock.advance(5 * MINUTE_MS);
    assert.equal([await outcomes, await user.jobs()], [['broken', 'broken'], []]);
  });
});
