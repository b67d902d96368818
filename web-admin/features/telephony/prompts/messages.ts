/** Texts for voice prompts. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.prompts': { en: 'Greetings, announcements and music on hold.', zh: '欢迎语、提示语和等待音乐。' },
  'prompt.help': {
    en: 'Add prompts for IVR flows, or change the built-in ones. Type a text, or upload an audio file of up to 2 minutes. Changes apply from the next call.',
    zh: '可为 IVR 流程新建提示音，也可修改默认提示音。支持输入文字或上传音频（最长 2 分钟），从下一通来电起生效。',
  },
  'prompt.language': { en: 'Language', zh: '语言' },
  'prompt.length': { en: 'Duration', zh: '时长' },
  'prompt.listen': { en: 'Play', zh: '试听' },
  'prompt.none': { en: 'No prompts installed', zh: '暂无提示音' },
  'prompt.text': { en: 'Text', zh: '播报内容' },
  'prompt.music': { en: 'Music on hold', zh: '等待音乐' },
  'prompt.heard': { en: 'Source', zh: '音源' },
  'prompt.builtIn': { en: 'Built-in', zh: '系统默认' },
  'prompt.recording': { en: 'Custom recording', zh: '自定义录音' },
  'prompt.awaited': { en: 'Not yet synced to node {node}', zh: '尚未同步到节点 {node}' },
  'prompt.replace': { en: 'Replace', zh: '替换' },
  'prompt.replaced': {
    en: 'Prompt replaced. It is used from the next call.',
    zh: '已替换，从下一通来电起生效',
  },
  'prompt.reset': { en: 'Restore default', zh: '恢复默认' },
  'prompt.resetSure': { en: 'Restore the built-in prompt?', zh: '确定恢复默认提示音？' },
  'prompt.resetDone': { en: 'Built-in prompt restored', zh: '已恢复默认提示音' },
  'prompt.unreadable': {
    en: 'Unsupported audio file. Convert it to WAV or MP3 and upload it again. The prompt is unchanged.',
    zh: '无法识别该音频文件，请转换为 WAV 或 MP3 后重新上传。原提示音未更改。',
  },
  'prompt.tooLong': {
    en: 'The recording is longer than 2 minutes. Shorten it and upload it again. The prompt is unchanged.',
    zh: '录音超过 2 分钟，请剪辑后重新上传。原提示音未更改。',
  },
  'prompt.silent': {
    en: 'The recording is silent. Check the microphone and record it again. The prompt is unchanged.',
    zh: '录音没有声音，请检查麦克风后重新录制。原提示音未更改。',
  },
  'prompt.add': { en: 'New prompt', zh: '新建提示音' },
  'prompt.edit': { en: 'Edit text', zh: '编辑文字' },
  'prompt.name': { en: 'Name', zh: '名称' },
  'prompt.nameHelp': {
    en: 'IVR flows refer to the prompt by this name. Use the same name for both languages.',
    zh: 'IVR 流程通过此名称引用提示音。中英文版本请使用相同名称。',
  },
  'prompt.nameRule': {
    en: 'Use up to 57 letters, digits or hyphens.',
    zh: '请使用字母、数字或连字符，最多 57 个。',
  },
  'prompt.nameTaken': {
    en: 'A prompt with this name already exists in this language.',
    zh: '该语言下已有同名提示音。',
  },
  'prompt.typed': { en: 'Typed text', zh: '文字转语音' },
  'prompt.textHelp': {
    en: 'Short clauses are easier to understand. To correct a reading, click a framed character in the preview, or write it as 重[chong2].',
    zh: '短句更易听懂。如需纠正读音，请在试听结果中点击带框的多音字，或写作 重[chong2]。',
  },
  'prompt.preview': { en: 'Preview', zh: '生成试听' },
  'prompt.noReading': { en: 'no audio', zh: '无法朗读' },
  'prompt.chooseFile': { en: 'Choose audio file', zh: '选择音频文件' },
  'prompt.noFile': { en: 'Choose an audio file first.', zh: '请先选择音频文件。' },
  'prompt.saved': { en: 'Prompt saved. It is used from the next call.', zh: '已保存，从下一通来电起生效' },
  'prompt.deleteSure': { en: 'Delete this prompt?', zh: '确定删除该提示音？' },
  'prompt.deleted': { en: 'Prompt deleted', zh: '已删除提示音' },
  'prompt.keyDoubt': {
    en: '{name} ({language}) may not name the emergency key. Type or upload it again, or restore the default.',
    zh: '{name}（{language}）可能未播报急症键。请重新输入或上传，或恢复默认。',
  },
  'prompt.keyQuestion': {
    en: 'Does this recording tell callers to press {key} in an emergency?',
    zh: '这段录音是否告知患者“急症请按 {key}”？',
  },
  'prompt.keyReason': {
    en: 'Callers learn the emergency key from this prompt.',
    zh: '患者通过这条提示音得知急症键。',
  },
  'prompt.keyConfirm': { en: 'Yes, I have listened to it', zh: '是，我已试听确认' },
  'prompt.beep': { en: 'Voicemail tone', zh: '留言提示音' },
  'audit.promptTyped': { en: 'Prompt text saved', zh: '保存文字提示音' },
  'audit.promptDeleted': { en: 'Prompt deleted', zh: '删除提示音' },

  'promptLanguage.zh-CN': { en: 'Chinese', zh: '中文' },
  'promptLanguage.en': { en: 'English', zh: '英文' },
  'promptLanguage.music': { en: 'Music', zh: '音乐' },
} satisfies TextTable;

export const hints = defineHints('promptsApi', {
  promptLanguage: { en: 'Enter a language or "music".', zh: '请填写语言或“music”。' },
  text: { en: 'Enter a text of at most 300 characters.', zh: '请输入不超过 300 个字符的文字。' },
  voiceLanguage: { en: 'Use zh-CN or en.', zh: '请使用 zh-CN 或 en。' },
  wrongLanguage: { en: 'Enter words in the language of the prompt.', zh: '请输入与提示音语言一致的文字。' },
  unspeakable: { en: 'Replace these characters: {characters}', zh: '以下字符无法朗读，请替换：{characters}' },
  keepOne: {
    en: 'Keep the emergency key, as in "In an emergency, press one."',
    zh: '请保留急症键提示，如“如果是急症，请按一。”',
  },
  keepStar: {
    en: 'Keep the emergency key, as in "In an emergency, press star."',
    zh: '请保留急症键提示，如“如果是急症，请按星号键。”',
  },
  confirmKey: {
    en: 'Check that the recording names the emergency key, and send emergencyKey=confirmed.',
    zh: '请确认录音播报了急症键，并附上 emergencyKey=confirmed。',
  },
  promptName: { en: 'Enter a prompt name.', zh: '请填写提示音名称。' },
  wavFile: { en: 'Send the file as audio/wav.', zh: '请以 audio/wav 格式发送文件。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
