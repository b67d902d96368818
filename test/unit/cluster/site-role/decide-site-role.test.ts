import { decideSiteRole, type SiteRoleView } from '../../../../cluster/site-role/decide-site-role.js';
import { assert, spec } from '../../../support/spec.js';

const ALONE: SiteRoleView = {
  before: 'isolated',
  hasDrSite: true,
  isPartnerFull: false,
  drSite: undefined,
  isConfirmed: false,
};

const CASES: readonly (readonly [string, Partial<SiteRoleView>, string])[] = [
  ['nobody answers it', {}, 'isolated'],
  ['its partner has gone on all the time', { isPartnerFull: true }, 'full'],
  ['the DR site says that it waits', { drSite: 'waiting' }, 'full'],
  ['the DR site serves the hospital', { drSite: 'serving' }, 'fenced'],
  ['the DR site serves, whatever the partner says', { drSite: 'serving', isPartnerFull: true }, 'fenced'],
  ['two persons say so', { isConfirmed: true }, 'full'],
  ['only its processes were restarted', { before: 'full' }, 'full'],
  ['nobody could have taken over', { hasDrSite: false }, 'full'],
  ['the DR site takes over while it runs', { before: 'full', drSite: 'serving' }, 'fenced'],
  ['the DR site serves, whatever persons say', { drSite: 'serving', isConfirmed: true }, 'fenced'],
  ['the DR site that served falls silent', { before: 'fenced', isPartnerFull: true }, 'fenced'],
  ['two persons say that the silent one is gone', { before: 'fenced', isConfirmed: true }, 'full'],
  ['the DR site waits again', { before: 'fenced', drSite: 'waiting' }, 'full'],
];

spec("a node's site role", (it) => {
  for (const [when, seen, siteRole] of CASES)
    it(`is ${siteRole === 'isolated' ? 'an island' : siteRole} when ${when}`, () => {
      assert.is(decideSiteRole({ ...ALONE, ...seen }), siteRole);
    });
});
