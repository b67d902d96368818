/** Error catalogue of the hospital's own models. */
import { defineErrors } from '#cluster/base/errors.js';

export const modelErrors = defineErrors({
  MODEL_OFF: {
    message: 'the hospital has no model for this use',
    action: 'Enter the server under Settings → Models, turn the use on, and save.',
    retryable: false,
    page: {
      en: 'No model is set up for this. An administrator can add one under “Settings → Models”.',
      zh: '尚未为此用途配置模型。管理员可在“设置 → 模型”页添加。',
    },
  },
  MODEL_FAILED: {
    message: 'the model server has failed: {problem}',
    action: 'Check the server, and test the connection under Settings → Models.',
    retryable: false,
    status: 502,
    page: { zh: '模型服务器请求失败（{message}）。请检查服务器，并在“设置 → 模型”页测试连接。' },
  },
  MODEL_BAD_REPLY: {
    message: 'the reply of the model cannot be used: {problem}',
    action:
      'Use a language model that supports JSON schemas and has reasoning turned off, or a voice that returns WAV.',
    retryable: false,
    status: 502,
    page: {
      zh: '模型的回复无法使用（{message}）。语言模型须支持 JSON Schema 并关闭思考模式；语音服务须返回 WAV。',
    },
  },
  MODEL_BUSY: {
    message: 'the model is busy with other requests',
    action: 'Try again in a few seconds.',
    retryable: false,
    status: 429,
    page: { zh: '模型正在处理其他请求，请稍后重试。' },
  },
  MODEL_NO_TRANSCRIPT: {
    message: 'the transcript has no words of the caller',
    action: 'Write the note by hand, or try again once the caller has spoken.',
    retryable: false,
    page: { zh: '转写中还没有来电人的话。请手动填写，或在来电人说话后重试。' },
  },
});
