import { ReadOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { ARTICLE_READERS } from '#appliance/business/patients/knowledge/model/articles.ts';

export const knowledge: UiFeature = {
  messages,
  pages: [
    {
      route: 'knowledge',
      group: 'workspace',
      position: 60,
      title: 'nav.knowledge',
      icon: ReadOutlined,
      component: lazyPage(() => import('./knowledge-page.tsx')),
      roles: ARTICLE_READERS,
    },
  ],
};
