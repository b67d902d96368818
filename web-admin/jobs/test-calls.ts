/** Schedules test calls over the PSTN. Call control reports which are due and places them one at a time. */
import type { Log } from '#cluster/base/log.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { Client } from '#cluster/base/contract.js';
import type { Job } from '#cluster/jobs/job.js';

export interface TestCallsTaskOptions {
  readonly ask: Client<CallControlContract>;
  readonly isOurs: () => boolean;
  readonly wallMs: () => number;
  readonly log: Log;
}

/** Triggers are never exact, so a test that is due within this time runs now. */
const EARLY_MS = 30_000;

export function testCallsTask({ ask, isOurs, wallMs, log }: TestCallsTaskOptions): Job {
  return {
    name: 'test-calls',
    scope: 'site',
    cron: '* * * * *',
    run: async () => {
      if (!isOurs()) return;
      const { isOn, tests } = await ask('testCalls');
      if (!isOn) return;
      for (const { number, trunkId, dueWallMs } of tests) {
        if (dueWallMs > wallMs() + EARLY_MS || !isOurs()) continue;
        try {
          await ask('runTestCall', { number, trunk: trunkId });
        } catch (error) {
          log.warn({ err: error, number, trunkId }, 'could not place a test call');
        }
      }
    },
  };
}
