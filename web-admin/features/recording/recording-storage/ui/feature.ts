import { DatabaseOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { STORAGE_VIEWERS } from '../model/roles.ts';

export const recordingStorage: UiFeature = {
  messages,
  pages: [
    {
      route: 'recording-storage',
      group: 'compliance',
      position: 140,
      title: 'nav.recordingStorage',
      icon: DatabaseOutlined,
      component: lazyPage(() => import('./storage-page.tsx')),
      roles: STORAGE_VIEWERS,
    },
  ],
};
