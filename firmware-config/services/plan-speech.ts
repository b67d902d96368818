/** Plans the speech process. It has its own user, no secrets and no writable folder on disk. Pure. */
import { dirname } from 'node:path';
import { speechFiles } from '../paths/speech-files.js';
import type { NodeConfig } from '../schema/node.js';
import { CALLS_USER } from './plan-telephony.js';
import { COMMON, ourCommand, OUT_OF_MEMORY, WATCHDOG_SECONDS } from './service-defaults.js';
import type { ServiceSpec } from './service-spec.js';

const SPEECH_USER = 'wardline-speech';
const SPEECH_FLAGS = ['--max-semi-space-size=8', '--v8-pool-size=1'];

export function planSpeech(node: NodeConfig): ServiceSpec {
  const { socket, setting } = speechFiles(node);
  return {
    ...COMMON,
    name: 'speech',
    description: 'speech recognition',
    command: ourCommand(node, 'speech', SPEECH_FLAGS),
    enabledBy: setting,
    user: SPEECH_USER,
    group: SPEECH_USER,
    // ONNX Runtime reads /proc/cpuinfo.
    needs: ['nodejs', 'machineStatistics'],
    outOfMemoryScore: OUT_OF_MEMORY.speech,
    readiness: 'notify',
    watchdogSeconds: 3 * WATCHDOG_SECONDS,
    // Each start loads the model.
    restartDelayMs: 1000,
    restartsMax: 5,
    after: ['node'],
    // The socket inherits the directory's group, so that only call control can use it.
    directories: [{ path: dirname(socket), mode: 0o2750, owner: SPEECH_USER, group: CALLS_USER }],
    writablePaths: [dirname(socket)],
  };
}
