import { type UiFeature, SITE_STAFF } from '#web-admin/ui/feature.ts';
import { messages } from '../messages.ts';
import { OverviewBadge } from './menu-badge.tsx';
import { OverviewPage } from './overview-page.tsx';

export const overview: UiFeature = {
  messages,
  pages: [
    {
      route: 'overview',
      entry: 'overview',
      position: 10,
      menuRoles: SITE_STAFF,
      title: 'nav.overview',
      component: OverviewPage,
      isLive: true,
      badge: OverviewBadge,
    },
  ],
};
