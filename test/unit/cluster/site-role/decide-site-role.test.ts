import { decideSiteRole, type SiteRoleView } from '#cluster/site-role/decide-site-role.js';
import { assert, spec } from '#test/support/spec.js';

const ALONE: SiteRoleView = {
  before: 'isolated',
  hasDrSite: true,
  isPartnerFull: false,
  drSite: undefined,
  isConfirmed: false,
};

const CASES: readonly (readonly [string, Partial<SiteRoleView>, string])[] = [
  ['no other node responds', {}, 'isolated'],
  ['its partner has been running without interruption', { isPartnerFull: true }, 'full'],
  ['the DR site reports that it is on standby', { drSite: 'waiting' }, 'full'],
  ['the DR site is active', { drSite: 'serving' }, 'fenced'],
  [
    "the DR site is active, regardless of the partner's role",
    { drSite: 'serving', isPartnerFull: true },
    'fenced',
  ],
  ['two people have confirmed it', { isConfirmed: true }, 'full'],
  ['only its processes were restarted', { before: 'full' }, 'full'],
  ['there is no DR site that could have taken over', { hasDrSite: false }, 'full'],
  ['the DR site takes over while the node is running', { before: 'full', drSite: 'serving' }, 'fenced'],
  [
    'the DR site is active, despite a manual confirmation',
    { drSite: 'serving', isConfirmed: true },
    'fenced',
  ],
  ['the previously active DR site stops responding', { before: 'fenced', isPartnerFull: true }, 'fenced'],
  [
    'two people confirm that the unresponsive DR site is down',
    { before: 'fenced', isConfirmed: true },
    'full',
  ],
  ['the DR site returns to standby', { before: 'fenced', drSite: 'waiting' }, 'full'],
  ['the DR site is being promoted', { before: 'full', drSite: 'promoting', isConfirmed: true }, 'isolated'],
  ['the DR site is being promoted again', { before: 'fenced', drSite: 'promoting' }, 'fenced'],
  ['it has waited long enough for the DR node of a single site', { hasWaitedEnough: true }, 'full'],
  ['it has waited for a DR node that was active', { before: 'fenced', hasWaitedEnough: true }, 'fenced'],
];

spec("a node's site role", (it) => {
  for (const [when, seen, siteRole] of CASES)
    it(`is ${siteRole} when ${when}`, () => {
      assert.is(decideSiteRole({ ...ALONE, ...seen }), siteRole);
    });
});
