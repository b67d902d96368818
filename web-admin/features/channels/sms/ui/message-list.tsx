/** Lists the sent, waiting and received messages. */
import { Badge, Input, Select, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { seesFullNumbers } from '#appliance/business/base/model/actor.ts';
import type { SmsEntry } from '#appliance/business/channels/sms/schemas.ts';
import { SMS_STATES, type SmsState } from '#cluster/schema/sms-states.ts';
import type { SmsSettings } from '#cluster/schema/sms.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { SMS_READERS, SMS_SENDERS } from '../model/roles.ts';
import { SendDialog } from './send-dialog.tsx';
import { problemText } from './problem-text.ts';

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
  const { t, dateTime, phone } = useTranslator();
  const { account } = useSite();
  const [state, setState] = useState<SmsState>();
  const [number, setNumber] = useState('');
  const [texts, setTexts] = useState<Readonly<Record<string, string>>>({});
  const body = { ...(state !== undefined && { state }), ...(number !== '' && { number }) };
  // Each refresh of an audited search would add an entry to the audit log.
  const isAudited = number !== '' && !seesFullNumbers(account.roles);
  const query = useApi('POST /api/sms/messages/search', {
    body,
    ...(!isAudited && { refetchInterval: REFRESH_MS }),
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
        {problemText(t, problem)}{' '}
        {current === 'waiting' && t('sms.expires', { time: dateTime(expiresWallMs) })}
      </span>
      {maySend && current === 'waiting' && (
        <SmallButton
          onClick={() => send(() => callApi('DELETE /api/sms/messages/:id', { params: { id } }), reload)}
        >
          {t('sms.cancel')}
        </SmallButton>
      )}
    </Space>
  );
  return (
    <>
      <Space wrap className="gap-below">
        <Select<SmsState>
          allowClear
          style={{ width: 200 }}
          aria-label={t('common.state')}
          placeholder={t('common.state')}
          onChange={setState}
          options={codeOptions(t, 'smsState', SMS_STATES)}
        />
        <Input.Search
          allowClear
          aria-label={t('sms.number')}
          placeholder={t('sms.number')}
          onSearch={setNumber}
        />
        {maySend && (
          <DialogButton type="primary" disabled={!settings.isEnabled} label={t('sms.write')}>
            {(close) => (
              <SendDialog
                title={t('sms.write')}
                settings={settings}
                send={(draft, key) =>
                  callApi('POST /api/sms/messages', { body: { ...draft, key } }).then(reload)
                }
                close={close}
              />
            )}
          </DialogButton>
        )}
      </Space>
      {notice}
      <QueryTable<SmsEntry>
        query={query}
        emptyText={t('sms.none')}
        rowKey="id"
        pageSize={20}
        columns={[
          column(t('common.time'), (one) => dateTime(one.createdWallMs)),
          column(t('sms.number'), (one) => phone(one.number)),
          column(t('common.type'), ({ purpose }) => t(`smsPurpose.${purpose ?? 'inbound'}`)),
          column(t('common.state'), stateOf),
          column(
            t('common.text'),
            ({ id }) => texts[id] ?? <SmallButton onClick={() => read(id)}>{t('sms.read')}</SmallButton>,
            { width: '35%', hidden: !hasRole(account, ...SMS_READERS) },
          ),
        ]}
      />
    </>
  );
}
