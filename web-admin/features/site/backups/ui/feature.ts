import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import { BACKUP_APPROVALS } from '../model/approvals.ts';

export const backups: UiFeature = {
  approvals: BACKUP_APPROVALS,
  pages: [
    {
      route: 'backups',
      entry: 'site',
      position: 40,
      title: 'nav.backups',
      component: lazyPage(() => import('./backups-page.tsx')),
      roles: OPERATION_READERS,
      actions: [
        { title: 'backups.create', roles: OPERATOR_ROLES },
        { title: 'backups.restore', roles: OPERATOR_ROLES },
        { title: 'backupTarget.rebuild', roles: OPERATOR_ROLES },
      ],
    },
  ],
};
