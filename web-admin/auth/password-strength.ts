/**
 * Whether a password is one that is guessed early: known from leaks, a pattern of the keyboard, the name of its owner (ASVS
 * 5.0, 6.2.4 and 6.2.11). The only file that knows @zxcvbn-ts. Its lists are part of it: nobody outside is asked.
 */
import type { ZxcvbnFactory } from '@zxcvbn-ts/core';

/** What a patient stranger tries in years at the pace that the locks leave him. */
const GUESSES_MIN = 1e8;

/** A seventh of a second and some megabytes, for what few people do: loaded when the first one does. */
async function loadEstimator(): Promise<ZxcvbnFactory> {
  const [{ ZxcvbnFactory }, { dictionary, adjacencyGraphs }] = await Promise.all([
    import('@zxcvbn-ts/core'),
    import('@zxcvbn-ts/language-common'),
  ]);
  return new ZxcvbnFactory({ dictionary, graphs: adjacencyGraphs });
}

export class PasswordStrength {
  #estimator: Promise<ZxcvbnFactory> | undefined;

  /** @param known words that others connect with its owner and the panel */
  async isGuessable(password: string, known: readonly string[]): Promise<boolean> {
    this.#estimator ??= loadEstimator();
    return (await this.#estimator).check(password, [...known]).guesses < GUESSES_MIN;
  }
}
