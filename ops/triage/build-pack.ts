/** Makes a speech pack. It converts, trains and tests here, so that a node has only files to copy. */
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { findFileText } from '#cluster/base/durable-file.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { ALTERNATIVE_MODEL, DEFAULT_MODEL } from '../speech/download-model.js';
import { installModel, type InstallOptions } from '../speech/install-recogniser.js';
import { writePackFile, type Pack, type PackedModel } from '../speech/pack-file.js';
import { DEFAULT_ENCODER, installTriageModel } from './install-model.js';
import { readSentences } from './sentence-file.js';

/** Each model is a name on the hub, or a folder. */
export interface PackSources {
  readonly recogniser?: string | undefined;
  readonly encoder?: string | undefined;
  /** A TSV file with the hospital's own training sentences. */
  readonly training?: string | undefined;
}

const LICENCES = new Map([
  [DEFAULT_MODEL, 'FunASR Model License'],
  [ALTERNATIVE_MODEL, 'Apache-2.0'],
  [DEFAULT_ENCODER, 'Apache-2.0'],
]);

async function describe(part: PackedModel['part'], source: string, folder: string): Promise<PackedModel> {
  const stated = LICENCES.get(source) ?? (await findFileText(`${source}/LICENSE`)) ?? '';
  const licence = /\S.{0,399}/.exec(stated)?.[0] ?? '-';
  return { part, name: basename(resolve(source)), licence, folder };
}

/**
 * Without a named recogniser it takes the default or, if that cannot be downloaded, says so and takes the alternative.
 * @throws SPEECH_..., TRIAGE_...
 */
export async function buildPack(
  target: string,
  sources: PackSources,
  options: Omit<InstallOptions, 'settingFile'>,
): Promise<Pack> {
  const { recogniser, encoder = DEFAULT_ENCODER, training } = sources;
  const sentences = training === undefined ? [] : await readSentences(training);
  await mkdir(dirname(target), { recursive: true });
  const scratch = await mkdtemp(`${resolve(target)}.`);
  const prepareRecogniser = async (model: string): Promise<PackedModel> => {
    const { folder } = await installModel(model, {
      ...options,
      settingFile: `${scratch}/recogniser/engine.json`,
    });
    return describe('recogniser', model, folder);
  };
  try {
    const settingFile = `${scratch}/encoder/model.json`;
    return await writePackFile(target, [
      await prepareRecogniser(recogniser ?? DEFAULT_MODEL).catch((error: unknown) => {
        if (recogniser !== undefined || !isOperatingError(error, 'SPEECH_DOWNLOAD_FAILED')) throw error;
        options.print(`${error.message}; using ${ALTERNATIVE_MODEL} instead`);
        return prepareRecogniser(ALTERNATIVE_MODEL);
      }),
      await describe(
        'encoder',
        encoder,
        await installTriageModel(encoder, { ...options, settingFile, sentences }),
      ),
    ]);
  } finally {
    await rm(scratch, { recursive: true });
  }
}
