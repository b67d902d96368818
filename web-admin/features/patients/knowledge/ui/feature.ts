import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ARTICLE_READERS, ARTICLE_EDITORS } from '#appliance/business/patients/knowledge/model/articles.ts';

export const knowledge: UiFeature = {
  pages: [
    {
      route: 'knowledge',
      entry: 'workspace',
      position: 50,
      needs: 'knowledge',
      title: 'nav.knowledge',
      about: 'about.knowledge',
      component: lazyPage(() => import('./knowledge-page.tsx')),
      roles: ARTICLE_READERS,
      actions: [{ title: 'article.new', roles: ARTICLE_EDITORS }],
    },
  ],
};
