/** The audio of a test call, as A-law in base64. */
import { describeErrorChain } from '#cluster/base/errors.js';
import { badField } from '#cluster/base/request-errors.js';
import { encodeALaw } from '#cluster/base/tone.js';
import { TEST_AUDIO_LENGTH_MAX } from '#cluster/contracts/speech.js';
import { HEAD_BYTES, WAV_RATE } from '#cluster/rules/speech/a-law-wav.js';
import { readWav } from '#ops/prompts/wav.js';
import type { PromptsPort } from '../../telephony/prompts/prompt-port.js';
import { hints } from './messages.js';
import { CLIP_SECONDS_MAX } from './model/score-clips.js';

/** Says a text in the built-in voice. */
export async function speakForTest(prompts: Pick<PromptsPort, 'speak'>, text: string): Promise<string> {
  const audio = (await prompts.speak('zh-CN', text)).wav?.subarray(HEAD_BYTES).toString('base64') ?? '';
  if (audio === '' || audio.length > TEST_AUDIO_LENGTH_MAX)
    throw badField('text', 'it cannot be said within twelve seconds', hints.testSentence.en);
  return audio;
}

/** @param wav A WAV file in base64. */
export function readClip(wav: string): Buffer {
  try {
    const aLaw = Buffer.from(readWav(Buffer.from(wav, 'base64')).map(encodeALaw));
    if (aLaw.length > CLIP_SECONDS_MAX * WAV_RATE) throw new Error('it is too long');
    return aLaw;
  } catch (error) {
    throw badField('wav', describeErrorChain(error), hints.clip.en);
  }
}
