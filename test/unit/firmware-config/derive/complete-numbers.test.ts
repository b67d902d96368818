import {
  checkCutShort,
  planCompleteNumbers,
  type Numbering,
} from '#firmware-config/derive/complete-numbers.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { telephony, routing } = parseExampleCalls(parseSite(exampleSite()));
const provisioned = telephony.seats.find(({ mac }) => mac !== undefined)!;
const SITE: Numbering = { devices: { seats: [provisioned], trunks: [] }, routing };

const withDevices = (changes: Partial<Numbering['devices']>): Numbering => ({
  routing,
  devices: { ...SITE.devices, ...changes },
});
const withRouting = (changes: Partial<Numbering['routing']>): Numbering => ({
  ...SITE,
  routing: { ...routing, ...changes },
});
const seat = (extension: string) => withDevices({ seats: [{ ...provisioned, extension }] });
const trunk = (changes: Partial<TelephonyTrunk>) =>
  withDevices({ trunks: [{ ...telephony.trunks[0]!, ...changes }] });
const rewriting = (of: 'outgoing' | 'caller', match: string) =>
  trunk({ digitRules: [{ of, match, add: '6512' }] });
const number = (written: string) => withRouting({ numbers: [{ ...routing.numbers[0]!, number: written }] });
const outbound = (written: string, ...trunkIds: string[]) =>
  withRouting({ outbound: [{ id: 'rule', number: written, trunkIds }] });
const viaPbx = (routes: readonly string[], ...shortNumbers: string[]): Numbering => ({
  devices: trunk({ id: 'pbx', isPbx: true, shortNumbers }).devices,
  routing: { ...routing, outbound: routes.map((route) => ({ id: route, number: route, trunkIds: ['pbx'] })) },
});

const ALL = '110 119 120 122';
/** Each result has the emergency numbers that leave at once, and the field for which a change to this numbering is refused. */
const CASES: Readonly<Record<string, readonly [Numbering, string, string?]>> = {
  'the default rules': [SITE, ALL],
  'extension 1201': [seat('1201'), '110 119 122', 'seats[0].extension'],
  'extension 1210': [seat('1210'), ALL],
  'extension 8120': [seat('8120'), ALL],
  'extension 120': [seat('120'), ALL],
  'short numbers 11XX': [trunk({ shortNumbers: ['11XX'] }), '120 122', 'trunks[0].shortNumbers'],
  'short numbers 1XXXXX': [trunk({ shortNumbers: ['1XXXXX'] }), '', 'trunks[0].shortNumbers'],
  "the PBX of the pilot's guide": [viaPbx(['6*', '+86*', '11*', '12*']), ALL],
  'a route for 1* to a PBX': [viaPbx(['1*']), '', 'outbound[0].number'],
  'a route for 1* to a PBX with extensions 6XXX': [viaPbx(['1*'], '6XXX'), ALL],
  'a route for 1* to a carrier': [outbound('1*', 'main'), ALL],
  'a rule that completes four digits': [rewriting('outgoing', 'XXXX'), '', 'trunks[0].digitRules'],
  'a rule for local numbers': [rewriting('outgoing', 'XXXXXXX'), ALL],
  "a rule for callers' numbers": [rewriting('caller', 'XXXX'), ALL],
  'a department at 1100': [number('1100'), '119 120 122', 'numbers[0].number'],
  'a department at 120*': [number('120*'), ALL],
  'a route for 1221*': [outbound('1221*', 'main'), '110 119 120', 'outbound[0].number'],
  'a bar on 1221*': [outbound('1221*'), ALL],
  'another country': [
    withRouting({ numberPlan: { ...routing.numberPlan, countryCode: '44' } }),
    '',
    'numberPlan',
  ],
  'phones that wait': [withDevices({ phonesWaitForDigits: true }), ''],
};

spec('the numbers that a provisioned phone sends at once', (it) => {
  for (const [name, [numbering, sent, path]] of Object.entries(CASES))
    it(`are right for a site with ${name}`, () => {
      const short = planCompleteNumbers(numbering).filter(({ length }) => length === 3);
      assert.is(short.join(' '), sent);
      assert.equal(
        checkCutShort(SITE, numbering).map((problem) => problem.path),
        path === undefined ? [] : [path],
      );
    });

  it('do not restrict a site without provisioned phones, with phones that wait, or with such a number already', () => {
    for (const before of [
      withDevices({ seats: [] }),
      withDevices({ phonesWaitForDigits: true }),
      seat('1202'),
    ])
      assert.equal(checkCutShort(before, seat('1201')), []);
  });

  it('restrict a change that also makes the phones wait, because they still have their old file', () => {
    const after = withDevices({ ...seat('1201').devices, phonesWaitForDigits: true });
    assert.is(checkCutShort(SITE, after).length, 1);
  });
});
