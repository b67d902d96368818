/** Tests the pure models of forecasts, rosters and routing suggestions. */
import { sum } from '#cluster/base/lists.js';
import { seededRng } from '#cluster/base/rng.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { toHistories } from '#appliance/business/workforce/staffing/history.js';
import { measureAdherence } from '#appliance/business/workforce/staffing/model/adherence.js';
import { Coverage } from '#appliance/business/workforce/staffing/model/coverage.js';
import { planStaffing, type Demand } from '#appliance/business/workforce/staffing/model/demand.js';
import { agentsNeeded, predict } from '#appliance/business/workforce/staffing/model/erlang.js';
import { backtest, forecastWeek } from '#appliance/business/workforce/staffing/model/forecast.js';
import {
  proposeRoster,
  type Candidate,
} from '#appliance/business/workforce/staffing/model/propose-roster.js';
import {
  ALWAYS_AVAILABLE,
  constraintsOf,
  DEFAULT_RULES,
  findViolations,
  hoursOf,
  spanOf,
  type Availability,
  type Shift,
} from '#appliance/business/workforce/staffing/model/shifts.js';
import {
  applySuggestion,
  suggestRouting,
  type CallGroup,
} from '#appliance/business/workforce/staffing/model/suggestions.js';
import { datesOf, range, WEEK_SLOTS } from '#appliance/business/workforce/staffing/model/week.js';
import { assert, spec } from '#test/support/spec.js';

const WEEK = '2026-12-28';
const TARGET = { percent: 80, seconds: 20 };

function isNear(actual: number, expected: number, tolerance: number): void {
  assert.ok(Math.abs(actual - expected) <= tolerance, `${String(actual)} is not ${String(expected)}`);
}

function demandOf(
  departmentId: string,
  callsAt: (slot: number) => number,
  more: Partial<Demand> = {},
): Demand {
  const calls = range(WEEK_SLOTS).map(callsAt);
  return { departmentId, isEmergency: false, calls, handleSeconds: 180, target: TARGET, skills: [], ...more };
}

function agentOf(
  agentId: string,
  departments: readonly string[],
  availability: Availability = ALWAYS_AVAILABLE,
): Candidate {
  const constraints = constraintsOf(WEEK, DEFAULT_RULES, availability);
  return { agentId, departmentsByDay: range(7).map(() => departments), skills: [], constraints, fixed: [] };
}

spec('Erlang formulas', (it) => {
  it('size the busy hour of 1,000 to 10,000 calls a day for 80/20, 90/15 and 95/10', () => {
    const targets = [TARGET, { percent: 90, seconds: 15 }, { percent: 95, seconds: 10 }];
    const table = [1000, 3000, 5000, 10_000].map((calls) =>
      targets.map((target) =>
        agentsNeeded({ erlangs: (calls * 0.15 * 180) / 3600, handleSeconds: 180 }, target),
      ),
    );
    assert.equal(table, [
      [11, 12, 13],
      [27, 29, 31],
      [43, 45, 48],
      [82, 85, 88],
    ]);
  });

  it('reduce Erlang A to Erlang C for endless patience, and to Erlang B for none', () => {
    const traffic = { erlangs: 10, handleSeconds: 180 };
    isNear(
      predict({ ...traffic, patienceSeconds: 1e7 }, 13, 20).serviceLevel,
      predict(traffic, 13, 20).serviceLevel,
      1e-4,
    );
    // Erlang B tables give 21.46% for 10 erlangs on 10 lines.
    isNear(predict({ ...traffic, patienceSeconds: 0.01 }, 10, 1).abandonment, 0.2146, 1e-3);
  });

  it('give finite results for overload, no agents, no calls and a target of 100%', () => {
    const overloaded = predict({ erlangs: 2000, handleSeconds: 180, patienceSeconds: 3600 }, 100, 20);
    assert.is(overloaded.serviceLevel, 0);
    isNear(overloaded.abandonment, 0.95, 1e-6);
    assert.is(predict({ erlangs: 1, handleSeconds: 180, patienceSeconds: 60 }, 0, 20).serviceLevel, 0);
    assert.is(predict({ erlangs: 0.001, handleSeconds: 180, patienceSeconds: 60 }, 500, 20).serviceLevel, 1);
    assert.is(agentsNeeded({ erlangs: 0, handleSeconds: 180 }, TARGET), 0);
    assert.ok(agentsNeeded({ erlangs: 7.5, handleSeconds: 180 }, { percent: 100, seconds: 1 }) < 25);
  });

  it('show what a flu peak and lost seats do to the normal staffing', () => {
    const demand = demandOf('reception', () => 75);
    const plan = (volumePercent: number, lostShare: number, shrinkagePercent = 0) =>
      planStaffing(
        demand,
        { shrinkagePercent, patienceSeconds: undefined },
        { volumePercent, handlePercent: 100, lostShare },
      );
    assert.ok(plan(100, 0).serviceLevelPercent! >= 80);
    assert.equal(plan(300, 0).slots[0], { calls: 225, agents: 11, scenarioAgents: 27 });
    assert.is(plan(300, 0).serviceLevelPercent, 0);
    assert.equal([plan(100, 0.5).slots[0]?.scenarioAgents, plan(100, 0.5).serviceLevelPercent], [22, 0]);
    assert.is(plan(100, 0, 15).slots[0]?.agents, 13);
  });
});

