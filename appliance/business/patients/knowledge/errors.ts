/** Error catalogue of the knowledge base. */
import { defineErrors } from '#cluster/base/errors.js';
import { knowledgeHints } from './model/hints.js';

export const articleErrors = defineErrors({
  ARTICLE_NOT_FOUND: {
    message: 'the article does not exist, is not published, or has expired',
    action: 'Search again, or ask a supervisor.',
    retryable: false,
    status: 404,
    page: {
      en: 'The article does not exist, is not published, or has expired. Search again, or ask a supervisor.',
      zh: '文章不存在、未发布或已过期。请重新搜索，或询问坐席主管。',
    },
  },
  ARTICLE_CONFLICT: {
    message: 'another user has changed the article in the meantime',
    action: 'Read the latest version, then repeat your change.',
    retryable: false,
    status: 409,
    page: {
      en: 'Another user has changed the article. Read the latest version, then try again.',
      zh: '其他用户已修改此文章。请查看最新版本后重试。',
    },
  },
  ARTICLE_BAD_TEXT: {
    message: 'the article has no text, or is too long',
    action: knowledgeHints.text.en,
    retryable: false,
    field: 'html',
    page: { en: 'The article has no text, or is too long.', zh: '正文为空或过长。' },
    note: 'After sanitising, the article has no text or more than 40,000 characters of HTML.',
  },
  ARTICLE_OWN_VERSION: {
    message: 'the author of an unreviewed change in a version cannot approve it',
    action: 'Ask another supervisor, duty manager or pharmacist to review it.',
    retryable: false,
    status: 403,
    page: {
      en: 'This version contains your changes, so another person must approve it.',
      zh: '此版本含有您的修改，须由另一人审核。',
    },
  },
  ARTICLE_NEEDS_PHARMACIST: {
    message: 'only a pharmacist can approve medication advice',
    action: 'Ask a user with the pharmacist role to review it.',
    retryable: false,
    status: 403,
    page: {
      en: 'This article contains medication advice, so a pharmacist must approve it.',
      zh: '此文章包含用药建议，须由药师审核。',
    },
  },
  ARTICLE_EXPIRED: {
    message: 'the expiry date is invalid or in the past',
    action: knowledgeHints.expiry.en,
    retryable: false,
    field: 'expiresOn',
    page: {
      en: 'The expiry date is invalid or in the past. Edit the article and change it.',
      zh: '有效期无效或已过。请编辑文章并修改有效期。',
    },
  },
  ARTICLE_BAD_FILE: {
    message: 'the file cannot be imported',
    action: 'Correct the listed problems and import the file again. Nothing has been imported.',
    retryable: false,
    page: {
      en: 'The file cannot be imported. No article was added.',
      zh: '无法导入此文件，未添加任何文章。',
    },
    note: 'The file is damaged, of an unsupported type or has invalid rows, or converting it exceeded the memory limit or 10 s.',
  },
  ARTICLE_IMPORT_BUSY: {
    message: 'this node is converting another file',
    action: 'Try again in a few seconds.',
    retryable: true,
    page: {
      en: 'Another file is being converted. Try again in a few seconds.',
      zh: '正在转换另一个文件，请稍后重试。',
    },
  },
});
