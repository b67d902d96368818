/** Paths of the speech process on a node. Pure. */
import type { NodeConfig } from '../schema/node.js';

export interface SpeechFiles {
  /** Serves `SPEECH_CALLS_CONTRACT` to call control. */
  readonly callsSocket: string;
  /** Serves `SPEECH_CONTRACT` to the panel. */
  readonly adminSocket: string;
  /** Holds the models. Only root writes here. */
  readonly folder: string;
  /** Names the active model or the FunASR server. The service runs only while this file exists. */
  readonly setting: string;
}

export function speechFiles(node: NodeConfig): SpeechFiles {
  const { run, data } = node.paths;
  return {
    callsSocket: `${run}/speech-calls/admin.sock`,
    adminSocket: `${run}/speech/admin.sock`,
    folder: `${data}/speech`,
    setting: `${data}/speech/engine.json`,
  };
}
