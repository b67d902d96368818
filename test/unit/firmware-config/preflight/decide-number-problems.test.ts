import {
  decideNumberProblems,
  listUndialableServices,
} from '#firmware-config/preflight/decide-number-problems.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { assert, spec } from '#test/support/spec.js';

const routing = parseRouting(exampleRouting);
const withOutbound = (...numbers: readonly string[]) => ({
  ...routing,
  outbound: numbers.map((number) => ({ id: 'one', number, trunkIds: ['main'] })),
});

spec('public emergency numbers', (it) => {
  it('are reachable from the demo hospital', () => {
    assert.equal(decideNumberProblems(routing), []);
  });

  it('are reported when no rule matches them', () => {
    const [found, ...others] = decideNumberProblems(withOutbound('+*', '110'));
    assert.equal(others, []);
    assert.match(found?.problem ?? '', /^119 cannot/);
    assert.equal(listUndialableServices(withOutbound('*')), []);
    const outbound = [{ id: 'none', number: '*', trunkIds: [] }];
    assert.is(decideNumberProblems({ ...routing, outbound }).length, 1);
  });

  it('are reported when only the default department would take them', () => {
    const otherwise = { departmentId: 'reception' } as never;
    assert.is(decideNumberProblems({ ...withOutbound('+*'), otherwise }).length, 1);
  });

  it('are checked only in China', () => {
    const numberPlan = { ...routing.numberPlan, countryCode: '49' };
    assert.equal(decideNumberProblems({ ...withOutbound('+*'), numberPlan }), []);
  });
});
