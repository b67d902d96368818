import { CalendarOutlined, NotificationOutlined, OrderedListOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { CAMPAIGN_APPROVALS } from '../model/approvals.ts';
import { CAMPAIGN_VIEWERS } from '../model/roles.ts';

export const campaigns: UiFeature = {
  messages,
  approvals: CAMPAIGN_APPROVALS,
  pages: [
    {
      route: 'call-lists',
      group: 'workspace',
      position: 50,
      title: 'nav.callLists',
      icon: OrderedListOutlined,
      component: lazyPage(() => import('./call-lists-page.tsx')),
      roles: AGENT_ROLES,
    },
    {
      route: 'reminders',
      group: 'outreach',
      position: 10,
      title: 'nav.reminders',
      icon: CalendarOutlined,
      component: lazyPage(() => import('./campaigns-page.tsx')),
      roles: CAMPAIGN_VIEWERS,
    },
    {
      route: 'broadcasts',
      group: 'outreach',
      position: 20,
      title: 'nav.broadcasts',
      icon: NotificationOutlined,
      component: lazyPage(() => import('./campaigns-page.tsx')),
      roles: CAMPAIGN_VIEWERS,
    },
  ],
};
