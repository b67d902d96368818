import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { CALL_MANAGERS, type UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const departments: UiFeature = {
  pages: [
    {
      route: 'departments',
      entry: 'settings',
      group: 'calls',
      position: 20,
      title: 'nav.departments',
      about: 'about.departments',
      component: lazyPage(() => import('./departments-page.tsx')),
      roles: CALL_MANAGERS,
      actions: [{ title: 'departmentPage.add', roles: OPERATOR_ROLES }],
      finder: {
        list: ({ department }, { directory }) =>
          Promise.resolve(
            directory.departments.map(({ id }) => ({
              path: `departments/${id}`,
              title: department(id),
              detail: '',
            })),
          ),
      },
    },
  ],
};
