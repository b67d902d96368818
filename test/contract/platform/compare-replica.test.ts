/** Compares two real rqlited processes under continuous writes, and changes the SQLite file of one behind its back. */
import { RealClock } from '#cluster/base/clock.js';
import { compareReplica, type ComparedReplica } from '#cluster/store/compare-replica.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { assert, spec } from '#test/support/spec.js';
import { Rqlited, startRqlited, tamper } from '#test/support/store/rqlited-group.js';

const clock = new RealClock();
const TIMEOUT_MS = 30_000;
const TABLES = [
  'CREATE TABLE wide (call TEXT, step INTEGER, note TEXT, PRIMARY KEY (call, step))',
  `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2500)
    INSERT INTO wide SELECT 'call' || (i / 3), i % 3, '张' || i FROM n`,
  'CREATE TABLE busy AS SELECT 0 AS n',
  'CREATE TABLE counter AS SELECT 0 AS n',
  'CREATE TABLE dropped (n INTEGER)',
];

spec('comparing a replica with the leader', { deadlineMs: 120_000 }, (it) => {
  it('tells lost, changed and extra rows from writes in progress and from lag', async (t) => {
    const { client: leader, port } = await startRqlited(t);
    const join = ['-raft-non-voter', '-join', `127.0.0.1:${String(port + 1)}`];
    const other = new Rqlited(t, 'b', await findFreePortRange(2), join);
    other.start();
    await applyMigrations(leader, { nowWallMs: 0, deadlineMs: TIMEOUT_MS });
    await leader.execute(
      TABLES.map((sql) => [sql]),
      TIMEOUT_MS,
    );
    await other.whenReady();
    const write = () =>
      leader.execute([['INSERT INTO busy VALUES (1)'], ['UPDATE counter SET n = n + 1']], TIMEOUT_MS);
    const replica: ComparedReplica = {
      readDatabaseIndex: (deadlineMs) => other.client.readDatabaseIndex(deadlineMs),
      // With writes around each read, the two are never read at the same index.
      query: async (...query) => {
        await write();
        return other.client.query(...query).finally(write);
      },
    };
    assert.equal(await compareReplica({ leader, replica, clock }), { outcome: 'equal' });

    tamper(
      other.folder,
      `UPDATE wide SET note = '李' WHERE call = 'call1' AND step = 1; DELETE FROM busy WHERE n = 0;
      DELETE FROM counter; INSERT INTO alert_channels VALUES ('planted', '{}'); DROP TABLE dropped`,
    );
    assert.equal(await compareReplica({ leader, replica, clock }), {
      outcome: 'differs',
      tables: ['sqlite_master', 'alert_channels', 'busy', 'counter', 'dropped', 'wide'],
    });

    await leader.removeMember('b', TIMEOUT_MS);
    await write();
    assert.equal(await compareReplica({ leader, replica, clock }), { outcome: 'lagging' });
  });
});
