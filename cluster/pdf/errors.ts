/** Error catalogue of PDF reports. */
import { defineErrors } from '../base/errors.js';

export const pdfErrors = defineErrors({
  REPORT_FONT_MISSING: {
    message: 'the font {path} is not installed',
    action:
      'Use the panel of another node. On your own Debian, install the package fonts-wqy-microhei. The JSON report needs no font.',
    retryable: false,
    page: {
      en: 'The report font is missing. Install the package fonts-wqy-microhei on this node, or download the JSON report.',
      zh: '缺少报告字体。请在本节点安装 fonts-wqy-microhei 软件包，或下载 JSON 报告。',
    },
  },
});
