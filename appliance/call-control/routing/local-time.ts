/**
 * Converts a timestamp to the hospital's local time. Call control is started in the time zone of the site
 * configuration.
 */
import type { LocalTime } from '#cluster/base/calendar.js';

export function localTimeOf(wallMs: number): LocalTime {
  const date = new Date(wallMs);
  const two = (value: number): string => String(value).padStart(2, '0');
  return {
    date: `${String(date.getFullYear())}-${two(date.getMonth() + 1)}-${two(date.getDate())}`,
    weekday: ((date.getDay() + 6) % 7) + 1,
    minutes: date.getHours() * 60 + date.getMinutes(),
  };
}
