/** Formats sizes in the decimal units in which disks are sold. Pure. */

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];

export function bytesText(bytes: number): string {
  const power = Math.min(Math.floor(Math.log10(Math.max(1, bytes)) / 3), UNITS.length - 1);
  return `${String(Number((bytes / 1000 ** power).toPrecision(3)))} ${UNITS[power] ?? ''}`;
}
