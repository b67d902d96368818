/** Lists the forms that the user may see, and sends one outside a call. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Form, Input, Select, Space, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import { CONSENT_STATES, type ConsentState } from '#firmware-config/schema/consent-types.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { ConsentRow } from '../api.ts';
import { CONSENT_SENDERS } from '../model/roles.ts';
import { DraftFields, StateTag } from './common.tsx';

const REFRESH_MS = 10_000;
/** The number of forms in one response. */
const LIST_MAX = 100;

function SendDialog({ close }: { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const { account } = useSite();
  return (
    <FormFrame<Body<'POST /api/consents'>>
      title={t('consents.send')}
      saveText={t('consents.sendBySms')}
      initial={hasRole(account, 'clinician') ? { clinicianId: account.accountId } : {}}
      send={(body) => callApi('POST /api/consents', { body })}
      close={close}
      onSaved={() => {
        void message.success(t('consents.linkSent'));
        close();
      }}
    >
      <Form.Item name="patientId" label={t('consents.patientId')}>
        <Input autoComplete="off" />
      </Form.Item>
      <Form.Item name="patientName" label={t('consents.patientName')}>
        <Input autoComplete="off" />
      </Form.Item>
      <DraftFields />
    </FormFrame>
  );
}

export function ConsentList(): ReactNode {
  const { t, language } = useI18n();
  const { account, settings } = useSite();
  const [state, setState] = useState<ConsentState>();
  const [patientId, setPatientId] = useState('');
  const [beforeWallMs, setBefore] = useState<number>();
  const [isSending, setSending] = useState(false);
  const body = {
    ...(state !== undefined && { state }),
    ...(patientId !== '' && { patientId }),
    ...(beforeWallMs !== undefined && { beforeWallMs }),
  };
  const query = useQuery({
    queryKey: ['consents', 'search', body],
    queryFn: () => callApi('POST /api/consents/search', { body }),
    // Each search for a patient is audited.
    refetchInterval: patientId === '' && REFRESH_MS,
  });
  const oldest = query.data?.[LIST_MAX - 1];
  const columns = [
    {
      title: t('consents.sent'),
      render: (one: ConsentRow) => timeText(one.createdWallMs, settings.zone, true),
    },
    {
      title: t('consents.form'),
      render: (one: ConsentRow) => <a href={`#/consents/${one.id}`}>{one.titles[language]}</a>,
    },
    { title: t('consents.patient'), dataIndex: 'patientName' },
    { title: t('consents.sender'), render: (one: ConsentRow) => one.sender.name },
    { title: t('consents.clinician'), render: (one: ConsentRow) => one.clinician.name },
    { title: t('consents.state'), render: (one: ConsentRow) => <StateTag state={one.state} /> },
  ];
  return (
    <>
      <Space wrap className="gap-below">
        {hasRole(account, ...CONSENT_SENDERS) && (
          <Button type="primary" onClick={() => setSending(true)}>
            {t('consents.send')}
          </Button>
        )}
        <Select<ConsentState | undefined>
          allowClear
          className="consent-filter"
          aria-label={t('consents.state')}
          placeholder={t('consents.anyState')}
          options={CONSENT_STATES.map((value) => ({ value, label: t(`consentState.${value}`) }))}
          onChange={(chosen) => {
            setState(chosen);
            setBefore(undefined);
          }}
        />
        <Input.Search
          aria-label={t('consents.patientId')}
          placeholder={t('consents.patientId')}
          maxLength={64}
          autoComplete="off"
          enterButton={t('records.search')}
          onSearch={(typed) => {
            setPatientId(typed.trim());
            setBefore(undefined);
          }}
        />
        {beforeWallMs !== undefined && (
          <Button onClick={() => setBefore(undefined)}>{t('consents.newest')}</Button>
        )}
        {oldest !== undefined && (
          <Button onClick={() => setBefore(oldest.createdWallMs)}>{t('consents.older')}</Button>
        )}
      </Space>
      <QueryResult query={query} isEmpty={({ length }) => length === 0} emptyText={t('consents.none')}>
        {(rows) => (
          <Table
            size="small"
            rowKey="id"
            columns={columns}
            dataSource={rows}
            pagination={{ pageSize: 20, hideOnSinglePage: true, showSizeChanger: false }}
          />
        )}
      </QueryResult>
      {isSending && (
        <SendDialog
          close={() => {
            setSending(false);
            void query.refetch();
          }}
        />
      )}
    </>
  );
}
