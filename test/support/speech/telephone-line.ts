/** Passes audio through a noisy G.711 line, and then through the speech process's detector, recogniser and filter. */
import { execFileSync } from 'node:child_process';
import { listKeywords } from '#appliance/call-control/routing/model/list-keywords.js';
import type { Recogniser } from '#appliance/speech/engines/recogniser.js';
import { EchoFilter } from '#appliance/speech/model/clean-text.js';
import { levelOf, TELEPHONE_RATE, upsample } from '#appliance/speech/model/signal.js';
import { VoiceDetector } from '#appliance/speech/model/voice-detector.js';
import type { Rng } from '#cluster/base/rng.js';
import { decodeALaw, encodeALaw } from '#cluster/base/tone.js';
import { mapHeard, type Heard } from '#cluster/rules/speech/model/heard.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { readings } from '../readings.js';
import { obtainVoiceModel } from './clips.js';

export const KEYWORDS = listKeywords(parseRouting(exampleRouting).keywords);

const echoes = new EchoFilter(readings);

/** Limits headerless A-law (`al`) or mu-law (`ul`) to the telephone band, and adds a pause at each end and white noise. */
export function overTelephone(
  audio: Uint8Array,
  format: 'al' | 'ul',
  rng: Rng,
  signalToNoiseDb = 20,
): Float32Array {
  const args = `-R -V1 -t ${format} -r 8000 -c 1 - -t f32 - gain -3 sinc 300-3400 pad 1 1`.split(' ');
  const samples = new Float32Array(new Uint8Array(execFileSync('sox', args, { input: audio })).buffer);
  const noiseDb = levelOf(samples.subarray(TELEPHONE_RATE, -TELEPHONE_RATE)) - signalToNoiseDb;
  const noiseRange = Math.sqrt(12) * 10 ** (noiseDb / 20);
  return samples.map(
    (one) =>
      decodeALaw(encodeALaw(Math.round(32_768 * (one + noiseRange * (rng.fraction() - 0.5))))) / 32_768,
  );
}

/** Returns the readings of each utterance that the detector finds. */
export async function hear(
  recogniser: Recogniser,
  samples: Float32Array,
  expected: readonly string[] = [],
): Promise<readonly Heard[]> {
  const detector = new VoiceDetector(await obtainVoiceModel());
  const texts = [];
  for (const event of [...(await detector.push(samples)), ...detector.flush()])
    if (event.kind === 'ended')
      texts.push(
        mapHeard(
          await recogniser.recognise(upsample(event.samples), { keywords: KEYWORDS, expected }),
          (text) => echoes.remove(text),
        ),
      );
  return texts;
}
