import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { PLAN_MANAGERS } from '#appliance/business/channels/follow-up/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { CallsTodo, PlansTodo } from './todo.tsx';

export const followUp: UiFeature = {
  outcomeCharts: [{ position: 30, component: lazyPage(() => import('./follow-up-outcomes.tsx')) }],
  pages: [
    {
      route: 'follow-up-calls',
      listsPatients: true,
      entry: 'workspace',
      position: 26,
      needs: 'followUp',
      title: 'nav.followUpCalls',
      component: lazyPage(() => import('./calls-page.tsx')),
      roles: AGENT_ROLES,
      todo: CallsTodo,
    },
    {
      route: 'follow-up',
      entry: 'outreach',
      position: 25,
      needs: 'followUp',
      title: 'nav.followUp',
      about: 'about.followUp',
      component: lazyPage(() => import('./follow-up-page.tsx')),
      roles: PLAN_MANAGERS,
      todo: PlansTodo,
      actions: [{ title: 'followUp.newPlan' }],
    },
  ],
};
