/** Checks the certificate and password files that the configs refer to and the hospital installs itself. Pure. */
import type { Problem } from '#cluster/schema/problems.js';
import type { NodeConfig } from '../schema/node.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { planServices } from '../services/plan-services.js';
import type { Site } from '../derive/site-nodes.js';
import { HIDDEN } from './hidden-folders.js';

export interface NamedFile {
  /** Path of the config field that refers to the file. */
  readonly path: string;
  readonly file: string;
  /** The user of the service that reads the file. */
  readonly user: string;
}

export interface NamedFileFacts extends NamedFile {
  /** `closed` means that the file exists but the user cannot read it. */
  readonly state: 'readable' | 'closed' | 'missing';
}

export function namedFiles(
  site: Site,
  node: NodeConfig,
  telephony: Pick<Telephony, 'trunks'> | undefined,
): readonly NamedFile[] {
  const { ldap, oidc } = site.signIn ?? {};
  const trunks = telephony?.trunks ?? [];
  const named: readonly (readonly [service: string, path: string, file: string | undefined])[] = [
    ...Object.entries(node.sipTls ?? {}).map(
      ([field, file]) => ['sip-engine', `node.sipTls.${field}`, file] as const,
    ),
    ...trunks.map(
      ({ passwordFile }, index) =>
        ['calls', `telephony.trunks[${String(index)}].passwordFile`, passwordFile] as const,
    ),
    ['admin', 'site.signIn.ldap.caFile', ldap?.caFile],
    ['admin', 'site.signIn.ldap.readerPasswordFile', ldap?.readerPasswordFile],
    ['admin', 'site.signIn.oidc.caFile', oidc?.caFile],
    ['admin', 'site.signIn.oidc.clientSecretFile', oidc?.clientSecretFile],
  ];
  // A witness has none of these services.
  const users = new Map(planServices(site, node).map(({ name, user }) => [name, user]));
  return named.flatMap(([service, path, file]) => {
    const user = users.get(service);
    return file === undefined || user === undefined ? [] : [{ path, file, user }];
  });
}

export function decideNamedFileProblems(files: readonly NamedFileFacts[]): Problem[] {
  return files.flatMap(({ path, file, user, state }): Problem[] => {
    if (state === 'missing')
      return [{ path, problem: `${file} does not exist`, fix: 'Put the file there, or correct the path.' }];
    if (HIDDEN.test(file))
      return [
        {
          path,
          problem: `${file} is not visible inside the service sandbox`,
          fix: 'Move it under /etc and update the path.',
        },
      ];
    if (state === 'readable') return [];
    const fix = `Run "chgrp ${user} ${file}" and "chmod g+r ${file}", and make its folder accessible to other users.`;
    return [{ path, problem: `${file} is not readable by the user ${user}`, fix }];
  });
}
