/** The transcript beside the player. It follows the playback, and a click on a time plays from that line. */
import { Alert } from 'antd';
import { useEffect, useRef, type ReactNode } from 'react';
import { durationText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { ErrorNotice } from '#web-admin/ui/notice.tsx';
import { useApi, useQueryError } from '#web-admin/ui/queries.tsx';
import type { PlaybackView } from '../schemas.ts';
import { TranscriptLine } from './transcript-line.tsx';

interface StoredTranscriptProps {
  readonly playback: PlaybackView;
  readonly positionMs: number;
  readonly seek: (ms: number) => void;
}

/** Renders nothing for a recording without a transcript. */
export function StoredTranscript({ playback, positionMs, seek }: StoredTranscriptProps): ReactNode {
  const t = useTexts();
  const { playbackId, startWallMs } = playback;
  const query = useApi('GET /api/playbacks/:playbackId/transcript', { params: { playbackId } });
  const error = useQueryError(query);
  const { lines = [], isIncomplete = false } = query.data ?? {};
  const current = lines.findLast((line) => line.startWallMs <= startWallMs + Math.round(positionMs));
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Unlike scrollIntoView, this does not scroll the page.
    const element = list.current?.querySelector<HTMLElement>('[aria-current=true]');
    list.current?.scrollTo({ top: (element?.offsetTop ?? 0) - list.current.clientHeight / 3 });
  }, [current]);
  if (lines.length === 0 && !isIncomplete && error === undefined) return null;
  return (
    <section className="stored-transcript" aria-label={t('transcript.stored')}>
      <b>{t('transcript.stored')}</b> <span className="hint">{t('transcript.mayErr')}</span>
      {error === undefined ? null : <ErrorNotice error={error} again={() => void query.refetch()} />}
      {isIncomplete ? <Alert type="warning" showIcon title={t('transcript.incomplete')} /> : null}
      <div ref={list} className="stored-transcript-lines">
        {lines.map((line) => (
          <TranscriptLine
            key={line.id}
            line={line}
            time={durationText(line.startWallMs - startWallMs)}
            isCurrent={line === current}
            onSeek={() => seek(line.startWallMs - startWallMs)}
          />
        ))}
      </div>
    </section>
  );
}
