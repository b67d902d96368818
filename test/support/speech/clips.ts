/** Speech clips and the model for the tests and the benchmark that need a real recogniser. */
import { mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { loadSilero } from '#appliance/speech/engines/voice-models.js';
import type { VoiceModel } from '#appliance/speech/model/voice-detector.js';
import { decodeALaw, encodeMuLaw } from '#cluster/base/tone.js';
import { HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { DETECTOR_FILE, type RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { readChinese } from '#ops/prompts/dictionary.js';
import { DEFAULT_MODEL } from '#ops/speech/download-model.js';
import { installLabModel } from '#ops/speech/install-recogniser.js';
import { obtainDetector } from '#ops/speech/obtain-detector.js';
import { clock } from '../box/test-box.js';
import { BUILT_IN_PROMPTS } from '../panel/open-prompt-store.js';
import { projectRoot } from '../project-files.js';

export interface Clip {
  readonly file: string;
  /** `med`: contains a medical keyword. `real`: natural speech without one. `neg`: other speech without one. */
  readonly set: string;
  readonly text: string;
  /** Headerless mu-law at 8 kHz. */
  readonly audio: Buffer;
}

/** @param folder Has index.tsv, with a header line and the columns file, set and text. */
export function readClips(folder: string): readonly Clip[] {
  const [, ...lines] = readFileSync(join(folder, 'index.tsv'), 'utf8').trim().split(/\r?\n/);
  return lines.map((line) => {
    const [file = '', set = '', text = ''] = line.split('\t');
    return { file, set, text, audio: readFileSync(join(folder, file)) };
  });
}

export function toMuLaw(wav: Buffer | undefined): Uint8Array {
  return new Uint8Array(wav?.subarray(HEAD_BYTES) ?? []).map((byte) => encodeMuLaw(decodeALaw(byte)));
}

/** Returns the text in the voice of the prompts, as mu-law. */
export async function speakMandarin(text: string): Promise<Uint8Array> {
  return toMuLaw((await Voice.load(BUILT_IN_PROMPTS)).speak(await readChinese(text)));
}

/** Installs the named model or, without a name, the best one that can be downloaded. */
export function obtainModel(
  model: string | undefined,
  print: (line: string) => void,
): Promise<RecogniserSetting> {
  const options = { wardline: resolve(projectRoot), hub: process.env['HF_ENDPOINT'], print, clock };
  return installLabModel(model ?? DEFAULT_MODEL, options);
}

let voiceModel: Promise<VoiceModel> | undefined;

/** Returns the voice detector of the speech pack. The first run downloads it. */
export function obtainVoiceModel(): Promise<VoiceModel> {
  const folder = resolve(projectRoot, 'artefacts/speech/detector');
  mkdirSync(folder, { recursive: true });
  voiceModel ??= obtainDetector(folder, folder, () => undefined).then(() =>
    loadSilero(join(folder, DETECTOR_FILE)),
  );
  return voiceModel;
}
