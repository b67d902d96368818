/** The real release 1.0 upgrades a pair of Debian containers to this checkout. */
import { startRelease10Site, type Release10Site } from '#test/support/containers/release-1.0-site.js';
import { spec } from '#test/support/spec.js';

spec('an upgrade from 1.0', { deadlineMs: 480_000 }, (it, before) => {
  let site: Release10Site;

  before({ deadlineMs: 1_200_000 }, async (t) => {
    site = await startRelease10Site(t);
  });

  it('passes, and follows no link that a service planted before', () => site.upgrade());

  it('seals the existing rows without an alarm, and moves the TOTP secrets to the seal key', () =>
    site.untilSealed());

  it('locks nobody out, and answers a call', () => site.assertInService(site.current));

  it('gives the business process its own store login', () => site.assertOwnBusinessLogin());
});
