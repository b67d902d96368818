/** Dialogs that save and import the recovery kit. */
import { App, Button, Form, Upload, type UploadFile } from 'antd';
import type { ReactNode } from 'react';
import { callApi, download } from '#web-admin/ui/api.ts';
import { Field, PasswordField } from '#web-admin/ui/fields.tsx';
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
      send={({ passphrase }) =>
        download('POST /api/recovery-kit', { body: { passphrase } }, `${settings.siteId}-recovery-kit.asc`)
      }
      close={onClose}
    >
      <p className="hint">{t('backups.saveKitHelp')}</p>
      <PasswordField name="passphrase" label={t('backups.passphrase')} required maxLength={200} autoFocus />
      <PasswordField
        name="repeated"
        label={t('backups.repeatPassphrase')}
        rules={[{ validator: checkRepeated }]}
        maxLength={200}
      />
    </FormFrame>
  );
}

export function ImportKitDialog({ onClose }: Props): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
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
      <Field
        name="kit"
        label={t('backups.kitFile')}
        valuePropName="fileList"
        getValueFromEvent={({ fileList }: { fileList: UploadFile[] }) => fileList}
        required
      >
        <Upload maxCount={1} beforeUpload={() => false}>
          <Button>{t('backups.chooseFile')}</Button>
        </Upload>
      </Field>
      <PasswordField
        name="passphrase"
        label={t('backups.passphrase')}
        required
        autoComplete="off"
        maxLength={200}
      />
    </FormFrame>
  );
}
