/** Plans the business process. It has its own user, no folder on disk, and a lower priority than call handling. Pure. */
import { dirname } from 'node:path';
import { businessFiles } from '../paths/business-files.js';
import type { NodeConfig } from '../schema/node.js';
import { PUBLIC_USER } from './plan-public.js';
import { CALLS_USER } from './plan-telephony.js';
import {
  ADMIN_USER,
  COMMON,
  grantStoreLogin,
  NICENESS,
  ourCommand,
  OUT_OF_MEMORY,
  WATCHDOG_SECONDS,
} from './service-defaults.js';
import type { ServiceSpec } from './service-spec.js';

export const BUSINESS_USER = 'wardline-business';
/**
 * By default, each thread's heap may grow to four times its live size before it is collected. A first poll of 39,000 patients
 * then peaks at 404 MiB instead of 215, and saves 3% of its CPU time.
 */
export const BUSINESS_FLAGS = ['--max-semi-space-size=8', '--v8-pool-size=1', '--heap-growing-percent=25'];

export function planBusiness(node: NodeConfig): ServiceSpec {
  const { callsSocket, adminSocket, publicSocket } = businessFiles(node);
  return {
    ...COMMON,
    name: 'business',
    description: 'hospital interfaces, patient index and self-service',
    command: ourCommand(node, 'business', BUSINESS_FLAGS),
    prepare: [grantStoreLogin(node, 'business', BUSINESS_USER)],
    user: BUSINESS_USER,
    group: BUSINESS_USER,
    // The triage model's ONNX Runtime reads /proc/cpuinfo.
    needs: ['nodejs', 'interfaces', 'machineStatistics'],
    niceness: NICENESS.business,
    outOfMemoryScore: OUT_OF_MEMORY.business,
    readiness: 'notify',
    // It is the first process to be starved on an overloaded node, where a restart would not help.
    watchdogSeconds: 3 * WATCHDOG_SECONDS,
    // Each open chat holds a connection from the public listener.
    openFilesMax: 16_384,
    after: ['node'],
    directories: [
      // Each socket inherits the group of its directory, so call control cannot use the panel's methods.
      { path: dirname(callsSocket), mode: 0o2750, owner: BUSINESS_USER, group: CALLS_USER },
      { path: dirname(adminSocket), mode: 0o2750, owner: BUSINESS_USER, group: ADMIN_USER },
      { path: dirname(publicSocket), mode: 0o2750, owner: BUSINESS_USER, group: PUBLIC_USER },
    ],
    writablePaths: [dirname(callsSocket), dirname(adminSocket), dirname(publicSocket)],
  };
}
