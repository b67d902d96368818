/** Reads the settings of LDAP and OpenID Connect. Those made in the panel replace those of the site config. */
import { readFile } from 'node:fs/promises';
import { findFileText } from '#cluster/base/durable-file.js';
import { findJson } from '#cluster/base/json.js';
import type { Log } from '#cluster/base/log.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import {
  EnteredLdap,
  EnteredOidc,
  type AnyLdap,
  type AnyOidc,
  type SignIn,
} from '#firmware-config/schema/sign-in.js';
import type { IdentityProviders } from './enterprise-port.js';

const SCHEMAS = { ldap: EnteredLdap, oidc: EnteredOidc };

/** Never rejects: a damaged file turns its provider off, and the panel starts for the local accounts. */
export async function readSignIn(
  files: Readonly<Record<keyof SignIn, string>>,
  configured: SignIn,
  log: Log,
): Promise<IdentityProviders['settings']> {
  const read = async (provider: keyof SignIn): Promise<unknown> => {
    const text = await findFileText(files[provider]).catch(() => '');
    if (text === undefined) return configured[provider];
    if (text === 'null') return undefined;
    const { config, problems } = checkAgainstSchema(SCHEMAS[provider], findJson(text) ?? {});
    if (problems.length === 0) return config;
    log.error({ provider }, 'cannot read the settings of a login provider; it is turned off');
    return undefined;
  };
  return {
    ldap: (await read('ldap')) as AnyLdap | undefined,
    oidc: (await read('oidc')) as AnyOidc | undefined,
  };
}

/** The site config names files, which are read each time, so that a changed password needs no restart. */
export async function readSecrets(
  settings: AnyLdap | AnyOidc,
): Promise<{ readonly ca?: string | undefined; readonly secret: string }> {
  if ('secret' in settings) return settings;
  const file = 'issuer' in settings ? settings.clientSecretFile : settings.readerPasswordFile;
  return {
    ca: settings.caFile === undefined ? undefined : await readFile(settings.caFile, 'utf8'),
    secret: (await readFile(file, 'utf8')).trim(),
  };
}
