import { predictFullWallMs } from '#appliance/recorder/archive/disk-space.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { assert, spec } from '#test/support/spec.js';

const diskWith = (...days: readonly number[]) => ({
  usedBytes: 200,
  freeBytes: 1000,
  daily: days.map((bytes) => ({ day: '', bytes })),
});

spec('the disk forecast', (it) => {
  it('ignores today and a day of catching up', () => {
    assert.is(predictFullWallMs(diskWith(9000, 10, 10, 1), undefined, 0), 100 * DAY_MS);
  });

  it('counts the busy days on which a node wrote G.711, and is not put off by a holiday', () => {
    assert.is(predictFullWallMs(diskWith(50, 40, 10, 10, 10, 10, 10, 1), undefined, 0), 50 * DAY_MS);
    assert.is(predictFullWallMs(diskWith(10, 10, 10, 10, 0, 0, 0, 1), undefined, 0), 100 * DAY_MS);
  });

  it('is empty without growth, or if recordings move to S3 before the disk is full', () => {
    assert.is(predictFullWallMs(diskWith(), undefined, 0), null);
    assert.is(predictFullWallMs(diskWith(10, 1), 119, 0), null);
    assert.is(predictFullWallMs(diskWith(10, 1), 121, 0), 100 * DAY_MS);
  });
});
