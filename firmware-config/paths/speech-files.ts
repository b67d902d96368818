/** Paths of the speech process on a node. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

/** Where the process receives RTP copies, on the port `recorderRtp`. It is the same on every node, for takeovers. */
export const SPEECH_ADDRESS = '127.0.1.33';

export interface SpeechFiles {
  /** Serves `SPEECH_CONTRACT` to call control. */
  readonly socket: string;
  /** Holds the setting, and any model that is not part of a pack. Only root writes here. */
  readonly folder: string;
  /** Names the active model or the FunASR server. The service runs only while this file exists. */
  readonly setting: string;
  /** Holds the unpacked speech packs. The panel writes here. */
  readonly packs: string;
}

export function speechFiles(node: NodeConfig): SpeechFiles {
  const { run } = node.paths;
  return {
    socket: `${run}/speech/admin.sock`,
    folder: dataPath(node.paths, 'speech'),
    setting: `${dataPath(node.paths, 'speech')}/engine.json`,
    packs: dataPath(node.paths, 'speech-packs'),
  };
}

/** Where an image or the offline bundle puts its speech pack (firmware-config/image). */
export const BUNDLED_PACK = '/usr/share/wardline-speech/speech.pack';

/** Returns one pack's settings, which are the targets of a node's links. */
export function packFiles(packs: string, id: string): Readonly<Record<'recogniser' | 'encoder', string>> {
  return {
    recogniser: `${packs}/${id}.engine.json`,
    encoder: `${packs}/${id}.model.json`,
  };
}
