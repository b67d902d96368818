/** Recording on a site whose nodes are short of CPU, because many calls are answered at once. */
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { NUMBERS } from '#test/bench/asterisk/contender.js';
import { SippLoad } from '#test/bench/asterisk/sipp-load.js';
import { comparedHospital, staffWardline } from '#test/bench/asterisk/wardline-site.js';
import { openCarriers, withBenchBox } from '#test/support/box/bench-box.js';
import { queryStore } from '#test/support/box/store-query.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const LOAD = { dialled: NUMBERS.recorded, calls: 50, callsPerSecond: 10, talkMs: 25_000 };
const START_MS_MAX = 1500;
/** Call control notes the end of a call a little after its last packet. */
const END_MS_MAX = 300;

/** For each call: how long after the answer its recording starts, and how much it lacks from then on. */
const SHORTFALLS = `SELECT MIN(started_wall_ms) - answered_wall_ms, calls.ended_wall_ms - MIN(started_wall_ms) - SUM(duration_ms)
  FROM calls JOIN recording_parts USING (call_id) WHERE talked_ms IS NOT NULL GROUP BY call_id`;

spec('50 calls that reach their agents within five seconds', { deadlineMs: 180_000 }, (it) => {
  it('are recorded without a gap from just after the answer to the end', () =>
    withBenchBox(comparedHospital(), async (box, _phones, trunk) => {
      await openCarriers(trunk);
      const { addresses } = await staffWardline(box);
      const parties = {
        trunk: getSpace(box.plan, 'trunk').namespace,
        phones: getSpace(box.plan, 'phones').namespace,
      };
      const load = await SippLoad.start(parties, addresses, LOAD);
      assert.is((await load.report()).failed, 0);

      const readAll = async () => {
        const rows = await queryStore(box, SHORTFALLS, 'a');
        return rows.length === LOAD.calls ? rows : notYet(rows.length);
      };
      const rows = await waitFor('all are listed', readAll, { deadlineMs: 60_000, intervalMs: 2000 });
      console.log(`start and shortfall, ms: ${JSON.stringify(rows)}`);
      assert.equal(
        rows.filter(([startMs, lackMs]) => Number(startMs) > START_MS_MAX || Number(lackMs) > END_MS_MAX),
        [],
      );
    }));
});