spec('the forecast', (it) => {
  /** Day 0 is the busy weekday, and calls arrive in slots 16 to 33. */
  const dayOf = (day: number, factor = 1): number[] =>
    range(48).map((slot) => (slot < 16 || slot > 33 ? 0 : factor * (day % 7 === 0 ? 20 : 10)));

  it('continues the weekly pattern from any weekday, despite a holiday and missing days', () => {
    const history = range(59).map((day) => (day === 20 ? undefined : dayOf(day, day === 14 ? 0.1 : 1)));
    const week = forecastWeek(history)!;
    assert.equal(
      week.map((day) => Math.round(day[20]!)),
      [10, 10, 10, 10, 20, 10, 10],
    );
    assert.is(week[0]?.[3], 0);
  });

  it('follows a rise in volume, and beats "same time last week" on noisy data', () => {
    const rng = seededRng('forecast');
    const draw = (mean: number): number => sum(range(2 * Math.round(mean)).map(() => rng.integer(0, 1)));
    const history = range(84).map((day) => dayOf(day, day < 70 ? 1 : 1.5).map(draw));
    isNear(sum(forecastWeek(history)![1]!) / 18, 15, 1.5);
    const { weeks, errorPercent, naiveErrorPercent } = backtest([history])!;
    assert.is(weeks, 4);
    assert.ok(
      errorPercent > 10 && errorPercent < naiveErrorPercent,
      `${String(errorPercent)} ${String(naiveErrorPercent)}`,
    );
  });

  it('does not see the week that it is tested on', () => {
    const history = range(21).map((day) => dayOf(day, day < 14 ? 1 : 2));
    assert.equal(backtest([history]), {
      weeks: 1,
      errorPercent: 50,
      dailyErrorPercent: 50,
      naiveErrorPercent: 50,
    });
  });

  it('is refused with too little history, and is zero for a department without calls', () => {
    assert.is(forecastWeek(range(13).map((day) => dayOf(day))), undefined);
    const silent = range(28).map((day) => dayOf(day, 0));
    assert.is(sum(forecastWeek(silent)!.flat()), 0);
    assert.is(backtest([silent]), undefined);
  });

  it('treats a day without any call at the site as missing, and estimates patience from all waits', () => {
    const row = {
      day: WEEK,
      offered: '{"17":50}',
      departmentId: 'a',
      answered: 40,
      abandoned: 10,
      waitMs: 900_000,
      handleMs: 8_000_000,
    };
    const histories = toHistories([row], ['a', 'b'], ['2026-12-27', WEEK]);
    const { days, handleSeconds, patienceSeconds } = histories.get('a')!;
    assert.equal([days[0], days[1]?.[17], handleSeconds, patienceSeconds], [undefined, 50, 200, 90]);
    assert.equal([histories.get('b')?.days[1]?.[17], histories.get('b')?.handleSeconds], [0, undefined]);
  });
});

