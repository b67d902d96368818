/** Connects call control to the recorder of its node. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import type { RecorderContract } from '#cluster/contracts/recorder.js';
import { recorderAddressOf } from '#firmware-config/derive/site-nodes.js';
import type { ApplianceConfigs } from '#firmware-config/load/read-config.js';
import { recorderFiles } from '#firmware-config/paths/recording-files.js';
import type { RecorderAccess } from './call-recording.js';

const SYNC_TIMEOUT_MS = 1000;
const HASH_CHARACTERS = 16;

async function hashFiles(files: readonly string[]): Promise<string> {
  const hash = createHash('sha256');
  for (const file of files) hash.update(await readFile(file));
  return hash.digest('hex').slice(0, HASH_CHARACTERS);
}

export function openRecorder({ site, node }: ApplianceConfigs, clock: Clock): RecorderAccess {
  const path = recorderFiles(node).socket;
  return {
    client: socketClient<RecorderContract>({ path, deadlineMs: SYNC_TIMEOUT_MS, clock }),
    destinationOf: (homeNodeId) => ({
      address: recorderAddressOf(site, homeNodeId),
      port: site.ports.recorderRtp,
    }),
    hashFiles,
  };
}
