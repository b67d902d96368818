import { dateTimeText, isDay, lastDays, localTimeOf, periodOf } from '#cluster/base/calendar.js';
import { assert, spec } from '#test/support/spec.js';

const HOUR_MS = 3_600_000;

spec('calendar days', (it) => {
  it("are counted in the hospital's time zone and include today", () => {
    const nowMs = Date.parse('2026-12-24T17:00:00Z');
    assert.equal(lastDays(1, nowMs, 'Asia/Shanghai'), ['2026-12-25', '2026-12-25']);
    assert.equal(lastDays(7, nowMs, 'America/New_York'), ['2026-12-18', '2026-12-24']);
  });

  it('start and end at local midnight', () => {
    const { from, to } = periodOf(['2019-02-28', '2019-03-01'], 'Asia/Shanghai');
    assert.equal([from, to + 1], ['2019-02-27T16:00:00Z', '2019-03-01T16:00:00Z'].map(Date.parse));
  });

  it('have 23 or 25 hours on daylight saving changes', () => {
    const hoursOf = (day: string, zone: string): number => {
      const { from, to } = periodOf([day, day], zone);
      return (to + 1 - from) / HOUR_MS;
    };
    assert.is(hoursOf('2026-03-08', 'America/New_York'), 23);
    assert.is(hoursOf('2026-11-01', 'America/New_York'), 25);
    assert.is(hoursOf('2026-09-27', 'Pacific/Auckland'), 23);
  });

  it('change their offset at the exact instant, whatever was converted before', () => {
    const changeMs = Date.parse('2026-10-03T15:30:00Z');
    assert.is(dateTimeText(changeMs - 1, 'Australia/Lord_Howe'), '2026-10-04 01:59:59');
    assert.is(dateTimeText(changeMs, 'Australia/Lord_Howe'), '2026-10-04 02:30:00');
    assert.equal(localTimeOf(changeMs, 'Asia/Kathmandu'), { date: '2026-10-03', weekday: 6, minutes: 1275 });
  });

  it('exist only if the calendar has them', () => {
    const texts = ['2028-02-29', '2027-02-29', '2027-13-01', '2027-01', '+010000-01', ''];
    assert.equal(texts.filter(isDay), ['2028-02-29']);
  });
});
