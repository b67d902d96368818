/** The parts that the Consent forms page and the agent's workspace share. */
import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { Alert, Form, Input, Select, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { ConsentState } from '#firmware-config/schema/consent-types.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import './consents.css';

export const TEMPLATES_KEY = ['consents', 'templates'];

const MARKS: Readonly<Partial<Record<ConsentState, string>>> = {
  complete: '✓ ',
  withdrawn: '✕ ',
  declined: '✕ ',
};

export function StateTag({ state }: { readonly state: ConsentState }): ReactNode {
  const t = useTexts();
  return (
    <Tag>
      {MARKS[state]}
      {t(`consentState.${state}`)}
    </Tag>
  );
}

export function useTemplates(): UseQueryResult<ApiResponse<'GET /api/consent-templates'>> {
  return useQuery({ queryKey: TEMPLATES_KEY, queryFn: () => callApi('GET /api/consent-templates') });
}

/** The fields of a `ConsentDraft`. */
export function DraftFields(): ReactNode {
  const { t, language } = useI18n();
  return (
    <QueryResult query={useTemplates()}>
      {({ templates, clinicians }) => {
        const enabled = templates.filter(({ isEnabled }) => isEnabled);
        return (
          <>
            {(enabled.length === 0 || clinicians.length === 0) && (
              <Alert
                type="warning"
                showIcon
                className="gap-below"
                title={t(enabled.length === 0 ? 'consents.noTemplates' : 'consents.noClinicians')}
              />
            )}
            <Form.Item name="templateId" label={t('consents.form')}>
              <Select options={enabled.map(({ id, titles }) => ({ value: id, label: titles[language] }))} />
            </Form.Item>
            <Form.Item name="clinicianId" label={t('consents.clinician')}>
              <Select
                showSearch={{ optionFilterProp: 'label' }}
                options={clinicians.map(({ accountId, name }) => ({ value: accountId, label: name }))}
              />
            </Form.Item>
            <Form.Item name="details" label={t('consents.details')} extra={t('consents.detailsHelp')}>
              <Input.TextArea rows={2} maxLength={2000} />
            </Form.Item>
          </>
        );
      }}
    </QueryResult>
  );
}

export function ReasonDialog(props: {
  readonly action: 'cancel' | 'withdraw';
  readonly send: (body: { reason: string }) => Promise<unknown>;
  readonly close: () => void;
}): ReactNode {
  const { action, send, close } = props;
  const t = useTexts();
  const title = t(`consents.${action}`);
  return (
    <FormFrame title={title} saveText={title} initial={{ reason: '' }} send={send} close={close}>
      <p>{t(`consents.${action}Help`)}</p>
      <Form.Item name="reason" label={t('consents.reason')}>
        <Input.TextArea rows={2} maxLength={500} />
      </Form.Item>
    </FormFrame>
  );
}
