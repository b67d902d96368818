import { waitsForHoliday } from '#appliance/business/channels/programmes/model/schedule.js';
import { forecastCalls } from '#appliance/business/workforce/staffing/model/calendar-forecast.js';
import { addDays, listDays, utcDayOf, weekdayOf } from '#cluster/base/calendar.js';
import { isDepartmentOpen } from '#cluster/base/hospital-calendar.js';
import { sum } from '#cluster/base/lists.js';
import type { Routing } from '#cluster/schema/routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { MAIN_NUMBER, openWizardSite, planWizardConfigs } from '#test/support/fakes/wizard-site.js';
import { assert, spec } from '#test/support/spec.js';
import { withoutDepartment } from '#web-admin/features/console/departments/model/department-rules.js';
import {
  findMissingYear,
  putEntries,
  withOneCalendar,
} from '#web-admin/features/telephony/calendar/model/edit-calendar.js';
import { entriesOfNotice, HOLIDAY_NOTICES } from '#cluster/base/national-holidays.js';
import { rebaseDraft } from '#web-admin/features/telephony/routing/model/edit-routing.js';

const BASE = planWizardConfigs().routing;
const TIMES = { from: '08:00', to: '17:00' };
const weekly = [{ days: [1, 2, 3, 4, 5], ...TIMES }];
const YEAR_2026 = entriesOfNotice(HOLIDAY_NOTICES[0]!, 'zh');
const DATES_2026 = YEAR_2026.flatMap(({ kind, first, last }) =>
  listDays([first, last]).map((date) => ({ date, hours: kind === 'holiday' ? [] : [TIMES] })),
);

/** Reception is open around the clock. */
function hospital(calendar: readonly object[], exceptions: readonly object[] = []): Routing {
  const departments = Object.entries({
    emergency: { hours: { weekly } },
    reception: {},
    office: { hours: { weekly, exceptions } },
    weekend: { hours: { weekly: [{ days: [6], ...TIMES }], exceptions } },
    cover: { hours: { weekly, ignoresCalendar: true } },
  }).map(([id, rest]) => ({ id, names: { zh: id, en: id }, ...rest }));
  return parseRouting({ ...BASE, departments, calendar });
}

function openOn(routing: Routing, date: string, hour = 10): string {
  const at = { date, weekday: weekdayOf(date) + 1, minutes: 60 * hour };
  return routing.departments.flatMap(({ id }) => (isDepartmentOpen(routing, id, at) ? id : [])).join(' ');
}

/** Returns the daily totals, after eight weeks with 20 calls on each of the office's working days. */
function forecast(routing: Routing, id: string, week: string, callsOff = 0): number[] {
  const history = listDays([addDays(week, -56), addDays(week, -1)]).map((date) =>
    new Array<number>(48).fill(0).with(20, openOn(routing, date).includes('office') ? 20 : callsOff),
  );
  const calls = forecastCalls(routing, id, history, week, week)!;
  return [0, 1, 2, 3, 4, 5, 6].map((day) => Math.round(sum(calls.slice(48 * day, 48 * day + 48))));
}

