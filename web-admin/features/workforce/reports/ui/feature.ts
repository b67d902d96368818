import { BarChartOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { REPORT_READERS } from '#appliance/business/workforce/reports/model/roles.ts';

export const reports: UiFeature = {
  messages,
  pages: [
    {
      route: 'reports',
      group: 'reports',
      position: 10,
      title: 'nav.contactReports',
      icon: BarChartOutlined,
      component: lazyPage(() => import('./reports-page.tsx')),
      roles: REPORT_READERS,
    },
  ],
};
