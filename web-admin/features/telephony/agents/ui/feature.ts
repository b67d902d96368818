import { type UiFeature, CALL_MANAGERS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const agents: UiFeature = {
  messages,
  pages: [
    {
      route: 'agents',
      entry: 'team',
      position: 10,
      menuRoles: CALL_MANAGERS,
      title: 'nav.staff',
      component: lazyPage(() => import('./agents-page.tsx')),
      isLive: true,
    },
  ],
};
