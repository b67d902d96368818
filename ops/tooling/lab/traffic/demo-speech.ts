/** Synthesises the demo's script once, with the voices of the prompts. All audio is mu-law at 8 kHz. */
import type { Clock } from '#cluster/base/clock.js';
import { decodeALaw, encodeMuLaw } from '#cluster/base/tone.js';
import { HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { readChinese } from '../../../prompts/dictionary.js';
import { speakEachInEnglish } from '../../../prompts/english.js';
import { COUNTING, EXCHANGES, FAREWELL, GREETING, type Topic } from './demo-script.js';

/** Returns the audio of a text of the script, followed by a pause. */
export type DemoSpeech = (text: string) => Buffer;

/** Two tracks of equal length. Each party is silent while the other speaks. */
export interface Dialogue {
  readonly patient: Buffer;
  readonly agent: Buffer;
}

export const BYTES_PER_MS = 8;
/** Long enough for speech recognition to end the sentence. */
const PAUSE = Buffer.alloc(600 * BYTES_PER_MS, encodeMuLaw(0));

export function silenceDuring(audio: Buffer): Buffer {
  return Buffer.alloc(audio.length, encodeMuLaw(0));
}

/** @param prompts The folder of the built-in prompts. */
export async function prepareDemoSpeech(prompts: string, clock: Clock): Promise<DemoSpeech> {
  const exchanges = Object.values(EXCHANGES).flatMap(({ patient, agent }) => [patient, agent]);
  const lines = [GREETING, FAREWELL, COUNTING, ...exchanges];
  const english = lines.map(({ en }) => en);
  const [voice, clips] = await Promise.all([Voice.load(prompts), speakEachInEnglish(english, clock)]);
  for (const { zh } of lines) {
    const aLaw = voice.speak(await readChinese(zh))?.subarray(HEAD_BYTES) ?? [];
    clips.set(zh, new Int16Array(aLaw).map(decodeALaw));
  }
  const audio = new Map<string, Buffer>();
  for (const [text, samples] of clips)
    audio.set(text, Buffer.concat([new Uint8Array(samples.map(encodeMuLaw)), PAUSE]));
  return (text) => audio.get(text) ?? PAUSE;
}

/** Returns a whole conversation in Chinese. */
export function planDialogue(speech: DemoSpeech, topic: Topic): Dialogue {
  const { patient, agent } = EXCHANGES[topic];
  const turns = [GREETING, patient, agent, FAREWELL].map(({ zh }) => speech(zh));
  const trackFrom = (firstTurn: number): Buffer =>
    Buffer.concat(turns.map((audio, turn) => (turn % 2 === firstTurn ? audio : silenceDuring(audio))));
  return { agent: trackFrom(0), patient: trackFrom(1) };
}
