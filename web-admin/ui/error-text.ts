/** Translates API errors into the page's language where a text exists. */
import type { ErrorBody } from '../http/endpoint.ts';
import { codeText, type Texts } from './i18n.tsx';
import { toApiError } from './api.ts';

/** Returns the translated error, or undefined if only the server's English message is available. */
export function knownErrorText(t: Texts, body: ErrorBody): string | undefined {
  const { code, message, action, retryAfterSeconds = 1 } = body;
  if (body.isKept === true) return t('common.awaitsApproval');
  const known = codeText(t, 'error', code, { message, action, seconds: retryAfterSeconds });
  return known === code ? undefined : known;
}

/** Formats any error as one line. */
export function errorText(t: Texts, problem: unknown): string {
  const { body } = toApiError(problem);
  return knownErrorText(t, body) ?? `${body.message}. ${body.action}`;
}
