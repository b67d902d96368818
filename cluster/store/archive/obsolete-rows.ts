/** SQL conditions on rows that are deleted from the store and from the archive alike. */

/**
 * Matches a row of `recording_keys`. A restore can bring such a row back, and it must not hide the key to which the
 * part has since been rewrapped.
 */
export const IS_UNDER_DESTROYED_KEY =
  'fingerprint IN (SELECT fingerprint FROM key_destructions WHERE certificate IS NOT NULL)';
