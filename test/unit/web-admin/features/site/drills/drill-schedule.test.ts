import type { Operation } from '#ops/runner/plan.js';
import { decideStanding, type ActiveSchedule } from '#web-admin/features/site/drills/model/drill-schedule.js';
import { assert, spec } from '#test/support/spec.js';

/** A time in January 2027 in Shanghai. The 3rd and the 10th are Sundays. */
const at = (dayAndTime: string): number => Date.parse(`2027-01-${dayAndTime.replace(' ', 'T')}+08:00`);
const SUNDAYS: ActiveSchedule = { every: 'week', day: 7, time: '03:00', sinceWallMs: at('01 00:00') };
const ran = (state: Operation['state'], when: string) => ({ state, startedWallMs: at(when) });
const standing = (now: string, ...recent: ReturnType<typeof ran>[]) =>
  decideStanding(SUNDAYS, recent, at(now), 'Asia/Shanghai');

spec('the drill schedule', (it) => {
  it('reports that a new site skips a regular time', () => {
    const daily = { every: 'day', day: 1, time: '06:30', sinceWallMs: at('29 06:49') } as const;
    const early = decideStanding(daily, [], at('28 06:49'), 'Asia/Shanghai');
    assert.equal([early.nextWallMs, early.isPostponed], [at('30 06:30'), true]);
    assert.is(decideStanding(daily, [], at('29 06:31'), 'Asia/Shanghai').isPostponed, false);
  });

  it('raises no alarm before the first scheduled time', () => {
    assert.equal(standing('03 02:59'), {
      nextWallMs: at('03 03:00'),
      changesWallMs: at('03 03:00'),
      isPostponed: false,
      isDue: false,
      missedWallMs: undefined,
      failedWallMs: undefined,
    });
  });

  it('is due once, and for one hour only', () => {
    assert.ok(standing('03 03:00').isDue);
    assert.not.ok(standing('03 03:01', ran('aborted', '03 03:00')).isDue);
    assert.not.ok(standing('03 04:00').isDue);
  });

  it('is overdue until a drill has run, even while the next one is due', () => {
    assert.is(standing('03 04:00', ran('aborted', '03 03:00')).missedWallMs, at('03 03:00'));
    assert.is(standing('10 03:00').missedWallMs, at('03 03:00'));
    assert.is(standing('04 10:00', ran('passed', '04 09:00')).missedWallMs, undefined);
  });

  it('keeps a failure until a later drill passes', () => {
    const failed = ran('failed', '03 03:00');
    assert.is(standing('05 00:00', ran('aborted', '04 09:00'), failed).failedWallMs, at('03 03:00'));
    assert.is(standing('05 00:00', ran('passed', '04 09:00'), failed).failedWallMs, undefined);
  });

  it('keeps the local time across a change to summer time', () => {
    const monthly: ActiveSchedule = { every: 'month', day: 2, time: '03:00', sinceWallMs: 0 };
    const { nextWallMs } = decideStanding(monthly, [], Date.parse('2027-03-03T00:00Z'), 'Europe/Berlin');
    assert.is(nextWallMs, Date.parse('2027-04-02T03:00+02:00'));
  });
});
