import type { UiFeature } from '#web-admin/ui/feature.ts';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { EmergencyAlerts } from './emergency-alerts.tsx';
import { HelpStrip } from './help.tsx';
import { KeywordAlerts } from './keyword-alerts.tsx';

export const supervision: UiFeature = {
  pages: [
    {
      route: 'supervisor',
      entry: 'live',
      position: 10,
      title: 'nav.supervisor',
      component: lazyPage(() => import('./console-page.tsx')),
      roles: SUPERVISOR_ROLES,
      isLive: true,
    },
  ],
  strips: [EmergencyAlerts, HelpStrip, KeywordAlerts],
};
