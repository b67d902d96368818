import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { CALL_READERS, TRACE_READERS } from '../model/roles.ts';

export const calls: UiFeature = {
  contactParts: [
    {
      title: 'callReport.title',
      component: lazyPage(() => import('./call-outcome.tsx')),
      area: 'top',
      position: 5,
      roles: CALL_READERS,
      appliesTo: ({ channel, endReason }) => channel === 'call' && endReason !== null,
    },
    {
      title: 'calls.ladder',
      component: lazyPage(() => import('./call-steps.tsx')),
      area: 'main',
      position: 10,
      roles: CALL_READERS,
      appliesTo: ({ channel }) => channel === 'call',
    },
    {
      title: 'sipTrace.title',
      component: lazyPage(() => import('./call-trace.tsx')),
      area: 'bottom',
      position: 90,
      roles: TRACE_READERS,
      appliesTo: ({ channel }) => channel === 'call',
    },
  ],
};
