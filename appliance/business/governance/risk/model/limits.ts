/** Limits and validation hints of the fraud and risk rules. */

export const PACK_BYTES_MAX = 1024 * 1024;

export const NUMBER_FIX =
  'Enter a full phone number, or a prefix of 7 or more digits with its country code and an asterisk.';
export const EXPIRY_FIX = 'Enter a date that has not passed, such as 2030-06-30, or leave it empty.';
export const URL_FIX = 'Enter an http or https address without a password, or leave it empty.';
