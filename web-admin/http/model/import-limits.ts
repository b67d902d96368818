/** The largest file that can be imported. The page checks it too, to spare the upload. */
export const IMPORT_BYTES_MAX = 8 * 2 ** 20;
