import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import { messages } from '../messages.ts';
import { PROMOTION_APPROVALS } from '../model/approvals.ts';

export const promotion: UiFeature = {
  messages,
  approvals: PROMOTION_APPROVALS,
  pages: [
    {
      route: 'promotion',
      entry: 'recovery',
      position: 30,
      title: 'nav.promotion',
      component: lazyPage(() => import('./promotion-page.tsx')),
      roles: OPERATION_READERS,
    },
  ],
};