spec('the hospital calendar', (it) => {
  it('closes a range and opens a make-up day, but closes no department that must stay open', () => {
    const routing = hospital(YEAR_2026);
    for (const date of ['2026-10-01', '2026-10-07'])
      assert.is(openOn(routing, date), 'emergency reception cover');
    for (const date of ['2026-09-30', '2026-10-08'])
      assert.is(openOn(routing, date), 'emergency reception office cover');
    assert.is(openOn(routing, '2026-10-10'), 'reception office weekend');
    assert.is(openOn(routing, '2026-10-10', 18), 'reception');
  });

  it('prefers an entry that names the department, and then the shorter one', () => {
    const routing = hospital([
      { kind: 'holiday', first: '2026-10-05', last: '2026-10-06', hours: [{ from: '08:00', to: '12:00' }] },
      { kind: 'holiday', first: '2026-10-01', last: '2026-10-31', departmentIds: ['weekend', 'reception'] },
      ...YEAR_2026,
    ]);
    assert.is(openOn(routing, '2026-10-05'), 'emergency office cover');
    assert.is(openOn(routing, '2026-10-05', 13), 'emergency cover');
    assert.is(
      parseRouting(withoutDepartment(routing, 'weekend')).calendar?.[1]?.departmentIds?.join(),
      'reception',
    );
  });

  it('takes emergencies by number and by key while a holiday closes every department', async (t) => {
    const site = await openWizardSite(t);
    const { node, clock } = site;
    const today = utcDayOf(clock.wallMs());
    await site.change('Routing', {
      calendar: [
        {
          kind: 'holiday',
          first: addDays(today, -1),
          last: addDays(today, 6),
          departmentIds: ['emergency', 'reception'],
        },
      ],
    });
    assert.is(node.control.dialPlan.planDepartment('reception').kind, 'closed');
    assert.ok(node.control.dialPlan.closedUntil('reception')! > Date.parse(addDays(today, 6)));
    const byNumber = node.calls('13800000001', BASE.numbers.find(({ isEmergency }) => isEmergency)!.number);
    const byKey = node.calls('13800000002', MAIN_NUMBER);
    await clock.advance(2000);
    node.control.sip.onLeg({ kind: 'key', legId: `${byKey}-0`, key: '1' });
    await clock.advance(10_000);
    for (const callId of [byNumber, byKey])
      assert.is(node.control.acd.state.entries[callId]?.departmentId, 'emergency');
    assert.equal(await site.testKey(), ['menu ok', 'queue ok', 'afterHours ok']);
  });

  it("turns the departments' special dates into shared ranges with the same effect", () => {
    assert.is(DATES_2026.length, 39);
    const old = hospital(
      [],
      [...DATES_2026, { date: '2026-10-02', hours: [TIMES] }, { date: '2026-02-30', hours: [] }],
    );
    const moved = parseRouting(withOneCalendar(old));
    assert.is(moved.calendar?.length, YEAR_2026.length);
    assert.equal(
      moved.departments.flatMap(({ hours }) => hours?.exceptions ?? []),
      [],
    );
    for (const date of listDays(['2025-12-31', '2026-12-31']))
      assert.is(openOn(moved, date), openOn(old, date), date);
    assert.not.ok('calendar' in BASE, 'a config has no calendar until it is used');
  });

  it('forecasts 20 calls for the working Saturday, and is not misled by the holiday afterwards', () => {
    for (const routing of [hospital(YEAR_2026), hospital([], DATES_2026)]) {
      assert.equal(forecast(routing, 'office', '2026-10-05'), [0, 0, 0, 20, 20, 20, 0]);
      assert.equal(forecast(routing, 'office', '2026-10-12'), [20, 20, 20, 20, 20, 0, 0]);
    }
    assert.equal(forecast(hospital(YEAR_2026), 'reception', '2026-10-05', 5), [5, 5, 5, 20, 20, 20, 5]);
    assert.equal(forecast(hospital(YEAR_2026), 'emergency', '2026-10-05', 5), [20, 20, 20, 20, 20, 20, 5]);
  });

  it('holds no follow-up that would expire during the holiday', () => {
    const waits = (last: string) => waitsForHoliday(hospital(YEAR_2026), 'office', ['2026-10-02', last]);
    assert.equal([waits('2026-10-07'), waits('2026-10-08')], [false, true]);
  });

  it('has 13 statutory days in each published year, and adds a year only once', () => {
    for (const notice of HOLIDAY_NOTICES) {
      const entries = entriesOfNotice(notice, 'en');
      const workdays = entries.filter(({ kind }) => kind === 'workday');
      const weekdaysOff = entries
        .flatMap(({ first, last }) => listDays([first, last]))
        .filter((day) => weekdayOf(day) < 5);
      assert.is(weekdaysOff.length - workdays.length, 13);
      assert.equal(putEntries(withOneCalendar(hospital(entries)), entries).calendar, entries);
    }
  });

  it('asks for a year from the November before it until it is complete', () => {
    assert.equal(
      ['2026-03-01', '2026-11-14', '2026-11-15', '2027-01-02'].map((day) => findMissingYear(YEAR_2026, day)),
      [undefined, undefined, 2027, 2027],
    );
    assert.is(findMissingYear(YEAR_2026.slice(0, 4), '2026-03-01'), 2026);
  });

  it('names the field of a wrong entry', () => {
    for (const wrong of [
      { first: '2026-02-30' },
      { last: '2025-12-31' },
      { last: '2062-01-03' },
      { departmentIds: ['none'] },
      { hours: [{ from: '12:00', to: '08:00' }] },
    ])
      assert.throws(
        () => hospital([{ ...YEAR_2026[0], ...wrong }]),
        new RegExp(`calendar\\[0\\]\\.${Object.keys(wrong).join()}`),
      );
  });

  it('survives a routing draft that began before it was changed', () => {
    const [base, active] = [hospital([]), hospital(YEAR_2026)];
    assert.equal(rebaseDraft(base, { ...base, dtmf: [] }, active), { ...active, dtmf: [] });
    assert.is(rebaseDraft(base, hospital(YEAR_2026.slice(1)), active), undefined);
  });
});
