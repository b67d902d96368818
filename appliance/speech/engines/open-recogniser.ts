/** Opens the configured engine and proves it on a known clip, because a wrong model may load without an error. */
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { decodeALaw } from '#cluster/base/tone.js';
import { HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import { PROMPTS } from '#cluster/rules/speech/model/prompt-catalogue.js';
import type { RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { upsample } from '../model/signal.js';
import { openFunAsr } from './funasr.js';
import { openLocalModel } from './local-model.js';
import { NO_BIAS, type Recogniser } from './recogniser.js';

/** The known clip is this built-in prompt. */
const KNOWN_PROMPT = 'greeting';
const RECOGNISED_SHARE_MIN = 0.5;

export async function openRecogniser(setting: RecogniserSetting, clock: Clock): Promise<Recogniser> {
  return setting.engine === 'local' ? openLocalModel(setting) : openFunAsr(setting, clock);
}

/**
 * @param prompts The folder of the built-in prompts.
 * @returns What the recogniser heard.
 * @throws Error if that is not what the clip says.
 */
export async function proveRecogniser(recogniser: Recogniser, prompts: string): Promise<string> {
  const wav = await readFile(`${prompts}/zh-CN/${KNOWN_PROMPT}.wav`);
  const samples = Float32Array.from(wav.subarray(HEAD_BYTES), (byte) => decodeALaw(byte) / 32_768);
  const { text: heard } = await recogniser.recognise(upsample(samples), NO_BIAS);
  const text = PROMPTS[KNOWN_PROMPT]?.zh ?? '';
  const characters = text.match(/\p{Script=Han}/gu) ?? [];
  const share = characters.filter((character) => heard.includes(character)).length / characters.length;
  if (share < RECOGNISED_SHARE_MIN)
    throw new Error(`the test clip says "${text}", but the recogniser heard "${heard.slice(0, 60)}"`);
  return heard;
}
