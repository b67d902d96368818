import { AGENT_MANAGERS } from '#appliance/business/base/model/supervised.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SITE_STAFF, type UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { hasRole } from '#web-admin/ui/site-context.ts';
import { ACCOUNT_READERS } from '../../../platform/accounts/model/roles.ts';
import { listPeople } from '../model/people.ts';
import { PeopleTodo } from './todo.tsx';

export const people: UiFeature = {
  pages: [
    {
      route: 'people',
      entry: 'settings',
      group: 'people',
      position: 10,
      title: 'nav.people',
      about: 'about.people',
      component: lazyPage(() => import('./people-page.tsx')),
      roles: SITE_STAFF,
      todo: PeopleTodo,
      actions: [
        { title: 'staff.add', roles: AGENT_MANAGERS },
        { title: 'account.add', roles: ['securityAdministrator'] },
        { title: 'people.import', roles: [...AGENT_MANAGERS, 'securityAdministrator'] },
      ],
      finder: {
        list: async ({ department }, { account, directory }) => {
          const accounts = hasRole(account, ...ACCOUNT_READERS) ? await callApi('GET /api/accounts') : [];
          return listPeople(directory.agents, accounts, () => false).map((person) => ({
            path: `people/${person.key}`,
            title: person.displayName,
            detail: [person.agent?.id ?? person.username, ...person.departments.map(department)].join(' · '),
          }));
        },
      },
    },
  ],
};
