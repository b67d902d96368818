/** Limits and validation hints that the server and the pages share. */

/** An agent's concurrent conversations, unless a supervisor has set another number. */
export const DEFAULT_LIMIT = 3;
export const LIMIT_MAX = 10;
export const REPLY_LENGTH_MAX = 600;
export const CANNED_REPLIES_MAX = 100;
