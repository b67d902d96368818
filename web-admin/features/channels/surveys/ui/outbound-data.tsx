/** Lists exactly which survey data leaves the hospital, and who receives it. */
import { Alert, Table } from 'antd';
import type { ReactNode } from 'react';
import { OUTBOUND_FIELDS } from '#firmware-config/schema/survey-types.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { TabProps } from './settings-form.tsx';

type Field = (typeof OUTBOUND_FIELDS)[number];

export function OutboundData({ view }: TabProps): ReactNode {
  const t = useTexts();
  const { isOutside, url = '' } = view.settings.links;
  const columns = [
    { title: t('surveys.field'), width: 300, render: ({ field }: { field: Field }) => <code>{field}</code> },
    { title: t('surveys.content'), render: ({ field }: { field: Field }) => t(`outboundField.${field}`) },
  ];
  return (
    <>
      <Alert
        showIcon
        className="gap-below"
        type={isOutside ? 'info' : 'success'}
        title={isOutside ? t('surveys.sentTo', { url }) : t('surveys.nothingSent')}
      />
      <Table
        size="small"
        className="gap-below"
        rowKey="field"
        pagination={false}
        columns={columns}
        dataSource={OUTBOUND_FIELDS.map((field) => ({ field }))}
      />
      <p>{t('surveys.neverSent')}</p>
      <p>{t('surveys.fromPatient')}</p>
      <p>{t('surveys.toGateway')}</p>
    </>
  );
}
