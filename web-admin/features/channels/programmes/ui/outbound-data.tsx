/** Lists exactly which survey data leaves the hospital, and who receives it. */
import type { ReactNode } from 'react';
import { OUTBOUND_FIELDS } from '#cluster/schema/survey-types.ts';
import type { SurveySettings } from '#cluster/schema/surveys.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';

type Field = (typeof OUTBOUND_FIELDS)[number];

export function OutboundData({ links }: Pick<SurveySettings, 'links'>): ReactNode {
  const t = useTexts();
  const { isOutside, url = '' } = links;
  const columns: Column<{ field: Field }>[] = [
    column(t('surveys.field'), ({ field }) => <code>{field}</code>, { width: 300 }),
    column(t('surveys.content'), ({ field }) => t(`outboundField.${field}`)),
  ];
  return (
    <>
      <Notice
        type={isOutside ? 'info' : 'success'}
        title={isOutside ? t('surveys.sentTo', { url }) : t('surveys.nothingSent')}
      />
      <DataTable
        className="gap-below"
        rowKey="field"
        columns={columns}
        rows={OUTBOUND_FIELDS.map((field) => ({ field }))}
      />
      <p>{t('surveys.neverSent')}</p>
      <p>{t('surveys.fromPatient')}</p>
      <p>{t('surveys.toGateway')}</p>
    </>
  );
}
