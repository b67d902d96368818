import { lazy } from 'react';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { messages } from '../messages.ts';

export const setup: UiFeature = { messages, screens: { setup: lazy(() => import('./setup-wizard.tsx')) } };
