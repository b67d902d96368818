/** The form that drafts an agreement, with a preview of its terms and policies. */
import { Checkbox, DatePicker, Form, Input, Select } from 'antd';
import dayjs from 'dayjs';
import type { ReactNode } from 'react';
import { lastDays } from '#cluster/base/calendar.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { Body } from '#web-admin/http/contract.ts';
import type { PartnerView } from '../api.ts';
import { buildPolicies, CONSENT_METHODS, DATA_KINDS, policyTextOf, PURPOSES } from '../model/terms.ts';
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
        <Form.Item name="title" label={t('sharing.title')}>
          <Input maxLength={100} autoFocus />
        </Form.Item>
        <Form.Item name="partnerId" label={t('sharing.partner')}>
          <Select options={partners.map(({ partnerId, name }) => ({ value: partnerId, label: name }))} />
        </Form.Item>
        <Form.Item name="condition" label={t('sharing.condition')}>
          <Input maxLength={200} placeholder="context.hour >= 8 && context.hour < 18" />
        </Form.Item>
        <Form.Item name="data" label={t('sharing.data')}>
          <Checkbox.Group
            options={DATA_KINDS.map((value) => ({ value, label: t(`sharingData.${value}`) }))}
          />
        </Form.Item>
        <Form.Item name="purposes" label={t('sharing.purposes')}>
          <Checkbox.Group options={PURPOSES.map((value) => ({ value, label: t(`purposeOfUse.${value}`) }))} />
        </Form.Item>
        <Form.Item name="consentMethods" label={t('sharing.methods')}>
          <Checkbox.Group
            options={CONSENT_METHODS.map((value) => ({ value, label: t(`sharingMethod.${value}`) }))}
          />
        </Form.Item>
        {(['firstDay', 'lastDay'] as const).map((name) => (
          <Form.Item
            key={name}
            name={name}
            label={t(`sharing.${name}`)}
            getValueProps={(day: string) => ({ value: dayjs(day) })}
            getValueFromEvent={(_: unknown, day: string) => day}
          >
            <DatePicker allowClear={false} format="YYYY-MM-DD" />
          </Form.Item>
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
