import { type UiFeature, CALL_MANAGERS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { AGENT_MANAGERS } from '#appliance/business/base/model/supervised.ts';

export const agents: UiFeature = {
  pages: [
    {
      route: 'agents',
      entry: 'team',
      position: 10,
      menuRoles: CALL_MANAGERS,
      title: 'nav.staff',
      component: lazyPage(() => import('./agents-page.tsx')),
      isLive: true,
      actions: [{ title: 'staff.add', roles: AGENT_MANAGERS }],
      finder: {
        list: ({ department }, { directory }) =>
          Promise.resolve(
            directory.agents.map(({ id, name, departments }) => ({
              path: `agents/${id}`,
              title: name,
              detail: [id, ...departments.map(department)].join(' · '),
            })),
          ),
      },
    },
  ],
};
