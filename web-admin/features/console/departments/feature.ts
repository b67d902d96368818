import { defineFeature } from '#web-admin/feature.js';
import { messages } from './messages.js';

export const departments = defineFeature([], { messages });
