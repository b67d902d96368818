import { MobileOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { DEVICE_READERS } from '../model/roles.ts';

export const phones: UiFeature = {
  messages,
  pages: [
    {
      route: 'phones',
      group: 'configuration',
      position: 50,
      title: 'nav.phones',
      icon: MobileOutlined,
      component: lazyPage(() => import('./phones-page.tsx')),
      roles: DEVICE_READERS,
    },
  ],
};
