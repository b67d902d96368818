import type { UiFeature } from '#web-admin/ui/feature.ts';
import { messages } from '../messages.ts';
import { Gate } from './gate.tsx';

export const login: UiFeature = { messages, screens: { gate: Gate } };
