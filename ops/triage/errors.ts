/** Error catalogue of `wardline triage`. */
import { defineErrors } from '#cluster/base/errors.js';

export const triageSetupErrors = defineErrors({
  TRIAGE_BAD_FILE: {
    message: '{file} was refused: {problem}',
    action:
      'Nothing was changed. Each line needs a label (emergency, hard or plain), a category and a text, separated by tabs.',
    retryable: false,
  },
  TRIAGE_MODEL_REFUSED: {
    message: 'the triage model "{model}" was refused: {problem}',
    action:
      'Nothing was changed. Use a mirror (HF_ENDPOINT) or an intact folder. The rules work without a model.',
    retryable: false,
    note: '[Install it](developer/triage.md#installation) from a mirror or an intact folder.',
  },
});
