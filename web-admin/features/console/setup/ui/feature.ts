import { lazy } from 'react';
import type { UiFeature } from '#web-admin/ui/feature.ts';

export const setup: UiFeature = { screens: { setup: lazy(() => import('./setup-wizard.tsx')) } };
