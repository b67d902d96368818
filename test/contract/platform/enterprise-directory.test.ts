/** Contract tests for the enterprise directory, run against both Debian's slapd and the unit tests' fake. */
import { createServer, type AddressInfo } from 'node:net';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { LdapSettings } from '#firmware-config/schema/sign-in.js';
import { isDisabledEntry, LdapDirectory } from '#web-admin/auth/ldap-directory.js';
import { connector } from '#test/support/loopback-connector.js';
import { FakeEnterpriseDirectory } from '#test/support/panel/fake-enterprise-directory.js';
import {
  assertAuthenticatesUsers,
  assertRejectsBadCredentials,
} from '#test/support/panel/directory-contract.js';
import { startSlapd } from '#test/support/panel/slapd.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const log = openLog({ name: 'admin', destination: { write: () => undefined } });
const open = (settings: LdapSettings): LdapDirectory =>
  new LdapDirectory({ settings, connector, clock: new RealClock(), log });

/** Starts a server that accepts connections but never responds. */
async function startSilent(t: TestContext): Promise<string> {
  const server = createServer((socket) => socket.on('error', () => undefined));
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  t.defer(() => void server.close());
  return `ldaps://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
}

spec('enterprise directory', { deadlineMs: 60_000 }, (it) => {
  it('the fake authenticates its own users and rejects all others', async () => {
    await assertAuthenticatesUsers(new FakeEnterpriseDirectory());
    await assertRejectsBadCredentials(new FakeEnterpriseDirectory());
  });

  it('slapd authenticates its own users and rejects all others', async (t) => {
    const { settings } = await startSlapd(t);
    await assertAuthenticatesUsers(open(settings));
    await assertRejectsBadCredentials(open(settings));
  });

  it("requires a certificate from the configured CA for the server's name", async (t) => {
    const { settings } = await startSlapd(t);
    const { caFile, ...withoutCa } = settings;
    assert.ok(caFile);
    await assertRejects(
      open(withoutCa).authenticateUser('li.na', 'right of li.na'),
      /provider is unavailable/,
    );
    const elsewhere = settings.servers.map((server) => server.replace('127.0.0.1', 'localhost'));
    await assertRejects(
      open({ ...settings, servers: elsewhere }).authenticateUser('li.na', 'right of li.na'),
      /provider is unavailable/,
    );
  });

  it('slapd lists no groups for a locked or deleted user', async (t) => {
    const directory = open((await startSlapd(t, 'li.na')).settings);
    const groups = await Promise.all(
      ['li.na', 'gone', 'wang'].map((name) => directory.listActiveGroups(name)),
    );
    assert.equal(
      groups.map((one) => one.length > 0),
      [false, false, true],
    );
  });

  it('knows how other directories disable a user, and ignores a lockout after wrong passwords', () => {
    for (const [entry, isDisabled] of [
      [{ userAccountControl: '66050' }, true],
      [{ userAccountControl: '66048', accountExpires: '9223372036854775807' }, false],
      [{ userAccountControl: '512', accountExpires: '0' }, false],
      [{ accountExpires: '133485408000000000' }, true],
      [{ nsaccountlock: 'TRUE' }, true],
      [{ pwdAccountLockedTime: '20251231235900Z' }, false],
    ] as const)
      assert.is(isDisabledEntry(entry, Date.UTC(2026, 0)), isDisabled, JSON.stringify(entry));
  });

  it('treats a nonexistent group as empty', async (t) => {
    const { settings } = await startSlapd(t);
    const group = { group: 'cn=none,ou=groups,dc=hospital,dc=example', roles: [], departments: [] };
    const person = await open({ ...settings, groups: [group] }).authenticateUser('li.na', 'right of li.na');
    assert.equal(person?.groups, []);
  });

  it('fails over from an unresponsive server, and is unavailable when none responds', async (t) => {
    const { settings, kill } = await startSlapd(t);
    const directory = open({ ...settings, servers: [await startSilent(t), ...settings.servers] });
    const person = await directory.authenticateUser('li.na', 'right of li.na');
    assert.is(person?.name, 'li.na');
    await kill();
    await assertRejects(directory.authenticateUser('li.na', 'right of li.na'), /provider is unavailable/);
  });
});
