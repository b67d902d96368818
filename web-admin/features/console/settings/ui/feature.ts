import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const settings: UiFeature = {
  messages,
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
