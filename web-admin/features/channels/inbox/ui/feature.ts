import { InteractionOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const inbox: UiFeature = {
  messages,
  pages: [
    {
      route: 'conversations',
      group: 'supervision',
      position: 40,
      title: 'nav.conversations',
      icon: InteractionOutlined,
      component: lazyPage(() => import('./conversations-page.tsx')),
      roles: SUPERVISOR_ROLES,
    },
  ],
};
