import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { CLINIC_MAP_READERS } from '#appliance/business/patients/access/model/roles.ts';
import { CALL_MANAGERS, type UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ClinicsTodo } from '../../../patients/access/ui/todo.tsx';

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
      roles: [...CALL_MANAGERS, ...CLINIC_MAP_READERS],
      todo: ClinicsTodo,
      actions: [
        { title: 'departmentPage.add', roles: OPERATOR_ROLES },
        { title: 'nav.clinics', path: 'departments/his/clinics', roles: CLINIC_MAP_READERS },
      ],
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
