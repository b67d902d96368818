import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { SURGE_MANAGERS } from '../model/roles.ts';

export const surge: UiFeature = {
  messages,
  pages: [
    {
      route: 'surge',
      entry: 'live',
      position: 30,
      title: 'nav.surge',
      component: lazyPage(() => import('./surge-page.tsx')),
      roles: SURGE_MANAGERS,
      actions: [{ title: 'surge.start' }],
    },
  ],
};
