/** A form that edits one part of the survey settings. It is read-only for a user who may not change them. */
import { useQueryClient } from '@tanstack/react-query';
import type { FormInstance } from 'antd';
import type { ReactNode } from 'react';
import type { SurveySettings } from '#cluster/schema/surveys.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { SurveySettingsView } from '#appliance/business/channels/surveys/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { PageForm, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';

export interface TabProps {
  readonly view: SurveySettingsView;
}

export function useDepartmentOptions(): { value: string; label: string }[] {
  const { language } = useI18n();
  return namedOptions(useSite().directory.departments, language);
}

export function SettingsForm(
  props: TabProps & {
    readonly name: string;
    readonly form: FormInstance<SurveySettings>;
    /** Shown next to the Save button. */
    readonly extra?: ReactNode;
    readonly children: ReactNode;
  },
): ReactNode {
  const { view, ...frame } = props;
  const t = useTexts();
  const client = useQueryClient();
  const mayChange = useHasRole(...OPERATOR_ROLES);
  const save = async (values: Partial<SurveySettings>, version: number) => {
    const body = { ...withoutBlanks({ ...view.settings, ...values }), version };
    const saved = await callApi('POST /api/surveys/settings', { body });
    frame.form.setFieldValue(['links', 'key'], undefined);
    return saved;
  };
  return (
    <PageForm
      {...frame}
      mayEdit={mayChange}
      initial={view.settings}
      version={view.version}
      save={save}
      reload={() => client.invalidateQueries({ queryKey: ['surveys', 'settings'] })}
      savedText={t('surveys.saved')}
    />
  );
}
