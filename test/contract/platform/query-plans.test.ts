/** The lists of open work do not read a site's history (docs/developer/panel-speed.md). */
import type { TaskList } from '#appliance/business/patients/tasks/schemas.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const DEADLINE_MS = 20_000;

const left = (callId: string, wallMs: number): readonly Statement[] => [
  ['INSERT OR IGNORE INTO calls (call_id, generation, revision) VALUES (?, 1, 1)', callId],
  [
    `INSERT INTO call_steps VALUES (?1, ?2, ?2, 'voicemailStarted', 'a', '{"department":"reception"}')`,
    callId,
    wallMs,
  ],
];
const handled = (callId: string): Statement => [
  `INSERT INTO call_steps VALUES (?, 0, 9, 'voicemailHandled', '', '{}')`,
  callId,
];

spec('query plans', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  let user: User;
  const queries: Statement[] = [];

  /** Explains the queries since the last call that contain a text. */
  async function explain(text: string): Promise<string> {
    const plans = queries
      .splice(0)
      .filter(([sql]) => sql.startsWith('SELECT') && sql.includes(text))
      .map(([sql, ...values]) => store.query([`EXPLAIN QUERY PLAN ${sql}`, ...values], 'none', DEADLINE_MS));
    return JSON.stringify(await Promise.all(plans));
  }

  before(async (t) => {
    ({ client: store } = await startRqlited(t));
    await applyMigrations(store, { nowWallMs: 0, deadlineMs: DEADLINE_MS });
    await store.execute(
      [
        ...left('old', 1),
        ...left('done', 2),
        handled('done'),
        ["INSERT INTO approvals VALUES ('damaged', 1, 0, '{')"],
      ],
      DEADLINE_MS,
    );
    const query = store.query.bind(store);
    store.query = (statement, ...rest) => {
      queries.push(statement);
      return query(statement, ...rest);
    };
    user = await (await openTicketPanel(t, store)).user(['dutyManager', 'securityAdministrator']);
  });

  it('finds open voicemails of any age, in whichever order their steps arrive', async () => {
    await store.execute(
      [
        ...left('new', 3),
        ...left('new', 4),
        ...left('heard', 5),
        handled('heard'),
        handled('merged'),
        ...left('merged', 6),
        ...left('expired', 7),
        ["DELETE FROM call_steps WHERE call_id = 'expired'"],
      ],
      DEADLINE_MS,
    );
    const { tasks } = await user<TaskList>('GET', 'tasks');
    assert.equal(
      tasks.map(({ id }) => id),
      ['voicemail.old', 'voicemail.new'],
    );
    assert.is((await store.query(['SELECT * FROM open_voicemails'], 'weak', DEADLINE_MS)).length, 2);
    const plan = await explain('ORDER BY +message.wall_ms');
    assert.match(plan, 'SEARCH message USING PRIMARY KEY');
    assert.not.match(plan, /SCAN (message|calls)/);
  });

  it('lists and counts unclosed tickets without reading closed ones', async () => {
    for (const filter of [
      { statuses: ['open', 'inProgress', 'resolved'] },
      { isOverdue: true, order: 'due' },
    ]) {
      assert.is((await user('POST', 'tickets/search', filter)).httpStatus, 200);
      const plan = await explain('FROM tickets INDEXED');
      assert.match(plan, 'COVERING INDEX tickets_unclosed (status=?)');
      assert.not.match(plan, 'SCAN tickets');
    }
  });

  it('finds break-glass accesses without reading other approvals', async () => {
    await user('GET', 'break-glass');
    assert.match(await explain('FROM approvals'), 'SEARCH approvals USING INDEX approvals_kind');
  });
});
