import type { ReactNode } from 'react';
import { needsClinician } from '#appliance/business/channels/programmes/model/plan.ts';
import { PLAN_APPROVERS, PLAN_MANAGERS } from '#appliance/business/channels/programmes/model/roles.ts';
import { CLINIC_MAPPERS } from '#appliance/business/patients/access/model/roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { CampaignsTodo } from '../../campaigns/ui/todo.tsx';
import { UnreachableTodo } from '../../clinic-cancellations/ui/unreachable-todo.tsx';

export function ProgrammesTodo(): ReactNode {
  const t = useTexts();
  const mayApprove = useHasRole(...PLAN_APPROVERS);
  // A compliance officer maps clinics too, but cannot read the plans.
  const mayMap = useHasRole(...CLINIC_MAPPERS.filter((role) => PLAN_MANAGERS.some((one) => one === role)));
  const toApprove = useApi('GET /api/programmes', {
    enabled: mayApprove,
    refetchInterval: TODO_REFRESH_MS,
    select: (plans) =>
      plans.filter(
        ({ needsApproval, isAuthor, draft }) => needsApproval && !isAuthor && needsClinician(draft),
      ).length,
  });
  const toMap = useApi('GET /api/programmes', {
    enabled: mayMap,
    refetchInterval: TODO_REFRESH_MS,
    select: (plans) => plans.filter(({ isEnrolling, lacksClinics }) => isEnrolling && lacksClinics).length,
  });
  const blocked = useApi('GET /api/programmes', {
    enabled: mayApprove || mayMap,
    refetchInterval: TODO_REFRESH_MS,
    select: (plans) => plans.filter(({ isEnrolling, obstacle }) => isEnrolling && obstacle !== null).length,
  });
  return (
    <>
      <UnreachableTodo />
      <CampaignsTodo />
      {(mayApprove || mayMap) && (
        <QueryTodo path="programmes" text={t('programme.blockedTodo')} query={blocked} />
      )}
      {mayApprove && <QueryTodo path="programmes" text={t('programme.toApprove')} query={toApprove} />}
      {mayMap && <QueryTodo path="programmes" text={t('programme.toMap')} query={toMap} />}
    </>
  );
}
