export const EXAMPLES_MAX = 500;
export const EXAMPLES_FIX = 'Remove an example first: there can be at most 500.';
export const DIGEST_FIX = 'Reload the draft and review it again.';
