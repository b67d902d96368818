import {
  decideEnrolments,
  isSampled,
  type Enrolment,
  type PatientFacts,
} from '#appliance/business/channels/programmes/model/decide-enrolments.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import type { Encounter } from '#cluster/contracts/patient.js';
import { assert, spec } from '#test/support/spec.js';

const at = (day: string): number => Date.parse(`${day}T12:00Z`);
const VISITS = { ...EXAMPLE_PLANS.get('example-outpatient')!, department: 'd', percent: 100 };
const LIST = { ...EXAMPLE_PLANS.get('example-hypertension')!, department: 'd' };
const FACTS: PatientFacts = {
  isDeceased: false,
  isOptedOut: false,
  clinicMap: { allClinics: ['d'], clinics: [] },
  encounters: [],
  enrolments: [],
};
const ENROLLED: Enrolment = {
  id: 'e',
  planId: 'p',
  plan: LIST,
  day: '2027-01-01',
  endReason: null,
  endsWallMs: 0,
  progress: 0,
};
const stay = (day: string, more: Partial<Encounter> = {}): Encounter => ({
  id: day,
  isInpatient: true,
  startWallMs: at(day),
  ...more,
});

spec('the enrolments of a patient', { deadlineMs: 10_000 }, (it) => {
  it('ask about satisfaction once within the rest days, whichever programme does', () => {
    const plan = { ...VISITS, trigger: 'list' } as const;
    const own = { ...ENROLLED, plan, endsWallMs: Infinity };
    for (const [first, second, expected] of [
      [{}, {}, [null, 'superseded']],
      [{}, { progress: 1 }, ['superseded', null]],
      [{ progress: 1 }, { progress: 1 }, [null, null]],
      [{ day: '2026-12-02' }, {}, [null, 'superseded']],
      [{ day: '2026-12-01' }, {}, [null, null]],
      [{ endReason: 'optedOut' }, { endReason: 'optedOut' }, [null, 'superseded']],
      [{ endReason: 'stopped' }, {}, ['stopped', null]],
      [{ plan: LIST }, {}, [null, null]],
      [{}, { plan: LIST }, [null, null]],
    ] as const) {
      const enrolments = [
        { ...own, ...first },
        { ...own, planId: 'q', ...second },
      ];
      const { current } = decideEnrolments({ ...FACTS, enrolments }, [], at('2027-01-01'), 'UTC');
      assert.equal(
        current.map(({ endReason }) => endReason),
        expected,
      );
    }
  });

  it('from a list recur until something ends them', () => {
    const ofVisits = { ...ENROLLED, plan: { ...LIST, trigger: 'visit' } } as const;
    for (const [facts, expected] of [
      [{}, null],
      [{ isDeceased: true, reported: 'wrongNumber' }, 'deceased'],
      [{ isOptedOut: true }, 'optedOut'],
      [{ reported: 'reportedDead' }, 'reportedDead'],
      [{ encounters: [stay('2027-03-01')] }, 'readmitted'],
      [{ encounters: [stay('2027-03-01', { status: 'ended' }), stay('2026-12-01')] }, null],
      [{ enrolments: [ENROLLED, { ...ENROLLED, day: '2027-02-01' }] }, 'superseded'],
      [{ enrolments: [ENROLLED, { ...ENROLLED, day: '2026-02-01', endReason: 'declined' }] }, 'declined'],
      [{ enrolments: [ofVisits] }, 'withdrawn'],
      [{ enrolments: [{ ...ofVisits, day: '2026-01-01' }] }, null],
      [{ enrolments: [{ ...ofVisits, day: '2026-01-01', endReason: 'withdrawn' }] }, 'withdrawn'],
    ] as const) {
      const { current } = decideEnrolments(
        { ...FACTS, enrolments: [ENROLLED], ...facts },
        [],
        at('2027-06-01'),
        'UTC',
      );
      assert.is(current[0]!.endReason, expected, JSON.stringify(facts).slice(0, 80));
    }
  });

  it('leave out a visit that follows another too soon', () => {
    for (const [day, count] of [
      ['2027-01-31', 0],
      ['2027-02-01', 1],
    ] as const) {
      const facts = {
        ...FACTS,
        encounters: [stay(day, { isInpatient: false, isLive: true })],
        enrolments: [{ ...ENROLLED, plan: VISITS }],
      };
      const plans = [{ planId: 'p', versionId: 'v', plan: VISITS, sinceWallMs: 0 }];
      assert.is(decideEnrolments(facts, plans, at(day), 'UTC').added.length, count);
    }
  });

  it('are a sample of the given size', () => {
    const count = (percent: number): number =>
      Array.from({ length: 2000 }).filter((_, key) => isSampled({ percent }, 'p', String(key))).length;
    assert.equal([Math.round(count(20) / 100), count(100)], [4, 2000]);
  });
});
