import { decideNumberProblems } from '../../../../firmware-config/preflight/decide-number-problems.js';
import { exampleRouting } from '../../../../firmware-config/defaults/example-routing.js';
import { parseRouting } from '../../../../firmware-config/load/parse-routing.js';
import { assert, spec } from '../../../support/spec.js';

const routing = parseRouting(exampleRouting);
const withOutbound = (...numbers: readonly string[]) => ({
  ...routing,
  outbound: numbers.map((number) => ({ id: 'one', number, trunkIds: ['main'] })),
});

spec('police, fire brigade and ambulance', (it) => {
  it('are reached from the demonstration hospital', () => {
    assert.equal(decideNumberProblems(routing), []);
  });

  it('are named when no rule leads to them', () => {
    const [found, ...others] = decideNumberProblems(withOutbound('+*', '110'));
    assert.equal(others, []);
    assert.match(found?.problem ?? '', /^119 cannot/);
    assert.equal(decideNumberProblems(withOutbound('*')), []);
    const outbound = [{ id: 'none', number: '*', trunkIds: [] }];
    assert.is(decideNumberProblems({ ...routing, outbound }).length, 1);
  });

  it('have these numbers in China only', () => {
    const numberPlan = { ...routing.numberPlan, countryCode: '49' };
    assert.equal(decideNumberProblems({ ...withOutbound('+*'), numberPlan }), []);
  });
});
