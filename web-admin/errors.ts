/** Error catalogue of web-admin: the operational errors of panel start-up and requests. */
import { defineErrors } from '../cluster/base/errors.js';

export const panelErrors = defineErrors({
  PANEL_CANNOT_LISTEN: {
    message: 'the panel cannot listen on port {port}: {problem}',
    action:
      'End the program that uses the port, or give the site document another ports.panel, on every node.',
    retryable: true,
  },
  PANEL_BAD_REQUEST: {
    message: 'the request is not one that the panel understands: {problem}',
    action: 'Correct the request; nothing has been changed by it.',
    retryable: false,
  },
  PANEL_NO_SUCH_PAGE: {
    message: 'the panel has nothing at {method} {path}',
    action: 'Open / in a browser, or ask /api/status for the state of the node.',
    retryable: false,
  },
  PANEL_INTERNAL: {
    message: 'the panel failed while it answered (reference {reference})',
    action: 'Look for the reference in the log of the panel on this node; calls are not affected.',
    retryable: true,
  },
  PANEL_NOT_LOGGED_IN: {
    message: 'nobody is logged in here, or the session is over',
    action: 'Log in and do it again; nothing has been changed.',
    retryable: false,
  },
  PANEL_NOT_ALLOWED: {
    message: 'none of the roles of this account may do that; it takes one of: {roles}',
    action: 'Ask somebody who has such a role, or the security administrator for one.',
    retryable: false,
  },
  PANEL_WRONG_LOGIN: {
    message: 'the name or the password is wrong, or the account is disabled',
    action:
      'Try again; after a few wrong ones you have to wait. The security administrator can set a new one.',
    retryable: false,
  },
  PANEL_WEAK_PASSWORD: {
    message: 'the password will not do: {problem}',
    action: 'Choose another, such as four words that have nothing to do with each other or with you.',
    retryable: false,
  },
  PANEL_PASSWORD_GIVEN: {
    message: 'somebody else has chosen the password of this account',
    action: 'Choose one of your own (POST /api/session/password) and go on.',
    retryable: false,
  },
  PANEL_WRONG_CODE: {
    message: 'the code is wrong, was used already, or is over',
    action: 'Wait for the next code of the authenticator, look at its clock, and try again.',
    retryable: false,
  },
  PANEL_WRONG_FIRST_CODE: {
    message: 'this is not the one-time code of the site',
    action: 'Read it in the output of the start, or in the log of the panel of any node: all print the same.',
    retryable: false,
  },
  PANEL_WRONG_PASSKEY: {
    message: 'the passkey is not one of this account, or its answer came too late',
    action: 'Try again with the passkey that was added for this account, or use the authenticator.',
    retryable: false,
  },
  PANEL_WRONG_PASSWORD: {
    message: 'the password that the account has now is another one',
    action: 'Give the one by which you have logged in.',
    retryable: false,
  },
  PANEL_DIRECTORY_AWAY: {
    message: 'accounts that the hospital keeps elsewhere cannot be asked for now',
    action:
      'Log in with a local account, which needs no directory; the log of the panel on this node says what is wrong.',
    retryable: true,
  },
  PANEL_SIGN_IN_REFUSED: {
    message: 'the sign-in page of the hospital has proven nobody',
    action: 'Begin again at the login page of the panel, and finish within ten minutes.',
    retryable: false,
  },
  PANEL_NO_ROLE: {
    message: 'the hospital knows "{name}", but none of its groups may use the panel',
    action: 'Ask whoever runs the directory to put the account into a group that the site document names.',
    retryable: false,
  },
  PANEL_KEPT_ELSEWHERE: {
    message:
      'the account "{name}" is kept by the directory of the hospital, and so are its password and rights',
    action: 'Have it changed there; it counts from the next login on. Here it can be disabled.',
    retryable: false,
  },
  PANEL_LOCKED: {
    message: 'too many wrong attempts: locked on this node for {seconds} s more',
    action: 'Wait until the time is over, then try again with the right one.',
    retryable: true,
  },
  PANEL_TOO_MANY_REQUESTS: {
    message: 'too many requests from this address; the next one is taken in {seconds} s',
    action: 'Ask more slowly.',
    retryable: true,
  },
  PANEL_FOREIGN_REQUEST: {
    message: 'the request comes from another site, or without the header x-wardline',
    action:
      'Use the pages of the panel; a program of yours sends the header x-wardline: 1 and its own token.',
    retryable: false,
  },
  PANEL_NOT_FIRST: {
    message: 'there is an account already, so the one-time code is worth nothing',
    action: 'Log in, or ask the security administrator for an account.',
    retryable: false,
  },
  PANEL_ROLES_SEPARATED: {
    message: 'no account may have these roles together: {roles}',
    action: 'Whoever gives rights, or watches, does nothing else: give the others to other people.',
    retryable: false,
  },
  PANEL_LAST_ADMINISTRATOR: {
    message: 'nobody would be left who gives rights',
    action: 'Make another security administrator first.',
    retryable: false,
  },
  PANEL_LAST_FACTOR: {
    message: 'the account would have no second factor any more',
    action: 'Add another passkey first, or have the security administrator reset the second factor.',
    retryable: false,
  },
  PANEL_LOGIN_TOO_OLD: {
    message:
      'passkeys are changed within {minutes} minutes of a login, so that nobody does it at a desk left open',
    action: 'Log out, log in again, and do it then.',
    retryable: false,
  },
  PANEL_NO_PROGRAM: {
    message: 'the account "{name}" is not one of a program: it may do more than the role "integration"',
    action: 'Make an account that has this role and no other, and give that one a key.',
    retryable: false,
  },
  PANEL_NAME_TAKEN: {
    message: 'there is an account "{name}" already',
    action: 'Choose another name.',
    retryable: false,
  },
  PANEL_NUMBER_TAKEN: {
    message: 'there is a call-taker with the number {number} already: {name}',
    action: 'Give another number, or open that call-taker from the list.',
    retryable: false,
  },
  PANEL_CHANGED_MEANWHILE: {
    message: 'somebody else has changed {what} meanwhile',
    action: 'Look at it as it is now and do your change again.',
    retryable: false,
  },
  PANEL_NOT_FOUND: {
    message: 'there is no {what} "{id}", or not one that this account may see',
    action: 'Choose another one from the list.',
    retryable: false,
  },
  PANEL_APPROVAL_REFUSED: {
    message: 'the request cannot be decided like that: {problem}',
    action: 'Read its state in the list; somebody else may have decided it, or has to.',
    retryable: false,
  },
  PANEL_NODE_AWAY: {
    message: 'the panel of node {node} does not answer: {problem}',
    action: 'Look at the node under Nodes; its calls may go on all the same. Try again when it is back.',
    retryable: true,
  },
});

