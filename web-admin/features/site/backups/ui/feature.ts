import { SaveOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import { messages } from '../messages.ts';
import { BACKUP_APPROVALS } from '../model/approvals.ts';

export const backups: UiFeature = {
  messages,
  approvals: BACKUP_APPROVALS,
  pages: [
    {
      route: 'backups',
      group: 'system',
      position: 60,
      title: 'nav.backups',
      icon: SaveOutlined,
      component: lazyPage(() => import('./backups-page.tsx')),
      roles: OPERATION_READERS,
    },
  ],
};
