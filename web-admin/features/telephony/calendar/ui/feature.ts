import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { CALL_MANAGERS, type UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { CalendarTodo } from './todo.tsx';

export const calendar: UiFeature = {
  pages: [
    {
      route: 'calendar',
      entry: 'settings',
      group: 'calls',
      position: 30,
      title: 'nav.calendar',
      about: 'about.calendar',
      component: lazyPage(() => import('./calendar-page.tsx')),
      roles: CALL_MANAGERS,
      todo: CalendarTodo,
      actions: [{ title: 'calendar.add', roles: OPERATOR_ROLES }],
    },
  ],
};
