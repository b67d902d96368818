import { TASK_VIEWERS } from '#appliance/business/patients/tasks/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { TasksTodo } from './todo.tsx';

export const tasks: UiFeature = {
  pages: [
    {
      route: 'tasks',
      listsPatients: true,
      entry: 'workspace',
      position: 20,
      title: 'nav.tasks',
      component: lazyPage(() => import('./tasks-page.tsx')),
      roles: TASK_VIEWERS,
      todo: TasksTodo,
    },
  ],
};
