/** A keypad survey across a node failure, on a lab site. */
import { enableDemoSurveys } from '#ops/tooling/lab/demo/demo-surveys.js';
import { CallLab, isOver } from '#test/support/box/call-lab.js';
import { clock, makeTestBox, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true, site: RELAXED_TIMERS });
const SLOW = { deadlineMs: 45_000, intervalMs: 1000 };
const COMPLAINTS = '01065129315';
const PAUSE_MS = 1500;

spec('surveys in the lab', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;

  const until = (sql: string, wanted: string): Promise<unknown> =>
    waitFor(
      `${sql} gives ${wanted}`,
      async () => {
        const rows = (await lab.query(sql, 'b').catch(() => [])).map((row) => Object.values(row).join(' '));
        return rows.join() === wanted || notYet(rows);
      },
      SLOW,
    );

  /** Has an agent answer a call and hang up. */
  async function serve(extension: string, dialled: string, from: string): Promise<string> {
    const phone = await lab.plugIn(extension, { policy: { kind: 'answer', afterMs: 0 } });
    await lab.logIn(phone, extension.replace(/^8/, '1'));
    await lab.phones.command({ do: 'forgetEnded' });
    const call = await lab.trunk.call('carrier', dialled, from);
    const isUp = ({ progress }: { progress: string }): boolean => progress === 'up';
    const { id } = await lab.until(
      lab.phones,
      extension,
      undefined,
      isUp,
      'the agent answers',
      SLOW.deadlineMs,
    );
    await clock.sleep(2 * PAUSE_MS);
    await lab.phones.command({ do: 'hangUp', call: id });
    return call;
  }

  before({ deadlineMs: 180_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await enableDemoSurveys(box, 'https://survey.hospital.example/');
    await lab.openCarrier();
  });

  it('continues a keypad survey after a node failure, and opens a ticket for the low score', async () => {
    const call = await serve('8011', COMPLAINTS, '13800138001');
    await clock.sleep(PAUSE_MS);
    await lab.trunk.command({ do: 'press', call, keys: '2' });
    await clock.sleep(PAUSE_MS);
    await box.kill('a');
    await waitFor(
      'the partner has the survey',
      async () => {
        const calls = await lab.request<readonly { application?: string }[]>('b', 'calls');
        return calls[0]?.application === 'survey' || notYet(calls);
      },
      SLOW,
    );
    await clock.sleep(PAUSE_MS);
    await lab.trunk.command({ do: 'press', call, keys: '3' });
    await lab.until(lab.trunk, 'carrier', call, isOver, 'the survey ends the call', SLOW.deadlineMs);
    await until(
      `SELECT concat_ws(' ', survey.agent, answers, tickets.type, end_reason, talked_ms < ended_wall_ms - calls.answered_wall_ms - 3000)
        FROM survey_responses survey JOIN tickets USING (contact_id) JOIN calls ON call_id = contact_id`,
      '1011 {"overall":2,"resolved":0} request completed 1',
    );
    assert.equal(await lab.query('SELECT entry_id FROM queue_entries', 'b'), []);
  });
});
