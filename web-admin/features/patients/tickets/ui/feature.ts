import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { TICKET_READERS } from '#appliance/business/patients/tickets/model/ticket-rules.ts';

export const tickets: UiFeature = {
  messages,
  pages: [
    {
      route: 'tickets',
      entry: 'tickets',
      position: 10,
      title: 'nav.tickets',
      component: lazyPage(() => import('./tickets-page.tsx')),
      roles: TICKET_READERS,
    },
  ],
};
