import { StarOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { REVIEW_READERS } from '#appliance/business/workforce/quality/model/review-form.ts';

export const quality: UiFeature = {
  messages,
  pages: [
    {
      route: 'quality',
      group: 'supervision',
      position: 90,
      title: 'nav.quality',
      icon: StarOutlined,
      component: lazyPage(() => import('./quality-page.tsx')),
      roles: REVIEW_READERS,
    },
  ],
};
