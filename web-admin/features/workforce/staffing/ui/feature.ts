import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { PLANNERS } from '#appliance/business/workforce/staffing/model/roles.ts';

export const staffing: UiFeature = {
  pages: [
    {
      route: 'my-shifts',
      entry: 'workspace',
      position: 50,
      title: 'nav.ownShifts',
      component: lazyPage(() => import('./own-shifts-page.tsx')),
      roles: AGENT_ROLES,
    },
    {
      route: 'roster',
      entry: 'team',
      position: 20,
      title: 'nav.roster',
      component: lazyPage(() => import('./roster-page.tsx')),
      roles: PLANNERS,
    },
    {
      route: 'forecast',
      entry: 'reports',
      position: 30,
      title: 'nav.forecast',
      tabTitle: 'nav.forecastTab',
      component: lazyPage(() => import('./forecast-page.tsx')),
      roles: PLANNERS,
    },
    {
      route: 'suggestions',
      entry: 'reports',
      partOf: 'forecast',
      position: 40,
      title: 'nav.suggestions',
      component: lazyPage(() => import('./suggestions-page.tsx')),
      roles: PLANNERS,
    },
  ],
};
