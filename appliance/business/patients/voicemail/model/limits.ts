/** The list of missed calls has at most this many emergency callers, and as many others. */
export const MISSED_CALLS_MAX = 1000;
