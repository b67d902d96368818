import { decideOutbound } from '#appliance/call-control/routing/model/decide-route.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { decideNumberProblems } from '#firmware-config/preflight/decide-number-problems.js';
import { assert, spec } from '#test/support/spec.js';

const SHORT = [
  '17951',
  '17909',
  '17911',
  '10193',
  '12593',
  '11808',
  '16800',
  '160',
  '96168',
  '96688',
  '95013',
];
const LONG = [
  '16812345',
  '01016812345',
  '02116812345',
  '075596168123',
  '116114',
  '1259012345',
  '1795100447700900123',
  '+861019302012345678',
];
const SERVICES = [
  '110',
  '112',
  '114',
  '119',
  '120',
  '122',
  '999',
  '12320',
  '12345',
  '10086',
  '95588',
  '96110',
  '96120',
];
const ORDINARY = [
  '13800138000',
  '16612345678',
  '17712345678',
  '65123456',
  '02162345678',
  '4008123123',
  '02112345',
  '057196120',
  '95105105',
];

const routingWith = (...more: readonly string[]) =>
  parseRouting({
    ...exampleRouting,
    outbound: [
      ...exampleRouting.outbound,
      ...more.map((number, index) => ({ id: `own-${index}`, number, trunkIds: ['main'] })),
    ],
  });
const listDialable = (numbers: readonly string[], ...more: readonly string[]): readonly string[] =>
  numbers.filter((number) => decideOutbound(routingWith(...more), number).kind === 'trunks');

spec('the default outbound rules', (it) => {
  it('bar IP-call prefixes and premium-rate services, also behind an area code or before a number', () => {
    assert.equal(listDialable([...SHORT, ...LONG]), []);
  });

  it('allow emergency and public services, and ordinary numbers', () => {
    assert.equal(listDialable([...SERVICES, ...ORDINARY]), [...SERVICES, ...ORDINARY]);
  });

  it('give way to a rule that names such a service', () => {
    assert.equal(listDialable([...SHORT, ...LONG], '96688', '+8621168*'), ['96688', '02116812345']);
  });

  it('raise no warning, unlike rules that allow premium-rate numbers', () => {
    assert.equal(decideNumberProblems(routingWith('96688')), []);
    assert.match(decideNumberProblems(routingWith('1*', '9*'))[0]?.problem ?? '', /17951.*96168/);
  });
});
