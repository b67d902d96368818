/** Edits where the form behind an SMS link runs, and when links are sent. */
import { useQuery } from '@tanstack/react-query';
import { Alert, App, Button, Col, Form, Input, InputNumber, Radio, Row, Select, Space } from 'antd';
import type { ReactNode } from 'react';
import type { SurveySettings } from '#firmware-config/schema/surveys.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { SettingsForm, type TabProps } from './settings-form.tsx';

const REFRESH_MS = 10_000;

function Status(): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const { data } = useQuery({
    queryKey: ['surveys', 'status'],
    queryFn: () => callApi('GET /api/surveys/status'),
    refetchInterval: REFRESH_MS,
  });
  if (data === undefined) return null;
  const { waiting, contactedWallMs, problem } = data;
  const contact =
    contactedWallMs === null ? '' : t('surveys.contacted', { time: timeText(contactedWallMs, zone, true) });
  return (
    <Alert
      showIcon
      className="gap-below"
      type={problem === null ? 'info' : 'warning'}
      title={`${t('surveys.waiting', { count: waiting })} ${contact}`}
      description={problem}
    />
  );
}

function OutsideFields({ hasKey }: { readonly hasKey: boolean }): ReactNode {
  const t = useTexts();
  return (
    <>
      <Col span={12}>
        <Form.Item
          name={['links', 'key']}
          label={t('surveys.key')}
          extra={hasKey ? t('surveys.keyKept') : undefined}
        >
          <Input.Password autoComplete="new-password" />
        </Form.Item>
      </Col>
      <Col span={12}>
        <Form.Item name={['links', 'caCertificate']} label={t('surveys.caCertificate')}>
          <Input.TextArea rows={1} />
        </Form.Item>
      </Col>
    </>
  );
}

export function LinkSettings({ view }: TabProps): ReactNode {
  const t = useTexts();
  const { modal } = App.useApp();
  const [form] = Form.useForm<SurveySettings>();
  const saved = view.settings.links;
  const isOutside = (Form.useWatch(['links', 'isOutside'], form) as boolean | undefined) ?? saved.isOutside;
  const sms = useQuery({ queryKey: ['sms', 'settings'], queryFn: () => callApi('GET /api/sms/settings') });
  const templates = (sms.data?.settings.templates ?? [])
    .filter(({ text }) => /\{(link|token)\}/.test(text))
    .map(({ id, name }) => ({ value: id, label: name }));
  const testing = useSubmission();
  const test = (): void =>
    testing.send(
      () => callApi('POST /api/surveys/test'),
      ({ problem }) =>
        void (problem === null
          ? modal.success({ title: t('surveys.testPassed') })
          : modal.error({ title: t('surveys.testFailed'), content: problem })),
    );
  const testButton = saved.isOutside && (
    <Button loading={testing.isBusy} onClick={test}>
      {t('surveys.test')}
    </Button>
  );
  const places = [
    { value: false, label: t('surveys.inside') },
    { value: true, label: t('surveys.outside') },
  ];
  return (
    <SettingsForm name="delivery" view={view} form={form} extra={testButton}>
      {sms.data?.settings.isEnabled === false ? (
        <Alert type="warning" showIcon className="gap-below" title={t('error.SMS_DISABLED')} />
      ) : (
        <Status />
      )}
      <Form.Item
        name={['links', 'isOutside']}
        label={t('surveys.place')}
        extra={t(isOutside ? 'surveys.outsideHelp' : 'surveys.insideHelp')}
      >
        <Radio.Group optionType="button" buttonStyle="solid" options={places} />
      </Form.Item>
      <Row gutter={16}>
        <Col span={12}>
          <Form.Item name={['links', 'url']} label={t('surveys.url')}>
            <Input
              placeholder={isOutside ? 'https://survey.example.org/hospital' : 'https://chat.example.org'}
            />
          </Form.Item>
        </Col>
        <Col span={12}>
          <Form.Item
            name={['links', 'templateId']}
            label={t('surveys.template', { link: '{link}', token: '{token}' })}
          >
            <Select allowClear placeholder={t('surveys.builtInText')} options={templates} />
          </Form.Item>
        </Col>
        {isOutside && <OutsideFields hasKey={view.hasKey} />}
      </Row>
      <Space wrap size={[24, 0]} align="start">
        {(['validDays', 'fromHour', 'toHour'] as const).map((field) => (
          <Form.Item key={field} name={['links', field]} label={t(`surveys.${field}`)}>
            <InputNumber precision={0} />
          </Form.Item>
        ))}
      </Space>
      {testing.notice}
    </SettingsForm>
  );
}
