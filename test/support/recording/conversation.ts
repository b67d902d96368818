/** Audio that costs an encoder what a conversation does, unlike a tone or digital silence. */
import { readFileSync } from 'node:fs';
import { systemRng } from '#cluster/base/rng.js';
import { encodeALaw } from '#cluster/base/tone.js';
import { HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import { projectRoot } from '../project-files.js';

/** About 60 dB below full scale, like a quiet telephone line. */
const NOISE_PEAK = 50;

/** Returns the A-law of a party who speaks for some seconds, and then listens for as long. */
export function readTurn(): Buffer {
  const speech = readFileSync(`${projectRoot}/artefacts/prompts/zh-CN/closed.wav`).subarray(HEAD_BYTES);
  const rng = systemRng();
  return Buffer.concat([speech, speech.map(() => encodeALaw(rng.integer(-NOISE_PEAK, NOISE_PEAK)))]);
}
