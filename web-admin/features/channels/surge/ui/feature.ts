import { RiseOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { SURGE_MANAGERS } from '../model/roles.ts';

export const surge: UiFeature = {
  messages,
  pages: [
    {
      route: 'surge',
      group: 'supervision',
      position: 60,
      title: 'nav.surge',
      icon: RiseOutlined,
      component: lazyPage(() => import('./surge-page.tsx')),
      roles: SURGE_MANAGERS,
    },
  ],
};
