/** The sign-in page of the hospital: a real provider of OpenID Connect on the loopback, and a browser that goes there. */
import { RealClock } from '../../cluster/base/clock.js';
import { openLog } from '../../cluster/base/log.js';
import type { OidcSettings } from '../../firmware-config/schema/sign-in.js';
import { OidcSignIn } from '../../web-admin/auth/oidc-sign-in.js';
import { PANEL_URL, startOidcHouse } from '../support/panel/oidc-house.js';
import { assert, assertRejects, spec } from '../support/spec.js';

const log = openLog({ name: 'admin', destination: { write: () => undefined } });
const open = (settings: OidcSettings): OidcSignIn =>
  new OidcSignIn({ settings, clock: new RealClock(), log });

spec('the sign-in page of the hospital', { deadlineMs: 60_000 }, (it) => {
  it('proves who somebody is, with his groups, and whether he gave a second factor', async (t) => {
    const { settings, visit } = await startOidcHouse(t);
    const signIn = open(settings);
    for (const [factors, hasSecondFactor] of [
      [['pwd'], false],
      [['pwd', 'otp', 'mfa'], true],
    ] as const) {
      const { url, pending } = await signIn.begin(PANEL_URL);
      assert.equal(await signIn.finish(await visit(url, factors), pending), {
        from: 'oidc',
        subject: 'person 42',
        name: 'sun.li',
        displayName: '孙丽',
        hasSecondFactor,
        groups: ['nurses', 'choir'],
      });
    }
  });

  it('proves nothing to whoever did not begin it, twice, or when it was cancelled', async (t) => {
    const { settings, visit } = await startOidcHouse(t);
    const signIn = open(settings);
    const [mine, other] = [await signIn.begin(PANEL_URL), await signIn.begin(PANEL_URL)];
    const answer = await visit(mine.url, ['pwd']);
    const refused = /has proven nobody/;
    for (const pending of [
      other.pending,
      { ...mine.pending, state: 'x' },
      { ...mine.pending, verifier: other.pending.verifier },
    ])
      await assertRejects(signIn.finish(answer, pending), refused);
    const again = await signIn.begin(PANEL_URL);
    const second = await visit(again.url, ['pwd']);
    await assertRejects(signIn.finish(second, { ...again.pending, nonce: 'x' }), refused);
    await assertRejects(signIn.finish(second, again.pending), refused);
    const cancelled = `${PANEL_URL}?error=access_denied&state=${again.pending.state}`;
    await assertRejects(signIn.finish(cancelled, again.pending), refused);
  });

  it('is away when it does not answer, or not with the certificate of its authority', async (t) => {
    const { settings } = await startOidcHouse(t);
    const { caFile, ...withoutCa } = settings;
    assert.ok(caFile);
    await assertRejects(open(withoutCa).begin(PANEL_URL), /cannot be asked/);
    await assertRejects(
      open({ ...settings, issuer: 'https://127.0.0.1:1' }).begin(PANEL_URL),
      /cannot be asked/,
    );
  });
});
