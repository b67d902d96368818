/** The parts that the Consent forms page and the agent's workspace share. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { ConsentState } from '#cluster/schema/consent-types.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { SelectField, TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import './consents.css';

export const TEMPLATES_KEY = ['consent-templates'];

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
  return useApi('GET /api/consent-templates');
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
              <Notice
                type="warning"
                title={t(enabled.length === 0 ? 'consents.noTemplates' : 'consents.noClinicians')}
              />
            )}
            <SelectField
              name="templateId"
              label={t('consents.form')}
              options={enabled.map(({ id, titles }) => ({ value: id, label: titles[language] }))}
            />
            <SelectField
              name="clinicianId"
              label={t('consents.clinician')}
              showSearch={{ optionFilterProp: 'label' }}
              options={clinicians.map(({ accountId, name }) => ({ value: accountId, label: name }))}
            />
            <TextAreaField
              name="details"
              label={t('consents.details')}
              extra={t('consents.detailsHelp')}
              rows={2}
              maxLength={2000}
            />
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
      <TextAreaField name="reason" label={t('consents.reason')} rows={2} maxLength={500} />
    </FormFrame>
  );
}
