/** Calendar days in the hospital's time zone, independent of the browser's. Pure. */

const DAY_MS = 86_400_000;

/** An inclusive range of whole days, in the form `2026-12-24`. */
export type Days = readonly [first: string, last: string];

/** Returns the local time in `zone` as if it were a UTC timestamp. */
function localTimeMs(wallMs: number, zone: string): number {
  const format = new Intl.DateTimeFormat('sv-SE', {
    timeZone: zone,
    dateStyle: 'short',
    timeStyle: 'medium',
  });
  return Date.parse(`${format.format(wallMs).replace(' ', 'T')}Z`);
}

function nameOf(midnightMs: number): string {
  return new Date(midnightMs).toISOString().slice(0, 10);
}

/** Returns the last `count` days, including today. */
export function lastDays(count: number, nowWallMs: number, zone: string): Days {
  const nowMs = localTimeMs(nowWallMs, zone);
  return [nameOf(nowMs - (count - 1) * DAY_MS), nameOf(nowMs)];
}

/**
 * Returns the instant at which a day starts in `zone`.
 * @param midnightMs Midnight UTC of that date.
 */
function startOf(midnightMs: number, zone: string): number {
  const aheadMs = (wallMs: number): number => localTimeMs(wallMs, zone) - wallMs;
  // Apply the offset twice, because a daylight saving change may fall between local and UTC midnight.
  return midnightMs - aheadMs(midnightMs - aheadMs(midnightMs));
}

/** Returns the instant of a local time in `zone`, given as `2026-12-24 08:30:00`. */
export function instantOf(localTime: string, zone: string): number {
  return Math.max(0, startOf(Date.parse(`${localTime.replace(' ', 'T')}Z`), zone));
}

export function periodOf([first, last]: Days, zone: string): { readonly from: number; readonly to: number } {
  const [from, to] = [startOf(Date.parse(first), zone), startOf(Date.parse(last) + DAY_MS, zone) - 1];
  // A machine that has lost its clock starts in 1970, so the start could otherwise be negative.
  return { from: Math.max(0, from), to };
}
