import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const calls: UiFeature = {
  messages,
  pages: [
    {
      route: 'calls',
      entry: 'contacts',
      position: 20,
      title: 'nav.calls',
      component: lazyPage(() => import('./calls-page.tsx')),
      roles: ['operations', 'dutyManager', 'supervisor', 'complianceOfficer', 'agent'],
      isLive: true,
    },
  ],
};
