/** Runs the simulated hospital traffic of `npm start` at a higher rate. */
import { HospitalTraffic } from '#ops/lab/traffic/hospital-traffic.js';
import {
  clock,
  DR_ADDRESSES,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  SITE_NODES,
} from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

spec('simulated hospital traffic', { deadlineMs: 120_000 }, (it) => {
  it('connects callers to agents without any failed call', async (t) => {
    const { box } = makeTestBox({ isAllDay: true });
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 20_000 });
    const traffic = new HospitalTraffic({
      box,
      clock,
      rng: t.rng,
      addresses: SERVICE_ADDRESSES,
      drAddresses: DR_ADDRESSES,
      hasGuests: false,
      report: () => undefined,
      settings: { callsPerMinute: 60, talkMsMean: 2000, nodes: SITE_NODES },
    });
    t.defer(() => traffic.stop());
    await traffic.start();
    const { failed } = await waitFor(
      'calls have been answered and have ended',
      () => {
        const report = traffic.report();
        const isEnough = report.waitsMs.length >= 3 && report.ended >= 3;
        return isEnough ? report : notYet(report);
      },
      { deadlineMs: 60_000, intervalMs: 500 },
    );
    assert.is(failed, 0);
  });
});
