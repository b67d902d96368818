/** The validation hints of the hospital's models. */
import { defineHints } from '#cluster/base/text-table.js';

export const modelHints = defineHints('model', {
  server: { en: 'Enter the server’s address and the name of the model.', zh: '请填写服务器地址和模型名称。' },
  uses: { en: 'Turn each of the three uses on or off.', zh: '请分别开启或关闭三种用途。' },
  serverUrl: {
    en: 'Enter the base URL of the API without a password or a query, such as https://llm.hospital.example/v1.',
    zh: '请填写接口的基础地址，不含密码和查询参数，例如 https://llm.hospital.example/v1。',
  },
  modelName: {
    en: 'Enter the name by which the server knows the model.',
    zh: '请填写该模型在服务器上的名称。',
  },
  apiKey: {
    en: 'Enter the API key without spaces, or leave it empty.',
    zh: '请填写不含空格的 API 密钥，或留空。',
  },
  voiceName: {
    en: 'Enter the name of one of the server’s voices, for at least one language.',
    zh: '请至少为一种语言填写服务器上的音色名称。',
  },
  missingServer: {
    en: 'Enter the server’s address, or turn this use off.',
    zh: '请填写服务器地址，或关闭此用途。',
  },
});
