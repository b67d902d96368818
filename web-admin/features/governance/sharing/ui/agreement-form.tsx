/** The form that drafts an agreement, with a preview of its terms and policies. */
import { Checkbox, DatePicker, Form } from 'antd';
import dayjs from 'dayjs';
import type { ReactNode } from 'react';
import type { PartnerView } from '#appliance/business/governance/sharing/schemas.ts';
import { lastDays } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { Field, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { Body } from '#web-admin/http/contract.ts';
import {
  buildPolicies,
  CONSENT_METHODS,
  DATA_KINDS,
  policyTextOf,
  PURPOSES,
} from '#appliance/business/governance/sharing/model/terms.ts';
import { DATE_COMPONENTS } from '#web-admin/ui/date-fields.tsx';
import { TermsView } from './terms.tsx';

type Values = Body<'POST /api/sharing/agreements'>;

const YEAR_MS = 365 * 86_400_000;

export function AgreementForm(props: {
  readonly partners: readonly PartnerView[];
  readonly saved: (agreementId: string) => void;
  readonly close: () => void;
}): ReactNode {
  const { partners, saved, close } = props;
  const t = useTexts();
  const { zone } = useSite().settings;
  const [form] = Form.useForm<Values>();
  const [firstDay, lastDay] = lastDays(366, nodeNowMs() + YEAR_MS, zone);
  const initial: Values = {
    title: '',
    partnerId: partners[0]?.partnerId ?? '',
    data: ['patient'],
    purposes: ['TREAT'],
    firstDay,
    lastDay,
    consentMethods: ['electronic', 'paper'],
    condition: '',
  };
  const values = { ...initial, ...Form.useWatch((all: Partial<Values>) => all, form) };
  const terms = { ...values, condition: values.condition.trim() };
  return (
    <FormFrame<Values>
      title={t('sharing.newAgreement')}
      width={1040}
      form={form}
      initial={initial}
      send={(body) =>
        callApi('POST /api/sharing/agreements', { body }).then(({ agreementId }) => saved(agreementId))
      }
      close={close}
    >
      <div className="form-grid">
        <TextField name="title" label={t('sharing.title')} maxLength={100} autoFocus />
        <SelectField
          name="partnerId"
          label={t('sharing.partner')}
          options={partners.map(({ partnerId, name }) => ({ value: partnerId, label: name }))}
        />
        <TextField
          name="condition"
          label={t('sharing.condition')}
          maxLength={200}
          placeholder="context.hour >= 8 && context.hour < 18"
        />
        <Field name="data" label={t('sharing.data')}>
          <Checkbox.Group options={codeOptions(t, 'sharingData', DATA_KINDS)} />
        </Field>
        <Field name="purposes" label={t('sharing.purposes')}>
          <Checkbox.Group options={codeOptions(t, 'purposeOfUse', PURPOSES)} />
        </Field>
        <Field name="consentMethods" label={t('sharing.methods')}>
          <Checkbox.Group options={codeOptions(t, 'sharingMethod', CONSENT_METHODS)} />
        </Field>
        {(['firstDay', 'lastDay'] as const).map((name) => (
          <Field
            key={name}
            name={name}
            label={t(`sharing.${name}`)}
            getValueProps={(day: string) => ({ value: dayjs(day) })}
            getValueFromEvent={(_: unknown, day: string) => day}
          >
            <DatePicker allowClear={false} components={DATE_COMPONENTS} format="YYYY-MM-DD" />
          </Field>
        ))}
      </div>
      <TermsView
        partnerName={partners.find(({ partnerId }) => partnerId === values.partnerId)?.name ?? ''}
        terms={terms}
        policy={policyTextOf(buildPolicies(values.partnerId, terms, zone))}
      />
      <p className="hint">{t('sharing.draftHelp')}</p>
    </FormFrame>
  );
}
