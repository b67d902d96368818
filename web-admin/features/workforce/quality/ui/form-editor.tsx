/** Edits the review form of a department. */
import { Checkbox, Form, InputNumber, Select } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApiResponse, Body } from '#web-admin/http/contract.ts';
import { useGuardedSubmission } from '#web-admin/ui/form-frame.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { Field, IntegerField, TextField } from '#web-admin/ui/fields.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useOwnDepartments } from './parts.tsx';

type Values = Omit<Body<'POST /api/quality/forms/:department'>, 'revision'>;

function Editor(props: {
  readonly department: string;
  readonly stored: ApiResponse<'GET /api/quality/forms/:department'>;
  readonly reload: () => Promise<unknown>;
}): ReactNode {
  const { department, stored, reload } = props;
  const [revision, setRevision] = useState(stored.revision);
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  const { isBusy, notice, send, onValuesChange } = useGuardedSubmission(form);
  const save = (values: Values): void =>
    send(
      () =>
        callApi('POST /api/quality/forms/:department', {
          params: { department },
          body: { ...values, revision },
        }).then(() => {
          setRevision(revision + 1);
          // The editor starts from the cached form when the user returns to this department.
          return reload();
        }),
      t('quality.formSaved'),
    );
  return (
    <Form
      name="reviewForm"
      form={form}
      requiredMark={false}
      initialValues={stored}
      onValuesChange={onValuesChange}
      onFinish={save}
      className="quality-form"
    >
      <FormRows name="criteria" add="quality.addCriterion" fresh={{ weight: 10, isCritical: false }}>
        {(name) => (
          <>
            <TextField
              name={[name, 'names', 'zh']}
              required
              maxLength={64}
              aria-label={t('rule.nameZh')}
              placeholder={t('rule.nameZh')}
            />
            <TextField
              name={[name, 'names', 'en']}
              required
              maxLength={64}
              aria-label={t('rule.nameEn')}
              placeholder={t('rule.nameEn')}
            />
            <Field name={[name, 'weight']} label={t('quality.weight')} required className="quality-narrow">
              <InputNumber min={1} max={100} precision={0} />
            </Field>
            <Field name={[name, 'isCritical']} valuePropName="checked" className="quality-narrow">
              <Checkbox>{t('quality.critical')}</Checkbox>
            </Field>
          </>
        )}
      </FormRows>
      <IntegerField
        name="passMark"
        label={t('quality.passMark')}
        extra={t('quality.scoreHelp')}
        required
        min={1}
        max={100}
      />
      <div className="footer-notice">{notice}</div>
      <SubmitButton loading={isBusy}>{t('common.save')}</SubmitButton>
    </Form>
  );
}

export function FormEditor(): ReactNode {
  const t = useTexts();
  const departments = useOwnDepartments();
  const [department, setDepartment] = useState(departments[0]?.value ?? '');
  const query = useApi('GET /api/quality/forms/:department', { params: { department } });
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
