import type { ReactNode } from 'react';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { keyOf } from '../model/edit-calendar.ts';

/** Names the holiday or make-up working day below a date. */
export function DayMark({ date }: { readonly date: string }): ReactNode {
  const { t, department } = useTranslator();
  const entries = useApi('GET /api/calendar').data?.entries ?? [];
  return entries
    .filter(({ first, last }) => first <= date && date <= last)
    .map((entry) => (
      <div
        key={keyOf(entry)}
        className="hint"
        title={entry.departmentIds?.map(department).join(t('rule.keywordJoin'))}
      >
        {entry.name} {t(`calendarKind.${entry.kind}`)}
        {entry.departmentIds !== undefined && t('calendar.someDepartments')}
      </div>
    ));
}
