/** Turns the text of a typed prompt into audio. */
import type { Clock } from '#cluster/base/clock.js';
import type { TextToken } from '#cluster/rules/speech/model/read-text.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { listReadings, readChinese } from '#ops/prompts/dictionary.js';
import { speakEnglish } from '#ops/prompts/english.js';
import { writeWav } from '#ops/prompts/wav.js';
import type { ReadingView } from './schemas.js';
import type { SpokenLanguage } from './model/custom-prompt.js';
import type { SpokenText } from './prompt-port.js';

async function viewReading({ source, syllables, pauseMs }: TextToken, voice: Voice): Promise<ReadingView> {
  const character = /^\p{Script=Han}/u.exec(source)?.[0];
  return {
    source,
    reading: syllables.join(' '),
    choices: character === undefined ? [] : (await listReadings(character)).filter((one) => voice.has(one)),
    isUnreadable: pauseMs === 0 && (syllables.length === 0 || !syllables.every((one) => voice.has(one))),
  };
}

/**
 * @param folder The folder of the built-in prompts. Its voice is loaded for each text, because typing prompts is rare.
 * @throws COMMAND_FAILED
 */
export async function speakText(
  folder: string,
  language: SpokenLanguage,
  text: string,
  clock: Clock,
): Promise<SpokenText> {
  if (language === 'en') {
    // espeak-ng would say "Chinese letter" for each character.
    const foreign = text.match(/\p{Script=Han}+/gu) ?? [];
    const readings = foreign.map((source) => ({ source, reading: '', choices: [], isUnreadable: true }));
    return { wav: /[A-Za-z\d]/.test(text) ? writeWav(await speakEnglish(text, clock)) : undefined, readings };
  }
  const [voice, tokens] = await Promise.all([Voice.load(folder), readChinese(text)]);
  return {
    wav: voice.speak(tokens),
    readings: await Promise.all(
      tokens.filter(({ source }) => source !== '').map((token) => viewReading(token, voice)),
    ),
  };
}
