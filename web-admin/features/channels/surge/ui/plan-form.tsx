/** Edits the surge plan. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { App, Button, Col, Form, Input, InputNumber, Row, Select, Switch } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SurgePlan } from '#firmware-config/schema/surge.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { CUSTOM_PREFIX } from '../../../telephony/prompts/model/custom-prompt.ts';

interface PlanView {
  readonly version: number;
  readonly plan: SurgePlan;
}

const THRESHOLDS = [
  'waitSeconds',
  'waitingMin',
  'trunkPercent',
  'startAfterSeconds',
  'endAfterSeconds',
] as const;
const WAYS = ['sms', 'call', 'both'] as const;

/** Leaves out the cleared fields, which the API does not accept. */
function withoutCleared(values: SurgePlan): SurgePlan {
  return JSON.parse(JSON.stringify(values, (_, value: unknown) => value ?? undefined)) as SurgePlan;
}

function Measures(): ReactNode {
  const { t } = useI18n();
  const { directory } = useSite();
  const { data: prompts = [] } = useQuery({
    queryKey: ['prompts'],
    queryFn: () => callApi('GET /api/prompts'),
  });
  const custom = new Set(prompts.flatMap(({ name }) => (name.startsWith(CUSTOM_PREFIX) ? name : [])));
  const backups = directory.trunks.filter(({ backupFor }) => backupFor !== undefined);
  return (
    <Row gutter={16}>
      <Col span={8}>
        <Form.Item name="trunkIds" label={t('surge.trunkIds')} extra={t('surge.trunkIdsHelp')}>
          <Select
            mode="multiple"
            options={backups.map(({ id }) => ({ value: id }))}
            notFoundContent={t('surge.noBackups')}
          />
        </Form.Item>
      </Col>
      <Col span={8}>
        <Form.Item
          name="callbackAfterSeconds"
          label={t('surge.callbackAfter')}
          extra={t('surge.callbackHelp')}
        >
          <InputNumber precision={0} />
        </Form.Item>
      </Col>
      <Col span={8}>
        <Form.Item name="announcement" label={t('surge.announcement')} extra={t('surge.announcementHelp')}>
          <Select
            allowClear
            options={[
              { value: 'surge', label: t('surge.builtIn') },
              ...[...custom].map((value) => ({ value, label: value.slice(CUSTOM_PREFIX.length) })),
            ]}
          />
        </Form.Item>
      </Col>
    </Row>
  );
}

function ReserveAgents(): ReactNode {
  const t = useTexts();
  return (
    <Form.List name="agents">
      {(rows, { add, remove }) => (
        <>
          {rows.map(({ key, name }) => (
            <Row key={key} gutter={16} align="middle">
              <Col span={6}>
                <Form.Item name={[name, 'name']} label={t('surge.name')}>
                  <Input />
                </Form.Item>
              </Col>
              <Col span={6}>
                <Form.Item name={[name, 'number']} label={t('surge.number')}>
                  <Input />
                </Form.Item>
              </Col>
              <Col span={6}>
                <Form.Item name={[name, 'way']} label={t('surge.way')}>
                  <Select options={WAYS.map((value) => ({ value, label: t(`surgeWay.${value}`) }))} />
                </Form.Item>
              </Col>
              <Button size="small" onClick={() => remove(name)}>
                {t('surge.removeAgent')}
              </Button>
            </Row>
          ))}
          <Button className="gap-below" onClick={() => add({ way: 'both' })}>
            {t('surge.addAgent')}
          </Button>
        </>
      )}
    </Form.List>
  );
}

export function PlanForm({
  view,
  mayEdit,
}: {
  readonly view: PlanView;
  readonly mayEdit: boolean;
}): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const client = useQueryClient();
  const [form] = Form.useForm<SurgePlan>();
  // A background refresh must not make this form look like an edit of another user's newer version.
  const [version, setVersion] = useState(view.version);
  const { isBusy, notice, send } = useSubmission(form);
  const save = async (values: SurgePlan): Promise<number> => {
    await callApi('POST /api/surge/plan', { body: { ...withoutCleared(values), version } });
    await client.invalidateQueries({ queryKey: ['surge'] });
    return client.getQueryData<PlanView>(['surge', 'plan'])?.version ?? version;
  };
  const onSaved = (saved: number): void => {
    setVersion(saved);
    void message.success(t('surge.saved'));
  };
  return (
    <Form
      name="surge"
      form={form}
      layout="vertical"
      disabled={!mayEdit}
      initialValues={view.plan}
      onFinish={(values) => send(() => save(values), onSaved)}
    >
      <p className="hint">{t('surge.thresholdHelp')}</p>
      <Row gutter={16} align="bottom">
        <Col span={4}>
          <Form.Item name="isAutomatic" label={t('surge.isAutomatic')}>
            <Switch />
          </Form.Item>
        </Col>
        {THRESHOLDS.map((name) => (
          <Col key={name} span={4}>
            <Form.Item name={name} label={t(`surgeField.${name}`)}>
              <InputNumber precision={0} />
            </Form.Item>
          </Col>
        ))}
      </Row>
      <Measures />
      <h2>{t('surge.agents')}</h2>
      <Form.Item name="message" label={t('surge.message')} extra={t('surge.messageHelp')}>
        <Input />
      </Form.Item>
      <ReserveAgents />
      {notice}
      <div>
        <Button type="primary" htmlType="submit" loading={isBusy}>
          {t('common.save')}
        </Button>
      </div>
    </Form>
  );
}
