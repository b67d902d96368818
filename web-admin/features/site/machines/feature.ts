import type { Feature } from '#web-admin/feature.js';
import { MACHINES_API } from './api.js';
import { messages } from './messages.js';
import { addMachineRoutes } from './routes.js';
import { machineErrors } from './errors.js';

export const machines: Feature = {
  api: MACHINES_API,
  setUp: addMachineRoutes,
  messages,
  errors: [machineErrors],
};
