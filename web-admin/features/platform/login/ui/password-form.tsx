/** Form for changing the user's own password. */
import { App, Button, Form, Input } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';

export function PasswordForm({ onDone }: { readonly onDone?: () => void }): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const [form] = Form.useForm<{ old: string; password: string }>();
  const { isBusy, notice, send } = useSubmission(form);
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
      <Form.Item
        name="old"
        label={t('settings.oldPassword')}
        rules={[{ required: true, message: t('login.needed') }]}
      >
        <Input.Password autoComplete="current-password" maxLength={128} />
      </Form.Item>
      <Form.Item
        name="password"
        label={t('settings.newPassword')}
        rules={[{ required: true, min: 12, message: t('first.passwordHelp') }]}
      >
        <Input.Password autoComplete="new-password" maxLength={128} />
      </Form.Item>
      {notice}
      <Button type="primary" htmlType="submit" loading={isBusy}>
        {t('settings.changePassword')}
      </Button>
    </Form>
  );
}
