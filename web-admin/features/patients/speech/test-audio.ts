/** The audio of a test call, as A-law in base64. */
import { badField } from '#cluster/base/request-errors.js';
import { TEST_AUDIO_LENGTH_MAX } from '#cluster/contracts/speech.js';
import { HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import type { PromptsPort } from '../../telephony/prompts/prompt-port.js';
import { hints } from './messages.js';

/** Says a text in the built-in voice. */
export async function speakForTest(prompts: Pick<PromptsPort, 'speak'>, text: string): Promise<string> {
  const audio = (await prompts.speak('zh-CN', text)).wav?.subarray(HEAD_BYTES).toString('base64') ?? '';
  if (audio === '' || audio.length > TEST_AUDIO_LENGTH_MAX)
    throw badField('text', 'it cannot be said within twelve seconds', hints.testSentence.en);
  return audio;
}
