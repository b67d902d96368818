import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { worksAsAgent } from '#web-admin/ui/site-context.ts';
import { PLANNERS } from '#appliance/business/workforce/staffing/model/roles.ts';

export const staffing: UiFeature = {
  pages: [
    {
      route: 'my-shifts',
      entry: 'workspace',
      position: 70,
      needs: 'roster',
      title: 'nav.ownShifts',
      component: lazyPage(() => import('./own-shifts-page.tsx')),
      roles: AGENT_ROLES,
      isAvailable: worksAsAgent,
    },
    {
      route: 'roster',
      entry: 'reports',
      position: 50,
      needs: 'roster',
      title: 'nav.roster',
      about: 'about.roster',
      component: lazyPage(() => import('./roster-page.tsx')),
      roles: PLANNERS,
    },
    {
      route: 'forecast',
      entry: 'reports',
      position: 40,
      needs: 'forecast',
      title: 'nav.forecast',
      about: 'about.forecast',
      component: lazyPage(() => import('./forecast-page.tsx')),
      roles: PLANNERS,
      actions: [{ title: 'suggestions.title', path: 'forecast/suggestions' }],
    },
  ],
};
