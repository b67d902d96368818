/** The settings that all questionnaires share: those of plans, and those of the surveys after a call or chat. */
import { Card, Form, Row } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import {
  PROGRAMME_SETTERS,
  PLAN_MANAGERS,
  SURVEY_VIEWERS,
} from '#appliance/business/channels/programmes/model/roles.ts';
import type {
  ProgrammeSettings,
  SurveySettingsView,
} from '#appliance/business/channels/programmes/schemas.ts';
import type { SurveySettings } from '#cluster/schema/surveys.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { IntegerField, SelectField } from '#web-admin/ui/fields.tsx';
import { PageForm, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { PublicAddressField } from '../../public-address/ui/address-field.tsx';
import { SurveyFields } from './survey-fields.tsx';

type Values = ProgrammeSettings & SurveySettings;

const PLAN_FIELDS = ['publicUrl', 'templateId', 'fromHour', 'toHour'] as const;

function PlanFields(): ReactNode {
  const t = useTexts();
  const sms = useApi('GET /api/sms/settings', { enabled: useHasRole(...PROGRAMME_SETTERS) });
  const templates = (sms.data?.settings.templates ?? [])
    .filter(({ text }) => /\{(link|token)\}|\/f\/\{code\}/.test(text))
    .map(({ id, name }) => ({ value: id, label: name }));
  return (
    <Row gutter={16}>
      <PublicAddressField isOptional span={8} name="publicUrl" />
      <SelectField
        span={6}
        name="templateId"
        label={t('programme.template')}
        allowClear
        placeholder={t('programme.builtInText')}
        options={templates}
      />
      <IntegerField span={5} name="fromHour" label={t('programme.fromHour')} />
      <IntegerField span={5} name="toHour" label={t('programme.toHour')} />
    </Row>
  );
}

function SettingsForm(props: {
  readonly plans: ApiResponse<'GET /api/programme-settings'> | undefined;
  readonly surveys: SurveySettingsView | undefined;
  readonly mayEdit: boolean;
  readonly reload: () => Promise<unknown>;
}): ReactNode {
  const { plans, surveys, mayEdit, reload } = props;
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  // The two parts are saved one after the other, so one may be stored while the other waits for an approval.
  const [versions] = useState({ plans: plans?.version ?? 0, surveys: surveys?.version ?? 0 });
  const save = async ({ publicUrl = '', templateId = '', fromHour, toHour, links }: Values) => {
    if (plans && form.isFieldsTouched([...PLAN_FIELDS])) {
      const body = withoutBlanks({ publicUrl, templateId, fromHour, toHour, version: versions.plans });
      versions.plans = (await callApi('POST /api/programme-settings', { body })).version;
    }
    if (surveys && form.isFieldsTouched(['links'])) {
      const body = withoutBlanks({ links, version: versions.surveys });
      versions.surveys = (await callApi('POST /api/programme-links', { body })).version;
      form.setFieldValue(['links', 'key'], undefined);
    }
    return { version: 0 };
  };
  return (
    <PageForm
      name="delivery"
      form={form}
      mayEdit={mayEdit}
      initial={{ ...plans, ...surveys?.settings }}
      version={0}
      save={save}
      reload={reload}
      savedText={t('programme.saved')}
    >
      {plans && (
        <Card size="small" className="gap-below" title={t('programme.planSettings')}>
          <PlanFields />
        </Card>
      )}
      {surveys && (
        <Card size="small" className="gap-below" title={t('programmeKind.survey')}>
          <SurveyFields view={surveys} />
        </Card>
      )}
    </PageForm>
  );
}

export default function SettingsPage(): ReactNode {
  const t = useTexts();
  const mayEdit = useHasRole(...OPERATOR_ROLES);
  // A user who can save sees only what they may change.
  const seesPlans = useHasRole(...(mayEdit ? PROGRAMME_SETTERS : PLAN_MANAGERS));
  const plans = useApi('GET /api/programme-settings', { enabled: seesPlans });
  const surveys = useApi('GET /api/programme-links', { enabled: useHasRole(...SURVEY_VIEWERS) });
  const queries = [plans, surveys].filter(({ isEnabled }) => isEnabled);
  const reload = () => Promise.all(queries.map((query) => query.refetch()));
  return (
    <Page title={t('nav.questionnaireSettings')}>
      <QueryResult<unknown> query={queries.find(({ data }) => data === undefined) ?? queries[0] ?? plans}>
        {() => <SettingsForm plans={plans.data} surveys={surveys.data} mayEdit={mayEdit} reload={reload} />}
      </QueryResult>
    </Page>
  );
}
