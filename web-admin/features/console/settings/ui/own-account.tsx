/** The logged-in user's passkeys, password and sessions. */
import { App, Button, Card, Form } from 'antd';
import type { ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { TextField } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { createPasskey } from '#web-admin/ui/passkeys.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { PasswordForm } from '../../../platform/login/ui/password-form.tsx';

interface NewPasskey {
  readonly name: string;
}

function Passkeys(): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account, setSession } = useSite();
  const { message } = App.useApp();
  const [form] = Form.useForm<NewPasskey>();
  const { isBusy, notice, send } = useSubmission({ form });
  const add = ({ name }: NewPasskey): void => {
    send(
      async () => {
        const response = await createPasskey(await callApi('POST /api/passkeys/options'));
        await callApi('POST /api/passkeys', { body: { name: name.trim(), response } });
        return callApi('GET /api/session');
      },
      (session) => {
        setSession(session);
        form.resetFields();
        void message.success(t('settings.passkeyDone'));
      },
    );
  };
  const remove = (id: string): void => {
    send(async () => {
      await callApi('POST /api/passkeys/remove', { body: { id } });
      return callApi('GET /api/session');
    }, setSession);
  };
  return (
    <>
      <p className="hint">{t('confirmation.ownCode', { code: account.checkCode ?? '' })}</p>
      <ul className="plain">
        {account.passkeys.map((passkey) => (
          <li key={passkey.id}>
            {passkey.name} <span className="hint">{dateTime(passkey.addedWallMs)}</span>{' '}
            <ConfirmButton
              size="small"
              label={t('common.delete')}
              question={t('settings.removePasskeySure', { name: passkey.name })}
              onConfirm={() => remove(passkey.id)}
            />
          </li>
        ))}
      </ul>
      <p className="hint">{t('settings.passkeyHelp')}</p>
      {notice}
      <Form form={form} layout="vertical" requiredMark={false} onFinish={add}>
        <TextField name="name" label={t('settings.passkeyName')} notBlank maxLength={40} autoComplete="off" />
        <Button htmlType="submit" loading={isBusy}>
          {t('settings.addPasskey')}
        </Button>
      </Form>
    </>
  );
}

function OtherSessions(): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const end = (): void => {
    send(() => callApi('DELETE /api/session/others'), t('settings.othersEnded'));
  };
  return (
    <>
      <p className="hint">{t('settings.othersHelp')}</p>
      {notice}
      <Button loading={isBusy} onClick={end}>
        {t('settings.endOthers')}
      </Button>
    </>
  );
}

export function OwnAccount(): ReactNode {
  const t = useTexts();
  return (
    <>
      <Card size="small" title={t('settings.passkeys')}>
        <Passkeys />
      </Card>
      <Card size="small" title={t('settings.password')}>
        <PasswordForm />
      </Card>
      <Card size="small" title={t('settings.others')}>
        <OtherSessions />
      </Card>
    </>
  );
}
