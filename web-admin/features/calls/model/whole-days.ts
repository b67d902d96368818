/** Days of the hospital, whatever zone the browser is in, and when they begin and end. Pure. */

const DAY_MS = 86_400_000;

/** `2026-12-24`, both of them whole. */
export type Days = readonly [first: string, last: string];

/** @returns what the clocks of the zone show, read as if it were UTC */
function shownMs(wallMs: number, zone: string): number {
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

/** @returns the last `count` days, with the one of now */
export function lastDays(count: number, nowWallMs: number, zone: string): Days {
  const nowMs = shownMs(nowWallMs, zone);
  return [nameOf(nowMs - (count - 1) * DAY_MS), nameOf(nowMs)];
}

/** @param midnightMs as if it were UTC @returns when it is midnight in the zone */
function startOf(midnightMs: number, zone: string): number {
  const aheadMs = (wallMs: number): number => shownMs(wallMs, zone) - wallMs;
  // The clocks may be changed between midnight there and midnight UTC.
  return midnightMs - aheadMs(midnightMs - aheadMs(midnightMs));
}

export function periodOf([first, last]: Days, zone: string): { readonly from: number; readonly to: number } {
  const [from, to] = [startOf(Date.parse(first), zone), startOf(Date.parse(last) + DAY_MS, zone) - 1];
  // A machine that has lost its time begins in 1970, and nothing is older.
  return { from: Math.max(0, from), to };
}
