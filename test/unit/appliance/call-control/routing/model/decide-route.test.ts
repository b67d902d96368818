import { isOpen } from '#cluster/base/business-hours.js';
import { decideOutbound, decideRoute } from '#appliance/call-control/routing/model/decide-route.js';
import { dryRun } from '#appliance/call-control/routing/model/dry-run.js';
import type { RoutingConfig } from '#appliance/call-control/routing/model/routing-types.js';
import type { LocalTime } from '#cluster/base/calendar.js';
import { findNumberRule, normaliseNumber } from '#cluster/base/telephone-number.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { writeNumber } from '#firmware-config/derive/dialled-forms.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { assert, spec } from '#test/support/spec.js';

/** This assignment also checks that validated routing has the type that the rules expect. */
const CONFIG: RoutingConfig = parseRouting(exampleRouting);
const { numberPlan } = CONFIG;

const THURSDAY_NOON: LocalTime = { date: '2026-11-26', weekday: 4, minutes: 12 * 60 };
const THURSDAY_NIGHT: LocalTime = { date: '2026-11-26', weekday: 4, minutes: 23 * 60 };
const SUNDAY_NOON: LocalTime = { date: '2026-11-29', weekday: 7, minutes: 12 * 60 };

function route(dialled: string, changes: { caller?: string; at?: LocalTime; config?: RoutingConfig } = {}) {
  const { caller = '13800138000', at = THURSDAY_NOON, config = CONFIG } = changes;
  return decideRoute(config, { dialled, caller, at });
}

spec('telephone numbers', (it) => {
  const spellings: readonly (readonly [written: string, normal: string | undefined])[] = [
    ['+86 10 6512-9114', '+861065129114'],
    ['0086 10 65129114', '+861065129114'],
    ['861065129114', '+861065129114'],
    ['8613800138000', '+8613800138000'],
    ['86512911', '+861086512911'],
    ['010 65129114', '+861065129114'],
    ['65129114', '+861065129114'],
    ['+8601065129114', '+861065129114'],
    ['8601065129114', '+861065129114'],
    ['1065129114', '+861065129114'],
    ['4008123123', '+864008123123'],
    ['+864008123123', '+864008123123'],
    ['13800138000', '+8613800138000'],
    ['120', '120'],
    ['8103', '8103'],
    ['*72', '*72'],
    ['anonymous', undefined],
    ['', undefined],
    ['1'.repeat(40), undefined],
    ['65129114;rm -rf', undefined],
  ];
  for (const [written, normal] of spellings) {
    it(`"${written.slice(0, 20)}" normalises to ${normal ?? 'none'}`, () => {
      assert.is(normaliseNumber(written, numberPlan), normal);
    });
  }

  it('keep all digits where an area code can start with the national prefix', () => {
    const russia = { ...numberPlan, countryCode: '7', areaCode: '495', nationalPrefix: '8' };
    assert.is(normaliseNumber('+78121234567', russia), '+78121234567');
    assert.is(normaliseNumber('88121234567', russia), '+78121234567');
  });

  it('reject a domestic number that a trunk would dial as an international one', () => {
    for (const written of ['+8600447700900123', '008600447700900123', '8600447700900123'])
      assert.is(decideOutbound(CONFIG, written).kind, 'refused', written);
    const russia = { ...numberPlan, countryCode: '7', nationalPrefix: '8', internationalPrefix: '810' };
    assert.is(normaliseNumber('+710447700900123', russia), undefined);
  });

  it('round-trip through the national format', () => {
    const written = ['+861065129114', '+8613800138000', '+864008123123', '+493012345', '120'].map(
      (number) => {
        const national = writeNumber(number, numberPlan, 'national');
        assert.is(normaliseNumber(national, numberPlan), number);
        assert.is(writeNumber(number, numberPlan, 'e164'), number);
        return national;
      },
    );
    assert.equal(written, ['01065129114', '13800138000', '4008123123', '00493012345', '120']);
  });

  it('match the most specific rule', () => {
    const rules = ['*', '+86*', '+861065*', '+861065129114'].map((number) => ({ number }));
    assert.is(findNumberRule(rules, '+861065129114')?.number, '+861065129114');
    assert.is(findNumberRule(rules, '+861065000000')?.number, '+861065*');
    assert.is(findNumberRule(rules, '+8613800138000')?.number, '+86*');
    assert.is(findNumberRule(rules, '8103')?.number, '*');
    const none: readonly { readonly number: string }[] = [];
    assert.is(findNumberRule(none, '8103'), undefined);
  });
});

