import { ApiOutlined } from '@ant-design/icons';
import { type UiFeature, CALL_MANAGERS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const trunks: UiFeature = {
  messages,
  pages: [
    {
      route: 'trunks',
      group: 'configuration',
      position: 60,
      menuRoles: CALL_MANAGERS,
      title: 'nav.trunks',
      icon: ApiOutlined,
      component: lazyPage(() => import('./trunks-page.tsx')),
      isLive: true,
    },
  ],
};
