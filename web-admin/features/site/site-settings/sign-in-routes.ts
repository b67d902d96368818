/** Routes for LDAP and OpenID Connect. A test never uses the saved secret, which it could send to another server. */
import Type from 'typebox';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { signInHints } from '#firmware-config/schema/sign-in-hints.js';
import { EnteredLdap, EnteredOidc, ShownLdap, ShownOidc } from '#firmware-config/schema/sign-in.js';
import { readCertificates } from '#ops/settings/certificate-chain.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { ldapDestinationOf, LdapDirectory } from '#web-admin/auth/ldap-directory.js';
import { checkOidc } from '#web-admin/auth/oidc-sign-in.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { routeWith, type RouteRequest } from '#web-admin/http/route.js';
import { siteSettingsErrors } from './errors.js';
import type { Parts } from './feature.js';
import { SIGN_IN_ROLES } from './model/approvals.js';
import { PROVIDER_NAMES, PROVIDERS, type Provider } from './model/names.js';
import { RolloutView } from './schemas.js';

const BODY_BYTES_MAX = 128 * 1024;

type Entered = EnteredLdap | EnteredOidc;

/** @throws SIGN_IN_NO_LOCAL_ADMINISTRATOR */
function assertLocalAdministrator({ identity }: Parts): void {
  const local = identity.options.cache.accounts.filter(
    ({ origin, isDisabled }) => origin === undefined && !isDisabled,
  );
  if (!local.some(({ roles }) => roles.includes('securityAdministrator')))
    throw siteSettingsErrors.SIGN_IN_NO_LOCAL_ADMINISTRATOR();
}

/** Covers every field but the secret, because an approval is bound to nothing else. */
function termsOf(name: Provider, { secret: _, ca, groups, ...rest }: Entered): string {
  const fields = {
    ...rest,
    ...('names' in rest && { names: [rest.names.zh, rest.names.en] }),
    ...(ca !== undefined && { caFingerprints: readCertificates(ca).map((one) => one.fingerprint256) }),
  };
  // The order of the keys in a repeated request must not matter.
  return JSON.stringify({
    provider: PROVIDER_NAMES[name],
    groups: groups.map(({ group, roles, departments }) => ({ group, roles, departments })),
    ...Object.fromEntries(Object.entries(fields).toSorted(([a], [b]) => a.localeCompare(b, 'en'))),
  });
}

/** Returns the settings as root would save them. */
async function validate<Value extends Entered>(parts: Parts, name: Provider, value: Value): Promise<Value> {
  assertLocalAdministrator(parts);
  const { shown } = await parts.commands.ask('host', 'checkSetting', { name, value });
  return { ...value, ...(shown as object) };
}

async function save(
  { commands, identity }: Parts,
  { account, audit }: Pick<RouteRequest, 'account' | 'audit'>,
  name: Provider,
  value: Entered,
  test: () => Promise<unknown>,
): Promise<void> {
  const subject = termsOf(name, value);
  await withApproval(identity, account, { kind: 'changeSignIn', subject }, async () => {
    await test();
    await commands.ask('host', 'changeSetting', { name, value });
  });
  audit('signInChanged', PROVIDER_NAMES[name], { signIn: subject });
}

const route = routeWith<Parts>();

export const signInRoutes = {
  'GET /api/sign-in': route({
    summary: 'Get the settings of LDAP and OpenID Connect, without their secrets',
    access: SIGN_IN_ROLES,
    response: Type.Object({
      ldap: Type.Optional(ShownLdap),
      oidc: Type.Optional(ShownOidc),
      rollout: RolloutView,
    }),
    async handle({ commands }) {
      const { shown, ...rollout } = await commands.ask('host', 'readSettings', { names: PROVIDERS });
      const { ldap, oidc } = shown as { readonly ldap?: ShownLdap | null; readonly oidc?: ShownOidc | null };
      return { ...(ldap && { ldap }), ...(oidc && { oidc }), rollout };
    },
  }),
  'PUT /api/sign-in/ldap': route({
    summary: 'Test and set the LDAP directory, with the approval `changeSignIn`',
    access: SIGN_IN_ROLES,
    bodyBytesMax: BODY_BYTES_MAX,
    body: Type.Object({ ...EnteredLdap.properties, testUser: text(64, signInHints.testUser.en) }, strict),
    revision: ({ commands }) => commands.ask('host', 'settingRevision', { name: 'ldap' }),
    async handle({ parts, connector, clock, log, account, body: { testUser, ...entered }, audit }) {
      const settings = await validate(parts, 'ldap', entered);
      for (const server of settings.servers)
        await checkDestinations(parts, account, { servers: ldapDestinationOf(server) });
      await save(parts, { account, audit }, 'ldap', settings, () =>
        new LdapDirectory({ settings, connector, clock, log }).check(testUser),
      );
    },
  }),
  'PUT /api/sign-in/oidc': route({
    summary: 'Test and set the OpenID Connect provider, with the approval `changeSignIn`',
    access: SIGN_IN_ROLES,
    bodyBytesMax: BODY_BYTES_MAX,
    body: EnteredOidc,
    revision: ({ commands }) => commands.ask('host', 'settingRevision', { name: 'oidc' }),
    async handle({ parts, connector, request, account, body, audit }) {
      const settings = await validate(parts, 'oidc', body);
      await checkDestinations(parts, account, { issuer: settings.issuer });
      await save(parts, { account, audit }, 'oidc', settings, () =>
        checkOidc(settings, connector, `https://${request.host}/`),
      );
    },
  }),
  'DELETE /api/sign-in/:provider': route({
    summary: 'Turn a login provider off, with the approval `removeSignIn`',
    access: SIGN_IN_ROLES,
    params: Type.Object(
      { provider: Type.Enum(PROVIDERS, { description: requestHints.listedValue.en }) },
      strict,
    ),
    async handle({ parts, commands, identity, account, params: { provider }, audit }) {
      assertLocalAdministrator(parts);
      await withApproval(identity, account, { kind: 'removeSignIn', subject: PROVIDER_NAMES[provider] }, () =>
        commands.ask('host', 'changeSetting', { name: provider, value: null }),
      );
      // Otherwise the sessions would return if the provider is turned on again.
      for (const user of identity.options.cache.accounts)
        if (user.origin?.from === provider) identity.revokeAll(user, account.accountId);
      audit('signInRemoved', PROVIDER_NAMES[provider]);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof signInRoutes> {}
}
