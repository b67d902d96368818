/**
 * Installs a model, or selects a FunASR server. The setting is replaced only after the candidate has passed its
 * checksums and has recognised the known clip, so a failure leaves the previous recogniser active.
 */
import { existsSync } from 'node:fs';
import { chmod, copyFile, mkdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import {
  DETECTOR_FILE,
  MODEL_FILES,
  readSetting,
  writeSetting,
  type FunAsrSetting,
  type LocalSetting,
  type RecogniserSetting,
} from '#firmware-config/load/recogniser-setting.js';
import { checkModel } from './check-model.js';
import { convertWhisper } from './convert-whisper.js';
import {
  ALTERNATIVE_MODEL,
  DEFAULT_MODEL,
  downloadModel,
  HUB_MODELS,
  type DownloadOptions,
} from './download-model.js';
import { speechSetupErrors } from './errors.js';
import {
  createModelFolder,
  publishModelFolder,
  readChecksums,
  removeOtherModels,
  requireSpaceForCopy,
  verifyChecksums,
} from './model-folder.js';
import { obtainDetector } from './obtain-detector.js';

export interface InstallOptions extends DownloadOptions {
  /** The setting to replace. The model goes into a folder next to it. */
  readonly settingFile: string;
  /** The folder that contains `artefacts`. */
  readonly wardline: string;
}

async function prove(setting: RecogniserSetting, options: InstallOptions): Promise<void> {
  const { settingFile, wardline, print } = options;
  const candidate = `${settingFile}.candidate`;
  await writeSetting(candidate, setting);
  print('recognising the test clip');
  const heard = await checkModel(wardline, 'speech', candidate).finally(() => rm(candidate));
  print(`  heard: ${heard}`);
}

/** Copies or converts the model's files. */
async function importModel(
  source: string,
  target: string,
  print: InstallOptions['print'],
): Promise<LocalSetting['kind']> {
  for (const kind of ['senseVoice', 'whisper'] as const) {
    if (!MODEL_FILES[kind].every((name) => existsSync(join(source, name)))) continue;
    for (const name of MODEL_FILES[kind]) await copyFile(join(source, name), join(target, name));
    return kind;
  }
  if (!existsSync(join(source, 'model.safetensors')))
    throw new Error('the folder has neither model.int8.onnx with tokens.txt, nor model.safetensors');
  print('converting the weights');
  await convertWhisper(source, target);
  return 'whisper';
}

async function prepareModel(model: string, folder: string, options: InstallOptions): Promise<LocalSetting> {
  const { print } = options;
  const hubModel = HUB_MODELS.get(model);
  const downloads = join(folder, 'download');
  await mkdir(downloads);
  if (hubModel !== undefined) await downloadModel(hubModel, downloads, options);
  const source = hubModel === undefined ? model : downloads;
  await requireSpaceForCopy(source, folder);
  await verifyChecksums(source, hubModel?.checksums ?? (await readChecksums(source)), print);
  const kind = await importModel(source, folder, print);
  await obtainDetector(source, folder, print);
  await rm(downloads, { recursive: true });
  const checksums = await publishModelFolder(folder, [...MODEL_FILES[kind], DETECTOR_FILE]);
  return { engine: 'local', kind, name: basename(model), folder, checksums };
}

/**
 * @param model The name of a model on Hugging Face (`HUB_MODELS`), or a folder.
 * @throws SPEECH_BAD_ARGUMENT, SPEECH_DOWNLOAD_FAILED, SPEECH_NO_DETECTOR or SPEECH_MODEL_REFUSED
 */
export async function installModel(model: string, options: InstallOptions): Promise<LocalSetting> {
  const { settingFile } = options;
  if (!HUB_MODELS.has(model) && !existsSync(model))
    throw speechSetupErrors.SPEECH_BAD_ARGUMENT({
      argument: model,
      problem: 'there is no such model or folder',
      fix: `Give a folder, or one of: ${[...HUB_MODELS.keys()].join(', ')}.`,
    });
  const folder = await createModelFolder(settingFile);
  let setting: LocalSetting;
  try {
    setting = await prepareModel(model, folder, options);
    await prove(setting, options);
  } catch (error) {
    await rm(folder, { recursive: true });
    if (isOperatingError(error)) throw error;
    throw speechSetupErrors.SPEECH_MODEL_REFUSED({ model, problem: describeErrorChain(error) });
  }
  await writeSetting(settingFile, setting);
  await removeOtherModels(settingFile, folder);
  return setting;
}

/**
 * Installs a model into `artefacts/speech` for the lab. One that was installed by name is reused. If the default
 * cannot be downloaded, it says so and installs the alternative.
 * @throws Like `installModel`.
 */
export async function installLabModel(
  model: string,
  options: Omit<InstallOptions, 'settingFile'>,
): Promise<RecogniserSetting> {
  const isNamed = HUB_MODELS.has(model);
  const settingFile = `${options.wardline}/artefacts/speech/${isNamed ? model : 'folder'}/engine.json`;
  const known = isNamed && existsSync(settingFile) ? await readSetting(settingFile) : undefined;
  if (known?.engine === 'local' && existsSync(join(known.folder, DETECTOR_FILE))) return known;
  await mkdir(dirname(settingFile), { recursive: true });
  await chmod(dirname(dirname(settingFile)), 0o755);
  return installModel(model, { ...options, settingFile }).catch((error: unknown) => {
    if (model !== DEFAULT_MODEL || !isOperatingError(error, 'SPEECH_DOWNLOAD_FAILED')) throw error;
    options.print(`${error.message}; using ${ALTERNATIVE_MODEL} instead`);
    return installLabModel(ALTERNATIVE_MODEL, options);
  });
}

/** @throws SPEECH_BAD_ARGUMENT or SPEECH_SERVER_REFUSED */
export async function selectFunAsr(setting: FunAsrSetting, options: InstallOptions): Promise<void> {
  const { url } = setting;
  // The URL is shown in the panel, so it must not hold a password.
  if (!/^wss?:\/\/[^@?]+$/.test(url) || !URL.canParse(url))
    throw speechSetupErrors.SPEECH_BAD_ARGUMENT({
      argument: 'url',
      problem: 'it is not a WebSocket URL without credentials and a query',
      fix: 'Give one such as wss://asr.hospital.example:10095.',
    });
  await prove(setting, options).catch((error: unknown) => {
    throw speechSetupErrors.SPEECH_SERVER_REFUSED({ url, problem: describeErrorChain(error) });
  });
  await writeSetting(options.settingFile, setting);
  await removeOtherModels(options.settingFile);
}
