import { CloudSyncOutlined } from '@ant-design/icons';
import { type UiFeature, SITE_OPERATORS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const drStatus: UiFeature = {
  messages,
  pages: [
    {
      route: 'dr-status',
      group: 'system',
      position: 40,
      menuRoles: SITE_OPERATORS,
      title: 'nav.drStatus',
      icon: CloudSyncOutlined,
      component: lazyPage(() => import('./dr-status-page.tsx')),
    },
  ],
};
