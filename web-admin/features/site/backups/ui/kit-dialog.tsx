/** Dialogs that save and import the recovery kit. */
import { App, Button, Form, Input, Upload, type UploadFile } from 'antd';
import type { ReactNode } from 'react';
import { callApi, download } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

interface Props {
  readonly onClose: () => void;
}

export function KitDialog({ onClose }: Props): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const [form] = Form.useForm<Record<'passphrase' | 'repeated', string>>();
  const checkRepeated = (_rule: unknown, repeated: unknown): Promise<void> =>
    repeated === form.getFieldValue('passphrase')
      ? Promise.resolve()
      : Promise.reject(new Error(t('backups.passphrasesDiffer')));
  return (
    <FormFrame
      form={form}
      title={t('backups.saveKit')}
      initial={{}}
      send={({ passphrase }) =>
        download('POST /api/recovery-kit', { body: { passphrase } }, `${settings.siteId}-recovery-kit.asc`)
      }
      close={onClose}
    >
      <p className="hint">{t('backups.saveKitHelp')}</p>
      <Form.Item
        name="passphrase"
        label={t('backups.passphrase')}
        rules={[{ required: true, message: t('login.needed') }]}
      >
        <Input.Password autoComplete="new-password" maxLength={200} autoFocus />
      </Form.Item>
      <Form.Item name="repeated" label={t('backups.repeatPassphrase')} rules={[{ validator: checkRepeated }]}>
        <Input.Password autoComplete="new-password" maxLength={200} />
      </Form.Item>
    </FormFrame>
  );
}

export function ImportKitDialog({ onClose }: Props): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const needed = [{ required: true, message: t('login.needed') }];
  return (
    <FormFrame<{ readonly kit: readonly UploadFile[]; readonly passphrase: string }>
      title={t('backups.importKit')}
      saveText={t('backups.importKit')}
      initial={{ kit: [] }}
      send={async ({ kit: [file], passphrase }) => {
        const kit = (await file?.originFileObj?.text()) ?? '';
        await callApi('POST /api/recovery-kit/import', { body: { kit, passphrase } });
        void message.success(t('backups.kitImported'));
      }}
      close={onClose}
    >
      <p className="hint">{t('backups.importKitHelp')}</p>
      <Form.Item
        name="kit"
        label={t('backups.kitFile')}
        valuePropName="fileList"
        getValueFromEvent={({ fileList }: { fileList: UploadFile[] }) => fileList}
        rules={needed}
      >
        <Upload maxCount={1} beforeUpload={() => false}>
          <Button>{t('backups.chooseFile')}</Button>
        </Upload>
      </Form.Item>
      <Form.Item name="passphrase" label={t('backups.passphrase')} rules={needed}>
        <Input.Password autoComplete="off" maxLength={200} />
      </Form.Item>
    </FormFrame>
  );
}
