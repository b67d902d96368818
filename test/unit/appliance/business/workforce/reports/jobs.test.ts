import type { ServiceContext } from '#appliance/business/base/context.js';
import { RollUp, Schedules, type ReportMailer } from '#appliance/business/workforce/reports/index.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { prove } from '#cluster/store/proofs.js';
import type { Row, Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';

/** A site whose store answers the matching queries with the row, and all others with nothing. */
function openSite(matching: RegExp, row: Row) {
  const clock = new FakeClock();
  const written: Statement[] = [];
  const port: StorePort = {
    query: async ([sql]) => (matching.test(sql) ? [row] : []),
    execute: async (statements) => void written.push(...statements),
  };
  const context = {
    store: new Store(port, clock),
    dataKey,
    timeZone: 'UTC',
    directory: () => ({ departments: [{ id: 'general' }], agents: [], trunks: [] }),
    accounts: { nameOf: String, findAccount: () => ({ roles: ['dutyManager'], departments: [] }) },
    audit: () => undefined,
    clock,
    log: openLog({ name: 'reports', level: 'silent' }),
  } as unknown as ServiceContext;
  return { clock, context, written };
}

spec('the report jobs', (it) => {
  it('rebuild every day after a change of time zone, also when both run the roll-up at once', async () => {
    const rebuild = async (runs: number): Promise<readonly Statement[]> => {
      const { clock, context, written } = openSite(/zone <>/, { day: '2026-03-10' });
      const rollUp = new RollUp(context);
      await Promise.all([...Array.from({ length: runs }, () => rollUp.run()), clock.advance(5000)]);
      return written;
    };
    const alone = await rebuild(1);
    assert.ok(alone.flat().includes('2026-03-11'));
    assert.equal(await rebuild(2), alone);
  });

  it('send a due report although the roll-up fails', async () => {
    const json = JSON.stringify({ name: 'Daily', frequency: 'daily', hour: 8, to: [] });
    const proof = prove(dataKey, 'report_schedules', { schedule_id: 'daily', account_id: 'owner', json });
    const row = { scheduleId: 'daily', accountId: 'owner', dueWallMs: 1, json, problem: null, proof };
    const sent: string[] = [];
    const mailer: ReportMailer = {
      listServers: async () => [],
      send: async (_id, { name }) => {
        sent.push(name);
        return null;
      },
    };
    const schedules = new Schedules(openSite(/report_schedules/, row).context, mailer);
    await schedules.sendDue(() => Promise.reject(new Error('timed out')));
    assert.equal(sent, ['Daily']);
  });
});
