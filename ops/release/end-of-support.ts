/** The last days on which the makers publish security fixes, by major version. Check them before each release. Pure. */

/** The column `eol-lts` of debian.csv in distro-info-data 0.58+deb12u7; see also https://wiki.debian.org/LTS. */
const DEBIAN_END_OF_LIFE = new Map([
  ['12', '2028-06-30'],
  ['13', '2030-06-30'],
]);

/** The LTS lines of https://github.com/nodejs/Release/blob/main/schedule.json. */
const NODE_END_OF_LIFE = new Map([
  ['20', '2026-04-30'],
  ['22', '2027-04-30'],
  ['24', '2028-04-30'],
  ['26', '2029-04-30'],
]);

/** @param version Such as `12` or `v24.16.0`. */
export function findEndOfSupport(part: 'debian' | 'node', version: string): string | undefined {
  return (part === 'debian' ? DEBIAN_END_OF_LIFE : NODE_END_OF_LIFE).get(/^v?(\d+)/.exec(version)?.[1] ?? '');
}
