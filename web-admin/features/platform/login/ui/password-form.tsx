/** Form for changing the user's own password. */
import { App, Form } from 'antd';
import type { ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { PasswordField } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';

export function PasswordForm({ onDone }: { readonly onDone?: () => void }): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const [form] = Form.useForm<{ old: string; password: string }>();
  const { isBusy, notice, send } = useSubmission({ form });
  const change = (body: { old: string; password: string }): void => {
    send(
      () => callApi('POST /api/session/password', { body }),
      () => {
        form.resetFields();
        void message.success(t('settings.passwordDone'));
        onDone?.();
      },
    );
  };
  return (
    <Form form={form} layout="vertical" requiredMark={false} onFinish={change}>
      <PasswordField
        name="old"
        label={t('settings.oldPassword')}
        required
        autoComplete="current-password"
        maxLength={128}
      />
      <PasswordField
        name="password"
        label={t('settings.newPassword')}
        rules={[{ required: true, min: 12, message: t('first.passwordHelp') }]}
        maxLength={128}
      />
      {notice}
      <SubmitButton loading={isBusy}>{t('settings.changePassword')}</SubmitButton>
    </Form>
  );
}
