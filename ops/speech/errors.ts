/** Error catalogue of `wardline speech`. */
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
      '  on a node:    sudo wardline speech install {other}',
    retryable: true,
  },
  SPEECH_MODEL_REFUSED: {
    message: 'the model "{model}" was refused: {problem}',
    action: 'Nothing was changed. docs/administrator/speech.md lists the supported models and their files.',
    retryable: false,
    note: 'Install a [supported model](administrator/speech.md#models).',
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
    action: 'Read "journalctl -u wardline-speech". Calls are not affected.',
    retryable: true,
  },
});
