/** An account and a session as the API shows them. */
import Type, { type Static } from 'typebox';
import { DEMO_ROLES } from '#appliance/business/base/model/roles.js';

export const AccountView = Type.Object({
  accountId: Type.String(),
  name: Type.String(),
  displayName: Type.String(),
  /** The roles in effect. */
  roles: Type.Array(Type.String()),
  /** The roles that take effect once two other people have confirmed the account. */
  pendingRoles: Type.Array(Type.String()),
  awaits: Type.Optional(Type.Enum(['confirmation', 'review', 'patientData', 'transcripts', 'key'])),
  /** Only in the user's own session: the code that a confirmer asks for. */
  checkCode: Type.Optional(Type.String()),
  /** Only in the user's own session: a recent reset. */
  reset: Type.Optional(Type.Object({ byName: Type.String(), wallMs: Type.Number() })),
  departments: Type.Array(Type.String()),
  hasTotp: Type.Boolean(),
  passkeys: Type.Array(Type.Object({ id: Type.String(), name: Type.String(), addedWallMs: Type.Number() })),
  /** Whether the account has an API key. */
  hasKey: Type.Boolean(),
  /** The account has an enrolment code that its owner has not used. */
  isNotEnrolled: Type.Optional(Type.Boolean()),
  isDisabled: Type.Boolean(),
  /** The password was assigned by an administrator and must be changed before anything else is allowed. */
  isPasswordGiven: Type.Boolean(),
  /** Where the account is managed. The roles and password of a non-local account cannot be changed in the panel. */
  origin: Type.Enum(['local', 'ldap', 'oidc']),
  revision: Type.Integer(),
});
export type AccountView = Static<typeof AccountView>;

export const SessionView = Type.Object({
  /** `none`: not logged in. `twoFactor`: password verified, 2FA pending. `open`: logged in. */
  state: Type.Enum(['none', 'twoFactor', 'open']),
  /** True if no account exists yet. The first one is created with the site's one-time code. */
  isFirst: Type.Boolean(),
  node: Type.String(),
  /** In state `twoFactor`: the available 2FA methods, and whether one must be enrolled first. */
  twoFactor: Type.Optional(
    Type.Object({ totp: Type.Boolean(), passkey: Type.Boolean(), enrol: Type.Boolean() }),
  ),
  /** Label of the single sign-on button, if single sign-on is configured. */
  signInPage: Type.Optional(Type.Object({ zh: Type.String(), en: Type.String() })),
  /** In the lab only: the roles that have a one-click demo account. */
  demoRoles: Type.Optional(Type.Array(Type.Enum(DEMO_ROLES))),
  account: Type.Optional(AccountView),
  expiresWallMs: Type.Optional(Type.Number()),
});
export type SessionView = Static<typeof SessionView>;
