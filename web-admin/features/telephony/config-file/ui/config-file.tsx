/** Exports and imports the site's configuration. */
import { Button, Card, Form, Input, Popconfirm, Upload } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSaving, withoutEmpty } from '../../phones/ui/use-devices.ts';
import type { ConfigFile } from '../api.ts';

interface Values {
  readonly passphrase?: string;
}

function Export(): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  const { isBusy, notice, send } = useSubmission(form);
  const save = (file: ConfigFile): void => {
    const name = `wardline-${file.site}-${file.exportedAt.slice(0, 10)}.json`;
    saveFile(new Blob([JSON.stringify(file, undefined, 2)], { type: 'application/json' }), name);
  };
  const submit = (values: Values): void => {
    send(() => callApi('POST /api/config-file/export', { body: withoutEmpty(values) }), save);
  };
  return (
    <Card size="small" title={t('configFile.export')}>
      <p>{t('configFile.exportHelp')}</p>
      <Form name="export" form={form} layout="vertical" onFinish={submit}>
        <Form.Item
          name="passphrase"
          label={t('configFile.passphrase')}
          extra={t('configFile.passphraseHelp')}
        >
          <Input.Password autoComplete="new-password" />
        </Form.Item>
        <Button type="primary" htmlType="submit" loading={isBusy} className="gap-below">
          {t('configFile.export')}
        </Button>
        {notice}
      </Form>
    </Card>
  );
}

function Import(): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const [form] = Form.useForm<Values>();
  const { isBusy, notice, send } = useSubmission(form);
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
    <Card size="small" title={t('configFile.import')}>
      <p>{t('configFile.importHelp')}</p>
      <Form name="import" form={form} layout="vertical">
        <Form.Item
          name="passphrase"
          label={t('configFile.passphrase')}
          extra={t('configFile.importPassphraseHelp')}
        >
          <Input.Password autoComplete="off" />
        </Form.Item>
        <div className="row-acts gap-below">
          <Upload
            accept=".json"
            showUploadList={false}
            beforeUpload={(file) => {
              setChosen(file);
              return false;
            }}
          >
            <Button>{chosen?.name ?? t('csv.choose')}</Button>
          </Upload>
          <Popconfirm title={t('configFile.importSure')} disabled={chosen === undefined} onConfirm={submit}>
            <Button danger loading={isBusy} disabled={chosen === undefined}>
              {t('configFile.import')}
            </Button>
          </Popconfirm>
        </div>
        {notice}
      </Form>
    </Card>
  );
}

export function ConfigFileTab(): ReactNode {
  return (
    <div className="nodes">
      <Export />
      <Import />
    </div>
  );
}
