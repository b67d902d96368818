import { localTimeOf } from '#appliance/call-control/routing/local-time.js';
import { addBusinessMinutes, closedUntil, type BusinessHours } from '#cluster/base/business-hours.js';
import { assert, spec } from '#test/support/spec.js';

/** Saturdays are mornings only; the following Monday is a holiday. */
const HOURS: BusinessHours = {
  weekly: [
    { days: [1, 2, 3, 4, 5], from: '08:00', to: '12:00' },
    { days: [1, 2, 3, 4, 5], from: '13:30', to: '18:00' },
    { days: [6], from: '08:00', to: '12:00' },
  ],
  exceptions: [{ date: '2026-11-30', hours: [] }],
};

const at = (text: string): number => new Date(text).getTime();

function opens(text: string, hours: BusinessHours | undefined = HOURS): string {
  const wallMs = closedUntil(hours, at(text), localTimeOf);
  if (wallMs === undefined) return 'open';
  const { date, minutes } = localTimeOf(wallMs);
  return `${date} ${String(minutes / 60)}`;
}

spec('closedUntil', (it) => {
  it('returns the next opening after lunch, on the next day or after a holiday', () => {
    assert.is(opens('2026-11-26T09:00'), 'open');
    assert.is(opens('2026-11-26T12:10'), '2026-11-26 13.5');
    assert.is(opens('2026-11-26T22:00'), '2026-11-27 8');
    assert.is(opens('2026-11-28T17:00'), '2026-12-01 8');
  });

  it('treats a department without hours as open, and returns a recheck time if no opening is in sight', () => {
    assert.is(closedUntil(undefined, at('2026-11-26T03:00'), localTimeOf), undefined);
    assert.ok((closedUntil({ weekly: [], exceptions: [] }, 0, localTimeOf) ?? 0) > 0);
  });
});

spec('addBusinessMinutes', (it) => {
  const WEEK: BusinessHours = { ...HOURS, exceptions: [{ date: '2026-11-30', hours: [] }] };
  const add = (
    hours: BusinessHours | undefined,
    from: string,
    minutes: number,
    zone = 'Asia/Shanghai',
  ): number => addBusinessMinutes(hours, Date.parse(from), minutes, zone);

  it('skips breaks, nights, Sundays and holidays', () => {
    assert.is(add(WEEK, '2026-11-26T11:30:20+08:00', 60), Date.parse('2026-11-26T14:00:20+08:00'));
    assert.is(add(WEEK, '2026-11-26T22:00:20+08:00', 15), Date.parse('2026-11-27T08:15:00+08:00'));
    assert.is(add(WEEK, '2026-11-28T11:00:00+08:00', 120), Date.parse('2026-12-01T09:00:00+08:00'));
  });

  it('follows a change to winter time', () => {
    assert.is(
      add(WEEK, '2026-10-24T11:00:00+02:00', 120, 'Europe/Berlin'),
      Date.parse('2026-10-26T09:00:00+01:00'),
    );
  });

  it('counts around the clock if the department is always or never open', () => {
    for (const hours of [undefined, { weekly: [], exceptions: [] }])
      assert.is(add(hours, '2026-11-29T03:00:00Z', 60), Date.parse('2026-11-29T04:00:00Z'));
  });
});
