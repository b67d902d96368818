/** Logins against Samba as an Active Directory domain controller. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { diesWithParent } from '#ops/tooling/lab/shell.js';
import { archiveOutput } from '#test/support/daemon-logs.js';
import { connector } from '#test/support/loopback-connector.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';
import { LdapDirectory } from '#web-admin/auth/ldap-directory.js';

/** Samba's port is fixed, so it gets an address of its own. */
const ADDRESS = '127.0.6.36';
const ROOT = 'DC=hospital,DC=example';
const PASSWORD = 'Right-of-them-7';
const dnOf = (name: string): string => `CN=${name},CN=Users,${ROOT}`;

let directory: LdapDirectory;

spec('Active Directory', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 300_000 }, async (t) => {
    const folder = makeFolder(t);
    const { key, certificate } = makeLoopbackCertificate(folder, ADDRESS);
    const options = {
      'server services': 'ldap',
      interfaces: `${ADDRESS}/8`,
      'bind interfaces only': 'yes',
      'tls keyfile': key,
      'tls certfile': certificate,
      'tls cafile': certificate,
      'pid directory': folder,
      'ncalrpc dir': `${folder}/ncalrpc`,
      'log file': `${folder}/log`,
      'vfs objects': 'dfs_samba4 acl_xattr xattr_tdb',
    };
    const tool = (...words: string[]) => execFileSync('samba-tool', words, { stdio: 'pipe' });
    tool(
      ...'domain provision --realm=HOSPITAL.EXAMPLE --domain=HOSPITAL --host-name=dc --dns-backend=NONE'.split(
        ' ',
      ),
      `--targetdir=${folder}`,
      ...Object.entries(options).map(([name, value]) => `--option=${name}=${value}`),
    );
    const config = `--configfile=${folder}/etc/smb.conf`;
    for (const name of ['reader', 'li.na', 'wang', 'gone']) tool('user', 'add', name, PASSWORD, config);
    tool('user', 'disable', 'gone', config);
    for (const [group, members] of [
      ['Night', 'li.na,gone'],
      ['Nurses', 'Night'],
      ['Staff', 'Nurses,wang'],
    ] as const) {
      tool('group', 'add', group, config);
      tool('group', 'addmembers', group, members, config);
    }
    const [program, ...words] = diesWithParent(['samba', '--foreground', '--model=single', config]);
    const samba = archiveOutput(spawn(program, words), 'samba');
    t.defer(async () => {
      if (samba.kill()) await once(samba, 'exit');
    });
    writeFileSync(`${folder}/password`, PASSWORD);
    const settings = {
      servers: [`ldaps://${ADDRESS}`],
      caFile: certificate,
      readerDn: dnOf('reader'),
      readerPasswordFile: `${folder}/password`,
      // A search from the root also returns referrals to the configuration's partition.
      userBaseDn: ROOT,
      nameAttribute: 'sAMAccountName',
      displayNameAttribute: 'displayName',
      memberAttribute: 'member',
      groups: ['Nurses', 'Staff'].map((name) => ({ group: dnOf(name), roles: [], departments: [] })),
    };
    const log = openLog({ name: 'admin', destination: { write: () => undefined } });
    directory = new LdapDirectory({ settings, connector, clock: new RealClock(), log });
    const isUp = () => directory.listActiveGroups('reader').then(Boolean, () => false);
    await waitFor('Samba answers', isUp, { deadlineMs: 60_000, intervalMs: 500 });
  });

  // Source: MS-ADTS section 3.1.1.3.4.4, LDAP_MATCHING_RULE_TRANSITIVE_EVAL.
  it('gives a user the groups that contain their own, at any depth, and no others', async () => {
    const groupsOf = async (name: string) => (await directory.authenticateUser(name, PASSWORD))?.groups;
    assert.equal(await groupsOf('LI.NA'), [dnOf('Nurses'), dnOf('Staff')]);
    assert.equal(await groupsOf('wang'), [dnOf('Staff')]);
    assert.equal(await groupsOf('reader'), []);
  });

  it('refuses a wrong password, an unknown name and a disabled member', async () => {
    assert.is(await directory.authenticateUser('li.na', 'wrong'), undefined);
    assert.is(await directory.authenticateUser('nobody', PASSWORD), undefined);
    assert.is(await directory.authenticateUser('gone', PASSWORD), undefined);
    assert.equal(await directory.listActiveGroups('gone'), []);
  });
});
