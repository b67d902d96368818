import { resetAccount } from '../../../../web-admin/auth/reset-account.js';
import { openPanel } from '../../../support/panel/open-panel.js';
import { assert, assertRejects, spec } from '../../../support/spec.js';

const PASSWORD = 'only-for-once';

spec('resetAccount', (it) => {
  it('sets a temporary password, clears 2FA, revokes sessions and writes an audit entry', async () => {
    const { identity, store, clock, logIn } = await openPanel();
    await logIn(['securityAdministrator']);
    const [before] = store.accounts.values();
    assert.ok(before);
    store.accounts.set(before.accountId, { ...before, totpKey: 'LOST', passwordHash: 'forgotten' });
    const { passwords, nextId } = identity.options;
    const options = { store, journal: store, passwords, nextId, node: 'a', clock };
    const after = await resetAccount(before.name.toUpperCase(), PASSWORD, options);
    assert.equal(store.accounts.get(before.accountId), after);
    assert.ok(await passwords.verify(after.passwordHash, PASSWORD));
    assert.equal([after.isPasswordGiven, after.totpKey, after.roles], [true, undefined, before.roles]);
    assert.is(store.revocations.at(-1)?.subject, before.accountId);
    const { actor, subject, detail } = store.entries.at(-1) ?? {};
    assert.equal([actor, subject], ['root', before.name]);
    assert.equal(detail, { password: 'new', secondFactor: 'reset' });
    await assertRejects(resetAccount('nobody', PASSWORD, options), /account "nobody" does not exist/);
  });
});
