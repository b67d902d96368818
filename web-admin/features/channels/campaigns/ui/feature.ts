import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { CAMPAIGN_APPROVALS } from '../model/approvals.ts';
import { CAMPAIGN_VIEWERS, BROADCAST_MANAGERS, REMINDER_MANAGERS } from '../model/roles.ts';
import { CampaignsTodo } from './todo.tsx';

export const campaigns: UiFeature = {
  approvals: CAMPAIGN_APPROVALS,
  outcomeCharts: [{ position: 20, component: lazyPage(() => import('./no-show-outcomes.tsx')) }],
  pages: [
    {
      route: 'call-lists',
      listsPatients: true,
      entry: 'workspace',
      position: 24,
      needs: 'campaigns',
      title: 'nav.callLists',
      component: lazyPage(() => import('./call-lists-page.tsx')),
      roles: AGENT_ROLES,
    },
    {
      route: 'reminders',
      entry: 'outreach',
      position: 10,
      needs: 'reminders',
      title: 'nav.reminders',
      about: 'about.reminders',
      component: lazyPage(() => import('./campaigns-page.tsx')),
      roles: CAMPAIGN_VIEWERS,
      actions: [{ title: 'campaign.newReminder', roles: REMINDER_MANAGERS }],
      todo: CampaignsTodo,
    },
    {
      route: 'broadcasts',
      entry: 'outreach',
      position: 20,
      needs: 'broadcasts',
      title: 'nav.broadcasts',
      about: 'about.broadcasts',
      component: lazyPage(() => import('./campaigns-page.tsx')),
      roles: CAMPAIGN_VIEWERS,
      actions: [{ title: 'campaign.newBroadcast', roles: BROADCAST_MANAGERS }],
    },
  ],
};
