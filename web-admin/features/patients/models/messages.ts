import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.models': {
    en: 'Use the hospital’s own language model and voice.',
    zh: '使用医院自有的大模型和语音合成。',
  },
  'nav.models': { en: 'Models', zh: '模型' },
  'models.help': {
    en: 'Optional. Connect the hospital’s own OpenAI-compatible servers. If one is slow or fails, the built-in way takes over. A second person approves each server and each use.',
    zh: '可选。接入医院自建的 OpenAI 兼容服务。服务变慢或故障时，自动改用内置方式。每个服务器和每项用途均须第二人审批。',
  },
  'modelUse.understanding': { en: 'Understanding', zh: '语义理解' },
  'modelUse.notes': { en: 'Draft call notes', zh: '通话小结草稿' },
  'modelUse.voice': { en: 'Natural voice', zh: '自然语音' },
  'modelSends.understanding': {
    en: 'Sends what a patient says to the assistant, without numbers and birth dates. The model only labels it: it cannot confirm a change or write to a patient.',
    zh: '发送患者对助手说的话（不含号码和出生日期）。模型只做分类，不能确认操作，也不能向患者输出文字。',
  },
  'modelSends.notes': {
    en: 'Sends the transcript of a call when its agent asks for a draft. Nothing is saved until the agent accepts it. Needs speech recognition.',
    zh: '坐席请求草稿时发送该通话的转写。坐席采纳后才会保存。需要启用语音识别。',
  },
  'modelSends.voice': {
    en: 'Sends the texts of prompts and automated calls, including names. Audio is prepared in the background, so no call waits. Uploaded recordings stay.',
    zh: '发送提示音和自动外呼的文字（含姓名）。音频在后台生成，通话无需等待。已上传的录音保持不变。',
  },
  'models.languageServer': { en: 'Language model', zh: '大语言模型' },
  'models.voiceServer': { en: 'Speech server', zh: '语音合成服务' },
  'models.url': { en: 'Base URL', zh: '接口地址' },
  'models.urlHelp': { en: 'Empty it to remove the server.', zh: '清空即可移除该服务器。' },
  'models.unencrypted': {
    en: 'With http, patients’ words cross the network unencrypted. Use https outside a protected network.',
    zh: '使用 http 时，患者的话以明文传输。在受保护的网络之外请使用 https。',
  },
  'models.model': { en: 'Model', zh: '模型名称' },
  'models.apiKey': { en: 'API key (optional)', zh: 'API 密钥（可选）' },
  'models.keyKept': { en: 'Saved; leave empty to keep', zh: '已保存，留空则不变' },
  'models.caCertificate': { en: 'CA certificate (optional)', zh: 'CA 证书（可选）' },
  'models.chineseVoice': { en: 'Mandarin voice', zh: '普通话音色' },
  'models.englishVoice': { en: 'English voice', zh: '英语音色' },
  'models.deadline': { en: 'Deadline of understanding (ms)', zh: '语义理解时限（毫秒）' },
  'models.saved': { en: 'The settings are saved.', zh: '设置已保存。' },
  'models.test': { en: 'Test', zh: '测试' },
  'models.testOf': { en: 'Test: {use}', zh: '测试：{use}' },
  'models.saveFirst': { en: 'Save a server to test it.', zh: '保存服务器后即可测试。' },
  'models.passed': { en: 'The server has answered in {ms} ms.', zh: '服务器已应答，用时 {ms} 毫秒。' },
  'models.wrong': {
    en: 'The server has answered in {ms} ms, but the right answer is a booking in cardiology tomorrow. Use a stronger model.',
    zh: '服务器已应答，用时 {ms} 毫秒，但正确结果应为预约明天的心内科。请换用能力更强的模型。',
  },
  'models.slow': {
    en: 'The server took {ms} ms, which is longer than the deadline. Test again; if it stays slow, use a faster model.',
    zh: '服务器用时 {ms} 毫秒，超过了时限。请再测一次；如仍然较慢，请换用更快的模型。',
  },
  'models.sent': { en: 'Sent (invented)', zh: '发送内容（虚构）' },
  'models.received': { en: 'Result', zh: '结果' },
  'models.counts': {
    en: 'Node {node}: {answered} answered, {failed} left to the built-in way',
    zh: '节点 {node}：应答 {answered} 次，改用内置方式 {failed} 次',
  },
  'models.median': { en: 'median {ms} ms', zh: '耗时中位数 {ms} 毫秒' },
  'models.prompts': {
    en: 'Prompts ready on this node: {ready} of {total}',
    zh: '本节点已生成提示音：{ready} / {total}',
  },
  'models.listen': { en: 'Listen to the prompts', zh: '试听提示音' },
  'suggestedNote.ask': { en: 'Draft from the transcript', zh: '根据转写生成草稿' },
  'suggestedNote.title': {
    en: 'Written by a language model. Check it before you accept it.',
    zh: '由大语言模型生成，请核对后再采纳。',
  },
  'suggestedNote.accept': { en: 'Accept', zh: '采纳' },
  'suggestedNote.discard': { en: 'Discard', zh: '不采纳' },
  'suggestedNote.failed': {
    en: 'The model has no draft. Write the note by hand.',
    zh: '模型未能生成草稿，请手动填写。',
  },
  'alarm.business.modelServerDown': {
    en: 'Node {node} cannot use a model server',
    zh: '节点 {node} 无法使用模型服务器',
  },
  'alarm.business.modelServerDown.next': {
    en: 'The built-in understanding and voice are in use. Open “Settings → Models” for the cause, and test the connection.',
    zh: '当前使用内置的语义理解和语音。请打开“设置 → 模型”页查看原因，并测试连接。',
  },
  'approvalAction.modelDestination': {
    en: 'Send patients’ words and names to these models: {subject}',
    zh: '将患者的话和姓名发送给以下模型：{subject}',
  },
  'audit.modelSettingsSaved': { en: 'Saved the settings of the models', zh: '保存模型设置' },
  'audit.modelTested': { en: 'Tested a model', zh: '测试模型' },
  'audit.noteSuggested': {
    en: 'Asked the language model to draft a call note',
    zh: '请求大语言模型生成通话小结草稿',
  },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