spec('rosters', (it) => {
  const shift = (date: string, from = '08:00', to = '16:00'): Shift => ({ date, from, to });
  const violationsOf = (one: Shift, others: readonly Shift[], availability = ALWAYS_AVAILABLE) =>
    findViolations(
      spanOf(WEEK, one),
      others.map((other) => spanOf(WEEK, other)),
      constraintsOf(WEEK, DEFAULT_RULES, availability),
    );

  function propose(demands: readonly Demand[], agents: readonly Candidate[]) {
    const coverage = new Coverage(demands, 0);
    const choices = datesOf(WEEK).flatMap((date) =>
      DEFAULT_RULES.patterns.map((hours) => ({ date, ...hours })),
    );
    return { shifts: proposeRoster(WEEK, choices, agents, coverage), coverage };
  }

  it('check each rule, also across the start of the week', () => {
    assert.equal(violationsOf(shift(WEEK), [shift('2026-12-27', '13:00', '21:00')]), []);
    assert.equal(violationsOf(shift(WEEK), [shift('2026-12-27', '13:30', '21:30')]), ['rest']);
    assert.equal(violationsOf(shift(WEEK, '20:00', '08:30'), []), ['shiftHours']);
    assert.equal(
      violationsOf(
        shift(WEEK),
        datesOf('2026-12-21')
          .slice(1)
          .map((date) => shift(date)),
      ),
      ['consecutiveDays'],
    );
    assert.equal(
      violationsOf(
        shift('2027-01-02'),
        datesOf(WEEK)
          .slice(0, 5)
          .map((date) => shift(date)),
      ),
      ['weeklyHours'],
    );
    const leave = { unavailable: [], leave: [{ first: '2026-12-29', last: '2026-12-29' }] };
    assert.equal(violationsOf(shift(WEEK, '22:00', '06:00'), [], leave), ['unavailable']);
    const sundayNights = { unavailable: [{ days: [7], from: '20:00', to: '09:00' }], leave: [] };
    assert.equal(violationsOf(shift(WEEK), [], sundayNights), ['unavailable']);
  });

  it('size a team that serves two departments for their joint load', () => {
    const coverage = new Coverage(
      [demandOf('a', () => 75), demandOf('b', () => 150, { skills: ['english'] })],
      0,
    );
    assert.is(coverage.at('a', 0).required, 11);
    for (const at of range(25)) coverage.add(agentOf(String(at), ['a', 'b']), { start: -4, end: 1 });
    const { scheduled, required, missingSkills } = coverage.at('b', 0);
    assert.equal([scheduled, required, missingSkills], [25, 27, ['english']]);
    assert.is(coverage.at('a', 0).required, 27);
  });

  it('are proposed without a gap or a violation if there are enough agents', () => {
    const isOffice = (slot: number): boolean => slot % 48 >= 16 && slot % 48 < 32 && slot < 240;
    const demands = [
      demandOf('emergency', () => 0, { isEmergency: true }),
      demandOf('office', (slot) => (isOffice(slot) ? 6 : 0), { skills: ['english'] }),
    ];
    const away = { weeklyHoursMax: 16, unavailable: [], leave: [{ first: WEEK, last: '2026-12-30' }] };
    const agents = [
      ...range(6).map((at) => agentOf(`e${String(at)}`, ['emergency'])),
      agentOf('part-time', ['office'], away),
      agentOf('o1', ['office']),
      { ...agentOf('o2', ['office']), skills: ['english'] },
      agentOf('unneeded', ['elsewhere']),
    ];
    const { shifts, coverage } = propose(demands, agents);
    for (const { departmentId } of demands)
      for (const slot of range(WEEK_SLOTS)) {
        const { scheduled, required, missingSkills } = coverage.at(departmentId, slot);
        assert.ok(scheduled >= required && missingSkills.length === 0, `${departmentId} ${String(slot)}`);
      }
    for (const { agentId } of agents) {
      const own = shifts.get(agentId)!;
      const availability = agentId === 'part-time' ? away : ALWAYS_AVAILABLE;
      assert.equal(
        own.flatMap((one) =>
          violationsOf(
            one,
            own.filter((other) => other !== one),
            availability,
          ),
        ),
        [],
      );
    }
    assert.equal(shifts.get('unneeded'), []);
    // The need is 168 hours of emergency cover and two agents for 40 office hours.
    assert.is(hoursOf([...shifts.values()].flat()), 248);
  });

  it('staff the emergency department first if there are too few agents', () => {
    const demands = [
      demandOf('emergency', () => 0.1, { isEmergency: true }),
      demandOf('office', (slot) => (slot % 48 === 20 ? 30 : 0)),
    ];
    const { coverage } = propose(
      demands,
      range(4).map((at) => agentOf(String(at), ['emergency', 'office'])),
    );
    assert.is(
      range(WEEK_SLOTS).filter((slot) => coverage.at('emergency', slot).scheduled > 0).length / 2,
      160,
    );
  });

  it('leave no emergency seat empty for the sake of a busy department, with five or six agents who can take both', () => {
    const isBusy = (slot: number): boolean => slot % 48 >= 18 && slot % 48 < 36;
    const demands = [
      demandOf('emergency', () => 0.1, { isEmergency: true }),
      demandOf('office', (slot) => (isBusy(slot) ? 400 : 0)),
    ];
    const weekend = { unavailable: [], leave: [{ first: '2027-01-02', last: '2027-01-03' }] };
    for (const [count, away] of [
      [5, 0],
      [6, 0],
      [5, 2],
      [6, 3],
    ] as const) {
      const agents = range(count).map((at) =>
        agentOf(String(at), ['emergency', 'office'], at < away ? weekend : ALWAYS_AVAILABLE),
      );
      const { coverage } = propose(demands, agents);
      assert.equal(
        range(WEEK_SLOTS).filter((slot) => coverage.at('emergency', slot).scheduled === 0),
        [],
        `${String(count)} agents, of whom ${String(away)} are away at the weekend`,
      );
    }
  });

  it('measure adherence within the period, without counting overlapping records twice', () => {
    const span = (fromWallMs: number, toWallMs: number, isWorking = true) => ({
      fromWallMs,
      toWallMs,
      isWorking,
    });
    const states = [span(5, 30), span(20, 40), span(40, 50, false), span(60, 200)];
    assert.equal(measureAdherence(span(0, 80), [span(10, 100)], states), {
      scheduledMs: 70,
      adherentMs: 50,
      notReadyMs: 10,
      unscheduledMs: 5,
    });
  });
});

