/** The decisions behind the reports. test/contract/workforce/reports.test.ts covers their SQL. */
import { findEndedState } from '#appliance/call-control/agents/model/login.js';
import { openSeat } from '#appliance/call-control/agents/model/agent-state.js';
import { planCallStatements } from '#appliance/call-control/cdr/plan-call-statements.js';
import { segmentsOfCall, type EndedCall } from '#appliance/business/workforce/reports/model/call-segments.js';
import { callOutcomeOf } from '#appliance/business/workforce/reports/model/call-outcomes.js';
import { slotsOf } from '#cluster/base/calendar.js';
import { coveredDays, nextDueWallMs } from '#appliance/business/workforce/reports/model/schedule-times.js';
import type { Segment } from '#appliance/business/workforce/reports/model/segment.js';
import { assert, spec } from '#test/support/spec.js';

const RULES = { targetMsOf: () => 20, isEmergency: (id: string) => id === 'er' };

/** Returns some fields of each segment of a call that lasts from 0 to 100. A step is `kind time subject trunk`. */
function derive(steps: string, fields: readonly (keyof Segment)[], more: Partial<EndedCall> = {}): string[] {
  const call: EndedCall = {
    callId: 'c',
    direction: 'inbound',
    department: null,
    agent: null,
    isEmergency: false,
    openedWallMs: 0,
    answeredWallMs: null,
    endedWallMs: 100,
    endReason: 'completed',
    mos: null,
    disposition: null,
    enquiry: null,
    isRepeat: null,
    wrapUps: [],
    steps: steps.split(', ').map((step) => {
      const [kind, time, subject = '-', trunk = null] = step.split(' ');
      return [kind as 'queued', Number(time), subject === '-' ? null : subject, trunk];
    }),
    ...more,
  };
  return segmentsOfCall(call, RULES).map((segment) => fields.map((field) => segment[field] ?? '-').join(' '));
}

spec('the segments of a call', (it) => {
  const TALK = ['kind', 'department', 'agent', 'waitMs', 'talkMs', 'transferredTo'] as const;

  it('give each agent of a transferred call their own talk time, wrap-up and disposition', () => {
    const steps = 'queued 0 desk, answered 5 amy, transferRequested 30, queued 30 lab, answered 40 bo';
    const more = {
      wrapUps: [
        ['amy', 3],
        ['bo', 4],
        ['amy', 2],
      ],
      disposition: '1',
    } as const;
    assert.equal(derive(steps, [...TALK, 'wrapUpMs', 'disposition'], more), [
      'queue desk amy 5 25 lab 5 -',
      'queue lab bo 10 60 - 4 1',
    ]);
  });

  it('count a transfer to a seat as handled but not as offered', () => {
    assert.equal(derive('queued 0 desk, answered 5 amy, transferRequested 30, answered 35 bo', TALK), [
      'queue desk amy 5 25 ',
      'direct desk bo - 65 -',
    ]);
  });

  it('continue the conversation after a failed transfer, and end it at a survey', () => {
    const steps = 'queued 0 desk, answered 5 amy, transferRequested 30, transferFailed 35, surveyStarted 80';
    assert.equal(derive(steps, TALK), ['queue desk amy 5 75 -']);
  });

  it('measure the wait of an emergency from when it was raised', () => {
    const waitsOf = (steps: string): string[] => derive(steps, ['emergencyWaitMs'], { isEmergency: true });
    assert.equal(waitsOf('queued 0 er, answered 7 amy'), ['7']);
    assert.equal(waitsOf('queued 0 desk, emergencyRaised 50, answered 54 amy'), ['4']);
    assert.equal(
      waitsOf('queued 0 desk, answered 5 amy, transferRequested 30, queued 30 er, answered 33 bo'),
      ['-', '3'],
    );
    assert.equal(waitsOf('queued 0 desk, answered 5 amy, emergencyRaised 50'), ['-']);
  });

  it('begin with the outcome of the whole call', () => {
    for (const [steps, endReason, outcome] of [
      ['queued 0 desk', 'maxWait', 'callsUnanswered'],
      ['opened 0', 'busy', 'callsUnanswered'],
      ['queued 0 desk, voicemailStarted 50', 'maxWait', 'callsCallback'],
      ['queued 0 desk, voicemailStarted 50', 'closed', 'callsAfterHours'],
      ['queued 0 desk, voicemailStarted 50, queued 60 er, answered 65 amy', 'completed', 'callsAnswered'],
      ['ivrExit 9 served, queued 9 desk', 'abandoned', 'callsLeftQueue'],
      ['ivrExit 9 closed', 'selfService', 'callsAfterHours'],
      ['ivrExit 9', 'selfService', 'callsEndedInIvr'],
      ['queued 0 desk', 'siteLost', 'callsFailed'],
    ] as const)
      assert.is(callOutcomeOf(derive(steps, ['outcome'], { endReason })[0]!), outcome, steps);
    assert.equal(derive('queued 0 desk', ['outcome'], { endReason: 'transferred' }), []);
  });

  it('tell callbacks from other outgoing calls, and count every trunk channel', () => {
    const fields = ['kind', 'outcome', 'talkMs', 'trunk', 'trunkMs'] as const;
    const outbound = { direction: 'outbound', agent: 'amy' };
    const callback = { ...outbound, department: 'desk' };
    assert.equal(derive('answered 10 - main', fields, callback), ['callback answered 90 main 90']);
    assert.equal(derive('opened 0', fields, callback), ['callback unanswered - - -']);
    assert.equal(derive('answered 10 - main', fields, outbound), ['outbound answered - main 90']);
    assert.equal(
      derive(
        'opened 0 - main, queued 0 desk, answered 5 amy, transferRequested 30, answered 40 - backup',
        fields,
      ),
      ['queue answered 25 main 100', 'outbound answered - backup 60'],
    );
    assert.equal(derive('opened 0 - main', fields, { direction: 'outbound' }), [
      'outbound answered - main 100',
    ]);
    assert.equal(derive('answered 3 bo', fields, { direction: 'internal' }), []);
  });
});

