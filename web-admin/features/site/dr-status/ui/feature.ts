import { type UiFeature, SITE_OPERATORS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const drStatus: UiFeature = {
  messages,
  pages: [
    {
      route: 'dr-status',
      entry: 'recovery',
      position: 10,
      menuRoles: SITE_OPERATORS,
      title: 'nav.drStatus',
      component: lazyPage(() => import('./dr-status-page.tsx')),
    },
  ],
};
