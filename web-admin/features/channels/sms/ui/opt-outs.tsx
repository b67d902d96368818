/** Lists the numbers that have opted out, and records a wish that a patient has made by phone. */
import { useQuery } from '@tanstack/react-query';
import { Button, Form, Input, Radio, Space, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { SMS_SENDERS } from '../model/roles.ts';

export function OptOuts(): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const [number, setNumber] = useState('');
  const [isEditing, setEditing] = useState(false);
  const query = useQuery({
    queryKey: ['sms', 'opt-outs', number],
    queryFn: () => callApi('POST /api/sms/opt-outs/search', { body: number === '' ? {} : { number } }),
  });
  return (
    <>
      <p className="hint">{t('sms.optOutHelp')}</p>
      <Space wrap className="gap-below">
        <Input.Search
          allowClear
          aria-label={t('campaign.number')}
          placeholder={t('campaign.number')}
          onSearch={setNumber}
        />
        {hasRole(account, ...SMS_SENDERS) && (
          <Button onClick={() => setEditing(true)}>{t('sms.recordWish')}</Button>
        )}
      </Space>
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('sms.noOptOuts')}>
        {(entries) => (
          <Table
            size="small"
            rowKey={(one) => `${one.number} ${String(one.wallMs)}`}
            dataSource={entries}
            pagination={{ pageSize: 20, showSizeChanger: false, hideOnSinglePage: true }}
            columns={[
              { title: t('sms.time'), render: (_, one) => timeText(one.wallMs, settings.zone, true) },
              { title: t('campaign.number'), dataIndex: 'number' },
              { title: t('sms.recordedBy'), render: (_, { by }) => by ?? t('smsPurpose.inbound') },
            ]}
          />
        )}
      </QueryResult>
      {isEditing && (
        <FormFrame<{ number: string; isOptedOut: boolean }>
          title={t('sms.recordWish')}
          initial={{ number, isOptedOut: true }}
          send={(body) => callApi('POST /api/sms/opt-outs', { body }).then(() => query.refetch())}
          close={() => setEditing(false)}
        >
          <Form.Item name="number" label={t('campaign.number')}>
            <Input inputMode="tel" autoComplete="off" />
          </Form.Item>
          <Form.Item name="isOptedOut">
            <Radio.Group
              options={[
                { value: true, label: t('sms.optOut') },
                { value: false, label: t('sms.optIn') },
              ]}
            />
          </Form.Item>
        </FormFrame>
      )}
    </>
  );
}
