import { SITE_STAFF, type UiFeature } from '#web-admin/ui/feature.ts';
import { OverviewBadge } from './menu-badge.tsx';
import { OverviewPage } from './overview-page.tsx';
import { WallPage } from './wall-page.tsx';

export const overview: UiFeature = {
  screens: { wall: WallPage },
  pages: [
    {
      route: 'overview',
      entry: 'site',
      position: 10,
      menuRoles: SITE_STAFF,
      title: 'nav.overview',
      component: OverviewPage,
      isLive: true,
      badge: OverviewBadge,
      actions: [{ title: 'overview.wall', path: 'wall' }],
    },
  ],
};
