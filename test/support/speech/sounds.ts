/** Test audio as 8 kHz mu-law, the format of the softphones' `say`. */
import { encodeMuLaw } from '#cluster/base/tone.js';

/** @param wave Returns the sample at a time in seconds, from -1 to 1. */
export function sound(ms: number, wave: (seconds: number) => number): Buffer {
  return Buffer.from(
    Array.from({ length: 8 * ms }, (_, n) => encodeMuLaw(Math.round(32_000 * wave(n / 8000)))),
  );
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
    return within < 0.2 ? (0.005 + 0.5 * within) * voice : 0;
  });
}

export const LEADING_PAUSE_MS = 300;

/** Surrounds speech with pauses, which separate it from a softphone's tone. */
export function withPauses(speech: Uint8Array): Buffer {
  return Buffer.concat([silence(LEADING_PAUSE_MS), speech, silence(800)]);
}

/** Returns 100 ms of each digit from 0 to 9, with pauses of 60 ms. */
export function dtmfTones(digits: string): Buffer {
  const tones = Array.from(digits, (digit) => {
    const key = digit === '0' ? 10 : Number(digit) - 1;
    const pair = [[697, 770, 852, 941][Math.floor(key / 3)] ?? 0, [1209, 1336, 1477][key % 3] ?? 0];
    return sound(100, (seconds) =>
      pair.reduce((sum, hz) => sum + 0.2 * Math.sin(2 * Math.PI * hz * seconds), 0),
    );
  });
  return Buffer.concat(tones.flatMap((tone) => [tone, silence(60)]));
}
