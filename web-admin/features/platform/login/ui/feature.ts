import type { UiFeature } from '#web-admin/ui/feature.ts';
import { Gate } from './gate.tsx';

export const login: UiFeature = { screens: { gate: Gate } };
