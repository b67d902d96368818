/** Error catalogue of web-admin: the operational errors of panel start-up and requests. */
import { defineErrors } from '../cluster/base/errors.js';

export const panelErrors = defineErrors({
  PANEL_CANNOT_LISTEN: {
    message: 'the panel cannot listen on port {port}: {problem}',
    action: 'Stop the process that uses the port, or change ports.panel in the site config on every node.',
    retryable: true,
  },
  PANEL_BAD_REQUEST: {
    message: 'invalid request: {problem}',
    action: 'Correct the request. Nothing was changed.',
    retryable: false,
  },
  PANEL_NO_SUCH_PAGE: {
    message: 'no such route: {method} {path}',
    action: "Open / in a browser, or request /api/status for the node's status.",
    retryable: false,
  },
  PANEL_INTERNAL: {
    message: 'internal error in the panel (reference {reference})',
    action: 'Search the panel log on this node for the reference. Calls are not affected.',
    retryable: true,
  },
  PANEL_NOT_LOGGED_IN: {
    message: 'you are not logged in, or the session has expired',
    action: 'Log in and try again. Nothing was changed.',
    retryable: false,
  },
  PANEL_NOT_ALLOWED: {
    message: 'permission denied; one of these roles is required: {roles}',
    action: 'Ask a user who has one of these roles, or ask the security administrator to grant you one.',
    retryable: false,
  },
  PANEL_WRONG_LOGIN: {
    message: 'the username or password is incorrect, or the account is disabled',
    action:
      'Try again. Repeated failures lock the login temporarily. The security administrator can reset your password.',
    retryable: false,
  },
  PANEL_WEAK_PASSWORD: {
    message: 'the password is not acceptable: {problem}',
    action: 'Choose a stronger password, such as four unrelated words.',
    retryable: false,
  },
  PANEL_PASSWORD_CHANGE_REQUIRED: {
    message: 'the password of this account was set by an administrator and must be changed',
    action: 'Change the password (POST /api/session/password) to continue.',
    retryable: false,
  },
  PANEL_WRONG_CODE: {
    message: 'the code is incorrect, already used or expired',
    action: 'Check the clock on the authenticator device, wait for the next code and try again.',
    retryable: false,
  },
  PANEL_WRONG_SETUP_CODE: {
    message: 'the one-time code is incorrect',
    action:
      'Copy the code from the start-up output or from the panel log of any node; it is the same on all nodes.',
    retryable: false,
  },
  PANEL_WRONG_PASSKEY: {
    message: 'the passkey does not belong to this account, or the request has expired',
    action: 'Try again with a passkey registered for this account, or use the authenticator app.',
    retryable: false,
  },
  PANEL_WRONG_PASSWORD: {
    message: 'the current password is incorrect',
    action: 'Enter the password that you logged in with.',
    retryable: false,
  },
  PANEL_DIRECTORY_UNAVAILABLE: {
    message: 'the enterprise directory or single sign-on provider is unavailable',
    action: 'Log in with a local account. The panel log on this node gives the cause.',
    retryable: true,
  },
  PANEL_SIGN_IN_REFUSED: {
    message: 'single sign-on failed',
    action: "Start again from the panel's login page and finish within ten minutes.",
    retryable: false,
  },
  PANEL_NO_ROLE: {
    message: '"{name}" was authenticated but is not in a group that has access to the panel',
    action: 'Ask the directory administrator to add the account to a group listed in the site config.',
    retryable: false,
  },
  PANEL_MANAGED_EXTERNALLY: {
    message: 'the account "{name}", including its password and roles, is managed by the enterprise directory',
    action:
      'Change it in the directory; the change applies at the next login. The panel can only disable the account.',
    retryable: false,
  },
  PANEL_LOCKED: {
    message: 'too many failed attempts: locked on this node for another {seconds} s',
    action: 'Wait until the lock expires, then try again.',
    retryable: true,
  },
  PANEL_TOO_MANY_REQUESTS: {
    message: 'too many requests from this address; retry in {seconds} s',
    action: 'Reduce the request rate.',
    retryable: true,
  },
  PANEL_FOREIGN_REQUEST: {
    message: 'the request is cross-site or lacks the x-wardline header',
    action: "Use the panel's own pages. API clients must send the header x-wardline: 1 and their API key.",
    retryable: false,
  },
  PANEL_ALREADY_SET_UP: {
    message: 'the first account already exists, so the one-time code is no longer valid',
    action: 'Log in, or ask the security administrator for an account.',
    retryable: false,
  },
  PANEL_ROLES_SEPARATED: {
    message: 'no account may have these roles together: {roles}',
    action: 'Separation of duties applies to administrator roles: assign these roles to different people.',
    retryable: false,
  },
  PANEL_LAST_ADMINISTRATOR: {
    message: 'the last security administrator cannot be removed or disabled',
    action: 'Create another security administrator first.',
    retryable: false,
  },
  PANEL_LAST_FACTOR: {
    message: 'the account would be left without a 2FA method',
    action: 'Add another passkey first, or ask the security administrator to reset 2FA.',
    retryable: false,
  },
  PANEL_LOGIN_TOO_OLD: {
    message: 'passkeys can be changed only within {minutes} minutes of logging in',
    action: 'Log out, log in and try again.',
    retryable: false,
  },
  PANEL_NOT_INTEGRATION_ACCOUNT: {
    message: 'the account "{name}" cannot have an API key: it has roles other than "integration"',
    action: 'Create an account with only this role and issue the API key for that account.',
    retryable: false,
  },
  PANEL_NAME_TAKEN: {
    message: 'the account "{name}" already exists',
    action: 'Choose another username.',
    retryable: false,
  },
  PANEL_NUMBER_TAKEN: {
    message: 'the agent number {number} is already assigned to {name}',
    action: 'Enter another number, or edit that agent from the list.',
    retryable: false,
  },
  PANEL_CONFLICT: {
    message: '{what} was changed by another user',
    action: 'Reload it and make your change again.',
    retryable: false,
  },
  PANEL_NOT_FOUND: {
    message: '{what} "{id}" does not exist or is not visible to this account',
    action: 'Choose another one from the list.',
    retryable: false,
  },
  PANEL_RECORDING_NOT_FOUND: {
    message: 'call "{callId}" has no recording that this account may see',
    action: "A recording appears shortly after its call ends. Check the department's recording policy.",
    retryable: false,
  },
  PANEL_POLICY_DENIED: {
    message: 'the access policies deny "{action}" (policy: {policy})',
    action: 'See Recordings > Policies for who may do this.',
    retryable: false,
  },
  PANEL_NO_GRANT: {
    message: 'you have no approved request to {action} this recording',
    action: 'Request the recording and wait for another user to approve it.',
    retryable: false,
  },
  PANEL_SIGNER_NOT_PINNED: {
    message: 'no key vault accepts this approval key for your account',
    action: 'Enrol an approval key, and have two other key holders endorse it.',
    retryable: false,
  },
  PANEL_PLAYBACK_ENDED: {
    message: 'the playback has ended',
    action: 'Open the recording again. If the grant has expired or was revoked, request it again.',
    retryable: false,
  },
  PANEL_RANGE_UNSATISFIABLE: {
    message: 'the requested range is outside the {bytes} bytes of the audio',
    action: 'Request a range within the file.',
    retryable: false,
  },
  PANEL_RECORDING_UNAVAILABLE: {
    message: 'no recorder can supply the recording: {problem}',
    action: 'Check the recorders and the S3 storage on the Overview page, then try again.',
    retryable: true,
  },
  PANEL_VAULT_UNAVAILABLE: {
    message: 'no key vault can decrypt the recording: {problem}',
    action: 'Have the key custodians start or unseal a vault. Recording is not affected.',
    retryable: true,
  },
  PANEL_VAULT_REFUSED: {
    message: 'the key vault refused access: {problem}',
    action: 'Request the recording again. If that fails too, tell the security administrator.',
    retryable: false,
  },
  PANEL_APPROVAL_REFUSED: {
    message: 'this decision is not allowed: {problem}',
    action:
      "Check the request's status in the list. Another user may have decided it already, or may have to.",
    retryable: false,
  },
  PANEL_NO_RECORDER: {
    message: 'no recorder is responding',
    action: 'Check the alarms on the overview, and try again when a recorder is back.',
    retryable: true,
  },
  PANEL_NODE_UNAVAILABLE: {
    message: 'the panel on node {node} is not responding: {problem}',
    action: 'Check the node on the Nodes page; its calls may be unaffected. Try again when it is back.',
    retryable: true,
  },
});

