/**
 * How people sign in whose accounts the hospital keeps elsewhere: in its directory (LDAP, Active Directory), or at its
 * sign-in page (OpenID Connect). Secrets are in files that only the panel's user reads; they are never in a document.
 */
import Type, { type Static } from 'typebox';
import { id, names, path, strict } from './fields.js';
import { ROLES } from './roles.js';

/**
 * What a group may give. A duty manager has a local account, which works when no directory does (continuity rule 20);
 * programs have no groups; and a wall board stays logged in for months, in which the directory is not asked for it.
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
            description: `Use ${GROUP_ROLES.join(', ')}; a duty manager must have a local account.`,
          }),
          { minItems: 1, maxItems: GROUP_ROLES.length, description: 'List at least one role.' },
        ),
        /** Whose callers and records its call-takers and supervisors see. */
        departments: Type.Array(id('a department'), {
          maxItems: 200,
          default: [],
          description: 'List department IDs.',
        }),
      },
      strict,
    ),
    { minItems: 1, maxItems: 64, description: 'List the groups whose members may sign in.' },
  );

const LdapSchema = Type.Object(
  {
    /** Asked in this order. Without "ldap://": a connection that is made secure by StartTLS can be made insecure again. */
    servers: Type.Array(
      Type.String({
        pattern: '^ldaps://[A-Za-z0-9.-]+(:\\d{1,5})?$',
        description: 'Enter a URL such as ldaps://dc1.hospital.example.',
      }),
      { minItems: 1, maxItems: 4, description: 'List one to four directory servers.' },
    ),
    caFile: Type.Optional(path()),
    /** Finds people and groups; it needs to read no more. */
    readerDn: dn('the bind account used to search for users'),
    readerPasswordFile: path(),
    peopleDn: dn('the search base for users'),
    /** What people type as their name: uid, or sAMAccountName in Active Directory. */
    nameAttribute: attribute('uid'),
    displayNameAttribute: attribute('cn'),
    /** Of a group: the DNs of its members. */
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
    /** What becomes the name of the account; people are known by `sub`, whatever they are called. */
    nameClaim: claim('preferred_username'),
    groupsClaim: claim('groups'),
    /** What stands on the button of the login page. */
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
