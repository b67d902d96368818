/** Edits the review form of a department. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Checkbox, Form, Input, InputNumber, Select } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApiResponse, Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useOwnDepartments } from './parts.tsx';

type Values = Omit<Body<'POST /api/quality/forms/:department'>, 'revision'>;

function Editor(props: {
  readonly department: string;
  readonly stored: ApiResponse<'GET /api/quality/forms/:department'>;
  readonly reload: () => Promise<unknown>;
}): ReactNode {
  const { department, stored, reload } = props;
  const t = useTexts();
  const { message } = App.useApp();
  const [form] = Form.useForm<Values>();
  const { isBusy, notice, send } = useSubmission(form);
  const needed = [{ required: true, message: t('login.needed') }];
  const save = (values: Values): void =>
    send(
      () =>
        callApi('POST /api/quality/forms/:department', {
          params: { department },
          body: { ...values, revision: stored.revision },
        }).then(reload),
      () => void message.success(t('quality.formSaved')),
    );
  return (
    <Form
      name="reviewForm"
      form={form}
      requiredMark={false}
      initialValues={stored}
      onFinish={save}
      className="quality-form"
    >
      <FormRows name="criteria" add="quality.addCriterion" fresh={{ weight: 10, isCritical: false }}>
        {(name) => (
          <>
            <Form.Item name={[name, 'names', 'zh']} rules={needed}>
              <Input maxLength={64} aria-label={t('rule.nameZh')} placeholder={t('rule.nameZh')} />
            </Form.Item>
            <Form.Item name={[name, 'names', 'en']} rules={needed}>
              <Input maxLength={64} aria-label={t('rule.nameEn')} placeholder={t('rule.nameEn')} />
            </Form.Item>
            <Form.Item
              name={[name, 'weight']}
              label={t('quality.weight')}
              rules={needed}
              className="quality-narrow"
            >
              <InputNumber min={1} max={100} precision={0} />
            </Form.Item>
            <Form.Item name={[name, 'isCritical']} valuePropName="checked" className="quality-narrow">
              <Checkbox>{t('quality.critical')}</Checkbox>
            </Form.Item>
          </>
        )}
      </FormRows>
      <Form.Item name="passMark" label={t('quality.passMark')} extra={t('quality.scoreHelp')} rules={needed}>
        <InputNumber min={1} max={100} precision={0} />
      </Form.Item>
      <div className="footer-notice">{notice}</div>
      <Button type="primary" htmlType="submit" loading={isBusy}>
        {t('common.save')}
      </Button>
    </Form>
  );
}

export function FormEditor(): ReactNode {
  const t = useTexts();
  const departments = useOwnDepartments();
  const [department, setDepartment] = useState(departments[0]?.value ?? '');
  const query = useQuery({
    queryKey: ['review-form', department],
    queryFn: () => callApi('GET /api/quality/forms/:department', { params: { department } }),
  });
  return (
    <>
      <div className="gap-below">
        <Select
          className="select-short"
          popupMatchSelectWidth={false}
          aria-label={t('calls.department')}
          value={department}
          options={departments}
          onChange={setDepartment}
        />{' '}
        <span className="hint">{t('quality.formHelp')}</span>
      </div>
      <QueryResult query={query}>
        {(stored) => (
          <Editor key={department} department={department} stored={stored} reload={() => query.refetch()} />
        )}
      </QueryResult>
    </>
  );
}
