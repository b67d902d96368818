/** The IVR's words and the latest SMS, or else the waveform of the last ten seconds, and the measured audio gap. */
import { useEffect, useState, type ReactNode } from 'react';
import type { CallView } from '../protocol.ts';
import type { Demo } from './lab.ts';
import { levels } from './speaker.ts';

const BAR_MS = 100;
const BARS = 100;

function Waveform({ call }: { readonly call: CallView | undefined }): ReactNode {
  const isActive = call?.isOver === false;
  const [pageMs, setPageMs] = useState(0);
  useEffect(() => {
    if (!isActive) return undefined;
    const timer = setInterval(() => setPageMs(performance.now()), BAR_MS);
    return () => clearInterval(timer);
  }, [isActive]);
  const last = levels.at(-1);
  const nowMs = last === undefined ? 0 : last.atMs + pageMs - last.pageMs;
  const firstBar = Math.floor(nowMs / BAR_MS) - BARS;
  const peaks = new Map<number, number>();
  for (const { atMs, peak } of levels) {
    const bar = Math.floor(atMs / BAR_MS) - firstBar;
    peaks.set(bar, Math.max(peaks.get(bar) ?? 0, peak));
  }
  const bars = [...peaks].map(([bar, peak]) => `M${bar + 0.5} ${-Math.sqrt(peak)}V${Math.sqrt(peak)}`);
  const gap = call?.gap;
  return (
    <svg className="waveform" viewBox={`0 -1 ${BARS} 2`} preserveAspectRatio="none" aria-hidden>
      <line x2={BARS} />
      <path d={bars.join('')} />
      {gap && <rect x={gap.fromMs / BAR_MS - firstBar} y={-1} width={gap.lengthMs / BAR_MS} height={2} />}
    </svg>
  );
}

export function Heard({ state: { call }, language, t }: Demo): ReactNode {
  const gap = call?.gap;
  return (
    <section className="card heard">
      <div>
        <h2>{t.heard}</h2>
        {call?.caption === undefined ? (
          <Waveform call={call} />
        ) : (
          <div className="caption" aria-live="polite">
            <p>{call.caption[language]}</p>
            {call.sms !== undefined && (
              <p className="sms">
                <strong>{t.sms}</strong> {call.sms}
              </p>
            )}
          </div>
        )}
      </div>
      <div>
        <h2>{t.gap}</h2>
        <p className="gap" role="status">
          {gap === undefined && '– ms'}
          {gap && (gap.isFinal ? <strong>{gap.lengthMs} ms</strong> : t.measuring)}
        </p>
        <p className="hint">{t.gapMeaning}</p>
      </div>
    </section>
  );
}
