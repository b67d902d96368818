/** What an administrator enters in the panel for the tests' directory and provider. */
import { readFileSync } from 'node:fs';
import type { LdapSettings, OidcSettings } from '#firmware-config/schema/sign-in.js';

const read = (file = ''): string => readFileSync(file, 'utf8').trim();

export function enterLdap({ caFile, readerPasswordFile, ...fields }: LdapSettings) {
  return { ...fields, ca: read(caFile), secret: read(readerPasswordFile), testUser: 'wang' };
}

export function enterOidc({ caFile, clientSecretFile, ...fields }: OidcSettings) {
  return { ...fields, ca: read(caFile), secret: read(clientSecretFile) };
}
