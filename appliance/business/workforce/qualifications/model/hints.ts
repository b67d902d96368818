/** Validation hints that several modules use. */
export const DATE_FIX = 'Enter a valid date, such as 2030-06-30.';
export const FILE_FIX = 'Choose a complete PDF, JPEG or PNG file of at most 5 MB, without scripts.';
