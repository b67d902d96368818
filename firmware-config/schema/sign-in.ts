/**
 * Schema for signing in with accounts from the enterprise directory (LDAP, Active Directory) or from single sign-on
 * (OpenID Connect). Secrets are never in a config; they are in files that only the panel's user can read.
 */
import Type, { type Static } from 'typebox';
import { fillHint } from '#cluster/base/text-table.js';
import { id, names, path, strict } from '#cluster/schema/fields.js';
import { configHints } from '#cluster/schema/hints.js';
import { GROUP_ROLES } from '#cluster/schema/roles.js';
import { signInHints } from './sign-in-hints.js';

const longText = (description: string) => Type.String({ minLength: 1, maxLength: 256, description });

const dn = (description: string) => Type.String({ pattern: '^[^=,\\s]+=.+$', maxLength: 256, description });

const attribute = (defaultName: string) =>
  Type.String({
    pattern: '^[A-Za-z][A-Za-z0-9-]{0,63}$',
    default: defaultName,
    description: fillHint(signInHints.attribute, { name: defaultName }),
  });

const claim = (defaultName: string) =>
  Type.String({
    minLength: 1,
    maxLength: 128,
    default: defaultName,
    description: fillHint(signInHints.claim, { name: defaultName }),
  });

const groupsOf = (group: ReturnType<typeof longText>) =>
  Type.Array(
    Type.Object(
      {
        group,
        roles: Type.Array(
          Type.Enum(GROUP_ROLES, {
            description: fillHint(configHints.groupRole, { roles: GROUP_ROLES.join(', ') }),
          }),
          { minItems: 1, maxItems: GROUP_ROLES.length, description: configHints.roles.en },
        ),
        /** The departments whose callers and CDRs the group's agents and supervisors can see. */
        departments: Type.Array(id(signInHints.department.en), {
          maxItems: 200,
          default: [],
          description: configHints.departmentIdList.en,
        }),
      },
      strict,
    ),
    { minItems: 1, maxItems: 64, description: signInHints.groups.en },
  );

const LdapSchema = Type.Object(
  {
    /** Servers are tried in this order. "ldap://" is not allowed, because StartTLS can be downgraded. */
    servers: Type.Array(
      Type.String({
        pattern: '^ldaps://[A-Za-z0-9.-]+(:\\d{1,5})?$',
        description: signInHints.server.en,
      }),
      { minItems: 1, maxItems: 4, description: signInHints.servers.en },
    ),
    caFile: Type.Optional(path()),
    /** The account that searches for users and groups. It needs no other read access. */
    readerDn: dn(signInHints.readerDn.en),
    readerPasswordFile: path(),
    userBaseDn: dn(signInHints.userBaseDn.en),
    /** The attribute that holds the login name: uid, or sAMAccountName in Active Directory. */
    nameAttribute: attribute('uid'),
    displayNameAttribute: attribute('cn'),
    /** The group attribute that lists the DNs of the members. */
    memberAttribute: attribute('member'),
    groups: groupsOf(dn(signInHints.groupDn.en)),
  },
  strict,
);

const OidcSchema = Type.Object(
  {
    issuer: Type.String({
      pattern: '^https://[^\\s?#]+$',
      maxLength: 256,
      description: signInHints.issuer.en,
    }),
    caFile: Type.Optional(path()),
    clientId: longText(signInHints.clientId.en),
    clientSecretFile: path(),
    scope: Type.String({
      pattern: '^openid( [!-~]+)*$',
      default: 'openid profile',
      description: signInHints.scope.en,
    }),
    /** The claim used as the account name. Users are identified by `sub`, regardless of their name. */
    nameClaim: claim('preferred_username'),
    groupsClaim: claim('groups'),
    /** The label of the button on the login page. */
    names,
    groups: groupsOf(longText(signInHints.claimedGroup.en)),
  },
  strict,
);

export const SignInSchema = Type.Object(
  { ldap: Type.Optional(LdapSchema), oidc: Type.Optional(OidcSchema) },
  strict,
);

export type SignIn = Static<typeof SignInSchema>;
export type LdapSettings = NonNullable<SignIn['ldap']>;
export type OidcSettings = NonNullable<SignIn['oidc']>;
export type SignInGroup = LdapSettings['groups'][number];

const { caFile: _ldapCa, readerPasswordFile: _password, ...ldapFields } = LdapSchema.properties;
const { caFile: _oidcCa, clientSecretFile: _secret, ...oidcFields } = OidcSchema.properties;
const ca = Type.Optional(Type.String({ minLength: 1, maxLength: 32_768, description: signInHints.ca.en }));
const secret = longText(signInHints.secret.en);

export const ShownLdap = Type.Object({ ...ldapFields, ca }, strict);
export const ShownOidc = Type.Object(
  {
    ...oidcFields,
    names: Type.Object(names.properties, { ...strict, description: signInHints.names.en }),
    ca,
  },
  strict,
);
export type ShownLdap = Static<typeof ShownLdap>;
export type ShownOidc = Static<typeof ShownOidc>;

/** The panel may name no file, so its forms have the contents. */
export const EnteredLdap = Type.Object({ ...ShownLdap.properties, secret }, strict);
export const EnteredOidc = Type.Object({ ...ShownOidc.properties, secret }, strict);
export type EnteredLdap = Static<typeof EnteredLdap>;
export type EnteredOidc = Static<typeof EnteredOidc>;

export type AnyLdap = LdapSettings | EnteredLdap;
export type AnyOidc = OidcSettings | EnteredOidc;
