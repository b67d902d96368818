export const EXAMPLES_MAX = 500;
