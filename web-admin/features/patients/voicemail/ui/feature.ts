import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

const load = () => import('./task-actions.tsx');

export const voicemail: UiFeature = {
  taskKinds: {
    voicemail: {
      title: 'nav.voicemail',
      Actions: lazyPage(async () => ({ default: (await load()).MessageActions })),
      Tool: lazyPage(async () => ({ default: (await load()).GrantsButton })),
    },
    callback: { title: 'voicemail.callback' },
    missedCall: { title: 'nav.missedCalls' },
  },
};
