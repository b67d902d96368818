/** English UI text for voice prompts. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'prompt.help':
    'Add prompts for IVR flows, or change the built-in ones. Type a text, or upload an audio file of up to 2 minutes. Changes apply from the next call.',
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
  'prompt.add': 'New prompt',
  'prompt.edit': 'Edit text',
  'prompt.name': 'Name',
  'prompt.nameHelp': 'IVR flows refer to the prompt by this name. Use the same name for both languages.',
  'prompt.nameRule': 'Use up to 57 letters, digits or hyphens.',
  'prompt.nameTaken': 'A prompt with this name already exists in this language.',
  'prompt.typed': 'Typed text',
  'prompt.textHelp':
    'Short clauses are easier to understand. To correct a reading, click a framed character in the preview, or write it as 重[chong2].',
  'prompt.preview': 'Preview',
  'prompt.noReading': 'no audio',
  'prompt.chooseFile': 'Choose audio file',
  'prompt.noFile': 'Choose an audio file first.',
  'prompt.saved': 'Prompt saved. It is used from the next call.',
  'prompt.deleteSure': 'Delete this prompt?',
  'prompt.deleted': 'Prompt deleted',
  'prompt.beep': 'Voicemail tone',
  'audit.promptTyped': 'Prompt text saved',
  'audit.promptDeleted': 'Prompt deleted',
  'error.PANEL_PROMPT_IN_USE':
    'An active IVR flow uses this prompt. Remove it from the flow first ({message}).',
  'error.PANEL_TOO_MANY_PROMPTS':
    'The limit of custom prompts has been reached. Delete one that is no longer used.',

  'promptLanguage.zh-CN': 'Chinese',
  'promptLanguage.en': 'English',
  'promptLanguage.music': 'Music',
};
