/** Lists the sent, waiting and received messages. */
import { useQuery } from '@tanstack/react-query';
import { Badge, Button, Input, Select, Space, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SmsEntry } from '#cluster/contracts/sms.ts';
import { SMS_STATES, type SmsState } from '#firmware-config/schema/sms-states.ts';
import type { SmsSettings } from '#firmware-config/schema/sms.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { SMS_READERS, SMS_SENDERS } from '../model/roles.ts';
import { SendDialog } from './send-dialog.tsx';

export const REFRESH_MS = 5000;

const BADGES: Partial<Record<SmsState, 'success' | 'error' | 'warning'>> = {
  delivered: 'success',
  received: 'success',
  failed: 'error',
  expired: 'error',
  unknown: 'warning',
  limited: 'warning',
};

export function MessageList({ settings }: { readonly settings: SmsSettings }): ReactNode {
  const t = useTexts();
  const { account, settings: site } = useSite();
  const [state, setState] = useState<SmsState>();
  const [number, setNumber] = useState('');
  const [isWriting, setWriting] = useState(false);
  const [texts, setTexts] = useState<Readonly<Record<string, string>>>({});
  const body = { ...(state !== undefined && { state }), ...(number !== '' && { number }) };
  const query = useQuery({
    queryKey: ['sms', 'messages', body],
    queryFn: () => callApi('POST /api/sms/messages/search', { body }),
    refetchInterval: REFRESH_MS,
  });
  const { notice, send } = useSubmission();
  const maySend = hasRole(account, ...SMS_SENDERS);
  const reload = (): void => void query.refetch();
  const read = (id: string): void =>
    send(
      () => callApi('GET /api/sms/messages/:id', { params: { id } }),
      ({ text }) => setTexts((known) => ({ ...known, [id]: text })),
    );
  const stateOf = ({ id, state: current, problem, expiresWallMs }: SmsEntry): ReactNode => (
    <Space wrap>
      <Badge status={BADGES[current] ?? 'default'} text={t(`smsState.${current}`)} />
      <span className="hint">
        {codeText(t, 'sendProblem', problem ?? '')}{' '}
        {current === 'waiting' && t('sms.expires', { time: timeText(expiresWallMs, site.zone, true) })}
      </span>
      {maySend && current === 'waiting' && (
        <Button
          size="small"
          onClick={() => send(() => callApi('DELETE /api/sms/messages/:id', { params: { id } }), reload)}
        >
          {t('sms.cancel')}
        </Button>
      )}
    </Space>
  );
  return (
    <>
      <Space wrap className="gap-below">
        <Select<SmsState>
          allowClear
          style={{ width: 200 }}
          aria-label={t('sms.state')}
          placeholder={t('sms.state')}
          onChange={setState}
          options={SMS_STATES.map((value) => ({ value, label: t(`smsState.${value}`) }))}
        />
        <Input.Search
          allowClear
          aria-label={t('sms.number')}
          placeholder={t('sms.number')}
          onSearch={setNumber}
        />
        {maySend && (
          <Button type="primary" disabled={!settings.isEnabled} onClick={() => setWriting(true)}>
            {t('sms.write')}
          </Button>
        )}
      </Space>
      {notice}
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('sms.none')}>
        {(entries) => (
          <Table<SmsEntry>
            size="small"
            rowKey="id"
            dataSource={entries}
            pagination={{ pageSize: 20, showSizeChanger: false, hideOnSinglePage: true }}
            columns={[
              { title: t('sms.time'), render: (_, one) => timeText(one.createdWallMs, site.zone, true) },
              { title: t('sms.number'), dataIndex: 'number' },
              {
                title: t('sms.purpose'),
                render: (_, { purpose }) => t(`smsPurpose.${purpose ?? 'inbound'}`),
              },
              { title: t('sms.state'), render: (_, entry) => stateOf(entry) },
              {
                title: t('sms.text'),
                width: '35%',
                hidden: !hasRole(account, ...SMS_READERS),
                render: (_, { id }) =>
                  texts[id] ?? (
                    <Button size="small" onClick={() => read(id)}>
                      {t('sms.read')}
                    </Button>
                  ),
              },
            ]}
          />
        )}
      </QueryResult>
      {isWriting && (
        <SendDialog
          title={t('sms.write')}
          settings={settings}
          send={(draft, key) => callApi('POST /api/sms/messages', { body: { ...draft, key } }).then(reload)}
          close={() => setWriting(false)}
        />
      )}
    </>
  );
}
