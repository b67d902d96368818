import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const settings: UiFeature = {
  pages: [
    {
      route: 'settings',
      entry: 'system',
      position: 80,
      title: 'nav.settings',
      component: lazyPage(() => import('./settings-page.tsx')),
      actions: [{ title: 'settings.changePassword', path: 'settings/own' }],
    },
  ],
};
