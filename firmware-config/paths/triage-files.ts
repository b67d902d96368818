/** Paths of the learned layer of triage. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

/** Names the active model, which is in a folder next to it. Only root writes here. */
export function triageSettingFile({ paths }: NodeConfig): string {
  return `${dataPath(paths, 'triage')}/model.json`;
}
