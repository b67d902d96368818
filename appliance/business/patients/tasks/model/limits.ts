/** The most tasks in one answer. */
export const PAGE_ROWS = 100;
