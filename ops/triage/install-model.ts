/**
 * Installs a sentence encoder and trains the classifier on it. The setting is replaced only after the candidate has
 * passed its checksums and judged known sentences correctly, so a failure leaves the previous model active.
 */
import { existsSync } from 'node:fs';
import { chmod, copyFile, mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { replaceFile } from '#cluster/base/durable-file.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { LabelledSentence } from '#cluster/rules/triage/model/score-triage.js';
import { TRAINING_SENTENCES } from '#cluster/rules/triage/model/training/index.js';
import { downloadModel, type DownloadOptions, type HubModel } from '../speech/download-model.js';
import {
  createModelFolder,
  publishModelFolder,
  readChecksums,
  removeOtherModels,
  requireSpaceForCopy,
  verifyChecksums,
} from '../speech/model-folder.js';
import { decideOpinion, trainClassifier, type Classifier } from './classifier.js';
import { convertEncoder } from './convert-encoder.js';
import { ENCODER_FILES, openEncoder, shorten, type Encoder } from './encoder.js';
import { triageSetupErrors } from './errors.js';
import { trainIntentWeights } from './intent-classifier.js';
import {
  CLASSIFIER_FILE,
  proveTriageModel,
  type ModelSetting,
  type StoredClassifiers,
} from './open-model.js';

export const DEFAULT_ENCODER = 'minilm';

const MINILM: HubModel = {
  repository: 'sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2',
  checksums: {
    'config.json': '6300193cb75e01cf80c96decef7187dfb33094d97cc1490b7ead6ff134476e4e',
    'tokenizer.json': '2c3387be76557bd40970cec13153b3bbf80407865484b209e655e5e4729076b8',
    'model.safetensors': 'eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b',
  },
};

export interface TriageInstallOptions extends DownloadOptions {
  /** The setting to replace. The model goes into a folder next to it. */
  readonly settingFile: string;
  /** The hospital's own training sentences, in addition to the shipped ones. */
  readonly sentences?: readonly LabelledSentence[];
}

async function importEncoder(model: string, folder: string, options: DownloadOptions): Promise<void> {
  const isNamed = model === DEFAULT_ENCODER;
  const source = isNamed ? join(folder, 'download') : model;
  if (isNamed) {
    await mkdir(source);
    await downloadModel(MINILM, source, options);
  } else if (!existsSync(source)) throw new Error(`it is neither a folder nor "${DEFAULT_ENCODER}"`);
  await requireSpaceForCopy(source, folder);
  await verifyChecksums(source, isNamed ? MINILM.checksums : await readChecksums(source), options.print);
  if (ENCODER_FILES.every((name) => existsSync(join(source, name))))
    for (const name of ENCODER_FILES) await copyFile(join(source, name), join(folder, name));
  else await convertEncoder(source, folder);
  if (isNamed) await rm(source, { recursive: true });
}

async function train(encode: Encoder, sentences: readonly LabelledSentence[]): Promise<Classifier> {
  const embedded = [];
  for (const one of sentences)
    embedded.push({ ...one, text: shorten(one.text), embedding: await encode(one.text) });
  const classifier = trainClassifier(embedded);
  await proveTriageModel(async (text) => decideOpinion(classifier, { text, embedding: await encode(text) }));
  return classifier;
}

/**
 * @param model `DEFAULT_ENCODER`, or a folder with the hub's files or an installed model.
 * @returns The model's folder.
 * @throws TRIAGE_MODEL_REFUSED
 */
export async function installTriageModel(model: string, options: TriageInstallOptions): Promise<string> {
  const { settingFile, print } = options;
  const sentences = [...TRAINING_SENTENCES, ...(options.sentences ?? [])];
  const folder = await createModelFolder(settingFile);
  try {
    await importEncoder(model, folder, options);
    print(`training on ${String(sentences.length)} sentences`);
    const encode = await openEncoder(folder);
    const classifier = await train(encode, sentences);
    print("training the assistant's intents");
    const stored: StoredClassifiers = { ...classifier, intents: await trainIntentWeights(encode) };
    await writeFile(join(folder, CLASSIFIER_FILE), JSON.stringify(stored));
  } catch (error) {
    await rm(folder, { recursive: true });
    throw triageSetupErrors.TRIAGE_MODEL_REFUSED({ model, problem: describeErrorChain(error) });
  }
  const checksums = await publishModelFolder(folder, [...ENCODER_FILES, CLASSIFIER_FILE]);
  const setting: ModelSetting = { folder: basename(folder), checksums };
  await chmod(dirname(settingFile), 0o755);
  await replaceFile(settingFile, `${JSON.stringify(setting, undefined, 2)}\n`, { mode: 0o644 });
  await removeOtherModels(settingFile, folder);
  return folder;
}
