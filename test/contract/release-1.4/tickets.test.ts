import { applyMigrations, MIGRATIONS } from '#cluster/store/migrations.js';
import type { Statement } from '#cluster/store/store-port.js';
import { assert, spec } from '#test/support/spec.js';
import { openMemoryStore } from '#test/support/store/test-store.js';

const OPTIONS = { nowWallMs: 1, deadlineMs: 30_000 };
const SCHEMA_VERSION = 78;

const planTicket = (id: string, type: string, owner: string | null, concerned: string | null): Statement => [
  `INSERT INTO tickets (ticket_id, type, owner, concerned, number, priority, department, channel, created_by, created_wall_ms,
    changed_wall_ms, response_due_wall_ms, resolution_due_wall_ms, phone, subject, description)
    VALUES (?, ?, ?, ?, 1, 'normal', 'ward', 'manual', '', 1, 1, 2, 2, '', '', '')`,
  id,
  type,
  owner,
  concerned,
];

spec('the tickets of an upgraded 1.4 site', { deadlineMs: 90_000 }, (it) => {
  it('name their parties: the department that was asked to answer, and the account of a risk case', async (t) => {
    const store = openMemoryStore(t);
    const migrations = MIGRATIONS.filter(({ version }) => version <= SCHEMA_VERSION);
    await applyMigrations(store, { ...OPTIONS, migrations });
    await store.execute(
      [
        planTicket('sent', 'complaint', 'office', null),
        planTicket('entered', 'complaint', 'office', 'lab'),
        planTicket('unsent', 'complaint', null, null),
        planTicket('repair', 'repair', 'office', null),
        planTicket('risk-e1', 'riskCase', null, null),
        ["INSERT INTO accounts VALUES ('a1', 'li', 1, '{}')"],
        [
          `INSERT INTO risk_events (event_id, subject, pack_id, rule_id, rule, is_shadow, count, has_case, wall_ms,
            until_wall_ms, changed_wall_ms) VALUES ('e1', 'a1', 'p', 'r', '{}', 0, 15, 1, 1, 2, 1)`,
        ],
      ],
      OPTIONS.deadlineMs,
    );
    await applyMigrations(store, OPTIONS);
    const sql = 'SELECT ticket_id, concerned, rated FROM tickets ORDER BY rowid';
    const rows = await store.query([sql], 'weak', OPTIONS.deadlineMs);
    assert.equal(
      rows.map((row) => Object.values(row).join()),
      ['sent,ward,', 'entered,lab,', 'unsent,,', 'repair,,', 'risk-e1,,li'],
    );
  });
});