spec('routing suggestions', (it) => {
  const routing = parseRouting(exampleRouting);
  const group = (departmentId: string, intent: string, transferredTo: string, calls: number): CallGroup => ({
    departmentId,
    intent,
    outcome: 'answered',
    transferredTo,
    calls,
  });

  it('give their evidence, yield a valid config, and disappear once applied', () => {
    const groups = [
      group('reception', 'report', 'pharmacy', 38),
      group('reception', 'report', '', 62),
      group('complaints', 'report', '', 5),
      group('appointments', '', 'fever-clinic', 60),
      group('appointments', '', '', 30),
      { ...group('complaints', '', '', 25), outcome: 'closed' as const },
    ];
    const suggestions = suggestRouting(routing, groups);
    assert.equal(suggestions, [
      {
        kind: 'number',
        ruleId: 'appointment-line',
        from: 'appointments',
        to: 'fever-clinic',
        calls: 90,
        helped: 60,
        moved: 90,
      },
      {
        kind: 'keyword',
        ruleId: 'report',
        from: 'reception',
        to: 'pharmacy',
        calls: 100,
        helped: 38,
        moved: 105,
      },
      { kind: 'closed', ruleId: '', from: 'complaints', to: 'reception', calls: 30, helped: 25, moved: 25 },
    ]);
    assert.equal(suggestRouting(parseRouting(suggestions.reduce(applySuggestion, routing)), groups), []);
  });

  it('need enough evidence, and never touch emergency routing', () => {
    const groups = [
      group('reception', 'report', 'pharmacy', 19),
      group('reception', 'symptom', 'pharmacy', 29),
      group('reception', 'symptom', '', 71),
      group('reception', 'life-threatening', 'pharmacy', 500),
      group('reception', 'fever', 'emergency', 500),
      group('emergency', 'medication', 'pharmacy', 500),
    ];
    assert.equal(suggestRouting(routing, groups), []);
  });
});
