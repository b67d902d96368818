import type { UiFeature } from '#web-admin/ui/feature.ts';
import { OverviewBadge } from './menu-badge.tsx';
import { OverviewPage } from './overview-page.tsx';
import { WallPage } from './wall-page.tsx';

export const overview: UiFeature = {
  screens: { wall: WallPage },
  pages: [
    {
      route: 'overview',
      entry: 'overview',
      position: 10,
      title: 'nav.overview',
      component: OverviewPage,
      isLive: true,
      badge: OverviewBadge,
      actions: [{ title: 'overview.wall', path: 'wall' }],
    },
  ],
};
