/** The real release 1.0 upgrades a pair of Debian containers to this checkout. */
import { startRelease10Site, type Release10Site } from '../../support/containers/release-1.0-site.js';
import { SLOW } from '../../support/containers/operator.js';
import { assert, spec } from '../../support/spec.js';
import { waitFor } from '../../support/wait.js';

spec('an upgrade from 1.0', { deadlineMs: 480_000 }, (it, before) => {
  let site: Release10Site;

  before({ deadlineMs: 1_200_000 }, async (t) => {
    site = await startRelease10Site(t);
  });

  it('passes, and follows no link that a service planted before', () => site.upgrade());

  it('seals the existing rows without an alarm, and moves the TOTP secrets to the seal key', async () => {
    const isConverted = `grep -q "enc:$(cut -c1-8 /etc/wardline/pki/admin-seal-key):" /var/lib/wardline/admin/accounts.json; echo $?`;
    await waitFor(
      'the secrets use the seal key',
      async () => (await site.a.run(isConverted)) === '0\n',
      SLOW,
    );
    const { nodes } = await site.operator.call('GET /api/seals');
    assert.equal(
      nodes.flatMap(({ phase, findings }) => [phase, ...findings]),
      ['upgraded', 'upgraded'],
    );
  });

  it('locks nobody out, and answers a call', () => site.assertInService(site.current));

  it('gives the business process its own store login', () => site.assertOwnBusinessLogin());
});
