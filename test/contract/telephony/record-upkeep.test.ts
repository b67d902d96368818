/** Tests the housekeeping of abandoned CDRs against a real store. */
import type { CallRow } from '#appliance/call-control/cdr/plan-call-statements.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { planCallStatements } from '#appliance/call-control/cdr/plan-call-statements.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { RqliteRecordUpkeep } from '#cluster/store/cdr/rqlite-cdr-upkeep.js';
import { assert, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const DEADLINE_MS = 3000;
const ROW: CallRow = {
  call_id: '',
  node: 'a',
  generation: 1,
  revision: 5,
  direction: 'inbound',
  caller: '1',
  dialled: '2',
  department: null,
  priority: 0,
  is_emergency: 0,
  opened_wall_ms: 5,
  answered_wall_ms: null,
  ended_wall_ms: null,
  waited_ms: null,
  talked_ms: null,
  seat: null,
  agent: null,
  end_reason: null,
  mos: null,
  recording: null,
};

spec('CDR housekeeping', { deadlineMs: 60_000 }, (it) => {
  it('closes abandoned CDRs, and lets a returning node correct them', async (t) => {
    const store = await openRqlitedStore(t);
    await applyMigrations(store, { nowWallMs: 5, deadlineMs: DEADLINE_MS });
    const write = async (row: Partial<CallRow> & Pick<CallRow, 'call_id'>): Promise<void> => {
      const { call_id, opened_wall_ms = 5 } = row;
      const step = {
        call_id,
        step_no: 1,
        wall_ms: opened_wall_ms + 2,
        kind: 'queued',
        node: 'a',
        detail: {},
      };
      await store.execute(
        planCallStatements({ kind: 'call', data: { row: { ...ROW, ...row }, step } }),
        DEADLINE_MS,
      );
    };
    const records = new RqliteCdrs({ dataKey, store, deadlineMs: DEADLINE_MS });
    const upkeep = new RqliteRecordUpkeep({ store, node: 'b', deadlineMs: DEADLINE_MS });
    const endOf = async (callId: string): Promise<unknown> => {
      const { call, steps } = (await records.findCall(callId)) ?? {};
      return [call?.endReason, call?.endedWallMs, steps?.map(({ kind, node }) => `${kind} ${node}`).join()];
    };

    await write({ call_id: 'lost' });
    await write({ call_id: 'talking', opened_wall_ms: 100 });
    for (const nowWallMs of [200, 300]) await upkeep.closeAbandoned(100, nowWallMs);
    assert.equal(await endOf('lost'), ['notRecorded', 7, 'queued a,ended b']);
    assert.equal(await endOf('talking'), [null, null, 'queued a']);
    await write({ call_id: 'lost', revision: 6, ended_wall_ms: 50, end_reason: 'completed' });
    assert.equal(await endOf('lost'), ['completed', 50, 'queued a,ended b']);
  });
});
