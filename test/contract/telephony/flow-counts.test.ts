/** The counts of an IVR flow, from CDRs that were written to a real store. */
import { RealClock } from '#cluster/base/clock.js';
import { Store } from '#cluster/store/store.js';
import { countCalls } from '#web-admin/features/telephony/flows/count-calls.js';
import { assert, spec } from '#test/support/spec.js';
import { call, openParts, whenWritten } from '#test/support/store/cdr-writing.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';

spec('IVR call counts', { deadlineMs: 60_000 }, (it) => {
  it('count each call of the flow and the period once per step', async (t) => {
    const client = await openRqlitedStore(t);
    const parts = await openParts(t, client);
    const { records } = parts;
    const calls = [
      ['hospital', 2000, 'menu hours menu', 'callerHungUp'],
      ['hospital', 2000, 'menu', 'emergency'],
      ['hospital', 2000, 'menu', 'agent'],
      ['hospital', 2000, 'menu hours', 'queue'],
      ['hospital', 999, 'menu', 'agent'],
      ['other', 2000, 'menu', 'agent'],
    ] as const;
    for (const [at, [flow, openedWallMs, path, exit]] of calls.entries()) {
      const steps = path.split(' ');
      records.open(call(`c${String(at)}`, openedWallMs));
      for (const step of steps) records.step(`c${String(at)}`, { kind: 'ivrStep', detail: { flow, step } });
      records.step(`c${String(at)}`, { kind: 'ivrExit', detail: { flow, step: steps.at(-1)!, exit } });
    }
    await whenWritten(parts);
    assert.equal(await countCalls(new Store(client, new RealClock()), 'hospital', 1000), {
      calls: 4,
      steps: [
        { stepId: 'hours', calls: 2, hungUp: 0, agent: 0, emergency: 0, routed: 1 },
        { stepId: 'menu', calls: 4, hungUp: 1, agent: 1, emergency: 1, routed: 0 },
      ],
    });
  });
});
