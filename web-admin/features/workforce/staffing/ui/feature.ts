import { BulbOutlined, CalendarOutlined, FundOutlined, ScheduleOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { PLANNERS } from '#appliance/business/workforce/staffing/model/roles.ts';

export const staffing: UiFeature = {
  messages,
  pages: [
    {
      route: 'my-shifts',
      group: 'workspace',
      position: 70,
      title: 'nav.ownShifts',
      icon: CalendarOutlined,
      component: lazyPage(() => import('./own-shifts-page.tsx')),
      roles: AGENT_ROLES,
    },
    {
      route: 'roster',
      group: 'supervision',
      position: 70,
      title: 'nav.roster',
      icon: ScheduleOutlined,
      component: lazyPage(() => import('./roster-page.tsx')),
      roles: PLANNERS,
    },
    {
      route: 'forecast',
      group: 'reports',
      position: 30,
      title: 'nav.forecast',
      icon: FundOutlined,
      component: lazyPage(() => import('./forecast-page.tsx')),
      roles: PLANNERS,
    },
    {
      route: 'suggestions',
      group: 'reports',
      position: 40,
      title: 'nav.suggestions',
      icon: BulbOutlined,
      component: lazyPage(() => import('./suggestions-page.tsx')),
      roles: PLANNERS,
    },
  ],
};