spec('business hours', (it) => {
  const hours = {
    weekly: [
      { days: [1, 2, 3, 4, 5], from: '08:00', to: '12:00' },
      { days: [1, 2, 3, 4, 5], from: '13:30', to: '24:00' },
    ],
    exceptions: [
      { date: '2026-10-01', hours: [] },
      { date: '2026-10-10', hours: [{ from: '09:00', to: '11:00' }] },
    ],
  };

  it('include the opening minute and exclude the closing minute, per weekday', () => {
    const at = (minutes: number, weekday = 3) => isOpen(hours, { date: '2026-11-25', weekday, minutes });
    assert.equal(
      [at(479), at(480), at(719), at(720), at(810), at(1439)],
      [false, true, true, false, true, true],
    );
    assert.is(at(600, 6), false);
  });

  it('honour holidays and make-up working Saturdays', () => {
    assert.is(isOpen(hours, { date: '2026-10-01', weekday: 4, minutes: 600 }), false);
    assert.is(isOpen(hours, { date: '2026-10-10', weekday: 6, minutes: 600 }), true);
    assert.is(isOpen(hours, { date: '2026-10-10', weekday: 6, minutes: 700 }), false);
  });

  it('default to always open', () => {
    assert.ok(isOpen(undefined, SUNDAY_NOON));
  });
});

spec('inbound routing', (it) => {
  it('routes by dialled number in any format', () => {
    for (const dialled of ['+861065129114', '65129114', '01065129114']) {
      const found = route(dialled);
      assert.is(found.kind, 'queue');
      assert.is(found.kind === 'queue' && found.departmentId, 'appointments');
      assert.equal(found.reason, {
        key: 'route.number',
        ruleId: 'appointment-line',
        values: { number: '+861065129114' },
      });
    }
  });

  it('routes to the covering department when closed, or reports the closure if there is none', () => {
    const night = route('65129114', { at: THURSDAY_NIGHT });
    assert.is(night.kind === 'queue' && night.departmentId, 'reception');
    assert.is(night.reason.key, 'route.closedTo');
    assert.is(night.reason.values['closed'], 'appointments');
    const sunday = route('65129315', { at: SUNDAY_NOON });
    assert.is(sunday.kind, 'closed');
  });

  it('treats an emergency number as an emergency at any hour and ignores caller rules', () => {
    const callers = [{ id: 'pest', number: '+8613800138000', priority: 0, departmentId: 'complaints' }];
    for (const at of [THURSDAY_NOON, THURSDAY_NIGHT, SUNDAY_NOON]) {
      const found = route('120', { at, config: { ...CONFIG, callers } });
      assert.is(found.kind === 'queue' && found.isEmergency && found.departmentId, 'emergency');
    }
  });

  it("applies a known caller's priority and department", () => {
    const callers = [
      { id: 'ward', number: '+86138*', priority: 2 },
      { id: 'surgery', number: '+8613800138000', priority: 3, departmentId: 'fever-clinic' },
    ];
    const config = { ...CONFIG, callers };
    const one = route('65129000', { config, caller: '13800138001' });
    assert.equal(one.kind === 'queue' && [one.departmentId, one.priority], ['reception', 2]);
    const other = route('65129000', { config });
    assert.equal(other.kind === 'queue' && [other.departmentId, other.priority], ['fever-clinic', 3]);
    assert.is(other.reason.ruleId, 'surgery');
    const withheld = route('65129000', { config, caller: '' });
    assert.is(withheld.kind === 'queue' && withheld.priority, 0);
  });

  it('routes an unmatched number to the catch-all target, or reports it as unknown', () => {
    assert.is(route('65129999').kind, 'unknown');
    assert.is(route('nobody').kind, 'unknown');
    const otherwise = { departmentId: 'reception', priority: 0, skills: [] };
    const found = route('65129999', { config: { ...CONFIG, otherwise } });
    assert.is(found.kind === 'queue' && found.departmentId, 'reception');
  });

  it('reports a closure for a cycle of closed departments', () => {
    const closed = { weekly: [], exceptions: [] };
    const departments = CONFIG.departments.map((one) => ({ ...one, hours: closed, closedTo: 'reception' }));
    assert.is(route('65129000', { config: { ...CONFIG, departments } }).kind, 'closed');
  });
});

