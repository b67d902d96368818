import type { ReactNode } from 'react';
import { isMapped } from '#appliance/business/patients/access/model/clinic-scope.ts';
import { CLINIC_MAPPERS } from '#appliance/business/patients/access/model/roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

export function ClinicsTodo(): ReactNode {
  const t = useTexts();
  const mayMap = useHasRole(...CLINIC_MAPPERS);
  // A new clinic is rare, and finding one means decrypting the recent appointments.
  const { data } = useApi('GET /api/clinic-map', { enabled: mayMap, refetchInterval: 10 * TODO_REFRESH_MS });
  if (data === undefined || !mayMap) return null;
  const { length } = data.unmapped;
  return isMapped(data) ? (
    <Todo path="departments/his/clinics" text={t('clinicMap.todo')} count={length} />
  ) : (
    <Todo
      path="departments/his/clinics"
      text={t('clinicMap.todoFirst')}
      {...(length > 0 && { count: length })}
    />
  );
}
