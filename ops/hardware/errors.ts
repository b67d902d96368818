/** Error catalogue of the hardware monitoring. */
import { defineErrors } from '#cluster/base/errors.js';

export const hardwareErrors = defineErrors({
  UPS_UNREADABLE: {
    message: 'the UPS cannot be read: {problem}',
    action: 'Check its cable or network card, and its settings under Settings → Hardware.',
    retryable: true,
  },
});
