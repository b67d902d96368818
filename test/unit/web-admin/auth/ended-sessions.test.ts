import { FakeClock } from '#cluster/base/clock.js';
import { cases } from '#test/support/cases.js';
import { Identity } from '#web-admin/auth/identity.js';

cases(
  'a session ends',
  ([from, providers]: readonly [string | undefined, object]) => {
    const clock = new FakeClock();
    const cache = {
      findAccount: () => ({ accountId: 'li', origin: from && { from } }),
      isRevoked: () => false,
    };
    const identity = new Identity({ clock, cache, providers } as never);
    return identity.isEnded({ accountId: 'li', startedWallMs: clock.wallMs() } as never);
  },
  [
    ['not while its single sign-on is on', ['oidc', { signIn: {} }], false],
    ['once that is turned off', ['oidc', { directory: {} }], true],
    ['not while its directory is on', ['ldap', { directory: {} }], false],
    ['once the directory is turned off', ['ldap', { signIn: {} }], true],
    ['not for a local account', [undefined, {}], false],
  ],
);
