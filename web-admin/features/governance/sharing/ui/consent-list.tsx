/** The consents to one agreement: find a patient, record a consent, or withdraw one. */
import { useQuery } from '@tanstack/react-query';
import { Button, Flex, Form, Input, Popconfirm, Radio, Select, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApiResponse, Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { AgreementView, ConsentView } from '../api.ts';
import { SHARING_MANAGERS } from '../model/roles.ts';
import { hasEnded } from '../model/terms.ts';
import { ConsentRecordings } from './consent-recordings.tsx';
import { useAction } from './use-action.ts';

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
  const t = useTexts();
  const { zone } = useSite().settings;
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
      <Form.Item name="method" label={t('sharing.method')}>
        <Radio.Group
          options={terms.consentMethods.map((value) => ({ value, label: t(`sharingMethod.${value}`) }))}
        />
      </Form.Item>
      {method === 'electronic' && found.forms.length > 0 && (
        <Form.Item name="formId" label={t('sharing.form')} extra={t('sharing.formHelp')}>
          <Select
            allowClear
            options={found.forms.map(({ formId, wallMs }) => ({
              value: formId,
              label: `${timeText(wallMs, zone, true)} · ${formId}`,
            }))}
          />
        </Form.Item>
      )}
      <Form.Item name="reference" label={t('sharing.reference')} extra={t('sharing.referenceHelp')}>
        <Input maxLength={200} />
      </Form.Item>
    </FormFrame>
  );
}

export function ConsentList({ agreement }: { readonly agreement: AgreementView }): ReactNode {
  const { agreementId, state, terms } = agreement;
  const t = useTexts();
  const { account, settings } = useSite();
  const [identifier, setIdentifier] = useState('');
  const [isRecording, setRecording] = useState(false);
  const [shared, setShared] = useState<ConsentView>();
  const query = useQuery({
    queryKey: ['sharing-consents', agreementId, identifier],
    queryFn: () =>
      callApi('POST /api/sharing/agreements/:agreementId/consents/search', {
        params: { agreementId },
        body: identifier === '' ? {} : { identifier },
      }),
  });
  const reload = (): void => void query.refetch();
  const act = useAction(reload);
  const found = query.data;
  const patient = found?.patient ?? null;
  const mayShare =
    !hasEnded(state) && terms.data.includes('recordings') && hasRole(account, ...SHARING_MANAGERS);
  const at = (wallMs: number): string => timeText(wallMs, settings.zone, true);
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
          enterButton={t('accessReport.search')}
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
          <Table<ConsentView>
            size="small"
            rowKey="consentId"
            dataSource={consents}
            pagination={{ pageSize: 20, hideOnSinglePage: true, showSizeChanger: false }}
            columns={[
              { title: t('sharing.patient'), dataIndex: 'patient' },
              {
                title: t('sharing.state'),
                render: (_, { withdrawnWallMs: wallMs }) =>
                  wallMs === null ? (
                    <Tag color="green">{t('sharing.consented')}</Tag>
                  ) : (
                    <Tag>{t('sharing.withdrawn', { time: at(wallMs) })}</Tag>
                  ),
              },
              {
                title: t('sharing.reference'),
                render: (_, { method, reference, formId }) => (
                  <>
                    {t(`sharingMethod.${method}`)} · {reference}{' '}
                    {formId !== null && <a href={`#/consents/${formId}`}>{t('sharing.form')}</a>}
                  </>
                ),
              },
              {
                title: t('sharing.recorded'),
                render: (_, one) => `${at(one.givenWallMs)} · ${one.recordedByName}`,
              },
              {
                title: t('sharing.actions'),
                render: (_, consent) =>
                  consent.withdrawnWallMs === null && (
                    <Flex gap={8}>
                      <Popconfirm
                        title={t('sharing.withdrawQuestion')}
                        onConfirm={() =>
                          act(
                            callApi('POST /api/sharing/consents/:consentId/withdraw', {
                              params: { consentId: consent.consentId },
                            }),
                          )
                        }
                      >
                        <Button size="small">{t('sharing.withdraw')}</Button>
                      </Popconfirm>
                      {mayShare && (
                        <Button size="small" onClick={() => setShared(consent)}>
                          {t('nav.recordings')}
                        </Button>
                      )}
                    </Flex>
                  ),
              },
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
