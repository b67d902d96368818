/** Error catalogue of web-admin: the operational errors of panel start-up and requests. */
import { defineErrors } from '#cluster/base/errors.js';

export const panelErrors = defineErrors({
  PANEL_CANNOT_LISTEN: {
    message: 'the panel cannot listen on port {port}: {problem}',
    action: 'Stop the process that uses the port, or change ports.panel in the site config on every node.',
    retryable: true,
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
  PANEL_JOB_CANCELLED: {
    message: 'the job was cancelled',
    action: 'Send the request again if you still need its result.',
    retryable: false,
  },
  PANEL_TOO_MANY_JOBS: {
    message: 'too many exports or other jobs are running',
    action: 'Wait for one to finish, or cancel one.',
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
  PANEL_BUSY: {
    message: 'the node is overloaded, and has done nothing with this request; retry in {seconds} s',
    action: 'Send the same request again. The pages do that automatically.',
    retryable: true,
  },
  PANEL_FOREIGN_REQUEST: {
    message: 'the request is cross-site or lacks the x-wardline header',
    action: "Use the panel's own pages. API clients must send the header x-wardline: 1 and their API key.",
    retryable: false,
  },
  PANEL_ALREADY_SET_UP: {
    message: 'the first account already exists, and this is not an unused founder code of the last 72 hours',
    action: 'Log in, or ask the security administrator for an account.',
    retryable: false,
  },
  PANEL_ROLES_SEPARATED: {
    message: 'no account may have these roles together: {roles}',
    action: 'Separation of duties applies to administrator roles: assign these roles to different people.',
    retryable: false,
  },
  PANEL_LAST_ADMINISTRATOR: {
    message: 'the last security administrator cannot be removed, disabled or reset',
    action: 'Have another security administrator confirmed first. Root can run "wardline account reset".',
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
  PANEL_PROMPT_IN_USE: {
    message: 'the prompt "{prompt}" is used by step "{step}" of the flow "{flow}"',
    action: 'Remove the prompt from the flow, activate the flow, and delete the prompt again.',
    retryable: false,
  },
  PANEL_TOO_MANY_PROMPTS: {
    message: 'the site already has {count} custom prompts and recordings',
    action: 'Delete a prompt that is no longer used.',
    retryable: false,
  },
  PANEL_OTHER_DEPARTMENT: {
    message: 'agent {agentId} does not belong only to your departments',
    action: 'Ask the duty manager to make the change.',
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
  PANEL_REQUEST_UNSIGNED: {
    message: 'the requester has not signed the request, and a key vault needs the signatures of two people',
    action: 'The requester signs it with an approval key under Recordings > My requests.',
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
  PANEL_ACCOUNT_RESTRICTED: {
    message:
      'two-person rule: a new or reset account or API key cannot search, open or contact patients until it is confirmed',
    action:
      'Give the check code to two administrators, operators or compliance officers, who confirm it under Approvals. Until then, transfer the caller to a colleague.',
    retryable: false,
  },
  PANEL_NOT_CONFIRMED: {
    message: 'two-person rule: this needs a role that takes effect only once the account is confirmed',
    action:
      'Give your check code to two administrators, operators or compliance officers, who confirm the account under Approvals.',
    retryable: false,
  },
  PANEL_SPONSOR: {
    message:
      "two-person rule: you created, reset or re-enabled the requester's account, so you cannot decide its requests",
    action: 'Ask another approver, such as a duty manager or compliance officer.',
    retryable: false,
  },
  PANEL_REQUESTER_CHANGED: {
    message:
      "two-person rule: the requester's account has since been reset or disabled, or has lost its role",
    action: 'Ask a confirmed user with the required role to submit the request again.',
    retryable: false,
  },
  PANEL_APPROVAL_REQUIRED: {
    message:
      'two-person rule: request {approvalId} is waiting for another person with one of these roles: {roles}',
    action: 'Once it is approved under Approvals, repeat exactly the same request. Nothing was changed.',
    retryable: false,
  },
  PANEL_TWO_CONFIRMERS: {
    message: 'two-person rule: an account is confirmed by two different people other than its owner',
    action:
      'Ask another person listed under Approvals. If there is none, root runs "wardline account confirm".',
    retryable: false,
  },
  PANEL_NOT_ENROLLED: {
    message: 'only an enabled account with its own password and second factor can be confirmed',
    action: 'Ask the owner to enrol first. The security administrator can issue a new enrolment code.',
    retryable: false,
  },
  PANEL_WRONG_CHECK_CODE: {
    message: "the check code does not match the account's current credentials and roles",
    action:
      'Ask the owner to reload the panel and read it out. If the owner cannot log in, tell the security administrator.',
    retryable: false,
  },
  PANEL_WRONG_ENROLMENT_CODE: {
    message: 'the username or enrolment code is incorrect, or the code is used or older than 72 hours',
    action: 'Check both, or ask the security administrator to reset the account for a new code.',
    retryable: false,
  },
  PANEL_ACCOUNT_RESET: {
    message: 'this account was reset by {by}',
    action:
      'Use your enrolment code, or the password that you chose with it. If you did not ask for a reset, tell the duty manager at once.',
    retryable: false,
  },
  PANEL_NOT_IN_SET_UP: {
    message:
      "founders' codes are issued only after the first account is created and before a second is confirmed",
    action:
      'On a new site, create the first account. Otherwise add the person on the Users page and have the account confirmed.',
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

/** The `errorStatus` (feature.ts) of the errors that no single feature owns. */
export const SHARED_ERROR_STATUS: Readonly<Record<string, number>> = {
  PANEL_NO_SUCH_PAGE: 404,
  PANEL_NOT_FOUND: 404,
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
  PANEL_OTHER_DEPARTMENT: 403,
  PANEL_LOGIN_TOO_OLD: 403,
  PANEL_MANAGED_EXTERNALLY: 409,
  PANEL_FOREIGN_REQUEST: 403,
  PANEL_LOCKED: 429,
  PANEL_TOO_MANY_REQUESTS: 429,
  PANEL_ALREADY_SET_UP: 409,
  PANEL_NAME_TAKEN: 409,
  PANEL_NUMBER_TAKEN: 409,
  PANEL_CONFLICT: 409,
  PANEL_PROMPT_IN_USE: 409,
  PANEL_TOO_MANY_PROMPTS: 409,
  CONFIG_CONFLICT: 409,
  PANEL_APPROVAL_REFUSED: 409,
  PANEL_ACCOUNT_RESTRICTED: 403,
  PANEL_NOT_CONFIRMED: 403,
  PANEL_SPONSOR: 403,
  PANEL_REQUESTER_CHANGED: 409,
  PANEL_APPROVAL_REQUIRED: 409,
  PANEL_TWO_CONFIRMERS: 403,
  PANEL_NOT_ENROLLED: 409,
  PANEL_WRONG_CHECK_CODE: 409,
  PANEL_WRONG_ENROLMENT_CODE: 401,
  PANEL_ACCOUNT_RESET: 401,
  PANEL_NOT_IN_SET_UP: 409,
  PANEL_RECORDING_NOT_FOUND: 404,
  PANEL_POLICY_DENIED: 403,
  PANEL_NO_GRANT: 403,
  PANEL_SIGNER_NOT_PINNED: 409,
  PANEL_REQUEST_UNSIGNED: 409,
  PANEL_PLAYBACK_ENDED: 410,
  PANEL_RANGE_UNSATISFIABLE: 416,
  PANEL_VAULT_REFUSED: 403,
  DATA_KEY_MISSING: 500,
  DATA_KEY_WRONG: 500,
  DATA_KEY_DAMAGED_VALUE: 500,
  STORE_CONFIG_LOCKED: 409,
  STORE_CONTENDED: 409,
  STORE_NO_SUCH_CONFIG: 404,
};

/** The `errorFields` (feature.ts) of the errors that no single feature owns. */
export const SHARED_ERROR_FIELDS: Readonly<Record<string, string>> = {
  PANEL_NAME_TAKEN: 'name',
  PANEL_NUMBER_TAKEN: 'id',
  PANEL_WEAK_PASSWORD: 'password',
  PANEL_ROLES_SEPARATED: 'roles',
  PANEL_LAST_ADMINISTRATOR: 'roles',
  PANEL_WRONG_CODE: 'code',
  PANEL_WRONG_SETUP_CODE: 'code',
  PANEL_WRONG_PASSWORD: 'old',
};
