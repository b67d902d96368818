import type { Feature } from '#web-admin/feature.js';
import { SPEECH_API } from './api.js';
import { messages } from './messages.js';
import { addSpeechRoutes } from './routes.js';

export const speech: Feature = { api: SPEECH_API, setUp: addSpeechRoutes, messages };
