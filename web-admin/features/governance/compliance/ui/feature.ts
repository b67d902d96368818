import { FileDoneOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { COMPLIANCE_READERS } from '../model/roles.ts';

export const compliance: UiFeature = {
  messages,
  pages: [
    {
      route: 'compliance',
      group: 'compliance',
      position: 90,
      title: 'compliance.title',
      icon: FileDoneOutlined,
      component: lazyPage(() => import('./compliance-page.tsx')),
      roles: COMPLIANCE_READERS,
    },
  ],
};
