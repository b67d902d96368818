import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { QUALIFICATION_READERS } from '#appliance/business/workforce/qualifications/model/roles.ts';
import { QualificationStrip } from './notices.tsx';
import { LicenceTodos } from './todo.tsx';

export const qualifications: UiFeature = {
  pages: [
    {
      route: 'qualifications',
      entry: 'settings',
      group: 'people',
      position: 50,
      title: 'nav.qualifications',
      about: 'about.qualifications',
      component: lazyPage(() => import('./qualifications-page.tsx')),
      roles: QUALIFICATION_READERS,
      todo: LicenceTodos,
    },
  ],
  strips: [QualificationStrip],
};
