/** A list of audit entries, which marks those that cannot be trusted. */
import { Alert, Table, Tag } from 'antd';
import type { ReactNode } from 'react';
import { timeText } from '#web-admin/ui/clock.ts';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { AuditEntryView } from '../api.ts';
import { describeAudit } from '../model/describe-audit.ts';

export function placeOf({ logId, index }: AuditEntryView): string {
  return `${String(index)}:${logId}`;
}

export function EntryTable({ entries }: { readonly entries: readonly AuditEntryView[] }): ReactNode {
  const translator = useTranslator();
  const { t } = translator;
  const { settings } = useSite();
  return (
    <>
      {entries.every(({ isSigned }) => isSigned) ? null : (
        <Alert showIcon type="error" title={t('auditPage.someUnsigned')} className="gap-below" />
      )}
      <Table<AuditEntryView>
        size="small"
        rowKey={placeOf}
        dataSource={entries}
        pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
        columns={[
          {
            title: t('auditPage.time'),
            key: 'time',
            width: 170,
            render: (_, { wallMs }) => timeText(wallMs, settings.zone, true),
          },
          {
            title: t('auditPage.actor'),
            key: 'actor',
            render: (_, { actor, actorName, action }) =>
              actor === '' && action !== 'login' ? t('auditPage.system') : actorName,
          },
          {
            title: t('auditPage.action'),
            key: 'action',
            render: (_, { action, detail }) => (
              <>
                {codeText(t, 'audit', action)}
                {describeAudit(detail, translator).map((line) => (
                  <div key={line} className="hint wrap-anywhere">
                    {line}
                  </div>
                ))}
              </>
            ),
          },
          { title: t('auditPage.subject'), dataIndex: 'subject', className: 'wrap-anywhere' },
          {
            title: t('auditPage.outcome'),
            key: 'outcome',
            render: (_, { outcome }) => (
              <Tag color={outcome === 'done' ? 'green' : 'red'}>{codeText(t, 'outcome', outcome)}</Tag>
            ),
          },
          {
            title: t('auditPage.entry'),
            key: 'entry',
            width: 190,
            render: (_, { logId, index, node, isSigned }) => (
              <span title={t('auditPage.place', { logId, index })}>
                {node.toUpperCase()} #{index}{' '}
                {isSigned ? (
                  <Tag>{t('auditPage.signed')}</Tag>
                ) : (
                  <Tag color="red">{t('auditPage.unsigned')}</Tag>
                )}
              </span>
            ),
          },
        ]}
      />
    </>
  );
}
