import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DEVICE_READERS } from '../model/roles.ts';

export const phones: UiFeature = {
  pages: [
    {
      route: 'phones',
      entry: 'settings',
      group: 'connections',
      position: 20,
      title: 'nav.phones',
      about: 'about.phones',
      component: lazyPage(() => import('./phones-page.tsx')),
      roles: DEVICE_READERS,
      actions: [{ title: 'phone.add', roles: OPERATOR_ROLES }],
      finder: {
        list: async ({ department }) => {
          const { phones } = await callApi('GET /api/devices', { query: {} });
          return phones.map(({ extension, label, mac, departments }) => ({
            path: `phones/${extension}`,
            title: [extension, label].join(' '),
            detail: [...departments.map(department), mac].filter(Boolean).join(' · '),
          }));
        },
      },
    },
  ],
};
