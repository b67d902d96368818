/**
 * Schema for signing in with accounts from the enterprise directory (LDAP, Active Directory) or from single sign-on
 * (OpenID Connect). Secrets are never in a config; they are in files that only the panel's user can read.
 */
import Type, { type Static } from 'typebox';
import { fillHint } from '#cluster/base/text-table.js';
import { id, names, path, strict } from '#cluster/schema/fields.js';
import { configHints } from '#cluster/schema/hints.js';
import { ROLES } from '#cluster/schema/roles.js';

/**
 * Roles that a directory group can grant. A duty manager needs a local account that works when the directory is down
 * (continuity rule 20). API accounts have no groups. A wall board stays logged in for months without being checked
 * against the directory.
 */
export const GROUP_ROLES = ROLES.filter(
  (role) => role !== 'dutyManager' && role !== 'integration' && role !== 'wallBoard',
);

const longText = (description: string) => Type.String({ minLength: 1, maxLength: 256, description });

const dn = (what: string) =>
  Type.String({
    pattern: '^[^=,\\s]+=.+$',
    maxLength: 256,
    description: `Enter the DN of ${what}, such as ou=people,dc=hospital,dc=example.`,
  });

const attribute = (defaultName: string) =>
  Type.String({
    pattern: '^[A-Za-z][A-Za-z0-9-]{0,63}$',
    default: defaultName,
    description: `Enter an attribute name, such as ${defaultName}.`,
  });

const claim = (defaultName: string) =>
  Type.String({
    minLength: 1,
    maxLength: 128,
    default: defaultName,
    description: `Enter a claim name, such as ${defaultName}.`,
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
        departments: Type.Array(
          id('Enter an ID for a department using a-z, 0-9 and "-", starting with a letter.'),
          {
            maxItems: 200,
            default: [],
            description: configHints.departmentIdList.en,
          },
        ),
      },
      strict,
    ),
    { minItems: 1, maxItems: 64, description: 'List the groups whose members may sign in.' },
  );

const LdapSchema = Type.Object(
  {
    /** Servers are tried in this order. "ldap://" is not allowed, because StartTLS can be downgraded. */
    servers: Type.Array(
      Type.String({
        pattern: '^ldaps://[A-Za-z0-9.-]+(:\\d{1,5})?$',
        description: 'Enter a URL such as ldaps://dc1.hospital.example.',
      }),
      { minItems: 1, maxItems: 4, description: 'List one to four directory servers.' },
    ),
    caFile: Type.Optional(path()),
    /** The account that searches for users and groups. It needs no other read access. */
    readerDn: dn('the bind account used to search for users'),
    readerPasswordFile: path(),
    userBaseDn: dn('the search base for users'),
    /** The attribute that holds the login name: uid, or sAMAccountName in Active Directory. */
    nameAttribute: attribute('uid'),
    displayNameAttribute: attribute('cn'),
    /** The group attribute that lists the DNs of the members. */
    memberAttribute: attribute('member'),
    groups: groupsOf(dn('a group')),
  },
  strict,
);

const OidcSchema = Type.Object(
  {
    issuer: Type.String({
      pattern: '^https://[^\\s?#]+$',
      maxLength: 256,
      description: 'Enter the issuer exactly as in its discovery document, starting with https://.',
    }),
    caFile: Type.Optional(path()),
    clientId: longText('Enter the client ID registered for the panel at the provider.'),
    clientSecretFile: path(),
    scope: Type.String({
      pattern: '^openid( [!-~]+)*$',
      default: 'openid profile',
      description: 'Enter space-separated scopes, starting with "openid".',
    }),
    /** The claim used as the account name. Users are identified by `sub`, regardless of their name. */
    nameClaim: claim('preferred_username'),
    groupsClaim: claim('groups'),
    /** The label of the button on the login page. */
    names,
    groups: groupsOf(longText('Enter the group exactly as it appears in the claim.')),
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
