/** API contract for login, logout, 2FA and the user's own credentials. */
import Type from 'typebox';
import { DEMO_ROLES } from '#appliance/business/base/model/roles.js';
import { opaqueObject, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { configHints } from '#cluster/schema/hints.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { SessionView } from '#web-admin/auth/session-view.js';
import { hints } from './messages.js';

const name = Type.String({
  pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{1,31}$',
  description: configHints.accountName.en,
});
export const newPassword = text(128, configHints.newPassword.en, 12);
const totpCode = Type.String({
  pattern: '^\\d{6}$',
  description: hints.authenticatorCode.en,
});
const passkeyAnswer = Type.Object(
  {
    response: Type.Unsafe<object>({
      type: 'object',
      description: hints.webAuthnResponse.en,
    }),
  },
  strict,
);

export const SESSION_API = {
  'GET /api/session': { summary: 'Get the current session', access: 'public', response: SessionView },
  'POST /api/session': {
    summary: 'Log in with username and password',
    access: 'public',
    body: Type.Object({ name: text(64, hints.username.en), password: text(128, hints.password.en) }, strict),
    response: SessionView,
  },
  'POST /api/session/first': {
    summary: "Create a founder's account with a one-time code from the console",
    access: 'public',
    body: Type.Object(
      {
        code: text(40, hints.setupCode.en),
        name,
        displayName: text(64, requestHints.displayName.en),
        password: newPassword,
      },
      strict,
    ),
    response: SessionView,
  },
  'POST /api/session/enrolment': {
    summary: 'Open a new or reset account with its enrolment code; a directory account sends no password',
    access: 'public',
    body: Type.Object(
      {
        name: text(64, hints.username.en),
        code: text(40, hints.enrolmentCode.en),
        password: Type.Optional(newPassword),
      },
      strict,
    ),
    response: SessionView,
  },
  'POST /api/session/demo': {
    summary: 'Log in to a demo account (lab only; 404 in production)',
    access: 'public',
    body: Type.Object({ role: Type.Enum(DEMO_ROLES, { description: hints.demoAccount.en }) }, strict),
    response: SessionView,
  },
  'POST /api/session/sso': {
    summary: 'Start single sign-on and get the authorisation URL (OpenID Connect)',
    access: 'public',
    response: Type.Object({ url: Type.String() }),
  },
  'POST /api/session/sso/answer': {
    summary: "Complete single sign-on with the provider's redirect",
    access: 'public',
    body: Type.Object(
      {
        query: Type.String({
          pattern: '^\\?[!-~]+$',
          maxLength: 4096,
          description: hints.redirectQuery.en,
        }),
      },
      strict,
    ),
    response: SessionView,
  },
  'DELETE /api/session/two-factor': {
    summary: 'Cancel the pending 2FA step and return to the login form',
    access: 'twoFactor',
    response: Done,
  },
  'POST /api/session/totp/enrol': {
    summary: 'Create a TOTP secret for enrolment',
    access: 'twoFactor',
    response: Type.Object({ key: Type.String(), uri: Type.String() }),
  },
  'POST /api/session/totp': {
    summary: 'Verify a TOTP code',
    access: 'twoFactor',
    body: Type.Object({ code: totpCode }, strict),
    response: SessionView,
  },
  'POST /api/session/passkey/options': {
    summary: 'Get the options for passkey authentication',
    access: 'twoFactor',
    response: opaqueObject<object>(),
  },
  'POST /api/session/passkey': {
    summary: 'Verify a passkey response',
    access: 'twoFactor',
    body: passkeyAnswer,
    response: SessionView,
  },
  'POST /api/session/renew': { summary: 'Keep the session alive', access: 'anyone', response: SessionView },
  'DELETE /api/session': { summary: 'Log out', access: 'anyone', response: Done },
  'DELETE /api/session/others': {
    summary: 'End all other sessions of your account',
    access: 'anyone',
    response: Done,
  },
  'POST /api/session/password': {
    summary: 'Change your password and end your other sessions',
    access: 'anyone',
    body: Type.Object({ old: text(128, hints.currentPassword.en), password: newPassword }, strict),
    response: Done,
  },
  'POST /api/passkeys/options': {
    summary: 'Get the options for passkey registration',
    access: 'owner',
    response: opaqueObject<object>(),
  },
  'POST /api/passkeys': {
    summary: 'Add a passkey',
    access: 'owner',
    body: Type.Object(
      { name: text(40, hints.passkeyName.en), response: passkeyAnswer.properties.response },
      strict,
    ),
    response: Done,
  },
  // The ID is sent in the body because it can be too long for a path parameter.
  'POST /api/passkeys/remove': {
    summary: 'Remove a passkey',
    access: 'owner',
    body: Type.Object({ id: text(2000, hints.passkeyId.en) }, strict),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

export { name as accountName };

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SESSION_API> {}
}
