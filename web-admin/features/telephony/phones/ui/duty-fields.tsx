/** The fields that a phone and an agent share. */
import type { ReactNode } from 'react';
import { mayManageAgent } from '#appliance/business/base/model/supervised.ts';
import { SelectField } from '#web-admin/ui/fields.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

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
