/** Validation hints that the schemas and the service share. */
export const MONDAY_FIX = 'Enter the date of a Monday, such as 2026-12-28.';
export const DATE_FIX = 'Enter a date such as 2026-10-01.';
export const FROM_LIST = 'Choose one of the listed values.';
