/** The model and the test set for the tests and the benchmark of triage. */
import { existsSync } from 'node:fs';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { RealClock } from '#cluster/base/clock.js';
import { DEFAULT_ENCODER, installTriageModel } from '#ops/triage/install-model.js';
import { checkoutSettingFile } from '#ops/triage/open-model.js';
import { projectRoot } from '../project-files.js';
import { readings } from '../readings.js';

/** Written apart from the signs and the training sentences. Never adapt either to a sentence of it. */
export const HELD_OUT_FILE = `${projectRoot}/test/support/triage/held-out.tsv`;
/** Requests for help, lay reports and routine questions of several specialties. The rules were adapted to them. */
export const CALLERS_FILE = `${projectRoot}/test/support/triage/callers.tsv`;
/** First messages of chats, written without sight of the rules, which were then adapted to them. */
export const FIRST_MESSAGES_FILE = `${projectRoot}/test/support/triage/first-messages.tsv`;
export const MODEL_PROGRAM = `${projectRoot}/artefacts/programs/triage-model.js`;
export const SHIPPED_POLICY = { rules: parseRouting(exampleRouting).keywords, readings };

/** Returns the path of the checkout's model.json, after installing the model if one is named or there is none. */
export async function obtainTriageModel(
  model: string | undefined,
  print: (line: string) => void,
): Promise<string> {
  const settingFile = checkoutSettingFile(projectRoot);
  const options = { settingFile, hub: process.env['HF_ENDPOINT'], print, clock: new RealClock() };
  if (model !== undefined || !existsSync(settingFile))
    await installTriageModel(model ?? DEFAULT_ENCODER, options);
  return settingFile;
}
