/** Edits which contacts are surveyed, and which scores open a ticket. */
import { Col, Form, InputNumber, Row, Select } from 'antd';
import type { ReactNode } from 'react';
import { SURVEY_CHANNELS } from '#firmware-config/schema/survey-types.ts';
import type { SurveySettings } from '#firmware-config/schema/surveys.ts';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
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
            <Form.Item name={[at, 'channel']} label={t('surveys.channel')}>
              <Select
                options={SURVEY_CHANNELS.map((value) => ({ value, label: t(`surveyChannel.${value}`) }))}
              />
            </Form.Item>
            <Form.Item name={[at, 'departmentId']} label={t('surveys.department')}>
              <Select allowClear placeholder={t('surveys.allDepartments')} options={departments} />
            </Form.Item>
            <Form.Item name={[at, 'questionnaireId']} label={t('surveys.questionnaire')}>
              <Select options={questionnaires} />
            </Form.Item>
            <Form.Item name={[at, 'percent']} label={t('surveys.percent')}>
              <InputNumber precision={0} min={0} max={100} suffix="%" />
            </Form.Item>
          </>
        )}
      </FormRows>
      <Row gutter={16}>
        <Col span={6}>
          <Form.Item name="lowScoreMax" label={t('surveys.lowScoreMax')}>
            <Select options={lowScores} />
          </Form.Item>
        </Col>
        <Col span={6}>
          <Form.Item name="ticketDepartmentId" label={t('surveys.ticketDepartment')}>
            <Select allowClear placeholder={t('surveys.ratedDepartment')} options={departments} />
          </Form.Item>
        </Col>
        <Col span={12}>
          <Form.Item name="repeatAfterDays" label={t('surveys.repeatAfterDays')}>
            <InputNumber precision={0} min={0} max={180} />
          </Form.Item>
        </Col>
      </Row>
    </SettingsForm>
  );
}
