/** English UI text for voice prompts. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'prompt.help':
    'Replace any prompt with a custom recording. Upload an audio file of up to 2 minutes; it is converted to telephone quality and used from the next call.',
  'prompt.language': 'Language',
  'prompt.length': 'Duration',
  'prompt.listen': 'Play',
  'prompt.none': 'No prompts installed',
  'prompt.text': 'Text',
  'prompt.music': 'Music on hold',
  'prompt.heard': 'Source',
  'prompt.builtIn': 'Built-in',
  'prompt.recording': 'Custom recording',
  'prompt.awaited': 'Not yet synced to node {node}',
  'prompt.replace': 'Replace',
  'prompt.replaced': 'Prompt replaced. It is used from the next call.',
  'prompt.reset': 'Restore default',
  'prompt.resetSure': 'Restore the built-in prompt?',
  'prompt.resetDone': 'Built-in prompt restored',
  'prompt.unreadable':
    'Unsupported audio file. Convert it to WAV or MP3 and upload it again. The prompt is unchanged.',
  'prompt.tooLong':
    'The recording is longer than 2 minutes. Shorten it and upload it again. The prompt is unchanged.',
  'prompt.silent':
    'The recording is silent. Check the microphone and record it again. The prompt is unchanged.',

  'promptLanguage.zh-CN': 'Chinese',
  'promptLanguage.en': 'English',
  'promptLanguage.music': 'Music',
};
