/** Loads the readings of characters from the voice's index, without its audio. */
import { readFile } from 'node:fs/promises';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import type { VoiceIndex } from '#cluster/rules/speech/voice.js';

export function toReadings(index: Pick<VoiceIndex, 'characters'>): Readings {
  const readings = new Map<string, string>();
  for (const [syllable, characters] of Object.entries(index.characters))
    for (const character of characters) readings.set(character, syllable);
  return (character) => readings.get(character);
}

/** @param wardline The folder that contains `artefacts`. */
export async function readReadings(wardline: string): Promise<Readings> {
  return toReadings(
    JSON.parse(await readFile(`${wardline}/artefacts/prompts/voice.json`, 'utf8')) as VoiceIndex,
  );
}
