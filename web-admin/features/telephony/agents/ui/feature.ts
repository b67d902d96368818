import { CustomerServiceOutlined } from '@ant-design/icons';
import { type UiFeature, CALL_MANAGERS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const agents: UiFeature = {
  messages,
  pages: [
    {
      route: 'agents',
      group: 'supervision',
      position: 50,
      menuRoles: CALL_MANAGERS,
      title: 'nav.staff',
      icon: CustomerServiceOutlined,
      component: lazyPage(() => import('./agents-page.tsx')),
      isLive: true,
    },
  ],
};
