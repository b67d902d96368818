import { SyncOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { ROTATION_APPROVALS } from '../model/approvals.ts';
import { ROTATION_ROLES } from '../model/roles.ts';

export const keyRotation: UiFeature = {
  messages,
  approvals: ROTATION_APPROVALS,
  pages: [
    {
      route: 'site-keys',
      group: 'compliance',
      position: 120,
      title: 'nav.siteKeys',
      icon: SyncOutlined,
      component: lazyPage(() => import('./site-keys-page.tsx')),
      roles: ROTATION_ROLES,
    },
  ],
};