spec('outbound routing', (it) => {
  it("uses the rule's trunks in order", () => {
    const found = decideOutbound(CONFIG, '01065001234');
    assert.equal(found.kind === 'trunks' && [found.number, found.trunkIds], [
      '+861065001234',
      ['main', 'backup'],
    ]);
  });

  it('rejects a number that has no rule and names it', () => {
    const found = decideOutbound(CONFIG, '8103');
    assert.is(found.kind, 'refused');
    assert.equal(found.reason.values, { number: '8103' });
  });

  it('rejects a number whose most specific rule has no trunks', () => {
    const abroad = { id: 'satellites', number: '+881*', trunkIds: [] };
    const all = { id: 'all', number: '+*', trunkIds: ['main'] };
    const config: RoutingConfig = parseRouting({ ...exampleRouting, outbound: [all, abroad] });
    assert.is(decideOutbound(config, '008816312345678').reason.ruleId, 'satellites');
    assert.is(decideOutbound(config, '008816312345678').kind, 'refused');
    assert.is(decideOutbound(config, '004930123456').kind, 'trunks');
  });
});

spec('routing dry run', (it) => {
  const calls = [
    { callId: '1', dialled: '65129114', caller: '', at: THURSDAY_NOON },
    { callId: '2', dialled: '65129114', caller: '', at: THURSDAY_NOON },
    { callId: '3', dialled: '120', caller: '', at: THURSDAY_NIGHT },
    { callId: '4', dialled: '65129000', caller: '', at: THURSDAY_NOON },
  ];

  it('reports no changes for the same configuration', () => {
    const report = dryRun(CONFIG, CONFIG, calls);
    assert.equal([report.calls, report.same, report.changed, report.emergenciesLost], [4, 4, [], []]);
  });

  it('reports rerouted calls and warns of lost emergencies', () => {
    const numbers = CONFIG.numbers.map((rule) => {
      if (rule.id === 'appointment-line') return { ...rule, departmentId: 'reception' };
      return rule.id === 'emergency-inside' ? { ...rule, isEmergency: false } : rule;
    });
    const report = dryRun(CONFIG, { ...CONFIG, numbers }, calls);
    assert.is(report.same, 1);
    assert.equal(report.moves, [
      { from: 'appointments', to: 'reception', calls: 2 },
      { from: '!emergency', to: 'emergency', calls: 1 },
    ]);
    assert.equal(report.emergenciesLost, ['3']);
  });
});

spec('the route of an emergency', (it) => {
  const target = { departmentId: 'appointments', priority: 2, skills: [] };
  const config: RoutingConfig = {
    ...CONFIG,
    numbers: [
      { ...target, id: 'urgent', number: '1001', isEmergency: true, flowId: 'menu' },
      { ...target, id: 'ivr', number: '1002', isEmergency: false, flowId: 'menu' },
      { ...target, id: 'plain', number: '1003', isEmergency: false },
    ],
    departments: CONFIG.departments.map(({ closedTo, ...department }) => department),
    callers: [],
    otherwise: target,
  };
  const ruleOf = (dialled: string, divertedFrom: readonly string[], at = THURSDAY_NOON) =>
    decideRoute(config, { dialled, divertedFrom, caller: '', at }).reason.ruleId;

  it('skips the business hours and the IVR, unlike an ordinary call', () => {
    assert.equal(route('1001', { config, at: THURSDAY_NIGHT }), {
      kind: 'queue',
      ...target,
      isEmergency: true,
      reason: { key: 'route.number', ruleId: 'urgent', values: { number: '1001' } },
    });
    assert.equal(route('1002', { config, at: THURSDAY_NIGHT }), {
      kind: 'closed',
      departmentId: 'appointments',
      flow: { flowId: 'menu', ...target },
      reason: { key: 'route.closed', ruleId: 'ivr', values: { number: '1002' } },
    });
  });

  it('applies if the emergency number is anywhere on the path of a diverted call', () => {
    assert.equal(
      [ruleOf('1001', ['1003']), ruleOf('1003', ['1001']), ruleOf('1003', ['1002', '1001'])],
      ['urgent', 'urgent', 'urgent'],
    );
  });

  it('leaves any other diverted call to the first number on its path that can answer', () => {
    assert.is(ruleOf('1002', ['1009', '1003']), 'plain');
    assert.is(ruleOf('1009', ['1003', '1002'], THURSDAY_NIGHT), 'ivr');
  });

  it('does not apply to a number without a rule', () => {
    assert.equal(route('1009', { config }), {
      kind: 'queue',
      ...target,
      isEmergency: false,
      reason: { key: 'route.otherwise', ruleId: undefined, values: { number: '1009' } },
    });
  });
});
