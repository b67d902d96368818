import { FakeClock } from '#cluster/base/clock.js';
import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { DirectoryReview } from '#web-admin/auth/directory-review.js';
import { cases } from '#test/support/cases.js';

interface Given {
  readonly account?: object;
  /** The user's groups, or for OpenID whether the user is revoked. */
  readonly answer?: readonly string[] | boolean | 'fails' | 'hangs';
  /** The time before each request, first since the login. */
  readonly pausesMs?: readonly number[];
  readonly providers?: object;
}

const GROUPS = [
  { group: 'agents', roles: ['agent'], departments: [] },
  { group: 'eye', roles: [], departments: ['eye'] },
];
const OIDC = { origin: { from: 'oidc', subject: 's' } };

cases(
  "the session of a directory's user",
  async ({ account, answer = [], pausesMs = [300_000], providers }: Given) => {
    const clock = new FakeClock();
    const events: string[] = [];
    const ask = async () => {
      events.push('asked');
      if (answer === 'fails') throw new Error('down');
      return answer === 'hangs' ? new Promise(() => undefined) : answer;
    };
    const all = {
      directory: { listActiveGroups: ask },
      signIn: { isRevoked: ask },
      settings: { ldap: { groups: GROUPS } },
    };
    const review = new DirectoryReview(
      { clock, providers: { ...all, ...providers } } as never,
      (_account, by) => events.push(`ended by ${by}`),
    );
    const user = {
      accountId: 'li',
      roles: ['agent'],
      departments: ['eye'],
      origin: { from: 'ldap', subject: 's' },
      ...account,
    };
    const loginWallMs = clock.wallMs();
    for (const pauseMs of pausesMs) {
      clock.jumpWall(pauseMs);
      const startMs = clock.monotonicMs();
      const waited = review
        .check(user as unknown as AccountRecord, loginWallMs)
        .then(() => clock.monotonicMs() - startMs);
      await clock.advance(answer === 'hangs' ? 5000 : 0);
      if ((await waited) > 0) events.push(`waited ${await waited}`);
    }
    return events.join(', ');
  },
  [
    ['is not reviewed within five minutes of the login', { pausesMs: [299_999] }, ''],
    ['ends then if the user is disabled', {}, 'asked, ended by ldap'],
    ['ends if a role is gone', { answer: ['eye'] }, 'asked, ended by ldap'],
    ['ends if a department is gone', { answer: ['agents'] }, 'asked, ended by ldap'],
    [
      'ends if one of two departments is gone',
      { answer: ['agents', 'eye'], account: { departments: ['eye', 'icu'] } },
      'asked, ended by ldap',
    ],
    [
      'ends if a pending role is gone',
      { answer: ['agents', 'eye'], account: { trust: { ...CONFIRMED, pendingRoles: ['supervisor'] } } },
      'asked, ended by ldap',
    ],
    [
      'goes on with the same groups, and is reviewed every five minutes',
      { answer: ['agents', 'eye'], pausesMs: [300_000, 299_999, 1] },
      'asked, asked',
    ],
    ['goes on while the directory is down', { answer: 'fails' }, 'asked'],
    ['goes on without a directory', { providers: { directory: undefined } }, ''],
    [
      'does not wait for the answer while the user is at work',
      { answer: 'hangs', pausesMs: [599_999] },
      'asked',
    ],
    [
      'waits up to 3 s after ten minutes away',
      { answer: 'hangs', pausesMs: [600_000] },
      'asked, waited 3000',
    ],
    ['ends if OpenID has revoked the user', { account: OIDC, answer: true }, 'asked, ended by oidc'],
    ['goes on otherwise', { account: OIDC, answer: false }, 'asked'],
    ['is not that of a local account', { account: { origin: undefined } }, ''],
  ],
);
