/** Connects call control to the speech process of its node. */
import { existsSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import { SPEECH_LISTEN_MS, type SpeechContract } from '#cluster/contracts/speech.js';
import type { ApplianceConfigs } from '#firmware-config/load/read-config.js';
import { SPEECH_ADDRESS, speechFiles } from '#firmware-config/paths/speech-files.js';
import type { SpeechAccess } from './call-speech.js';

const ANSWER_MS = 3000;

export function openSpeech({ site, node }: ApplianceConfigs, clock: Clock): SpeechAccess {
  const { socket: path, setting } = speechFiles(node);
  const client = socketClient<SpeechContract>({ path, deadlineMs: ANSWER_MS, clock });
  const waiting = socketClient<SpeechContract>({ path, deadlineMs: SPEECH_LISTEN_MS + ANSWER_MS, clock });
  return {
    isEnabled: () => existsSync(setting),
    destination: { address: SPEECH_ADDRESS, port: site.ports.recorderRtp },
    sync: (params) => client('sync', params),
    recognise: async (audio) => (await waiting('recognise', { audio })).text,
    listen: (params) => waiting('listen', params),
  };
}
