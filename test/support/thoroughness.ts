/** `npm test` takes some shortcuts to stay within its time (docs/adr/0124). `--thorough` and the other suites take none. */
export const isThorough = process.env['WARDLINE_TEST_SHORTCUTS'] !== '1';
