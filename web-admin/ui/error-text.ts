/** What did not go, in the language of the page as far as it is known there. */
import type { ErrorBody } from '../http/endpoint.ts';
import { wordOf, type Texts } from './i18n.tsx';
import { toApiError } from './use-query.ts';

/** Undefined: the server's own words, in English, are all there is. */
export function knownErrorText(t: Texts, body: ErrorBody): string | undefined {
  const { code, message, action, retryAfterSeconds = 1 } = body;
  const known = wordOf(t, 'error', code, { message, action, seconds: retryAfterSeconds });
  return known === code ? undefined : known;
}

/** In one line. */
export function errorText(t: Texts, problem: unknown): string {
  const { body } = toApiError(problem);
  return knownErrorText(t, body) ?? `${body.message}. ${body.action}`;
}
