import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import { GoLiveTodo } from './checklist.tsx';

export const goLive: UiFeature = {
  pages: [
    {
      route: 'go-live',
      entry: 'site',
      position: 70,
      title: 'nav.goLive',
      component: lazyPage(() => import('./go-live-page.tsx')),
      roles: OPERATION_READERS,
      todo: GoLiveTodo,
    },
  ],
};
