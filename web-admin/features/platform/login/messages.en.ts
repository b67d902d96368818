/** English UI text for login and initial setup. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'login.title': 'Log in',
  'login.name': 'Username',
  'login.nameNeeded': 'Enter your username',
  'login.password': 'Password',
  'login.passwordNeeded': 'Enter your password',
  'login.next': 'Next',
  'login.or': 'or',

  'first.title': 'Initial setup',
  'first.intro':
    'This site has no accounts yet. Enter the one-time setup code to create the first administrator.',
  'first.code': 'One-time setup code',
  'first.codeHelp': 'Shown at startup and in the log of every node',
  'first.displayName': 'Display name',
  'first.passwordHelp': 'At least 12 characters',
  'first.make': 'Create account',

  'given.intro': 'Your password was set by an administrator. Change it to continue.',

  'twoFactor.title': 'Two-factor check',
  'twoFactor.enrol':
    'Scan the QR code with an authenticator app, then enter the 6-digit code. If the app already has an entry for this account, delete it first.',
  'twoFactor.qrCode': 'QR code for the authenticator app. You can also enter the key next to it manually.',
  'twoFactor.over': 'Verification timed out after five minutes. Log in again.',
  'twoFactor.back': 'Use another account',
  'twoFactor.code': '6-digit verification code',
  'twoFactor.codeNeeded': 'Enter the 6-digit code',
  'twoFactor.finish': 'Log in',
  'twoFactor.passkey': 'Use a passkey',

  'demo.intro': 'This is a demo site. Choose a role to log in without a password.',
  'demo.approvals':
    'To try a two-person approval, request it as Operations, then approve it as Duty manager.',
  'demo.useFirstCode': 'Create an account with the setup code',
  'demo.usePassword': 'Log in with a password',
  'demo.back': 'Use a demo account',

  'login.way.password': 'Back to login',
  'login.way.enrolment': 'New account or lost phone?',
  'login.way.founder': 'I have a founder’s code',
  'first.founderIntro':
    'Enter the code that the installer got from the console. Each founder must be a different person.',
  'enrolment.intro':
    'Ask a security administrator for an enrolment code. You then choose a password and set up your authenticator app.',
  'enrolment.code': 'Enrolment code',
  'enrolment.password': 'New password',
  'enrolment.passwordHelp': 'At least 12 characters. Leave it blank if you use your hospital account.',
  'enrolment.nowLogIn': 'Code accepted. Now log in with your hospital account.',
};
