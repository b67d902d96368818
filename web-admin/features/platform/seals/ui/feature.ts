import { SecurityScanOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { SEAL_READERS } from '../model/roles.ts';

export const seals: UiFeature = {
  messages,
  pages: [
    {
      route: 'integrity',
      group: 'compliance',
      position: 100,
      title: 'nav.seals',
      icon: SecurityScanOutlined,
      component: lazyPage(() => import('./seals-page.tsx')),
      roles: SEAL_READERS,
    },
  ],
};
