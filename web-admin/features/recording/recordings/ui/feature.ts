import { PlayCircleOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { RecordingsBadge } from './menu-badge.tsx';

export const recordings: UiFeature = {
  messages,
  pages: [
    {
      route: 'recordings',
      group: 'compliance',
      position: 30,
      title: 'nav.recordings',
      icon: PlayCircleOutlined,
      component: lazyPage(() => import('./recordings-page.tsx')),
      roles: REQUESTER_ROLES,
      badge: RecordingsBadge,
    },
  ],
};
