/** Files that the documents name and the hospital itself puts on the node: certificates and passwords. Pure. */
import type { Problem } from '../validate/problems.js';
import type { NodeDocument } from '../schema/node.js';
import type { Telephony } from '../schema/telephony.js';
import { planServices } from '../services/plan-services.js';
import type { Site } from '../derive/site-nodes.js';
import { HIDDEN } from './hidden-folders.js';

export interface NamedFile {
  /** Of the field that names it. */
  readonly path: string;
  readonly file: string;
  /** Of the service that reads it. */
  readonly user: string;
}

export interface NamedFileFacts extends NamedFile {
  /** `closed`: it is there, and the user may not read it. */
  readonly state: 'readable' | 'closed' | 'missing';
}

export function namedFiles(
  site: Site,
  node: NodeDocument,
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
      return [{ path, problem: `${file} is not there`, fix: 'Put the file there, or write where it is.' }];
    if (HIDDEN.test(file))
      return [{ path, problem: `services do not see ${file}`, fix: 'Put it below /etc, and write that.' }];
    if (state === 'readable') return [];
    const fix = `Run "chgrp ${user} ${file}" and "chmod g+r ${file}", and let others enter its folder.`;
    return [{ path, problem: `${file} is closed to the user ${user}`, fix }];
  });
}
