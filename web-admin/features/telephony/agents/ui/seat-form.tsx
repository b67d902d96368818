/** The form for a seat's duties, and the fields that it shares with an agent. */
import { App } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SelectField, SwitchField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { mayManageAgent } from '#appliance/business/base/model/supervised.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

/**
 * Waits for a save, which takes effect on all nodes at once. The directory is reloaded even on failure, because another
 * user may have changed it.
 */
function useSaving(): (work: Promise<unknown>) => Promise<void> {
  const t = useTexts();
  const { refresh } = useSite();
  const { message } = App.useApp();
  return async (work) => {
    await work.finally(refresh);
    void message.success(t('staff.saved'));
  };
}

export function DepartmentsField({ required }: { readonly required?: boolean }): ReactNode {
  const { t, language } = useTranslator();
  const { account, directory } = useSite();
  const managed = directory.departments.filter(({ id }) => mayManageAgent(account, [id]));
  return (
    <SelectField
      name="departments"
      label={t('staff.departments')}
      required={required}
      mode="multiple"
      options={namedOptions(managed, language)}
    />
  );
}

export function SkillsField({ required }: { readonly required?: boolean }): ReactNode {
  const { t, skill } = useTranslator();
  const { directory } = useSite();
  const skills = new Set([...directory.seats, ...directory.agents].flatMap((one) => one.skills));
  return (
    <SelectField
      name="skills"
      label={t('staff.skills')}
      extra={t('staff.skillsHelp')}
      required={required}
      mode="tags"
      options={[...skills].map((value) => ({ value, label: skill(value) }))}
    />
  );
}

interface SeatValues {
  readonly departments: string[];
  readonly skills: string[];
  readonly takesEmergencies: boolean;
}

export function SeatForm({
  seat,
  close,
}: {
  readonly seat: SnapshotSeat;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const { directory } = useSite();
  const saving = useSaving();
  const { seatId, extension, takesEmergencies } = seat;
  // Use the seat's configured values, because the snapshot shows those of the logged-in agent. Capture them when the
  // dialog opens, so that the revision detects a concurrent change.
  const [known] = useState(() => directory.seats.find(({ id }) => id === seatId));
  return (
    <FormFrame<SeatValues>
      title={`${t('staff.phone')} ${extension}`}
      initial={{
        departments: [...(known?.departments ?? [])],
        skills: [...(known?.skills ?? [])],
        takesEmergencies: known?.takesEmergencies ?? takesEmergencies,
      }}
      send={(duties) =>
        saving(
          callApi('POST /api/staff/seats/:seatId', {
            params: { seatId },
            body: { ...duties, ...(known === undefined ? {} : { revision: known.revision }) },
          }),
        )
      }
      close={close}
    >
      <DepartmentsField />
      <SkillsField />
      <SwitchField name="takesEmergencies" label={t('staff.takesEmergencies')} />
    </FormFrame>
  );
}
