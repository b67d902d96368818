/** Test audio as 8 kHz mu-law, the format of the softphones' `say`. */
import { encodeMuLaw } from '../../../cluster/base/tone.js';

/** @param wave Returns the sample at a time in seconds, from -1 to 1. */
export function sound(ms: number, wave: (seconds: number) => number): Buffer {
  return Buffer.from(Array.from({ length: 8 * ms }, (_, n) => encodeMuLaw(Math.round(32_000 * wave(n / 8000)))));
}

export function silence(ms: number): Buffer {
  return sound(ms, () => 0);
}

/** Syllables of a gliding voice, which the voice detector takes for speech. No recogniser understands them. */
export function babble(ms: number): Buffer {
  return sound(ms, (seconds) => {
    const within = seconds % 0.25;
    const phase = 2 * Math.PI * (130 * within + 300 * within ** 2);
    const voice = [3, 4, 5, 7, 9].reduce((sum, harmonic) => sum + Math.sin(harmonic * phase), 0);
    return within < 0.2 ? 0.05 * voice : 0;
  });
}

/** Surrounds speech with pauses, which separate it from a softphone's tone. */
export function withPauses(speech: Uint8Array): Buffer {
  return Buffer.concat([silence(300), speech, silence(800)]);
}
