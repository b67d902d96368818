/** Warns about flows that name a missing department. */
import type { ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { listStepsWithMissingDepartment } from '../model/missing-departments.ts';
import { stepName } from './flow-name.tsx';

export function MissingDepartments(props: {
  readonly flows: ApiResponse<'GET /api/flows/names'>;
  readonly departments: readonly { readonly id: string }[];
}): ReactNode {
  const { flows, departments } = props;
  const { t, language } = useI18n();
  return flows.map(({ id, names, steps }) => {
    const lines = listStepsWithMissingDepartment(steps, departments).map((step) => (
      <div key={step.id}>
        {t('flows.stepLacksDepartment', { step: stepName(t, step), department: step.departmentId ?? '' })}
      </div>
    ));
    const title = t('flows.lacksDepartment', { flow: names[language] });
    return lines.length === 0 ? null : <Notice key={id} type="warning" title={title} description={lines} />;
  });
}
