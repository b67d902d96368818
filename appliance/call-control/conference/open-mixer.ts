/** Connects call control to the mixer of its node. */
import type { Clock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import { MIXER_ADDRESS, type MixerContract } from '#cluster/contracts/mixer.js';
import type { MixerAccess } from './conferences.js';
import { MIXER_DEADLINE_MS } from './mixer-link.js';

export function openMixer(socketPath: string, rtpPort: number, clock: Clock): MixerAccess {
  return {
    client: socketClient<MixerContract>({ path: socketPath, deadlineMs: MIXER_DEADLINE_MS, clock }),
    endpoint: { address: MIXER_ADDRESS, port: rtpPort },
  };
}
