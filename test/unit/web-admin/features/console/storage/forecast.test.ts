import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import { forecastStorage, type DiskSample } from '#web-admin/features/console/storage/model/forecast.js';
import { assert, spec } from '#test/support/spec.js';

const GB = 1e9;
const EMPTY = { recordings: 0, database: 0, archive: 0, attachments: 0, backups: 0, audit: 0, other: 0 };
const SPARE_BYTES = 512 * 2 ** 20;

type Use = (day: number) => Partial<DiskSample['bytes']>;

/** Forecasts from so many days of use, on the last of which 100 GB are left apart from the fixed reserve. */
function forecast(days: number, use: Use, latest: Partial<DiskSample> = {}) {
  const samples = Array.from({ length: days }, (_, day): DiskSample => {
    const bytes = { ...EMPTY, ...use(day) };
    const freeBytes = 100 * GB + SPARE_BYTES;
    return {
      day: String(day),
      wallMs: day * DAY_MS,
      totalBytes: freeBytes + sum(Object.values(bytes)),
      freeBytes,
      bytes,
      recorder: null,
      hasRecordingVolume: false,
    };
  });
  return forecastStorage(samples.slice(0, -1), { ...samples.at(-1)!, ...latest });
}

spec('the storage forecast', (it) => {
  it('needs four days, and then names the kind that grows fastest', () => {
    const use: Use = (day) => ({ backups: 3 * GB * day, attachments: GB * day, other: 500 * GB });
    assert.equal([forecast(3, use).daysLeft, forecast(3, use).dailyBytes], [null, null]);
    const { daysLeft, cause, dailyBytes } = forecast(4, use);
    assert.equal([daysLeft, cause, dailyBytes?.attachments], [25, 'backups', GB]);
  });

  it('evens out weekends and monthly steps', () => {
    const workdays: Use = (day) => ({ other: 7 * GB * (5 * Math.floor(day / 7) + Math.min(5, day % 7)) });
    for (const days of [28, 29, 33]) assert.is(forecast(days, workdays).daysLeft, 20);
    assert.is(forecast(120, (day) => ({ archive: 31 * GB * Math.floor(day / 31) })).daysLeft, 100);
  });

  it('takes neither a single step nor a shrinking disk for growth', () => {
    for (const days of [4, 10, 22, 60, 120])
      for (let step = 1; step < days; step += 1)
        assert.is(forecast(days, (day) => ({ other: day < step ? 0 : 90 * GB })).daysLeft, null);
    assert.is(forecast(30, (day) => ({ other: (100 - day) * GB })).daysLeft, null);
  });

  it('follows growth that began two weeks ago', () => {
    assert.is(forecast(120, (day) => ({ other: 2 * GB * Math.max(0, day - 105) })).daysLeft, 50);
  });

  it('ends when a backup no longer fits', () => {
    assert.is(forecast(10, (day) => ({ database: 20 * GB, other: GB * day })).daysLeft, 20);
    assert.is(forecast(1, () => ({ database: 25 * GB })).daysLeft, 0);
  });

  it('adds recordings only if they share the disk and do not move to S3 in time', () => {
    const use: Use = (day) => ({ recordings: 3 * GB * day, other: GB * day });
    const outlookOf = (fullDay: number | null, hasRecordingVolume: boolean) => {
      const recorder = { freeBytes: 60 * GB, fullWallMs: fullDay === null ? null : fullDay * DAY_MS };
      const { daysLeft, cause } = forecast(11, use, { recorder, hasRecordingVolume });
      return [daysLeft, cause];
    };
    assert.equal(outlookOf(30, false), [15, 'recordings']);
    assert.equal(outlookOf(null, false), [60, 'other']);
    assert.equal(outlookOf(30, true), [20, 'recordings']);
    assert.equal(outlookOf(300, true), [100, 'other']);
  });
});
