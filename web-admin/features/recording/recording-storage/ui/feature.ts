import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { STORAGE_VIEWERS } from '../model/roles.ts';

export const recordingStorage: UiFeature = {
  pages: [
    {
      route: 'recording-storage',
      entry: 'site',
      position: 52,
      title: 'nav.recordingStorage',
      component: lazyPage(() => import('./storage-page.tsx')),
      roles: STORAGE_VIEWERS,
    },
  ],
};
