import { planAdmissions } from '#web-admin/features/telephony/phones/model/plan-admissions.js';
import { assert, spec } from '#test/support/spec.js';

/** Plans for `count` registrations. Each is reported twice, as by a pair. */
function plan(
  count: number,
  addressOf: (index: number) => string,
  partyOf = (index: number) => `800${String(index)}`,
) {
  const blocked = Array.from({ length: count }, (_, index) => ({
    setting: 'phoneNetworks' as const,
    address: addressOf(index),
    party: partyOf(index),
  }));
  return planAdmissions([...blocked, ...blocked]).map(({ network }) => network);
}

const inNetwork = (prefix: string) => (index: number) => `${prefix}.${String(10 + index)}`;

spec('the proposed media networks', (it) => {
  it('are a /24 for a voice VLAN, and single addresses for fewer phones', () => {
    assert.equal(plan(8, inNetwork('172.20.3')), ['172.20.3.0/24']);
    assert.equal(plan(2, inNetwork('172.20.3')), ['172.20.3.10', '172.20.3.11']);
  });

  it('stay single addresses for a public network, a NAT router, or one password used from many addresses', () => {
    assert.is(plan(8, inNetwork('203.0.113')).length, 8);
    assert.equal(
      plan(8, () => '10.9.0.1'),
      ['10.9.0.1'],
    );
    assert.is(plan(8, inNetwork('10.9.0'), () => '8001').length, 8);
  });
});
