/** One node carries the busiest hour of a 65-agent hospital. It needs two cores that nothing else uses. */
import process from 'node:process';
import { withBusySite } from '#test/bench/hospital/busy-site.js';
import { CONCURRENT_CALLS } from '#test/bench/hospital/plan.js';
import { describeSamples } from '#test/bench/hospital/samples.js';
import { assert, spec } from '#test/support/spec.js';

const MEASURED_MS = 45_000;
const LIMIT_MS = 300_000;
const log = (line: string): void => void process.stdout.write(`${line}\n`);

spec('the busiest hour on one node', { deadlineMs: LIMIT_MS + 30_000 }, (it) => {
  for (const [recording, usesDefaults] of [
    ['in G.711', false],
    ['as a new site does', true],
  ] as const)
    it(`has no failed sample and no failed call, recording ${recording}`, async () => {
      const options = {
        layout: 'single',
        usesDefaults,
        measuredMsMax: MEASURED_MS,
        log,
        signal: AbortSignal.timeout(LIMIT_MS),
      } as const;
      await withBusySite(options, async ({ measure }) => {
        const measurement = measure(MEASURED_MS);
        const samples = await measurement.samples;
        for (const line of describeSamples(samples)) log(line);
        assert.equal(describeSamples(samples.filter(({ problem }) => problem !== undefined)), []);
        for (const metric of ['apiMs', 'pageMs', 'screenPopMs', 'chatDeliveryMs', 'hl7AckMs'])
          assert.ok(
            samples.some((sample) => sample.metric === metric),
            `there is no sample of ${metric}`,
          );
        const recorded = await measurement.recordedCalls;
        assert.ok(Math.min(...recorded) >= CONCURRENT_CALLS - 2, `recorded calls: ${recorded.join(', ')}`);
        assert.is(await measurement.failedCalls, 0);
      });
    });
});
