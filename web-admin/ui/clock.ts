/** Times as people of the hospital read them. */
import { useEffect, useState } from 'react';
import { nodeNowMs, useLive } from './live.ts';

/** @returns the time of the nodes, anew each second */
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

/** @returns for what is counted from the live picture: the time of the nodes, which stands still while nobody hears of them */
export function useNow(): number {
  const { link, heardAtWallMs } = useLive();
  const nowMs = useTimeOfDay();
  return link === 'open' ? nowMs : heardAtWallMs;
}

/** `1:05`, `1:02:03` */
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
  return new Intl.DateTimeFormat('sv-SE', {
    timeZone: zone,
    timeStyle: 'medium',
    ...(withDate ? { dateStyle: 'short' } : {}),
  }).format(wallMs);
}
