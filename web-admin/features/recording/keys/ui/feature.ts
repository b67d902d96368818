import type { UiFeature } from '#web-admin/ui/feature.ts';
import { KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { WeakPinTodo } from './weak-pin-todo.tsx';

export const keys: UiFeature = {
  pages: [
    {
      route: 'keys',
      entry: 'compliance',
      position: 50,
      title: 'nav.keys',
      about: 'about.keys',
      component: lazyPage(() => import('./keys-page.tsx')),
      roles: KEY_READER_ROLES,
      todo: WeakPinTodo,
    },
  ],
};
