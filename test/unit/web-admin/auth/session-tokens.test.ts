import { generateKeyPairSync, sign } from 'node:crypto';
import { FakeClock } from '#cluster/base/clock.js';
import { SessionTokens } from '#web-admin/auth/session-tokens.js';
import { assert, spec } from '#test/support/spec.js';

const WALL_MS = 1_800_000_000_000;

function openTokens() {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519');
  const clock = new FakeClock({ wallMs: WALL_MS });
  const publicKeys = new Map([['a', publicKey]]);
  const tokens = new SessionTokens({
    keys: { nodeId: 'a', privateKey, publicKeyOf: (id) => publicKeys.get(id) },
    clock,
  });
  const signAsBefore = (claims: object): string => {
    const parts = [
      { alg: 'EdDSA', kid: 'a' },
      { iss: 'a', aud: 'session', ...claims },
    ];
    const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
    return `${text}.${sign(null, Buffer.from(text), privateKey).toString('base64url')}`;
  };
  return { tokens, clock, publicKeys, signAsBefore };
}

spec('session token', (it) => {
  it("is refused as soon as it expires or its node's key is withdrawn or replaced, although it was verified before", async () => {
    const changes: ((opened: ReturnType<typeof openTokens>) => unknown)[] = [
      ({ clock }) => clock.advance(3_600_000),
      ({ publicKeys }) => publicKeys.clear(),
      ({ publicKeys }) => publicKeys.set('a', generateKeyPairSync('ed25519').publicKey),
    ];
    for (const change of changes) {
      const opened = openTokens();
      const token = await opened.tokens.issue('session', {
        accountId: 'li',
        sessionId: 's',
        revision: 1,
        startedWallMs: WALL_MS,
      });
      assert.ok(await opened.tokens.find('session', token));
      await change(opened);
      assert.is(await opened.tokens.find('session', token), undefined);
    }
  });

  it('lasts 30 minutes, at most until 12 hours after the login, and five minutes before 2FA', async () => {
    const { tokens } = openTokens();
    for (const [audience, ageMinutes, leftMinutes] of [
      ['session', 1, 30],
      ['session', 713, 7],
      ['twoFactor', 1, 5],
    ] as const) {
      const startedWallMs = WALL_MS - ageMinutes * 60_000;
      const token = await tokens.issue(audience, {
        accountId: 'li',
        sessionId: 's',
        revision: 1,
        startedWallMs,
      });
      assert.is((await tokens.find(audience, token))?.expiresWallMs, WALL_MS + leftMinutes * 60_000);
    }
  });

  it('lets neither a user nor another node pose as a node', async () => {
    const { tokens, signAsBefore } = openTokens();
    const find = (claims: object) =>
      tokens.findPeer(signAsBefore({ aud: 'peer', sub: 'a', exp: WALL_MS / 1000 + 30, ...claims }));
    assert.is(await find({}), 'a');
    for (const claims of [{ aud: 'session' }, { sub: 'b' }, { sub: 'b', iss: 'b' }, { exp: undefined }])
      assert.is(await find(claims), undefined, JSON.stringify(claims));
  });

  it('carries a valid-since time that is separate from its issue time', async () => {
    const { tokens } = openTokens();
    const subject = { accountId: 'li', sessionId: 's', revision: 1, startedWallMs: WALL_MS - 2000 };
    const validSinceOf = async (token: Promise<string>): Promise<number | undefined> =>
      (await tokens.find('session', await token))?.validSinceWallMs;
    assert.is(await validSinceOf(tokens.issue('session', subject)), WALL_MS - 2000);
    const later = { ...subject, validSinceWallMs: WALL_MS - 1000 };
    assert.is(await validSinceOf(tokens.issue('session', later)), WALL_MS - 1000);
  });
});
