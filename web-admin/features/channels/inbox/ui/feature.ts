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
      route: 'canned-replies',
      entry: 'settings',
      group: 'calls',
      position: 90,
      needs: 'conversations',
      title: 'canned.title',
      about: 'canned.help',
      component: lazyPage(() => import('./canned-replies.tsx')),
      roles: SUPERVISOR_ROLES,
    },
  ],
};
