/** Edits which contacts are surveyed, and which scores open a ticket. */
import { Form, Row } from 'antd';
import type { ReactNode } from 'react';
import { SURVEY_CHANNELS } from '#cluster/schema/survey-types.ts';
import type { SurveySettings } from '#cluster/schema/surveys.ts';
import { IntegerField, SelectField } from '#web-admin/ui/fields.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { SettingsForm, useDepartmentOptions, type TabProps } from './settings-form.tsx';

export function Sampling({ view }: TabProps): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<SurveySettings>();
  const departments = useDepartmentOptions();
  const questionnaires = view.settings.questionnaires.map(({ id, name }) => ({ value: id, label: name }));
  const lowScores = [0, 1, 2, 3, 4].map((value) => ({
    value,
    label: value === 0 ? t('surveys.noTickets') : t('surveys.scoreAtMost', { score: value }),
  }));
  const fresh = { channel: 'call', questionnaireId: questionnaires[0]?.value, percent: 100 };
  return (
    <SettingsForm name="sampling" view={view} form={form}>
      <p className="hint">{t('surveys.samplingHelp')}</p>
      <FormRows name="rules" add="surveys.addRule" fresh={fresh}>
        {(at) => (
          <>
            <SelectField
              name={[at, 'channel']}
              label={t('surveys.channel')}
              options={codeOptions(t, 'surveyChannel', SURVEY_CHANNELS)}
            />
            <SelectField
              name={[at, 'departmentId']}
              label={t('surveys.department')}
              allowClear
              placeholder={t('surveys.allDepartments')}
              options={departments}
            />
            <SelectField
              name={[at, 'questionnaireId']}
              label={t('surveys.questionnaire')}
              options={questionnaires}
            />
            <IntegerField name={[at, 'percent']} label={t('surveys.percent')} min={0} max={100} suffix="%" />
          </>
        )}
      </FormRows>
      <Row gutter={16}>
        <SelectField span={6} name="lowScoreMax" label={t('surveys.lowScoreMax')} options={lowScores} />
        <SelectField
          span={6}
          name="ticketDepartmentId"
          label={t('surveys.ticketDepartment')}
          allowClear
          placeholder={t('surveys.ratedDepartment')}
          options={departments}
        />
        <IntegerField
          span={12}
          name="repeatAfterDays"
          label={t('surveys.repeatAfterDays')}
          min={0}
          max={180}
        />
      </Row>
    </SettingsForm>
  );
}
