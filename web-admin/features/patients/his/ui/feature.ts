import { MedicineBoxOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { HIS_APPROVALS } from '../model/approvals.ts';
import { INTERFACE_VIEWERS } from '../model/roles.ts';

export const his: UiFeature = {
  messages,
  approvals: HIS_APPROVALS,
  pages: [
    {
      route: 'interfaces',
      group: 'configuration',
      position: 70,
      title: 'nav.interfaces',
      icon: MedicineBoxOutlined,
      component: lazyPage(() => import('./interfaces-page.tsx')),
      roles: INTERFACE_VIEWERS,
    },
  ],
};
