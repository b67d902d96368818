/** Error catalogue of `wardline speech` and the speech pack. */
import { defineErrors } from '#cluster/base/errors.js';

export const speechSetupErrors = defineErrors({
  SPEECH_BAD_ARGUMENT: {
    message: '{argument}: {problem}',
    action: '{fix}',
    retryable: false,
    note: 'The model, folder or URL given to `wardline speech` is not valid.',
  },
  SPEECH_DOWNLOAD_FAILED: {
    message: 'cannot download {url}: {problem}',
    action:
      'Nothing was changed. Use a mirror (HF_ENDPOINT), a folder with the files, or another model:\n' +
      '  in the demo:  npm start -- --speech {other}\n' +
      '  for a site:   wardline speech pack speech.pack --recogniser {other}',
    retryable: true,
  },
  SPEECH_NO_DETECTOR: {
    message: 'cannot obtain the voice detector, {requirement}: {problem}',
    action:
      'Nothing was changed. Install python3-pip, and try again. Without Internet access, run\n' +
      '"pip download --no-deps {requirement}" elsewhere, and put that file in the folder of the recogniser.',
    retryable: true,
  },
  SPEECH_MODEL_REFUSED: {
    message: 'the model "{model}" was refused: {problem}',
    action: 'Nothing was changed. docs/administrator/speech.md lists the supported models and their files.',
    retryable: false,
    note: 'Install a [supported model](administrator/speech.md#models).',
  },
  SPEECH_PACK_UNSUPPORTED: {
    message: 'the speech pack was refused: {problem}',
    action: 'Nothing was changed. Upload a file that "wardline speech pack" of this release has made.',
    retryable: false,
    page: { zh: '语音包已被拒绝：该文件不是适用于本版本的语音包。未做任何更改，请向供应商索取。' },
  },
  SPEECH_PACK_UNSIGNED: {
    message: 'the speech pack was refused: no release key of this node has signed it',
    action: 'Nothing was changed. Ask the vendor for a signed pack, or to sign yours.',
    retryable: false,
    page: {
      zh: '语音包已被拒绝：没有本节点所信任的发布密钥的签名。未做任何更改，请向供应商索取已签名的语音包，或请其为该文件签名。',
    },
  },
  SPEECH_PACK_DAMAGED: {
    message: 'the speech pack was refused: {problem}',
    action: 'Nothing was changed. Copy the file again, and upload it.',
    retryable: false,
    page: { zh: '语音包已被拒绝：文件不完整或已损坏。未做任何更改，请重新拷贝后上传。' },
  },
  SPEECH_PACK_NO_SPACE: {
    message: 'the speech pack was refused: {problem}',
    action: 'Nothing was changed. Free or add disk space, and try again.',
    retryable: false,
    page: { zh: '语音包已被拒绝：磁盘空间不足。未做任何更改，请释放空间或扩容后重试。' },
  },
  SPEECH_PACK_TEST_FAILED: {
    message: 'the speech pack was refused: {problem}',
    action: 'Nothing was changed. Check the free memory, or get another pack.',
    retryable: false,
    page: { zh: '语音包已被拒绝：其中的模型未通过测试。未做任何更改，请检查可用内存，或更换语音包。' },
  },
  SPEECH_PACK_REFUSED: {
    message: 'the speech pack was refused: {problem}',
    action: 'Nothing was changed. Upload the pack again.',
    retryable: false,
    page: { zh: '语音包已被拒绝：上传中断或无法保存。未做任何更改，请重新上传。' },
  },
  SPEECH_PACK_BUSY: {
    message: 'a speech pack is being installed',
    action: 'Wait until it has been installed or refused.',
    retryable: false,
    page: {
      en: 'A speech pack is being installed. Wait for the result.',
      zh: '正在安装语音包，请等待安装结束。',
    },
  },
  SPEECH_SERVER_REFUSED: {
    message: 'the FunASR server {url} was refused: {problem}',
    action:
      'Nothing was changed. Check the URL, the server and, for wss://, the certificate given with --ca.',
    retryable: true,
    note: 'The FunASR server did not recognise the test clip. The previous recogniser stays active.',
  },
  SPEECH_NOT_WORKING: {
    message: 'speech recognition is enabled but not working: {problem}',
    action: 'Read Maintenance → Logs at the console. Calls are not affected.',
    retryable: true,
  },
});
