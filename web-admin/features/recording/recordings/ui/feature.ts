import type { UiFeature } from '#web-admin/ui/feature.ts';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { RecordingsBadge } from './menu-badge.tsx';

export const recordings: UiFeature = {
  contactParts: [
    {
      title: 'callAudio.ofContact',
      component: lazyPage(() => import('./recording-detail.tsx')),
      area: 'top',
      position: 10,
      roles: REQUESTER_ROLES,
      appliesTo: ({ isRecorded }) => isRecorded,
      outlastsCdr: true,
    },
  ],
  pages: [
    {
      route: 'recordings',
      entry: 'contacts',
      position: 20,
      title: 'callAudio.ownRequests',
      component: lazyPage(() => import('./recordings-page.tsx')),
      roles: REQUESTER_ROLES,
      badge: RecordingsBadge,
    },
  ],
};
