import { sha256Of } from '#cluster/base/sha256.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { assert, spec } from '#test/support/spec.js';
import { findBrowserId, rememberAccount } from '#web-admin/auth/known-browser.js';

const LI = { accountId: 'li', passwordHash: 'first' };

function keyOf(...secrets: readonly string[]): DataKeyPort {
  const hashes = (text: string) => secrets.map((secret) => sha256Of(secret + text));
  return { isLoaded: true, hashes } as unknown as DataKeyPort;
}

spec('a known browser', (it) => {
  it('has its own lockout only with the same account, password, data key and browser ID', () => {
    const key = keyOf('old');
    const cookie = rememberAccount(key, '', LI);
    assert.ok(findBrowserId(key, cookie, LI));
    assert.is(findBrowserId(key, cookie, { ...LI, accountId: 'wang' }), undefined);
    assert.is(findBrowserId(key, cookie, { ...LI, passwordHash: 'second' }), undefined);
    assert.is(findBrowserId(keyOf('new', 'old'), cookie, LI), undefined);
    assert.is(findBrowserId(key, `x${cookie}`, LI), undefined);
  });
});