spec("an agent's time in a state", (it) => {
  it('is stored when the state ends, in pieces that do not cross a quarter hour', () => {
    const wrapUp = { ...openSeat('s', 890_000), name: 'wrapUp', agentId: 'amy', callId: 'c' } as const;
    assert.is(findEndedState(wrapUp, wrapUp), undefined);
    assert.is(findEndedState(openSeat('s', 0), wrapUp), undefined);
    const data = findEndedState(wrapUp, openSeat('s', 905_000))!;
    assert.equal(
      planCallStatements({ kind: 'agent-state', data }).map(([, ...values]) => values),
      [
        [890_000, 's', 900_000, 'amy', 'wrapUp', null, 'c'],
        [900_000, 's', 905_000, 'amy', 'wrapUp', null, 'c'],
      ],
    );
  });
});

spec('the calendar of reports', (it) => {
  it('skips and repeats half hours when the clocks change', () => {
    const night = (day: string): string => slotsOf(day, 'Europe/Berlin').slice(6, 16).join(' ');
    assert.is(night('2026-03-29'), '3 3 6 6 7 7 8 8 9 9');
    assert.is(night('2026-10-25'), '3 3 4 4 5 5 4 4 5 5');
  });

  it('sends the last whole day, week or month at the local hour', () => {
    const plan = (frequency: 'daily' | 'weekly' | 'monthly', now: string): string => {
      const when = [{ frequency, hour: 7 }, Date.parse(`${now}+08:00`), 'Asia/Shanghai'] as const;
      return [...coveredDays(...when), new Date(nextDueWallMs(...when)).toISOString().slice(0, 13)].join(' ');
    };
    assert.is(plan('daily', '2027-01-01T07:00'), '2026-12-31 2026-12-31 2027-01-01T23');
    assert.is(plan('daily', '2027-01-01T06:59'), '2026-12-30 2026-12-30 2026-12-31T23');
    assert.is(plan('weekly', '2027-01-03T23:00'), '2026-12-21 2026-12-27 2027-01-03T23');
    assert.is(plan('monthly', '2028-03-01T06:00'), '2028-01-01 2028-01-31 2028-02-29T23');
    assert.is(plan('monthly', '2028-03-31T08:00'), '2028-02-01 2028-02-29 2028-03-31T23');
  });
});
