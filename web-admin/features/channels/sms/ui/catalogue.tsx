/** Lists the templates that the cloud provider must approve, ready to paste into its console. */
import { Badge, Typography } from 'antd';
import type { ReactNode } from 'react';
import { valueLengthMaxOf } from '#appliance/business/channels/sms/model/fit-values.ts';
import type { CatalogueRow, SmsSettingsView } from '#appliance/business/channels/sms/schemas.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';

export function Catalogue(props: {
  readonly rows: readonly CatalogueRow[];
  readonly settings: SmsSettingsView['settings'];
}): ReactNode {
  const t = useTexts();
  const { gateway, templates } = props.settings;
  const count = valueLengthMaxOf(gateway);
  const nameOf = ({ id, isOwn }: CatalogueRow): string =>
    isOwn ? (templates.find((one) => one.id === id)?.name ?? id) : codeText(t, 'smsTemplateUse', id);
  return (
    <>
      <p className="hint">{t('sms.catalogueHelp', { count })}</p>
      <DataTable<CatalogueRow>
        rowKey={({ id, isOwn }) => `${id} ${String(isOwn)}`}
        pageSize={50}
        rows={props.rows.toSorted((a, b) => Number(a.state === 'approved') - Number(b.state === 'approved'))}
        columns={[
          column(t('smsTemplate.use'), nameOf),
          column(
            t('smsTemplate.text'),
            ({ providerText }) => <Typography.Text copyable>{providerText}</Typography.Text>,
            { width: '55%' },
          ),
          column(t('common.state'), ({ state }) => (
            <Badge
              status={state === 'approved' ? 'success' : 'warning'}
              text={t(`smsCatalogue.${state}`, { count })}
            />
          )),
        ]}
      />
    </>
  );
}
