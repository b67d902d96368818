import type { ReactNode } from 'react';
import { PLAN_APPROVERS } from '#appliance/business/channels/follow-up/model/roles.ts';
import { CLINIC_MAPPERS } from '#appliance/business/patients/access/model/roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

export function PlansTodo(): ReactNode {
  const t = useTexts();
  const [mayApprove, mayMap] = [useHasRole(...PLAN_APPROVERS), useHasRole(...CLINIC_MAPPERS)];
  const toApprove = useApi('GET /api/follow-up/plans', {
    enabled: mayApprove,
    refetchInterval: TODO_REFRESH_MS,
    select: (plans) =>
      plans.filter(({ needsApproval, isAuthor, revision }) => needsApproval && !isAuthor && revision > 0)
        .length,
  });
  const toMap = useApi('GET /api/follow-up/plans', {
    enabled: mayMap,
    refetchInterval: TODO_REFRESH_MS,
    select: (plans) => plans.filter(({ isEnrolling, lacksClinics }) => isEnrolling && lacksClinics).length,
  });
  const blocked = useApi('GET /api/follow-up/plans', {
    enabled: mayApprove || mayMap,
    refetchInterval: TODO_REFRESH_MS,
    select: (plans) => plans.filter(({ isEnrolling, obstacle }) => isEnrolling && obstacle !== null).length,
  });
  return (
    <>
      {(mayApprove || mayMap) && (
        <QueryTodo path="follow-up" text={t('followUp.blockedTodo')} query={blocked} />
      )}
      {mayApprove && <QueryTodo path="follow-up" text={t('followUp.toApprove')} query={toApprove} />}
      {mayMap && <QueryTodo path="follow-up" text={t('followUp.toMap')} query={toMap} />}
    </>
  );
}