/** HTTP status by error code. Unlisted codes map to 503 if they are retryable and to 400 otherwise. */
export const HTTP_STATUS: Readonly<Record<string, number>> = {
  PANEL_NO_SUCH_PAGE: 404,
  PANEL_NOT_FOUND: 404,
  PANEL_INTERNAL: 500,
  PANEL_NOT_LOGGED_IN: 401,
  PANEL_WRONG_LOGIN: 401,
  PANEL_WRONG_CODE: 401,
  PANEL_WRONG_FIRST_CODE: 401,
  PANEL_WRONG_PASSKEY: 401,
  PANEL_WRONG_PASSWORD: 403,
  PANEL_SIGN_IN_REFUSED: 401,
  PANEL_NOT_ALLOWED: 403,
  PANEL_PASSWORD_GIVEN: 403,
  PANEL_NO_ROLE: 403,
  PANEL_LOGIN_TOO_OLD: 403,
  PANEL_KEPT_ELSEWHERE: 409,
  PANEL_FOREIGN_REQUEST: 403,
  PANEL_LOCKED: 429,
  PANEL_TOO_MANY_REQUESTS: 429,
  PANEL_NOT_FIRST: 409,
  PANEL_NAME_TAKEN: 409,
  PANEL_NUMBER_TAKEN: 409,
  PANEL_CHANGED_MEANWHILE: 409,
  CONFIG_CHANGED_MEANWHILE: 409,
  PANEL_APPROVAL_REFUSED: 409,
  CALLS_NO_SUCH_CALL: 404,
  CALLS_TEST_RUNS: 409,
  NODE_UNKNOWN_ADDRESS: 404,
  NODE_MOVE_NOT_POSSIBLE: 409,
  STORE_CONTENDED: 409,
  STORE_NO_SUCH_DOCUMENT: 404,
};

/** The form field on which each error is shown. Unlisted errors apply to the whole form. */
export const FIELD_OF_ERROR: Readonly<Record<string, string>> = {
  PANEL_NAME_TAKEN: 'name',
  PANEL_NUMBER_TAKEN: 'id',
  PANEL_WEAK_PASSWORD: 'password',
  PANEL_ROLES_SEPARATED: 'roles',
  PANEL_LAST_ADMINISTRATOR: 'roles',
  PANEL_WRONG_CODE: 'code',
  PANEL_WRONG_FIRST_CODE: 'code',
  PANEL_WRONG_PASSWORD: 'old',
};
