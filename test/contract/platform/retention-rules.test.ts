/** Runs the retention job on a test store. The cases that use sample rows cover a new table without a change here. */
import { deleteExpiredRows } from '#appliance/business/base/expired-rows.js';
import { RealClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { honoursHolds, TABLES } from '#cluster/store/catalogue.js';
import { confirmClock } from '#cluster/store/clock-guard.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { addSampleRows, listFilled, query, readAllRows, run } from '#test/support/store/sample-rows.js';

const clock = new RealClock();
const ago = (days: number): string => String(Math.floor(clock.wallMs()) - days * DAY_MS);
const dateAgo = (days: number): string => new Date(Number(ago(days))).toISOString().slice(0, 10);

function hold(id: string, callId: string, from = 'NULL', to = 'NULL'): string {
  return `INSERT INTO legal_holds VALUES ('${id}', ${callId}, ${from}, ${to}, '', '', '', 0, NULL)`;
}

function hisWrite(id: string, days: number): string {
  return `INSERT INTO his_outbox (id, interface_id, kind, call_id, target, state, claim, attempts, created_wall_ms, due_wall_ms, sealed)
    VALUES ('${id}', '', '', 'call-${id}', '', 'done', '', 1, ${ago(days + 2)}, ${ago(days)}, '')`;
}

function conversation(id: string, state: string, days: number): string {
  return `INSERT INTO conversations (id, channel, state, language, created_wall_ms, changed_wall_ms, seen_wall_ms)
    VALUES ('${id}', 'chat', '${state}', 'zh', ${ago(days)}, ${ago(days)}, 0)`;
}

spec('the retention job', { deadlineMs: 60_000 }, (it, before) => {
  let port: StorePort;

  before({ deadlineMs: 60_000 }, async (t) => {
    port = await openTestStore(t);
    await applyMigrations(port, { nowWallMs: 0, deadlineMs: 30_000 });
  });

  const expire = (isServing = true, through = port): Promise<void> =>
    deleteExpiredRows({ store: new Store(through, clock), clock, isServing: () => isServing });

  async function startWith(sqls: readonly string[] | 'samples'): Promise<void> {
    await run(
      port,
      TABLES.map(({ name }) => `DELETE FROM ${name}`),
    );
    if (sqls === 'samples') await addSampleRows(port);
    else await run(port, sqls);
    await confirmClock(new Store(port, clock), clock);
  }

  const read = async (column: string, table: string): Promise<string> =>
    (await query(port, `SELECT ${column} AS value FROM ${table} ORDER BY 1`))
      .map(({ value }) => value)
      .join(' ');

  it('has valid SQL for every rule, including its conditions on holds', async () => {
    await startWith('samples');
    const changed = new Set<string | undefined>();
    await expire(true, {
      // Every rule seems to have an expired row.
      query: async (statement, level, deadlineMs) => {
        const rows = await port.query(statement, level, deadlineMs);
        return level === 'none' && rows.length === 0 ? [{}] : rows;
      },
      execute: (statements, deadlineMs) => {
        changed.add(/^(?:DELETE FROM|UPDATE) (\w+)/.exec(statements.at(-1)![0])?.[1]);
        return port.execute(statements, deadlineMs);
      },
    });
    const expiring = TABLES.filter(({ retention }) => typeof retention === 'object' && 'expire' in retention);
    assert.equal(
      [...changed],
      expiring.map(({ name }) => name),
    );
  });

  it('changes no table at a site that does not serve, or whose clock has jumped', async () => {
    await startWith('samples');
    const rows = await readAllRows(port);
    await expire(false);
    assert.equal(await readAllRows(port), rows);

    await run(port, [`UPDATE clock_guard SET wall_ms = ${ago(20 * 365)}`]);
    const jumped = await readAllRows(port);
    await expire();
    assert.equal(await readAllRows(port), jumped);

    const filled = await listFilled(port);
    await confirmClock(new Store(port, clock), clock);
    await expire();
    const left = await listFilled(port);
    for (const name of ['sms_messages', 'outbound_calls', 'his_items', 'alerts', 'quality_reviews', 'surges'])
      assert.equal([filled.includes(name), left.includes(name)], [true, false], name);
    // The sample rows of these tables are old too, but do not meet the condition of their rule.
    for (const name of ['consents', 'his_outbox', 'his_removals', 'campaigns', 'course_attempts'])
      assert.ok(left.includes(name), name);
  });

  it('keeps the records of every table under a hold on their period, and while holds may be missing', async () => {
    for (const protection of [
      hold('h', 'NULL', '0', '2'),
      "INSERT INTO site_merges VALUES (2, 'a', 0, 'pending', 0, 0)",
      `INSERT INTO backup_settings VALUES ('expiryPausedUntil', '${ago(-1)}')`,
    ]) {
      await startWith('samples');
      await run(port, [protection]);
      const filled = await listFilled(port);
      await expire();
      const left = await listFilled(port);
      const lost = TABLES.filter(({ name }) => filled.includes(name) && !left.includes(name));
      // A link is a credential, which has no period.
      const records = lost.filter((table) => honoursHolds(table) && table.name !== 'survey_links');
      assert.equal(
        records.map(({ name }) => name),
        [],
        protection,
      );
      assert.ok(lost.length > 0);
    }
  });

  it('keeps exactly what a hold covers, until it is released', async () => {
    await startWith([
      hisWrite('byCall', 100),
      hisWrite('byPeriod', 200),
      hisWrite('free', 300),
      hisWrite('recent', 29),
      hold('call', "'call-byCall'"),
      hold('period', 'NULL', ago(250), ago(201)),
    ]);
    await expire();
    assert.is(await read('id', 'his_outbox'), 'byCall byPeriod recent');
    await run(port, ['UPDATE legal_holds SET released_wall_ms = 1']);
    await expire();
    assert.is(await read('id', 'his_outbox'), 'recent');
  });

  it('deletes in as many batches as needed, and nothing before its time', async () => {
    await startWith([
      `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1500)
        INSERT INTO sip_login_failures SELECT ${ago(8)} - i, 'expired', '', 1 FROM n`,
      `INSERT INTO sip_login_failures VALUES (${ago(8)} + 600000, 'kept', '', 1)`,
      `INSERT INTO report_trunk_days VALUES ('${dateAgo(3655)}', 'expired', 1, 1, 1), ('${dateAgo(3651)}', 'kept', 1, 1, 1)`,
      `INSERT INTO session_revocations VALUES ('expired', ${ago(3)}), ('account', ${ago(3)}), ('kept', ${ago(1)})`,
      "INSERT INTO accounts VALUES ('account', 'li', 1, '{}')",
    ]);
    await expire();
    assert.is(await read('node', 'sip_login_failures'), 'kept');
    assert.is(await read('trunk', 'report_trunk_days'), 'kept');
    assert.is(await read('subject', 'session_revocations'), 'account kept');
  });

  it('deletes a survey after 400 days', async () => {
    const survey = (id: string, days: number): string =>
      `INSERT INTO survey_responses (contact_id, channel, department, questionnaire_id, offered_wall_ms, score)
        VALUES ('${id}', 'call', '', '', ${ago(days)}, 5)`;
    await startWith([survey('expired', 401), survey('kept', 399)]);
    await expire();
    assert.is(await read('contact_id', 'survey_responses'), 'kept');
  });

  it("erases a programme's answers from a resolved ticket after 400 days, and deletes a ticket after 15 years", async () => {
    const ticket = (id: string, channel: string, days: number, resolved = '1'): readonly string[] => [
      `INSERT INTO tickets (ticket_id, number, type, priority, department, channel, contact_id, created_by, created_wall_ms,
        changed_wall_ms, response_due_wall_ms, resolution_due_wall_ms, resolved_wall_ms, phone, subject, description)
        VALUES ('${id}', 1, '', '', '', '${channel}', 'call-${id}', '', ${ago(days)}, ${ago(days)}, 0, 0, ${resolved}, '', '', 'text')`,
      `INSERT INTO ticket_events (ticket_id, event_id, wall_ms, actor, kind) VALUES
        ('${id}', 'answer', 0, '', 'comment'), ('${id}', 'note', 0, 'li', 'comment')`,
      `INSERT INTO ticket_attachments VALUES ('${id}', '${id}', 1, '', 0, NULL, 'key')`,
    ];
    await startWith([
      ...ticket('answered', 'followUp', 401),
      ...ticket('complaint', 'phone', 5478),
      ...ticket('expired', 'phone', 5480),
      ...ticket('held', 'followUp', 5480),
      ...ticket('open', 'followUp', 5480, 'NULL'),
      ...ticket('recent', 'followUp', 399),
      hold('one', "'call-held'"),
    ]);
    await expire();
    assert.is(await read('ticket_id', 'tickets'), 'answered complaint held open recent');
    assert.is(await read('ticket_id', "tickets WHERE description = ''"), 'answered');
    assert.is(await read('event_id', "ticket_events WHERE ticket_id IN ('answered', 'expired')"), 'note');
    assert.is(
      await read('sha256', "ticket_attachments WHERE removed_wall_ms > 0 AND sealed = ''"),
      'expired',
    );
  });

  it('takes the period of conversations from the active chat settings', async () => {
    await startWith([
      conversation('old', 'ended', 181),
      conversation('recent', 'ended', 40),
      conversation('open', 'active', 181),
    ]);
    await expire();
    assert.is(await read('id', 'conversations'), 'open recent');
    await run(port, [
      `INSERT INTO config_versions (kind, version, sha256, json, created_by, created_wall_ms, is_active)
        VALUES ('chat', 1, '', '{"retentionDays":30}', '', 0, 1)`,
    ]);
    await expire();
    assert.is(await read('id', 'conversations'), 'open');
  });
});
