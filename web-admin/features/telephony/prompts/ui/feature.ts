import { type UiFeature, CALL_MANAGERS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';

export const prompts: UiFeature = {
  pages: [
    {
      route: 'prompts',
      entry: 'settings',
      group: 'calls',
      position: 60,
      menuRoles: CALL_MANAGERS,
      title: 'nav.prompts',
      about: 'about.prompts',
      component: lazyPage(() => import('./prompts-page.tsx')),
      actions: [{ title: 'prompt.add', roles: OPERATOR_ROLES }],
    },
  ],
};
