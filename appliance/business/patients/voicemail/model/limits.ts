/** The list of missed calls has at most this many emergency callers, and as many others. */
export const MISSED_CALLS_MAX = 1000;
/** The task list has at most this many open messages, the oldest. */
export const VOICEMAILS_MAX = 500;
