import { EyeOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AUDIT_READERS } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const accessReport: UiFeature = {
  messages,
  pages: [
    {
      route: 'access-report',
      group: 'compliance',
      position: 50,
      title: 'accessReport.title',
      icon: EyeOutlined,
      component: lazyPage(() => import('./access-report-page.tsx')),
      roles: AUDIT_READERS,
    },
  ],
};