/** HTTP status by error code. Unlisted codes map to 503 if they are retryable and to 400 otherwise. */
export const HTTP_STATUS: Readonly<Record<string, number>> = {
  PANEL_NO_SUCH_PAGE: 404,
  PANEL_NOT_FOUND: 404,
  ALERT_ACKNOWLEDGED: 409,
  PANEL_INTERNAL: 500,
  PANEL_NOT_LOGGED_IN: 401,
  PANEL_WRONG_LOGIN: 401,
  PANEL_WRONG_CODE: 401,
  PANEL_WRONG_SETUP_CODE: 401,
  PANEL_WRONG_PASSKEY: 401,
  PANEL_WRONG_PASSWORD: 403,
  PANEL_SIGN_IN_REFUSED: 401,
  PANEL_NOT_ALLOWED: 403,
  PANEL_PASSWORD_CHANGE_REQUIRED: 403,
  PANEL_NO_ROLE: 403,
  PANEL_LOGIN_TOO_OLD: 403,
  PANEL_MANAGED_EXTERNALLY: 409,
  PANEL_FOREIGN_REQUEST: 403,
  PANEL_LOCKED: 429,
  PANEL_TOO_MANY_REQUESTS: 429,
  PANEL_ALREADY_SET_UP: 409,
  PANEL_NAME_TAKEN: 409,
  PANEL_NUMBER_TAKEN: 409,
  PANEL_CONFLICT: 409,
  RECORDING_S3_IN_USE: 409,
  CONFIG_CONFLICT: 409,
  DEVICE_NOT_FOUND: 404,
  DEVICE_NOT_PROVISIONED: 409,
  PROVISIONING_NO_FILE: 404,
  PANEL_APPROVAL_REFUSED: 409,
  PANEL_RECORDING_NOT_FOUND: 404,
  PANEL_POLICY_DENIED: 403,
  PANEL_NO_GRANT: 403,
  PANEL_SIGNER_NOT_PINNED: 409,
  PANEL_PLAYBACK_ENDED: 410,
  PANEL_RANGE_UNSATISFIABLE: 416,
  PANEL_VAULT_REFUSED: 403,
  OPERATION_UNKNOWN: 404,
  OPERATION_IN_PROGRESS: 409,
  OPERATION_NOT_ABORTABLE: 409,
  CALLS_NO_SUCH_CALL: 404,
  CALLS_TEST_IN_PROGRESS: 409,
  NODE_UNKNOWN_ADDRESS: 404,
  NODE_MOVE_NOT_POSSIBLE: 409,
  NODE_NOT_IDLE: 409,
  NODE_RESTART_UNSAFE: 409,
  UPGRADE_HOST_DOWN: 409,
  UPGRADE_MIXED_RELEASES: 409,
  UPGRADE_SITE_UNHEALTHY: 409,
  UPGRADE_NO_DRILL: 409,
  DATA_KEY_MISSING: 500,
  DATA_KEY_WRONG: 500,
  DATA_KEY_DAMAGED_VALUE: 500,
  STORE_CONTENDED: 409,
  STORE_NO_SUCH_CONFIG: 404,
};

/** The form field on which each error is shown. Unlisted errors apply to the whole form. */
export const FIELD_OF_ERROR: Readonly<Record<string, string>> = {
  DRILL_BAD_DAY: 'day',
  KIT_DAMAGED: 'kit',
  KIT_WEAK_PASSPHRASE: 'passphrase',
  KIT_WRONG_PASSPHRASE: 'passphrase',
  PANEL_NAME_TAKEN: 'name',
  PANEL_NUMBER_TAKEN: 'id',
  CONFIG_FILE_WRONG_PASSPHRASE: 'passphrase',
  PANEL_WEAK_PASSWORD: 'password',
  PANEL_ROLES_SEPARATED: 'roles',
  PANEL_LAST_ADMINISTRATOR: 'roles',
  PANEL_WRONG_CODE: 'code',
  PANEL_WRONG_SETUP_CODE: 'code',
  PANEL_WRONG_PASSWORD: 'old',
  EXPORT_KEY_INVALID: 'recipientKey',
  EXPORT_KEY_PRIVATE: 'recipientKey',
  EXPORT_KEY_EXPIRED: 'recipientKey',
  EXPORT_KEY_UNUSABLE: 'recipientKey',
};
