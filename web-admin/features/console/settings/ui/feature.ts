import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { CALL_MANAGERS, SITE_STAFF, type UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const settings: UiFeature = {
  pages: [
    {
      route: 'settings',
      entry: 'settings',
      position: 0,
      title: 'menu.settings',
      component: lazyPage(() => import('./settings-page.tsx')),
    },
    {
      route: 'call-settings',
      entry: 'settings',
      group: 'calls',
      position: 10,
      title: 'settings.callers',
      about: 'about.callSettings',
      component: lazyPage(() => import('./hospital-settings.tsx')),
      roles: CALL_MANAGERS,
    },
    {
      route: 'config-file',
      entry: 'settings',
      group: 'site',
      position: 60,
      title: 'configFile.title',
      about: 'about.configFile',
      component: lazyPage(() => import('../../../telephony/config-file/ui/config-file.tsx')),
      roles: OPERATOR_ROLES,
    },
    {
      route: 'system-info',
      entry: 'settings',
      group: 'site',
      position: 70,
      menuRoles: SITE_STAFF,
      title: 'settings.siteTitle',
      about: 'about.systemInfo',
      component: lazyPage(() => import('./system-page.tsx')),
    },
    {
      route: 'my-account',
      entry: 'settings',
      group: 'own',
      position: 10,
      title: 'settings.own',
      about: 'about.myAccount',
      component: lazyPage(() => import('./account-page.tsx')),
      actions: [{ title: 'settings.changePassword' }],
    },
  ],
};
