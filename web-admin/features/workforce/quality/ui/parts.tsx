/** Small components that the quality pages share. */
import { Tag, type TableColumnType } from 'antd';
import type { ReactNode } from 'react';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { agentName, departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { supervises } from '#web-admin/auth/model/supervised.ts';
import type { ReviewSummary } from '../api.ts';

export function column<Row>(title: string, render: (row: Row) => ReactNode): TableColumnType<Row> {
  return { title, key: title, render: (_: unknown, row: Row) => render(row) };
}

/** The columns that identify a reviewed call. The first links to the review. */
export function useCallColumns<Row extends ReviewSummary>(): TableColumnType<Row>[] {
  const { t, language } = useI18n();
  const { directory, settings } = useSite();
  return [
    column<Row>(t('records.opened'), ({ callId, callWallMs }) => (
      <a href={`#/quality/${encodeURIComponent(callId)}`}>{timeText(callWallMs, settings.zone, true)}</a>
    )),
    column<Row>(t('records.agent'), ({ agentId }) => agentName(directory, agentId)),
    column<Row>(t('calls.department'), ({ departmentId }) =>
      departmentName(directory, departmentId, language),
    ),
    column<Row>(t('records.talked'), ({ talkedMs }) => durationText(talkedMs)),
  ];
}

export function Score({ score, passMark }: Pick<ReviewSummary, 'score' | 'passMark'>): ReactNode {
  const t = useTexts();
  if (score === null) return '–';
  const hasPassed = score >= passMark;
  return (
    <span>
      <b>{score}</b>{' '}
      <Tag color={hasPassed ? 'green' : 'red'}>{t(hasPassed ? 'quality.passed' : 'quality.failed')}</Tag>
    </span>
  );
}

/** Returns the departments that the user supervises, as options of a `Select`. */
export function useOwnDepartments(): { value: string; label: string }[] {
  const { language } = useI18n();
  const { account, directory } = useSite();
  return directory.departments
    .filter(({ id }) => supervises(account, [id]))
    .map(({ id, names }) => ({ value: id, label: names[language] }));
}
