/** Small components that the quality pages share. */
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import { supervises } from '#appliance/business/base/model/supervised.ts';
import type { ReviewSummary } from '#appliance/business/workforce/quality/schemas.ts';
import { durationText } from '#web-admin/ui/clock.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

/** The columns that identify a reviewed call. The first links to the review. */
export function useCallColumns<Row extends ReviewSummary>(): Column<Row>[] {
  const { t, dateTime, agent, department } = useTranslator();
  return [
    column(t('records.opened'), ({ callId, callWallMs }) => (
      <a href={`#/quality/${encodeURIComponent(callId)}`}>{dateTime(callWallMs)}</a>
    )),
    column(t('common.agent'), ({ agentId }) => agent(agentId)),
    column(t('calls.department'), ({ departmentId }) => department(departmentId)),
    column(t('records.talked'), ({ talkedMs }) => durationText(talkedMs)),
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
  return namedOptions(
    directory.departments.filter(({ id }) => supervises(account, [id])),
    language,
  );
}
