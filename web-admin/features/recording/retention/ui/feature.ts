import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { RETENTION_APPROVALS } from '../model/approvals.ts';
import { RETENTION_READER_ROLES } from '../model/retention-rules.ts';

export const retention: UiFeature = {
  approvals: RETENTION_APPROVALS,
  pages: [
    {
      route: 'retention',
      entry: 'settings',
      group: 'compliance',
      position: 60,
      title: 'nav.retention',
      about: 'about.retention',
      component: lazyPage(() => import('./retention-page.tsx')),
      roles: RETENTION_READER_ROLES,
    },
  ],
};
