import { FakeClock } from '../../../../cluster/base/clock.js';
import type { DaemonHealth } from '../../../../cluster/health/daemon-probe.js';
import { StuckRelay } from '../../../../cluster/health/stuck-relay.js';
import { assert, spec } from '../../../support/spec.js';

const UP: DaemonHealth = { name: 'rtpengine', state: 'up', detail: 'responding' };
const GONE: DaemonHealth = { name: 'rtpengine', state: 'down', detail: 'refused' };
const SILENT: DaemonHealth = { ...GONE, isSilent: true };

/** @param seen at one look each second; a number: nobody looks for so many ms @returns at which looks it is restarted */
async function restarts(seen: readonly (DaemonHealth | number)[]): Promise<readonly number[]> {
  const clock = new FakeClock();
  const relay = new StuckRelay(clock);
  const found: number[] = [];
  for (const [index, one] of seen.entries()) {
    await clock.advance(typeof one === 'number' ? one : 1000);
    if (typeof one !== 'number' && relay.look([one])) found.push(index);
  }
  return found;
}

spec('a media relay that stands still', (it) => {
  it('is started anew after 4 s, once, before its sockets are full', async () => {
    const still = [UP, SILENT, SILENT, SILENT, SILENT, SILENT, SILENT, SILENT];
    assert.equal(await restarts(still), [5]);
  });

  it('is not when it goes on sooner, is away, or has not answered yet', async () => {
    assert.equal(await restarts([UP, SILENT, SILENT, SILENT, UP, UP]), []);
    assert.equal(await restarts([UP, SILENT, SILENT, GONE, GONE, GONE, GONE, UP]), []);
    assert.equal(await restarts([SILENT, SILENT, SILENT, SILENT, SILENT, SILENT, UP]), []);
  });

  it('is when the whole node stood still', async () => {
    assert.equal(await restarts([UP, UP, 5000, UP, UP]), [3]);
    assert.equal(await restarts([UP, UP, 2000, UP, UP]), []);
  });
});
