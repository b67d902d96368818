/** Limits and validation hints of the fraud and risk rules. */

export const PACK_BYTES_MAX = 1024 * 1024;
