import { PLAN_MANAGERS } from '#appliance/business/channels/follow-up/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { PlansTodo } from './todo.tsx';

export const followUp: UiFeature = {
  outcomeCharts: [{ position: 30, component: lazyPage(() => import('./follow-up-outcomes.tsx')) }],
  taskKinds: {
    followUp: {
      title: 'nav.followUpCalls',
      Form: lazyPage(() => import('./questionnaire.tsx')),
      results: { declined: { label: 'followUpResult.declined', question: 'followUp.declineSure' } },
    },
  },
  pages: [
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
