/** Shared schemas for login, logout, 2FA and the user's own credentials. */
import Type from 'typebox';
import { text } from '#appliance/business/base/schemas.js';
import { configHints } from '#cluster/schema/hints.js';

export const ACCOUNT_NAME = /^[A-Za-z0-9][A-Za-z0-9._-]{1,31}$/;
export const accountName = Type.String({
  pattern: ACCOUNT_NAME.source,
  description: configHints.accountName.en,
});
export const newPassword = text(128, configHints.newPassword.en, 12);
