/** The most recipients that one request lists. */
export const RECIPIENTS_MAX = 2000;
