/** The consents to one agreement: find a patient, record a consent, or withdraw one. */
import { Button, Flex, Form, Input, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { AgreementView, ConsentView } from '#appliance/business/governance/sharing/schemas.ts';
import type { ApiResponse, Body } from '#web-admin/http/contract.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { RadioField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { SHARING_MANAGERS } from '../model/roles.ts';
import { hasEnded } from '#appliance/business/governance/sharing/model/terms.ts';
import { ConsentRecordings } from './consent-recordings.tsx';

type Found = ApiResponse<'POST /api/sharing/agreements/:agreementId/consents/search'>;
type Evidence = Omit<Body<'POST /api/sharing/agreements/:agreementId/consents'>, 'identifier'>;

function ConsentForm(props: {
  readonly agreement: AgreementView;
  readonly identifier: string;
  readonly found: Found;
  readonly done: () => void;
  readonly close: () => void;
}): ReactNode {
  const { agreement, identifier, found, done, close } = props;
  const { agreementId, terms } = agreement;
  const { t, dateTime } = useTranslator();
  const [form] = Form.useForm<Evidence>();
  const method = Form.useWatch('method', form);
  return (
    <FormFrame<Evidence>
      title={`${t('sharing.recordConsent')} · ${found.patient ?? ''}`}
      form={form}
      initial={{ method: terms.consentMethods.at(-1) ?? 'paper', reference: '' }}
      send={(evidence) =>
        callApi('POST /api/sharing/agreements/:agreementId/consents', {
          params: { agreementId },
          body: { ...evidence, identifier },
        }).then(done)
      }
      close={close}
    >
      <RadioField
        name="method"
        label={t('sharing.method')}
        options={codeOptions(t, 'sharingMethod', terms.consentMethods)}
      />
      {method === 'electronic' && found.forms.length > 0 && (
        <SelectField
          name="formId"
          label={t('sharing.form')}
          extra={t('sharing.formHelp')}
          allowClear
          options={found.forms.map(({ formId, wallMs }) => ({
            value: formId,
            label: `${dateTime(wallMs)} · ${formId}`,
          }))}
        />
      )}
      <TextField
        name="reference"
        label={t('sharing.reference')}
        extra={t('sharing.referenceHelp')}
        maxLength={200}
      />
    </FormFrame>
  );
}

export function ConsentList({ agreement }: { readonly agreement: AgreementView }): ReactNode {
  const { agreementId, state, terms } = agreement;
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const [identifier, setIdentifier] = useState('');
  const [isRecording, setRecording] = useState(false);
  const [shared, setShared] = useState<ConsentView>();
  const query = useApi('POST /api/sharing/agreements/:agreementId/consents/search', {
    params: { agreementId },
    body: identifier === '' ? {} : { identifier },
  });
  const reload = (): void => void query.refetch();
  const { send } = useAction({ reload });
  const found = query.data;
  const patient = found?.patient ?? null;
  const mayShare =
    !hasEnded(state) && terms.data.includes('recordings') && hasRole(account, ...SHARING_MANAGERS);
  return (
    <>
      <h2 className="form-heading">{t('sharing.consents')}</h2>
      <Flex wrap gap={12} align="center" className="gap-below">
        <Input.Search
          className="sharing-search"
          allowClear
          maxLength={64}
          aria-label={t('accessReport.identifier')}
          placeholder={t('accessReport.identifier')}
          enterButton={t('common.search')}
          onSearch={(text) => setIdentifier(text.trim())}
        />
        {patient === null ? <span className="hint">{t('sharing.consentsHelp')}</span> : <b>{patient}</b>}
        {patient !== null && !hasEnded(state) && found?.consents[0]?.withdrawnWallMs !== null && (
          <Button type="primary" onClick={() => setRecording(true)}>
            {t('sharing.recordConsent')}
          </Button>
        )}
      </Flex>
      <QueryResult
        query={query}
        isEmpty={({ consents }) => consents.length === 0}
        emptyText={t('sharing.noConsent')}
      >
        {({ consents }) => (
          <DataTable<ConsentView>
            rowKey="consentId"
            rows={consents}
            pageSize={20}
            columns={[
              column(t('sharing.patient'), 'patient'),
              column(t('sharing.state'), ({ withdrawnWallMs: wallMs }) =>
                wallMs === null ? (
                  <Tag color="green">{t('sharing.consented')}</Tag>
                ) : (
                  <Tag>{t('sharing.withdrawn', { time: dateTime(wallMs) })}</Tag>
                ),
              ),
              column(t('sharing.reference'), ({ method, reference, formId }) => (
                <>
                  {t(`sharingMethod.${method}`)} · {reference}{' '}
                  {formId !== null && <a href={`#/consents/${formId}`}>{t('sharing.form')}</a>}
                </>
              )),
              column(t('sharing.recorded'), (one) => `${dateTime(one.givenWallMs)} · ${one.recordedByName}`),
              column(
                t('common.actions'),
                (consent) =>
                  consent.withdrawnWallMs === null && (
                    <Flex gap={8}>
                      <ConfirmButton
                        size="small"
                        label={t('sharing.withdraw')}
                        question={t('sharing.withdrawQuestion')}
                        onConfirm={() =>
                          send(() =>
                            callApi('POST /api/sharing/consents/:consentId/withdraw', {
                              params: { consentId: consent.consentId },
                            }),
                          )
                        }
                      />
                      {mayShare && (
                        <SmallButton onClick={() => setShared(consent)}>{t('nav.recordings')}</SmallButton>
                      )}
                    </Flex>
                  ),
              ),
            ]}
          />
        )}
      </QueryResult>
      {isRecording && found && (
        <ConsentForm
          agreement={agreement}
          identifier={identifier}
          found={found}
          done={reload}
          close={() => setRecording(false)}
        />
      )}
      {shared && (
        <ConsentRecordings agreement={agreement} consent={shared} close={() => setShared(undefined)} />
      )}
    </>
  );
}
