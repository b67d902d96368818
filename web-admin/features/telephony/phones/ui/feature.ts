import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { DEVICE_READERS } from '../model/roles.ts';

export const phones: UiFeature = {
  messages,
  pages: [
    {
      route: 'phones',
      entry: 'connections',
      position: 10,
      title: 'nav.phones',
      component: lazyPage(() => import('./phones-page.tsx')),
      roles: DEVICE_READERS,
    },
  ],
};
