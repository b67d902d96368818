import { ProfileOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { TICKET_READERS } from '#appliance/business/patients/tickets/model/ticket-rules.ts';

export const tickets: UiFeature = {
  messages,
  pages: [
    {
      route: 'tickets',
      group: 'workspace',
      position: 20,
      title: 'nav.tickets',
      icon: ProfileOutlined,
      component: lazyPage(() => import('./tickets-page.tsx')),
      roles: TICKET_READERS,
    },
  ],
};
