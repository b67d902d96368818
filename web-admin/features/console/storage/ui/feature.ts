import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { STORAGE_APPROVALS } from '../../../recording/recording-storage/model/approvals.ts';
import { STORAGE_VIEWERS } from '../../../recording/recording-storage/model/roles.ts';

export const storage: UiFeature = {
  approvals: STORAGE_APPROVALS,
  pages: [
    {
      route: 'storage',
      entry: 'site',
      position: 50,
      title: 'nav.storage',
      component: lazyPage(() => import('./storage-page.tsx')),
      roles: STORAGE_VIEWERS,
      actions: [{ title: 'storage.s3' }],
    },
  ],
};
