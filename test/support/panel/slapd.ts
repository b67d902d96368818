/** A test LDAP directory: OpenLDAP's slapd on the loopback interface, over TLS, with its own data folder. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile, mkdir } from 'node:fs/promises';
import { connect } from 'node:net';
import type { LdapSettings } from '#firmware-config/schema/sign-in.js';
import { diesWithParent } from '#ops/tooling/lab/shell.js';
import { findFreePort } from '../free-port.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { waitFor } from '../wait.js';
import { DIRECTORY_GROUPS, DIRECTORY_USERS } from './directory-contract.js';
import { makeLoopbackCertificate } from './loopback-certificate.js';
import { archiveOutput } from '../daemon-logs.js';

const ROOT = 'dc=hospital,dc=example';
const PEOPLE = `ou=people,${ROOT}`;
const READER = `cn=reader,${ROOT}`;
const READER_PASSWORD = 'only reads';

const base64 = (text: string): string => Buffer.from(text).toString('base64');

/**
 * Formats an LDIF entry (RFC 2849). Values are base64-encoded because names contain characters that are not safe in
 * plain LDIF.
 */
function entry(dn: string, values: readonly (readonly [string, string])[]): string {
  return [`dn:: ${base64(dn)}`, ...values.map(([name, value]) => `${name}:: ${base64(value)}`)].join('\n');
}

function dnOf(index: number): string {
  return `employeeNumber=${String(index)},${PEOPLE}`;
}

function hospital(lockedName?: string): string {
  const staff = DIRECTORY_USERS.map(({ name, displayName, password }, index) =>
    entry(dnOf(index), [
      ['objectClass', 'inetOrgPerson'],
      ['uid', name],
      ['cn', displayName],
      ['sn', displayName],
      ['userPassword', password],
      ...(name === lockedName ? [['pwdAccountLockedTime', '000001010000Z'] as const] : []),
    ]),
  );
  const groups = DIRECTORY_GROUPS.map(({ group, members }) =>
    entry(group, [
      ['objectClass', 'groupOfNames'],
      ...members.map(
        (name) => ['member', dnOf(DIRECTORY_USERS.findIndex((one) => one.name === name))] as const,
      ),
    ]),
  );
  return [
    entry(ROOT, [
      ['objectClass', 'dcObject'],
      ['objectClass', 'organization'],
      ['o', '医院'],
    ]),
    entry(PEOPLE, [['objectClass', 'organizationalUnit']]),
    entry(`ou=groups,${ROOT}`, [['objectClass', 'organizationalUnit']]),
    entry(READER, [
      ['objectClass', 'organizationalRole'],
      ['objectClass', 'simpleSecurityObject'],
      ['userPassword', READER_PASSWORD],
    ]),
    ...staff,
    ...groups,
  ].join('\n\n');
}

function configuration(folder: string, key: string, certificate: string): string {
  const schemas = ['core', 'cosine', 'inetorgperson'].map(
    (name) => `include /etc/ldap/schema/${name}.schema`,
  );
  return [
    ...schemas,
    'modulepath /usr/lib/ldap',
    'moduleload back_mdb',
    'moduleload ppolicy',
    `TLSCertificateFile ${certificate}`,
    `TLSCertificateKeyFile ${key}`,
    'database mdb',
    `suffix "${ROOT}"`,
    `directory ${folder}/data`,
    // As in a well-configured hospital directory, anonymous clients cannot read anything.
    `access to attrs=userPassword by anonymous auth`,
    `access to * by dn.exact="${READER}" read by * none`,
    '',
  ].join('\n');
}

export interface Slapd {
  readonly settings: LdapSettings;
  /** Kills slapd with SIGKILL to simulate a power failure. */
  readonly kill: () => Promise<void>;
}

/** @param address The one in its certificate, if clients reach it through a relay. */
export async function startSlapd(t: TestContext, lockedName?: string, address?: string): Promise<Slapd> {
  const folder = makeFolder(t);
  const { key, certificate } = makeLoopbackCertificate(folder, address);
  await mkdir(`${folder}/data`);
  await writeFile(`${folder}/slapd.conf`, configuration(folder, key, certificate));
  await writeFile(`${folder}/hospital.ldif`, hospital(lockedName));
  await writeFile(`${folder}/reader-password`, `${READER_PASSWORD}\n`);
  execFileSync('slapadd', ['-q', '-f', `${folder}/slapd.conf`, '-l', `${folder}/hospital.ldif`]);
  const port = await findFreePort();
  const server = `ldaps://127.0.0.1:${String(port)}`;
  // "-d" keeps slapd in the foreground.
  const [program, ...words] = diesWithParent([
    'slapd',
    '-d',
    '0',
    '-h',
    server,
    '-f',
    `${folder}/slapd.conf`,
  ]);
  const child = archiveOutput(spawn(program, words), 'slapd');
  const kill = async (): Promise<void> => {
    if (child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
  };
  t.defer(kill);
  await waitFor('slapd listens', () => isListening(port), { deadlineMs: 10_000, intervalMs: 50 });
  return {
    kill,
    settings: {
      servers: [server],
      caFile: certificate,
      readerDn: READER,
      readerPasswordFile: `${folder}/reader-password`,
      userBaseDn: PEOPLE,
      nameAttribute: 'uid',
      displayNameAttribute: 'cn',
      memberAttribute: 'member',
      groups: DIRECTORY_GROUPS.map(({ group }) => ({ group, roles: ['operations'], departments: [] })),
    },
  };
}

function isListening(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => {
      resolve(false);
    });
  });
}
