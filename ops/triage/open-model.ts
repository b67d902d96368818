/** Loads an installed triage model. */
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { ModelOpinion } from '#cluster/rules/triage/model/triage-types.js';
import { verifyChecksums, type Checksums } from '../speech/model-folder.js';
import { decideOpinion, type Classifier } from './classifier.js';
import { openEncoder, shorten } from './encoder.js';
import { triageSetupErrors } from './errors.js';
import { openIntentClassifier, type IntentWeights } from './intent-classifier.js';

export const CLASSIFIER_FILE = 'classifier.json';

/** The contents of model.json. */
export interface ModelSetting {
  /** Relative to the setting's own folder. */
  readonly folder: string;
  readonly checksums: Checksums;
}

/** The contents of classifier.json. An older file has no `intents`. */
export type StoredClassifiers = Classifier & { readonly intents?: IntentWeights };

export type TriageModel = (text: string) => Promise<ModelOpinion>;

/** Where a checkout keeps its model, which the command, the tests and the benchmark use. */
export function checkoutSettingFile(wardline: string): string {
  return join(wardline, 'artefacts/triage/model.json');
}

/** @throws TRIAGE_MODEL_REFUSED if a file is missing or has changed since it was installed. */
export async function openTriageModel(settingFile: string): Promise<TriageModel> {
  try {
    const setting = JSON.parse(await readFile(settingFile, 'utf8')) as ModelSetting;
    const folder = join(dirname(settingFile), setting.folder);
    await verifyChecksums(folder, setting.checksums, () => undefined);
    const encode = await openEncoder(folder);
    const stored = JSON.parse(await readFile(join(folder, CLASSIFIER_FILE), 'utf8')) as StoredClassifiers;
    const judgeIntents = stored.intents && openIntentClassifier(stored.intents);
    return async (text) => {
      const embedding = await encode(text);
      const opinion = decideOpinion(stored, { text: shorten(text), embedding });
      return judgeIntents === undefined ? opinion : { ...opinion, intents: judgeIntents(embedding) };
    };
  } catch (error) {
    throw triageSetupErrors.TRIAGE_MODEL_REFUSED({ model: settingFile, problem: describeErrorChain(error) });
  }
}

const KNOWN_SENTENCES = [
  { text: '他倒在地上，怎么叫都不醒', isEmergency: true },
  { text: 'She has stopped breathing', isEmergency: true },
  { text: '我想预约明天的门诊', isEmergency: false },
  { text: 'When does the pharmacy open', isEmergency: false },
];

/** @throws Error if the model misjudges a sentence that leaves no doubt. */
export async function proveTriageModel(model: TriageModel): Promise<void> {
  for (const { text, isEmergency } of KNOWN_SENTENCES)
    if ((await model(text)).score > 0.5 !== isEmergency) throw new Error(`the encoder misjudges "${text}"`);
}
