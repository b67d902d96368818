/** One store of a pair is emptied under a call, and repaired from the panel of that very node (docs/adr/0127). */
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import type { Operation } from '#ops/runner/plan.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import type { CopyView } from '#web-admin/features/site/dr-status/schemas.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { clock, makeTestBox, NODE_ADDRESSES, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { PanelSession } from '#test/support/site/panel-session.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({
  isAllDay: true,
  hasDemoLogin: true,
  site: { ...labSite('pair'), ...RELAXED_TIMERS },
});
const WAIT = { deadlineMs: 90_000, intervalMs: 1000 };

spec('the repair of the store', { deadlineMs: 300_000 }, (it) => {
  it('restores the quorum of a pair, and drops no call', async (t) => {
    const calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.fillQueue();
    const panel = await PanelSession.logIn(box, NODE_ADDRESSES['a']!, 'operations');
    await run(diesWithParent(await box.commandOn('a', ['rm', '/var/lib/wardline/rqlite/raft.db'])), {
      clock,
    });
    await box.killService('a', 'rqlited');
    await waitFor(
      'the panel offers the repair',
      async () => {
        const { copies } = await panel.get<{ copies: CopyView[] }>('dr-status/copies');
        return (copies[0]?.state === 'learner' && copies[1]?.method === 'takeOver') || notYet(copies);
      },
      WAIT,
    );

    await assertRejects(panel.post('dr-status/repair', { keptNodeId: 'a' }), /REPAIR_DISCARDS_ONLY/);
    const { operationId } = await panel.post<Operation>('dr-status/repair', { keptNodeId: 'b' });
    const { steps } = await waitFor(
      'the repair has ended',
      async () => {
        const operation = await panel.get<Operation>(`operations/${operationId}`);
        return operation.endedWallMs === undefined ? notYet(operation.steps) : operation;
      },
      WAIT,
    );
    assert.equal(steps.at(-1)?.findings, { agreeingNodes: 'A, B' }, JSON.stringify(steps));
    await calls.assertIntact();
  });
});
