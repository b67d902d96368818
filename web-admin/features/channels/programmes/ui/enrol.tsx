/** Enrols patients in a programme that follows a list: one by one, or from a spreadsheet. */
import { App, Checkbox } from 'antd';
import { useState, type ReactNode } from 'react';
import { ENROLLERS } from '#appliance/business/channels/programmes/model/roles.ts';
import type { ListedPatient } from '#appliance/business/channels/programmes/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { IMPORT_TIMEOUT_MS, ImportDialog } from '#web-admin/ui/import-dialog.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { titleIn } from '../model/results.ts';

/** Shows nothing while the user's departments have no such programme. */
export function EnrolButton({ reload }: { readonly reload?: () => void }): ReactNode {
  const { t, language } = useI18n();
  const { message } = App.useApp();
  const { data = [] } = useApi('GET /api/programme-lists', { enabled: useHasRole(...ENROLLERS) });
  const lists = data.filter(({ takesList }) => takesList);
  const enrol = async ({ id, ...body }: ListedPatient & { id: string }): Promise<void> => {
    const { isNew } = await callApi('POST /api/programmes/:id/patients', { params: { id }, body });
    void (isNew ? message.success(t('programme.enrolled')) : message.info(t('programme.notEnrolled')));
    reload?.();
  };
  if (lists[0] === undefined) return null;
  const initial = lists.length === 1 ? { id: lists[0].id } : {};
  return (
    <DialogButton label={t('programme.enrol')}>
      {(close) => (
        <FormFrame title={t('programme.enrol')} initial={initial} send={enrol} close={close}>
          <SelectField
            name="id"
            label={t('programme.plan')}
            required
            options={lists.map(({ id, name }) => ({ value: id, label: titleIn(name, language) }))}
          />
          <TextField name="patientId" label={t('programme.patientId')} notBlank />
          <TextField name="name" label={t('programme.patientName')} notBlank />
        </FormFrame>
      )}
    </DialogButton>
  );
}

export function ImportPatients({
  id,
  percent = 100,
  reload,
}: {
  readonly id: string;
  readonly percent: number | undefined;
  readonly reload: () => void;
}): ReactNode {
  const t = useTexts();
  const [isSampled, setSampled] = useState(false);
  const query = { rows: isSampled ? 'sample' : 'all' } as const;
  return (
    <DialogButton size="small" label={t('programme.import')} onClosed={reload}>
      {(close) => (
        <ImportDialog
          // Another choice needs another preview.
          key={query.rows}
          title={t('programme.import')}
          help={t('programme.importHelp')}
          options={
            percent < 100 && (
              <Checkbox checked={isSampled} onChange={({ target }) => setSampled(target.checked)}>
                {t('programme.takeSample', { percent })}
              </Checkbox>
            )
          }
          send={(body) =>
            callApi('POST /api/programmes/:id/import', { params: { id }, query, body }, IMPORT_TIMEOUT_MS)
          }
          close={close}
        />
      )}
    </DialogButton>
  );
}
