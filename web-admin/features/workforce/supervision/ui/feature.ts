import { CALL_MANAGERS, type UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { CALL_READERS } from '../../../telephony/calls/model/roles.ts';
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
      roles: CALL_READERS,
      menuRoles: CALL_MANAGERS,
      isLive: true,
      hasAttention: true,
      actions: [{ title: 'overview.wall', path: 'wall' }],
    },
  ],
  strips: [EmergencyAlerts, HelpStrip, KeywordAlerts],
};
