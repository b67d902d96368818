/** The player: both parties' waveforms, the gaps, the controls and the transcript. */
import { CaretRightOutlined, PauseOutlined } from '@ant-design/icons';
import { Button, Progress, Segmented, Skeleton } from 'antd';
import {
  useEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
} from 'react';
import { ApiError, urlOf } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { ErrorNotice } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { StoredTranscript } from './stored-transcript.tsx';
import type { PlaybackView } from '../schemas.ts';
import { usePlayback, type Waveform } from './use-playback.ts';

const SPEEDS = [0.75, 1, 1.5, 2];
const SKIP_MS: Readonly<Record<string, number>> = { ArrowLeft: -5000, ArrowRight: 5000 };
const CHANNELS = ['caller', 'callee'] as const;
const INTERRUPTED = new ApiError(0, { code: 'PLAYER_FAILED', message: '', action: '', retryable: true });

export function GapList({
  playback: { gaps, missingParties },
  seek,
}: {
  readonly playback: PlaybackView;
  readonly seek?: (ms: number) => void;
}): ReactNode {
  const t = useTexts();
  const entries = [
    ...missingParties.map(({ offsetMs, durationMs, party }) => ({
      offsetMs,
      text: t(`player.lacks.${party}`, { time: durationText(offsetMs), duration: durationText(durationMs) }),
    })),
    ...gaps.map(({ offsetMs, durationMs, reason }) => ({
      offsetMs,
      text: t('player.gap', {
        time: durationText(offsetMs),
        ms: durationMs,
        reason: codeText(t, 'audioGap', reason),
      }),
    })),
  ];
  if (entries.length === 0) return <p className="hint">{t('player.noGaps')}</p>;
  return (
    <ul className="player-gaps">
      {entries.map(({ offsetMs, text }) => (
        <li key={`${String(offsetMs)} ${text}`}>
          {seek === undefined ? (
            text
          ) : (
            <button type="button" className="plain-link" onClick={() => seek(offsetMs)}>
              {text}
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}

function Channel({
  name,
  waveform,
}: {
  readonly name: (typeof CHANNELS)[number];
  readonly waveform: Waveform | undefined;
}): ReactNode {
  const t = useTexts();
  const path = useMemo(() => {
    // The square root keeps quiet speech visible.
    const heights = (waveform?.[name] ?? []).map((peak) => 0.5 + 48 * Math.sqrt(peak / 255));
    return heights.map((height, x) => `M${String(x)} ${String(-height)}h1V${String(height)}h-1z`).join('');
  }, [waveform, name]);
  return (
    <div className={`player-channel player-${name}`}>
      <svg
        viewBox={`0 -50 ${String(waveform?.total ?? 1)} 100`}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        <path d={path} />
      </svg>
      <span>{t(`player.${name}`)}</span>
    </div>
  );
}

interface ControlsProps {
  readonly playback: PlaybackView;
  readonly waveform: Waveform | undefined;
  /** Survives a failure, so that the next attempt resumes there. */
  readonly resumeMs: RefObject<number>;
  readonly fail: () => void;
}

function Controls({ playback, waveform, resumeMs, fail }: ControlsProps): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const { playbackId, startWallMs, durationMs, gaps } = playback;
  const audio = useRef<HTMLAudioElement>(null);
  const [positionMs, setPositionMs] = useState(resumeMs.current);
  const [isPlaying, setPlaying] = useState(false);
  const [speed, setSpeed] = useState(1);
  useEffect(() => {
    if (audio.current !== null) audio.current.playbackRate = speed;
  }, [speed]);
  const seek = (ms: number): void => {
    const bounded = Math.min(Math.max(0, ms), durationMs);
    setPositionMs(bounded);
    if (audio.current !== null) audio.current.currentTime = bounded / 1000;
  };
  const toggle = (): void => {
    if (isPlaying) audio.current?.pause();
    // A failure also fires the element's error event.
    else audio.current?.play().catch(() => undefined);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const skipMs = SKIP_MS[event.key];
    if (event.key === ' ') toggle();
    else if (skipMs !== undefined) seek(positionMs + skipMs);
    else return;
    event.preventDefault();
  };
  const share = (ms: number): string => `${String((100 * ms) / durationMs)}%`;
  const loaded = waveform === undefined ? 0 : waveform.caller.length / waveform.total;
  return (
    <div className="player">
      <section aria-label={t('player.label')}>
        <audio
          ref={audio}
          autoPlay
          src={urlOf('/api/playbacks/:playbackId/audio', { params: { playbackId } })}
          onLoadedMetadata={() => {
            if (positionMs > 0) seek(positionMs);
          }}
          onPlay={() => setPlaying(true)}
          onPause={() => setPlaying(false)}
          onTimeUpdate={({ currentTarget }) => {
            resumeMs.current = currentTarget.currentTime * 1000;
            setPositionMs(resumeMs.current);
          }}
          onError={fail}
        />
        <div className="player-waves">
          {CHANNELS.map((name) => (
            <Channel key={name} name={name} waveform={waveform} />
          ))}
          {gaps.map((gap) => (
            <div
              key={gap.offsetMs}
              className="player-gap"
              style={{ left: share(gap.offsetMs), width: share(gap.durationMs) }}
            />
          ))}
          <div className="player-cursor" style={{ left: share(positionMs) }} />
          <input
            type="range"
            autoFocus
            max={durationMs}
            value={positionMs}
            aria-label={t('player.position')}
            aria-valuetext={durationText(positionMs)}
            onChange={({ target }) => seek(target.valueAsNumber)}
            onKeyDown={onKeyDown}
          />
        </div>
        {loaded < 1 ? (
          <Progress percent={Math.floor(loaded * 100)} size="small" aria-label={t('player.loading')} />
        ) : null}
        <div className="player-controls">
          <Button
            type="primary"
            shape="circle"
            aria-label={t(isPlaying ? 'player.pause' : 'callAudio.play')}
            icon={isPlaying ? <PauseOutlined /> : <CaretRightOutlined />}
            onClick={toggle}
          />
          <b>
            {durationText(positionMs)} / {durationText(durationMs)}
          </b>
          <span className="hint">{timeText(startWallMs + positionMs, settings.zone)}</span>
          <Segmented<number>
            size="small"
            aria-label={t('player.speed')}
            value={speed}
            options={SPEEDS.map((value) => ({ value, label: `${String(value)}×` }))}
            onChange={setSpeed}
          />
          <span className="hint">{t('player.keys')}</span>
        </div>
        <GapList playback={playback} seek={seek} />
      </section>
      <StoredTranscript playback={playback} positionMs={positionMs} seek={seek} />
    </div>
  );
}

function Attempt(props: {
  readonly callId: string;
  readonly resumeMs: RefObject<number>;
  readonly again: () => void;
}): ReactNode {
  const { playback, waveform, error } = usePlayback(props.callId);
  const [isInterrupted, setInterrupted] = useState(false);
  if (error !== undefined || isInterrupted)
    return (
      <div className="gap-below">
        <ErrorNotice error={error ?? INTERRUPTED} again={props.again} />
      </div>
    );
  if (playback === undefined) return <Skeleton active />;
  return (
    <Controls
      playback={playback}
      waveform={waveform}
      resumeMs={props.resumeMs}
      fail={() => setInterrupted(true)}
    />
  );
}

/** Mounting it opens the recording, which the audit log records. */
export function Player({ callId }: { readonly callId: string }): ReactNode {
  const [attempt, setAttempt] = useState(0);
  const resumeMs = useRef(0);
  return <Attempt key={attempt} callId={callId} resumeMs={resumeMs} again={() => setAttempt(attempt + 1)} />;
}
