import type { ReactNode } from 'react';
import type { PhoneBookEntry } from '#appliance/business/telephony/phone-book/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { CheckboxField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';

/** Adds an entry, or changes `entry`. */
export function EntryButton(props: {
  readonly entry?: PhoneBookEntry;
  readonly version: number;
  readonly reload: () => Promise<unknown>;
}): ReactNode {
  const { entry, version, reload } = props;
  const t = useTexts();
  const send = (values: PhoneBookEntry, revision: string) => {
    const edited = {
      ...withoutBlanks(values),
      name: values.name.trim(),
      ...(entry && { replaces: entry.name }),
    };
    return callApi('POST /api/phone-book/entry', { body: { ...edited, version: Number(revision) } }).finally(
      reload,
    );
  };
  return (
    <DialogButton
      {...(entry ? { size: 'small' } : { type: 'primary' })}
      label={t(entry ? 'common.edit' : 'phoneBook.add')}
    >
      {(close) => (
        <FormFrame<PhoneBookEntry>
          title={entry?.name ?? t('phoneBook.add')}
          initial={entry ?? { name: '', number: '' }}
          revision={String(version)}
          send={send}
          close={close}
        >
          <TextField name="name" label={t('phoneBook.name')} required maxLength={40} />
          <TextField name="number" label={t('common.number')} required inputMode="tel" />
          <TextField name="otherNames" label={t('phoneBook.otherNames')} />
          <TextField name="hours" label={t('phoneBook.hours')} />
          <CheckboxField name="isPublic" label={t('phoneBook.isPublic')} />
          <TextField name="outsideNumber" label={t('phoneBook.outsideNumber')} inputMode="tel" />
          <TextField name="extension" label={t('phoneBook.extension')} maxLength={6} />
          <TextField name="remark" label={t('phoneBook.remark')} />
        </FormFrame>
      )}
    </DialogButton>
  );
}
