/** A line of a transcript, for the agent's page and the player. */
import { memo, type ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { splitMarks } from '../model/split-marks.ts';
import type { TranscriptLineView } from '../schemas.ts';
import './transcript.css';

interface LineProps {
  readonly line: TranscriptLineView;
  readonly time: string;
  readonly isCurrent?: boolean;
  /** Makes the time a button. */
  readonly onSeek?: () => void;
}

export const TranscriptLine = memo(function TranscriptLine({
  line,
  time,
  isCurrent,
  onSeek,
}: LineProps): ReactNode {
  const t = useTexts();
  return (
    <div className={`transcript-line transcript-${line.speaker}`} aria-current={isCurrent}>
      <span className="transcript-who">
        <b>{t(`transcript.${line.speaker}`)}</b>
        {onSeek === undefined ? (
          time
        ) : (
          <button type="button" className="plain-link" title={t('transcript.seek')} onClick={onSeek}>
            {time}
          </button>
        )}
      </span>
      {line.isSkipped === true ? (
        <p className="hint">{t('transcript.skipped')}</p>
      ) : (
        <p lang="zh-CN">
          {splitMarks(line).map(({ start, text, kind }) =>
            kind === undefined ? (
              text
            ) : (
              <mark key={start} className={`mark-${kind}`} title={t(`transcript.mark.${kind}`)}>
                {text}
              </mark>
            ),
          )}
        </p>
      )}
    </div>
  );
});
