import { SPECIALTY_READERS } from '#appliance/business/patients/specialties/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SpecialtiesTodo } from './todo.tsx';

export const specialties: UiFeature = {
  pages: [
    {
      route: 'specialties',
      entry: 'settings',
      group: 'assistant',
      position: 20,
      title: 'nav.specialties',
      about: 'about.specialties',
      component: lazyPage(() => import('./specialties-page.tsx')),
      roles: SPECIALTY_READERS,
      todo: SpecialtiesTodo,
    },
  ],
};
