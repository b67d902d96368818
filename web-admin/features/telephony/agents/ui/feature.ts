import { type UiFeature, CALL_MANAGERS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const agents: UiFeature = {
  pages: [
    {
      route: 'agents',
      entry: 'settings',
      group: 'people',
      position: 20,
      menuRoles: CALL_MANAGERS,
      title: 'nav.staff',
      about: 'about.agents',
      component: lazyPage(() => import('./agents-page.tsx')),
      isLive: true,
    },
  ],
};
