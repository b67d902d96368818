/**
 * Installs a model, or selects a FunASR server. The setting is replaced only after the candidate has passed its
 * checksums and has recognised the known clip, so a failure leaves the previous recogniser active.
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, copyFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { hashFile } from '#cluster/base/sha256.js';
import {
  MODEL_FILES,
  readSetting,
  writeSetting,
  type FunAsrSetting,
  type LocalSetting,
  type RecogniserSetting,
} from '#firmware-config/speech/recogniser-setting.js';
import { convertWhisper } from './convert-whisper.js';
import { downloadModel, HUB_MODELS, type DownloadOptions } from './download-model.js';
import { speechSetupErrors } from './errors.js';

export interface InstallOptions extends DownloadOptions {
  /** The setting to replace. The model goes into a folder next to it. */
  readonly settingFile: string;
  /** The folder that contains `artefacts`. */
  readonly wardline: string;
}

type Checksums = LocalSetting['checksums'];

const MODEL_FOLDER_PREFIX = 'model-';
/** In the format of sha256sum. */
const CHECKSUM_FILE = 'SHA256SUMS';
const CHECK_DEADLINE_MS = 180_000;
const REASON_LENGTH_MAX = 400;

/** Runs the speech program, because the runtime ends its process on some damaged models. */
async function prove(setting: RecogniserSetting, options: InstallOptions): Promise<void> {
  const { settingFile, wardline, print } = options;
  const candidate = `${settingFile}.candidate`;
  await writeSetting(candidate, setting);
  print('recognising the test clip');
  const args = [
    `${wardline}/artefacts/programs/speech.js`,
    '--check',
    candidate,
    `${wardline}/artefacts/prompts`,
  ];
  const heard = await new Promise<string>((resolve, reject) => {
    execFile(process.execPath, args, { timeout: CHECK_DEADLINE_MS }, (error, stdout, stderr) => {
      const reason = stderr.trim().split('\n').at(-1)?.trim().slice(0, REASON_LENGTH_MAX) ?? '';
      if (error === null) resolve(stdout);
      else
        reject(
          new Error(reason === '' ? `the test ended with ${String(error.signal ?? error.code)}` : reason),
        );
    });
  }).finally(() => rm(candidate));
  print(`  heard: ${heard}`);
}

/** Removes every model but the one in use, including the remains of an interrupted installation. */
export async function removeOtherModels(settingFile: string, setting?: RecogniserSetting): Promise<void> {
  const kept = setting?.engine === 'local' ? basename(setting.folder) : '';
  for (const name of await readdir(dirname(settingFile)))
    if (name.startsWith(MODEL_FOLDER_PREFIX) && name !== kept)
      await rm(join(dirname(settingFile), name), { recursive: true });
}

async function readChecksums(folder: string): Promise<Checksums> {
  if (!existsSync(join(folder, CHECKSUM_FILE))) return {};
  const lines = (await readFile(join(folder, CHECKSUM_FILE), 'utf8')).matchAll(
    /^([\da-f]{64}) [ *](.+?)\r?$/gm,
  );
  return Object.fromEntries(Array.from(lines, ([, checksum = '', name = '']) => [name, checksum]));
}

async function verify(folder: string, checksums: Checksums, print: InstallOptions['print']): Promise<void> {
  if (Object.keys(checksums).length === 0)
    print(`no checksums to verify: the folder has no ${CHECKSUM_FILE}`);
  for (const [name, expected] of Object.entries(checksums)) {
    const actual = await hashFile(join(folder, name));
    if (actual !== expected) throw new Error(`the SHA-256 of ${name} is ${actual} instead of ${expected}`);
    print(`verified ${name}: SHA-256 ${actual}`);
  }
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
  await verify(source, hubModel?.checksums ?? (await readChecksums(source)), print);
  const kind = await importModel(source, folder, print);
  await rm(downloads, { recursive: true });
  const checksums: Record<string, string> = {};
  for (const name of MODEL_FILES[kind]) checksums[name] = await hashFile(join(folder, name));
  // With this file the folder can be carried to a node without Internet access.
  const lines = Object.entries(checksums).map(([name, checksum]) => `${checksum}  ${name}\n`);
  await writeFile(join(folder, CHECKSUM_FILE), lines.join(''));
  for (const name of await readdir(folder)) await chmod(join(folder, name), 0o644);
  await chmod(folder, 0o755);
  return { engine: 'local', kind, name: basename(model), folder, checksums };
}

/**
 * @param model The name of a model on Hugging Face (`HUB_MODELS`), or a folder.
 * @throws SPEECH_BAD_ARGUMENT, SPEECH_DOWNLOAD_FAILED or SPEECH_MODEL_REFUSED
 */
export async function installModel(model: string, options: InstallOptions): Promise<LocalSetting> {
  const { settingFile } = options;
  if (!HUB_MODELS.has(model) && !existsSync(model))
    throw speechSetupErrors.SPEECH_BAD_ARGUMENT({
      argument: model,
      problem: 'there is no such model or folder',
      fix: `Give a folder, or one of: ${[...HUB_MODELS.keys()].join(', ')}.`,
    });
  await mkdir(dirname(settingFile), { recursive: true });
  const folder = await mkdtemp(join(dirname(settingFile), MODEL_FOLDER_PREFIX));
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
  await removeOtherModels(settingFile, setting);
  return setting;
}

/**
 * Installs a model into `artefacts/speech` for the lab. One that was installed by name is reused.
 * @throws Like `installModel`.
 */
export async function installLabModel(
  model: string,
  options: Omit<InstallOptions, 'settingFile'>,
): Promise<RecogniserSetting> {
  const isNamed = HUB_MODELS.has(model);
  const settingFile = `${options.wardline}/artefacts/speech/${isNamed ? model : 'folder'}/engine.json`;
  const known = isNamed && existsSync(settingFile) ? await readSetting(settingFile) : undefined;
  if (known?.engine === 'local' && existsSync(known.folder)) return known;
  await mkdir(dirname(settingFile), { recursive: true });
  await chmod(dirname(dirname(settingFile)), 0o755);
  return installModel(model, { ...options, settingFile });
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
