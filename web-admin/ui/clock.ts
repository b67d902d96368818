/** Time hooks and formatting in the hospital's time zone. */
import { useEffect, useState } from 'react';
import { dateTimeText } from '#cluster/base/calendar.ts';
import { nodeNowMs, useLivePart } from './live.ts';

/** Returns the nodes' current time, updated every second. */
export function useTimeOfDay(): number {
  const [nowMs, setNowMs] = useState(nodeNowMs);
  useEffect(() => {
    const timer = window.setInterval(() => {
      setNowMs(nodeNowMs());
    }, 1000);
    return () => {
      window.clearInterval(timer);
    };
  }, []);
  return nowMs;
}

/** Returns the node time for durations derived from the site snapshot. It is frozen while the link is not open. */
export function useNow(): number {
  const frozenMs = useLivePart(({ link, heardAtWallMs }) => (link === 'open' ? undefined : heardAtWallMs));
  const nowMs = useTimeOfDay();
  return frozenMs ?? nowMs;
}

/** Formats a duration as `1:05` or `1:02:03`. */
export function durationText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const two = (value: number): string => String(value).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  return hours > 0
    ? `${String(hours)}:${two(minutes % 60)}:${two(seconds % 60)}`
    : `${String(minutes)}:${two(seconds % 60)}`;
}

export function timeText(wallMs: number, zone: string, withDate = false): string {
  return dateTimeText(wallMs, zone).slice(withDate ? 0 : 'YYYY-MM-DD '.length);
}
