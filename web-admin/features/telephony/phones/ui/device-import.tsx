/** The buttons that import phones and trunks. */
import { Button } from 'antd';
import type { ReactNode } from 'react';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { IMPORT_TIMEOUT_MS, ImportButton } from '#web-admin/ui/import-dialog.tsx';
import type { Credentials } from '../schemas.ts';
import { useSaving } from './use-devices.ts';

export function PhoneImport(): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const savePasswords = (phones: readonly Credentials[]): void => {
    const rows = [
      [t('staff.phone'), t('phone.user'), t('phone.password')],
      ...phones.map(({ extension, user, password }) => [extension, user, password]),
    ];
    saveFile(new Blob(['\ufeff', ...rows.map((row) => `${row.join(',')}\r\n`)]), 'phone-passwords.csv');
  };
  return (
    <ImportButton
      title={t('phone.import')}
      help={t('devices.importHelp')}
      send={(body) => callApi('POST /api/devices/import/phones', { body }, IMPORT_TIMEOUT_MS)}
      onImported={(result) => saving(Promise.resolve(result))}
      renderResult={({ phones }) => (
        <Button onClick={() => savePasswords(phones)}>{t('phone.savePasswords')}</Button>
      )}
    />
  );
}

export function TrunkImport(): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  return (
    <ImportButton
      title={t('devices.importTrunks')}
      help={t('devices.importHelp')}
      send={(body) => callApi('POST /api/devices/import/trunks', { body }, IMPORT_TIMEOUT_MS)}
      onImported={(result) => saving(Promise.resolve(result))}
    />
  );
}
