import type { CallEvent, CallState } from '#appliance/call-control/calls/model/call-types.js';
import { AfterHours } from '#appliance/call-control/acd/after-hours.js';
import { FakeClock } from '#cluster/base/clock.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';
import { QueueBench } from './model/queue-bench.js';

/** The appointments department closes at 18:00, and reception then covers for it. */
const { routing } = parseExampleCalls(parseSite(exampleSite()));

spec('after-hours handling', (it) => {
  it('moves queued callers, but not emergencies, to the covering department once the last agent has logged out', async () => {
    const clock = new FakeClock();
    const bench = new QueueBench();
    const recorded: string[] = [];
    bench.seat('s1', { state: 'talking' });
    bench.arrive('c1');
    bench.arrive('e1', { trigger: 'number' });
    const queuePosition = { departmentId: 'appointments' } as CallState['queuePosition'];
    const call = (callId: string) => ({
      state: { queuePosition } as CallState,
      apply: ({ kind }: CallEvent) => void recorded.push(`${callId} ${kind}`),
    });
    let minutes = 18 * 60 - 1;
    const closing = new AfterHours({
      routing: () => routing,
      now: () => ({ date: '2026-11-26', weekday: 4, minutes }),
      queue: () => bench.state,
      running: () => new Map(['c1', 'e1'].map((callId) => [callId, call(callId)])),
      clock,
    });
    closing.start();
    minutes += 1;
    await clock.advance(60_000);
    assert.equal(recorded, [], 'an agent is still logged in');
    bench.seat('s1', { state: 'loggedOut' });
    minutes -= 1;
    await clock.advance(60_000);
    assert.equal(recorded, [], 'the department is open');
    minutes += 1;
    await clock.advance(60_000);
    assert.equal(recorded, ['c1 movedByTrigger']);
    closing.stop();
  });
});
