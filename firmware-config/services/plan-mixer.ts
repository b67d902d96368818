/** Plans the mixer. It has its own user, and no keys or files. Pure. */
import { dirname } from 'node:path';
import { mixerSocket } from '../paths/mixer-files.js';
import type { NodeConfig } from '../schema/node.js';
import { CALLS_USER } from './plan-telephony.js';
import { COMMON, NICENESS, ourCommand, OUT_OF_MEMORY, WATCHDOG_SECONDS } from './service-defaults.js';
import type { ServiceSpec } from './service-spec.js';

const MIXER_USER = 'wardline-mixer';
export const MIXER_FLAGS = ['--max-semi-space-size=2', '--v8-pool-size=1'];

export function planMixer(node: NodeConfig): ServiceSpec {
  const runFolder = dirname(mixerSocket(node));
  return {
    ...COMMON,
    name: 'mixer',
    description: 'audio mixer for conferences and call monitoring',
    command: ourCommand(node, 'mixer', MIXER_FLAGS),
    user: MIXER_USER,
    group: MIXER_USER,
    needs: ['nodejs', 'loopbackOnly'],
    niceness: NICENESS.mixer,
    outOfMemoryScore: OUT_OF_MEMORY.recorder,
    readiness: 'notify',
    watchdogSeconds: WATCHDOG_SECONDS,
    // A process of this priority must not delay the start of call handling.
    after: ['calls'],
    // The socket inherits the directory's group, so that only call control can use it.
    directories: [{ path: runFolder, mode: 0o2750, owner: MIXER_USER, group: CALLS_USER }],
    writablePaths: [runFolder],
  };
}
