/** Exports and imports the site's configuration. */
import { Card, Form } from 'antd';
import { useState, type ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { ConfirmButton, SubmitButton } from '#web-admin/ui/buttons.tsx';
import { PasswordField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { useSaving, withoutEmpty } from '../../phones/ui/use-devices.ts';
import type { ConfigFile } from '../schemas.ts';

interface Values {
  readonly passphrase?: string;
}

function Export(): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  const { isBusy, notice, send } = useSubmission({ form });
  const save = (file: ConfigFile): void => {
    const name = `wardline-${file.site}-${file.exportedAt.slice(0, 10)}.json`;
    saveFile(new Blob([JSON.stringify(file, undefined, 2)], { type: 'application/json' }), name);
  };
  const submit = (values: Values): void => {
    send(() => callApi('POST /api/config-file/export', { body: withoutEmpty(values) }), save);
  };
  return (
    <Card size="small" title={t('common.export')}>
      <p>{t('configFile.exportHelp')}</p>
      <Form name="export" form={form} layout="vertical" onFinish={submit}>
        <PasswordField
          name="passphrase"
          label={t('configFile.passphrase')}
          extra={t('configFile.passphraseHelp')}
        />
        <SubmitButton loading={isBusy} className="gap-below">
          {t('common.export')}
        </SubmitButton>
        {notice}
      </Form>
    </Card>
  );
}

function Import(): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const [form] = Form.useForm<Values>();
  const { isBusy, notice, send } = useSubmission({ form });
  const [chosen, setChosen] = useState<File>();
  const upload = async (): Promise<unknown> => {
    let file: ConfigFile;
    try {
      file = JSON.parse((await chosen?.text()) ?? '') as ConfigFile;
    } catch (error) {
      throw new Error(t('configFile.notJson'), { cause: error });
    }
    const body = { file, ...withoutEmpty(form.getFieldsValue()) };
    return saving(callApi('POST /api/config-file/import', { body }));
  };
  const submit = (): void => {
    send(upload, () => {
      setChosen(undefined);
    });
  };
  return (
    <Card size="small" title={t('common.import')}>
      <p>{t('configFile.importHelp')}</p>
      <Form name="import" form={form} layout="vertical">
        <PasswordField
          name="passphrase"
          label={t('configFile.passphrase')}
          extra={t('configFile.importPassphraseHelp')}
          autoComplete="off"
        />
        <div className="row-acts gap-below">
          <FileButton label={chosen?.name ?? t('common.chooseFile')} accept=".json" onFile={setChosen} />
          <ConfirmButton
            danger
            loading={isBusy}
            disabled={chosen === undefined}
            label={t('common.import')}
            question={t('configFile.importSure')}
            onConfirm={submit}
          />
        </div>
        {notice}
      </Form>
    </Card>
  );
}

export default function ConfigFilePage(): ReactNode {
  return (
    <Page title={useTexts()('configFile.title')}>
      <div className="nodes">
        <Export />
        <Import />
      </div>
    </Page>
  );
}
