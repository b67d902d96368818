/** Error catalogue of the knowledge base. */
import { defineErrors } from '#cluster/base/errors.js';

export const articleErrors = defineErrors({
  ARTICLE_NOT_FOUND: {
    message: 'the article does not exist, is not published, or has expired',
    action: 'Search again, or ask a supervisor.',
    retryable: false,
  },
  ARTICLE_CONFLICT: {
    message: 'another user has changed the article in the meantime',
    action: 'Read the latest version, then repeat your change.',
    retryable: false,
  },
  ARTICLE_BAD_TEXT: {
    message: 'the article has no text, or is too long',
    action: 'Enter the text of the article, and split it if it is very long.',
    retryable: false,
  },
  ARTICLE_OWN_VERSION: {
    message: 'the author of a version cannot approve it',
    action: 'Ask another supervisor, duty manager or pharmacist to review it.',
    retryable: false,
  },
  ARTICLE_NEEDS_PHARMACIST: {
    message: 'only a pharmacist can approve medication advice',
    action: 'Ask a user with the pharmacist role to review it.',
    retryable: false,
  },
  ARTICLE_EXPIRED: {
    message: 'the expiry date is invalid or in the past',
    action: 'Enter a date from today onwards, or leave it empty.',
    retryable: false,
  },
  ARTICLE_BAD_FILE: {
    message: 'the file cannot be imported',
    action: 'Correct the listed problems and import the file again. Nothing has been imported.',
    retryable: false,
  },
  ARTICLE_IMPORT_BUSY: {
    message: 'this node is converting another file',
    action: 'Try again in a few seconds.',
    retryable: true,
  },
});
