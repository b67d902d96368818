/** Time hooks and formatting in the hospital's time zone. */
import { useEffect, useState } from 'react';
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

export { durationText, timeText } from '#cluster/base/formats.ts';
