import { decideAfterCall } from '#appliance/business/channels/programmes/model/after-call.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { assert, spec } from '#test/support/spec.js';

const CALLED = {
  state: 'open',
  step: 2,
  problem: null,
  deferrals: 0,
  expiresWallMs: 9 * HOUR_MS,
  plan: {},
} as const;
const SATISFACTION = { plan: { purpose: 'satisfaction' } } as const;
const STOPPED = { step: 3, dueWallMs: 9 * HOUR_MS };
const TO_AGENT = { ...STOPPED, channel: 'agent', agentDueWallMs: 0 };

spec('the end of an automatic call', { deadlineMs: 10_000 }, (it) => {
  it('decides the next contact', () => {
    for (const [changes, outcome, expected] of [
      [{}, 'later', { problem: 'later', step: 1, deferrals: 1, dueWallMs: 3 * HOUR_MS }],
      [{ deferrals: 2 }, 'later', { problem: 'later' }],
      [{ expiresWallMs: 3 * HOUR_MS }, 'later', { problem: 'later' }],
      [{ problem: 'later' }, 'later', {}],
      [{}, 'noAnswer', { problem: 'noAnswer' }],
      [{}, 'relative', { problem: 'relative', ...TO_AGENT }],
      [{}, 'needsPerson', { problem: 'needsPerson', ...TO_AGENT }],
      [{}, 'unconfirmedFlag', { problem: 'needsPerson', ...TO_AGENT }],
      [SATISFACTION, 'relative', { problem: 'relative' }],
      [SATISFACTION, 'doubt', { problem: 'doubt', ...STOPPED, agentDueWallMs: null }],
      [{ problem: 'later' }, 'doubt', { problem: 'doubt', ...STOPPED, agentDueWallMs: null }],
      [{ problem: 'doubt' }, 'doubt', {}],
      [{ state: 'answered' }, 'doubt', {}],
      [{}, 'died', {}],
    ] as const)
      assert.equal(
        decideAfterCall({ ...CALLED, ...changes }, outcome, 0),
        expected,
        `${outcome} ${JSON.stringify(changes)}`,
      );
  });
});
