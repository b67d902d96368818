/** Paths of the speech process on a node. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

/** Where the process receives RTP copies, on the port `recorderRtp`. It is the same on every node, for takeovers. */
export const SPEECH_ADDRESS = '127.0.1.33';

export interface SpeechFiles {
  /** Serves `SPEECH_CONTRACT` to call control. */
  readonly socket: string;
  /** Holds the models. Only root writes here. */
  readonly folder: string;
  /** Names the active model or the FunASR server. The service runs only while this file exists. */
  readonly setting: string;
}

export function speechFiles(node: NodeConfig): SpeechFiles {
  const { run } = node.paths;
  return {
    socket: `${run}/speech/admin.sock`,
    folder: dataPath(node.paths, 'speech'),
    setting: `${dataPath(node.paths, 'speech')}/engine.json`,
  };
}
