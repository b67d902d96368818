/** Lists the forms that the user may see, and sends one outside a call. */
import { App, Button, Input, Select, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { CONSENT_STATES, type ConsentState } from '#cluster/schema/consent-types.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { ConsentRow } from '../schemas.ts';
import { CONSENT_SENDERS } from '#appliance/business/patients/consents/model/roles.ts';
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
      <TextField name="patientId" label={t('consents.patientId')} autoComplete="off" />
      <TextField name="patientName" label={t('consents.patientName')} autoComplete="off" />
      <DraftFields />
    </FormFrame>
  );
}

export function ConsentList(): ReactNode {
  const { t, language, dateTime } = useTranslator();
  const { account } = useSite();
  const [state, setState] = useState<ConsentState>();
  const [patientId, setPatientId] = useState('');
  const [beforeWallMs, setBefore] = useState<number>();
  const body = {
    ...(state !== undefined && { state }),
    ...(patientId !== '' && { patientId }),
    ...(beforeWallMs !== undefined && { beforeWallMs }),
  };
  const query = useApi('POST /api/consents/search', {
    body,
    // Each search for a patient is audited.
    refetchInterval: patientId === '' && REFRESH_MS,
  });
  const oldest = query.data?.[LIST_MAX - 1];
  const columns: Column<ConsentRow>[] = [
    column(t('consents.sent'), (one) => dateTime(one.createdWallMs)),
    column(t('consents.form'), (one) => <a href={`#/consents/${one.id}`}>{one.titles[language]}</a>),
    column(t('consents.patient'), 'patientName'),
    column(t('consents.sender'), (one) => one.sender.name),
    column(t('consents.clinician'), (one) => one.clinician.name),
    column(t('consents.state'), (one) => <StateTag state={one.state} />),
  ];
  return (
    <>
      <Space wrap className="gap-below">
        {hasRole(account, ...CONSENT_SENDERS) && (
          <DialogButton type="primary" label={t('consents.send')} onClosed={() => void query.refetch()}>
            {(close) => <SendDialog close={close} />}
          </DialogButton>
        )}
        <Select<ConsentState | undefined>
          allowClear
          className="consent-filter"
          aria-label={t('consents.state')}
          placeholder={t('consents.anyState')}
          options={codeOptions(t, 'consentState', CONSENT_STATES)}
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
          enterButton={t('common.search')}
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
      <QueryTable query={query} emptyText={t('consents.none')} rowKey="id" columns={columns} pageSize={20} />
    </>
  );
}
