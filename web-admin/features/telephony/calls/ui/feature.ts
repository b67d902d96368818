import { PhoneOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const calls: UiFeature = {
  messages,
  pages: [
    {
      route: 'calls',
      group: 'supervision',
      position: 30,
      title: 'nav.calls',
      icon: PhoneOutlined,
      component: lazyPage(() => import('./calls-page.tsx')),
      roles: ['operations', 'dutyManager', 'supervisor', 'complianceOfficer', 'agent'],
      isLive: true,
    },
  ],
};
