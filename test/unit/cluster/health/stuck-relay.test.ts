import { FakeClock } from '#cluster/base/clock.js';
import type { DaemonHealth } from '#cluster/contracts/node-service.js';
import { RelayStallDetector } from '#cluster/health/stuck-relay.js';
import { assert, spec } from '#test/support/spec.js';

const UP: DaemonHealth = { name: 'rtpengine', state: 'up', detail: 'responding' };
const GONE: DaemonHealth = { name: 'rtpengine', state: 'down', detail: 'refused' };
const SILENT: DaemonHealth = { ...GONE, isSilent: true };

/**
 * Runs one check per second.
 * @param seen The result of each check, or a number of milliseconds without any check.
 * @returns The indices of the checks that trigger a restart.
 */
async function restarts(seen: readonly (DaemonHealth | number)[]): Promise<readonly number[]> {
  const clock = new FakeClock();
  const relay = new RelayStallDetector(clock);
  const found: number[] = [];
  for (const [index, one] of seen.entries()) {
    await clock.advance(typeof one === 'number' ? one : 1000);
    if (typeof one !== 'number' && relay.observe([one])) found.push(index);
  }
  return found;
}

spec('stalled rtpengine', (it) => {
  it('is restarted once after 4 s, before its socket buffers fill', async () => {
    const still = [UP, SILENT, SILENT, SILENT, SILENT, SILENT, SILENT, SILENT];
    assert.equal(await restarts(still), [5]);
  });

  it('is not restarted if it resumes sooner, has exited or has never responded', async () => {
    assert.equal(await restarts([UP, SILENT, SILENT, SILENT, UP, UP]), []);
    assert.equal(await restarts([UP, SILENT, SILENT, GONE, GONE, GONE, GONE, UP]), []);
    assert.equal(await restarts([SILENT, SILENT, SILENT, SILENT, SILENT, SILENT, UP]), []);
  });

  it('is restarted after the whole node has stalled', async () => {
    assert.equal(await restarts([UP, UP, 5000, UP, UP]), [3]);
    assert.equal(await restarts([UP, UP, 2000, UP, UP]), []);
  });
});
