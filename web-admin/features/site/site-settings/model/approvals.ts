import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

/** Groups grant roles, which is not an operator's decision. */
export const SIGN_IN_ROLES = ['securityAdministrator'] as const;

export const SITE_SETTINGS_APPROVALS = {
  changeHostName: settingRule('machines', (name) => `change the host name to ${name}`),
  installCertificate: settingRule('keys', (subject) => `install the certificate for ${subject}`),
  removeCertificate: settingRule('keys', (subject) => `remove the certificate for ${subject}`),
  changeSignIn: {
    ...settingRule('keys', (subject) => `let staff log in with ${subject}`),
    requesters: SIGN_IN_ROLES,
  },
  removeSignIn: {
    ...settingRule('keys', (subject) => `turn off the login with ${subject}`),
    requesters: SIGN_IN_ROLES,
  },
} satisfies ApprovalRules;
