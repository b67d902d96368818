/** The do-not-contact list. It also records a wish that a patient has made by phone. */
import { Input, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { RadioField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { SMS_SENDERS } from '../model/roles.ts';
import { usePerson } from '#web-admin/ui/use-person.ts';

export default function OptOutsPage(): ReactNode {
  const { t, dateTime, phone } = useTranslator();
  const person = usePerson();
  const { account } = useSite();
  const [number, setNumber] = useState('');
  const query = useApi('POST /api/sms/opt-outs/search', { body: number === '' ? {} : { number } });
  return (
    <Page title={t('nav.doNotContact')} help={t('sms.optOutHelp')}>
      <Space wrap className="gap-below">
        <Input.Search
          allowClear
          aria-label={t('common.number')}
          placeholder={t('common.number')}
          onSearch={setNumber}
        />
        {hasRole(account, ...SMS_SENDERS) && (
          <DialogButton label={t('sms.recordWish')}>
            {(close) => (
              <FormFrame<{ number: string; isOptedOut: boolean }>
                title={t('sms.recordWish')}
                initial={{ number, isOptedOut: true }}
                send={(body) => callApi('POST /api/sms/opt-outs', { body }).then(() => query.refetch())}
                close={close}
              >
                <TextField name="number" label={t('common.number')} inputMode="tel" autoComplete="off" />
                <RadioField
                  name="isOptedOut"
                  options={[
                    { value: true, label: t('sms.optOut') },
                    { value: false, label: t('sms.optIn') },
                  ]}
                />
              </FormFrame>
            )}
          </DialogButton>
        )}
      </Space>
      <QueryTable<NonNullable<typeof query.data>[number]>
        query={query}
        emptyText={t('sms.noOptOuts')}
        rowKey={(one) => `${one.number} ${String(one.wallMs)}`}
        pageSize={20}
        columns={[
          column(t('common.time'), (one) => dateTime(one.wallMs)),
          column(t('common.number'), (one) => phone(one.number)),
          column(t('sms.recordedBy'), ({ by }) => (by === null ? t('smsPurpose.inbound') : person(by))),
        ]}
      />
    </Page>
  );
}
