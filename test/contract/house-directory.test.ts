/** The directory of the hospital: Debian's slapd, and the fake that unit tests have, are asked the same. */
import { createServer, type AddressInfo } from 'node:net';
import { RealClock } from '../../cluster/base/clock.js';
import { openLog } from '../../cluster/base/log.js';
import type { LdapSettings } from '../../firmware-config/schema/sign-in.js';
import { LdapDirectory } from '../../web-admin/auth/ldap-directory.js';
import { FakeHouseDirectory } from '../support/panel/fake-house-directory.js';
import { knowsItsPeople, takesNobodyElse } from '../support/panel/house-contract.js';
import { startSlapd } from '../support/panel/slapd.js';
import { assert, assertRejects, spec, type TestContext } from '../support/spec.js';

const log = openLog({ name: 'admin', destination: { write: () => undefined } });
const open = (settings: LdapSettings): LdapDirectory =>
  new LdapDirectory({ settings, clock: new RealClock(), log });

/** It takes connections and says nothing. */
async function startSilent(t: TestContext): Promise<string> {
  const server = createServer((socket) => socket.on('error', () => undefined));
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  t.defer(() => void server.close());
  return `ldaps://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
}

spec('a directory of people', { deadlineMs: 60_000 }, (it) => {
  it('that is a fake knows its people and takes nobody else', async () => {
    await knowsItsPeople(new FakeHouseDirectory());
    await takesNobodyElse(new FakeHouseDirectory());
  });

  it('that is slapd knows its people and takes nobody else', async (t) => {
    const { settings } = await startSlapd(t);
    await knowsItsPeople(open(settings));
    await takesNobodyElse(open(settings));
  });

  it('is believed with the certificate of its authority only', async (t) => {
    const { settings } = await startSlapd(t);
    const { caFile, ...withoutCa } = settings;
    assert.ok(caFile);
    await assertRejects(open(withoutCa).findPerson('li.na', 'right of li.na'), /cannot be asked/);
    const elsewhere = settings.servers.map((server) => server.replace('127.0.0.1', 'localhost'));
    await assertRejects(
      open({ ...settings, servers: elsewhere }).findPerson('li.na', 'right of li.na'),
      /cannot be asked/,
    );
  });

  it('has a group that does not exist, which has no member', async (t) => {
    const { settings } = await startSlapd(t);
    const group = { group: 'cn=none,ou=groups,dc=hospital,dc=example', roles: [], departments: [] };
    const person = await open({ ...settings, groups: [group] }).findPerson('li.na', 'right of li.na');
    assert.equal(person?.groups, []);
  });

  it('has a second server for the night in which the first is silent, and is away without one', async (t) => {
    const { settings, kill } = await startSlapd(t);
    const directory = open({ ...settings, servers: [await startSilent(t), ...settings.servers] });
    const person = await directory.findPerson('li.na', 'right of li.na');
    assert.is(person?.name, 'li.na');
    await kill();
    await assertRejects(directory.findPerson('li.na', 'right of li.na'), /cannot be asked/);
  });
});
