import type { Feature } from '#web-admin/feature.js';
import { messages } from './messages.js';

export const outcomes: Feature = { messages };
