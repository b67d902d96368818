/** The validation of new addresses, and the site config that results. */
import type { OperatingError } from '#cluster/base/errors.js';
import type { AddressRequest } from '#cluster/contracts/addresses.js';
import type { Problem } from '#cluster/schema/problems.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { getLocation, listFormerAddresses, planAddresses } from '#ops/addresses/plan-addresses.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { assert, spec } from '#test/support/spec.js';

const SITE = parseSite(exampleSite());
const RENUMBERED = {
  location: 'site',
  subnet: '10.20.0.0/23',
  gateway: '10.20.1.254',
  hosts: [
    { hostId: 'a', address: '10.20.0.1', serviceAddress: '10.20.0.11' },
    { hostId: 'b', address: '10.20.0.2', serviceAddress: '10.20.0.12' },
  ],
};

function refusal(request: Partial<AddressRequest>, site = SITE): string {
  let next;
  try {
    next = planAddresses(site, { location: 'site', hosts: [], ...request });
  } catch (error) {
    const problems = (error as OperatingError).details['problems'] as Problem[];
    return problems.map(({ path, fix }) => `${path}: ${fix}`).join('\n');
  }
  parseSite(structuredClone(next));
  return 'accepted';
}

spec('planning new addresses', (it) => {
  it('moves a location to another subnet, and leaves the others alone', () => {
    const next = planAddresses(SITE, RENUMBERED);
    assert.equal(getLocation(next, 'site'), RENUMBERED);
    assert.equal(getLocation(next, 'dr'), getLocation(SITE, 'dr'));
  });

  it('notes only what each machine gives up', () => {
    const hosts = [
      { hostId: 'a', address: '10.77.0.3' },
      { hostId: 'b', serviceAddress: '10.77.0.14' },
    ];
    assert.equal(listFormerAddresses(SITE, planAddresses(SITE, { location: 'site', hosts }), 'one'), [
      { changeId: 'one', hostId: 'a', address: '10.77.0.1', gateway: '10.77.0.254' },
      { changeId: 'one', hostId: 'b', serviceAddress: '10.77.0.12' },
    ]);
  });

  it('names the field and the fix of each mistake', () => {
    const ofB = (change: object) => ({ hosts: [{ hostId: 'b', ...change }] });
    const swap = [
      { hostId: 'a', address: '10.77.0.2' },
      { hostId: 'b', address: '10.77.0.1' },
    ];
    const cases: [Partial<AddressRequest>, string][] = [
      [{ location: 'witness' }, 'location: '],
      [{ subnet: '10.20.0.5/24' }, "subnet: Enter the location's subnet"],
      [{ subnet: '10.300.0.0/24' }, "subnet: Enter the location's subnet"],
      [{ subnet: '224.0.0.0/24' }, "subnet: Enter the location's subnet"],
      [{ subnet: '10.0.0.0/8' }, 'subnet: Use a separate subnet'],
      [{ subnet: '10.20.0.0/24' }, 'gateway: Enter an address within 10.20.0.0/24'],
      [{ gateway: '10.77.0.12' }, 'gateway: '],
      [{ ...RENUMBERED, hosts: RENUMBERED.hosts.slice(1) }, 'hosts: Enter an address within 10.20.0.0/23'],
      [ofB({ hostId: 'd' }), 'hosts[0].hostId: '],
      [{ hosts: [{ hostId: 'a' }, { hostId: 'a' }] }, 'hosts[1]: '],
      [
        ofB({ address: '10.77.0.255' }),
        'hosts[0].address: Enter an address within 10.77.0.0/24, other than its first (network) and last (broadcast)',
      ],
      [ofB({ address: '10.77.0.07' }), 'hosts[0].address: '],
      [ofB({ address: '10.77.0.254' }), 'hosts[0].address: Enter an unused'],
      [ofB({ serviceAddress: '10.77.0.11' }), 'hosts[0].serviceAddress: Enter an unused'],
      [ofB({ serviceAddress: '10.77.0.2' }), 'hosts[0].serviceAddress: Enter an unused'],
      [{ hosts: swap }, 'hosts[0].address: Enter an unused address. To reuse this one'],
    ];
    for (const [request, start] of cases) assert.is(refusal(request).slice(0, start.length), start);
  });

  it('lets a node without a partner serve on its own address, or on its former one', () => {
    for (const serviceAddress of ['10.78.0.5', '10.78.0.1']) {
      const hosts = [{ hostId: 'd', address: '10.78.0.5', serviceAddress }];
      assert.is(refusal({ location: 'dr', hosts }), 'accepted');
    }
  });

  it('takes a vault host along, unless that is in a subnet of its own', () => {
    const withVault = (vault: object) =>
      parseSite({ ...structuredClone(SITE), vaults: [{ location: 'site', ...vault }] });
    const inside = withVault({ id: 'v', address: '10.77.0.40' });
    assert.match(refusal(RENUMBERED, inside), 'within 10.20.0.0/23');
    const hosts = [...RENUMBERED.hosts, { hostId: 'v', address: '10.20.0.40' }];
    assert.is(refusal({ ...RENUMBERED, hosts }, inside), 'accepted');
    assert.is(refusal(RENUMBERED, withVault({ id: 'v', address: '10.90.0.40' })), 'accepted');
    assert.is(refusal(RENUMBERED, withVault({ id: 'b' })), 'accepted');
  });
});
