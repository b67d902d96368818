/** Validation hints that the schemas and the service share. */
export const DAY_FIX = 'Enter an existing date in the form 2026-12-24.';
export const MAIL_SERVER_FIX =
  'Choose a mail server. An operator adds one as an e-mail channel under Alerts.';
export const CURSOR_FIX = 'Send the cursor of the previous page.';
