/** What the simulated callers say when speech recognition is enabled. They speak with the voice of the prompts. */
import { decodeALaw, encodeMuLaw } from '#cluster/base/tone.js';
import { HEAD_BYTES } from '#firmware-config/speech/a-law-wav.js';
import { Voice } from '#firmware-config/speech/voice.js';
import { readChinese } from '../../prompts/dictionary.js';

/** Audio for the softphone's `say` command. */
export interface DemoSpeech {
  readonly emergency: string;
  readonly ordinary: readonly string[];
}

const EMERGENCY = '我爸爸突然昏迷了，请快点来';
const ORDINARY = [
  '你好，我想预约明天上午的门诊',
  '孩子发烧三天了，应该怎么办',
  '请问我的检查报告出来了没有',
  '我想问一下这个药的副作用',
  '我没有胸痛，就是有点咳嗽',
  '我妈妈现在呼吸困难',
];
/** 600 ms, which separate the sentence from the caller's test tone. */
const PAUSE = Buffer.alloc(4800, encodeMuLaw(0));

/** @param prompts The folder of the built-in prompts. */
export async function prepareDemoSpeech(prompts: string): Promise<DemoSpeech> {
  const voice = await Voice.load(prompts);
  const speak = async (text: string): Promise<string> => {
    const aLaw = voice.speak(await readChinese(text))?.subarray(HEAD_BYTES) ?? [];
    const muLaw = Uint8Array.from(aLaw, (byte) => encodeMuLaw(decodeALaw(byte)));
    return Buffer.concat([PAUSE, muLaw, PAUSE]).toString('base64');
  };
  return { emergency: await speak(EMERGENCY), ordinary: await Promise.all(ORDINARY.map(speak)) };
}
