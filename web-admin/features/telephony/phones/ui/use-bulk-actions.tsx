/** What can be done to several phones at once. */
import { callApi } from '#web-admin/ui/api.ts';
import type { BulkAction } from '#web-admin/ui/bulk-table.tsx';
import { SelectField } from '#web-admin/ui/fields.tsx';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useSaving, type Phone } from './use-devices.ts';

export function useBulkActions(): readonly BulkAction<Phone>[] {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const saving = useSaving();
  return [
    {
      label: t('phone.setDepartments'),
      note: t('phone.setDepartmentsNote'),
      fields: (
        <SelectField
          name="departments"
          label={t('staff.departments')}
          mode="multiple"
          required
          showSearch={{ optionFilterProp: 'label' }}
          options={namedOptions(directory.departments, language)}
        />
      ),
      run(phone, { departments }: { departments: string[] }) {
        const seat = directory.seats.find(({ id }) => id === phone.id);
        const { skills, takesEmergencies } = seat ?? phone;
        return callApi('POST /api/staff/seats/:seatId', {
          params: { seatId: phone.id },
          body: {
            departments,
            skills: [...skills],
            takesEmergencies,
            revision: seat?.revision ?? '*',
          },
        });
      },
    },
    {
      label: t('phone.resync'),
      note: t('phone.resyncNote'),
      appliesTo: ({ mac, takesEmergencies }) => mac !== undefined && !takesEmergencies,
      async run({ id }) {
        const answers = await callApi('POST /api/phones/:id/resync', { params: { id } });
        if (answers.length === 0) throw new Error(t('devices.notRegistered'));
        if (answers.every(({ status }) => status >= 300)) throw new Error(t('phone.resyncRefused'));
      },
    },
    {
      label: t('common.delete'),
      danger: true,
      note: t('phone.deleteNote'),
      appliesTo: ({ takesEmergencies }) => !takesEmergencies,
      runAll: (phones) =>
        saving(callApi('POST /api/devices/delete/phones', { body: { ids: phones.map(({ id }) => id) } })),
    },
  ];
}
