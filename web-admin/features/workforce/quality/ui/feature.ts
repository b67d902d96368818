import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { REVIEW_READERS } from '#appliance/business/workforce/quality/model/review-form.ts';

export const quality: UiFeature = {
  pages: [
    {
      route: 'quality',
      entry: 'contacts',
      position: 30,
      needs: 'quality',
      title: 'nav.quality',
      about: 'about.quality',
      component: lazyPage(() => import('./quality-page.tsx')),
      roles: REVIEW_READERS,
    },
  ],
};
