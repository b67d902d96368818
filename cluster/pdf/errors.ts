/** Error catalogue of PDF reports. */
import { defineErrors } from '../base/errors.js';

export const pdfErrors = defineErrors({
  REPORT_FONT_MISSING: {
    message: 'the font {path} is not installed',
    action: 'Run "apt-get install fonts-wqy-microhei" on this node. The JSON report needs no font.',
    retryable: false,
  },
});
