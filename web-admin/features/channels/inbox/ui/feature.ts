import type { UiFeature } from '#web-admin/ui/feature.ts';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const inbox: UiFeature = {
  contactParts: [
    {
      title: 'inbox.messages',
      component: lazyPage(() => import('./contact-part.tsx')),
      area: 'main',
      position: 20,
      roles: SUPERVISOR_ROLES,
      appliesTo: ({ channel }) => channel !== 'call',
    },
  ],
  pages: [
    {
      route: 'conversations',
      entry: 'live',
      position: 20,
      needs: 'conversations',
      title: 'nav.conversations',
      component: lazyPage(() => import('./conversations-page.tsx')),
      roles: SUPERVISOR_ROLES,
    },
  ],
};
