import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import { messages } from '../messages.ts';

export const drills: UiFeature = {
  messages,
  pages: [
    {
      route: 'drills',
      entry: 'recovery',
      position: 20,
      title: 'nav.drills',
      component: lazyPage(() => import('./drills-page.tsx')),
      roles: OPERATION_READERS,
    },
  ],
};
