/** A form that edits one part of the survey settings. It is read-only for a user who may not change them. */
import { useQueryClient } from '@tanstack/react-query';
import { App, Button, Form, Space, type FormInstance } from 'antd';
import type { ReactNode } from 'react';
import type { SurveySettingsView } from '#cluster/contracts/surveys.ts';
import type { SurveySettings } from '#firmware-config/schema/surveys.ts';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';

export const SETTINGS_KEY = ['surveys', 'settings'];

export interface TabProps {
  readonly view: SurveySettingsView;
}

/** Leaves out the empty fields, which the API does not accept. */
function withoutEmpty(values: SurveySettings): SurveySettings {
  const json = JSON.stringify(values, (_, value: unknown) =>
    value === '' || value === null ? undefined : value,
  );
  return JSON.parse(json) as SurveySettings;
}

export function useDepartmentOptions(): { value: string; label: string }[] {
  const { language } = useI18n();
  return useSite().directory.departments.map(({ id, names }) => ({ value: id, label: names[language] }));
}

export function SettingsForm(
  props: TabProps & {
    readonly name: string;
    readonly form: FormInstance<SurveySettings>;
    /** Shown next to the Save button. */
    readonly extra?: ReactNode;
    readonly children: ReactNode;
  },
): ReactNode {
  const { view, name, form, extra, children } = props;
  const t = useTexts();
  const { message } = App.useApp();
  const client = useQueryClient();
  const mayChange = hasRole(useSite().account, ...OPERATOR_ROLES);
  const { isBusy, notice, send } = useSubmission(form);
  const save = (values: Partial<SurveySettings>): void => {
    const body = { ...withoutEmpty({ ...view.settings, ...values }), version: view.version };
    send(
      () => callApi('POST /api/surveys/settings', { body }),
      (saved) => {
        client.setQueryData(SETTINGS_KEY, saved);
        form.setFieldValue(['links', 'key'], undefined);
        void message.success(t('surveys.saved'));
      },
    );
  };
  return (
    <Form
      name={name}
      form={form}
      layout="vertical"
      disabled={!mayChange}
      initialValues={view.settings}
      onFinish={save}
    >
      {children}
      {notice}
      {mayChange && (
        <div>
          <Space>
            <Button type="primary" htmlType="submit" loading={isBusy}>
              {t('common.save')}
            </Button>
            {extra}
          </Space>
        </div>
      )}
    </Form>
  );
}
