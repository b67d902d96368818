/** What the features declare, combined. The features never import this file. */
import { combineApprovals, type ApprovalKind } from './auth/model/approval-actions.js';
import { SHARED_CATALOGUES } from './error-catalogues.js';
import type { Feature } from './feature.js';
import * as features from './features/index.js';
import { shellMessages, type Translations } from './ui/messages.js';

export const FEATURES: readonly Feature[] = Object.values(features);

function combine<T>(
  partOf: (feature: Feature) => Readonly<Record<string, T>> | undefined,
): Readonly<Record<string, T>> {
  return Object.fromEntries(FEATURES.flatMap((feature) => Object.entries(partOf(feature) ?? {})));
}

/** The definitions by code. They also serve the errors of other processes, which arrive without a status or a page text. */
export const ERRORS = new Map(
  [...SHARED_CATALOGUES, ...FEATURES.flatMap(({ errors = [] }) => errors)]
    .flatMap((catalogue) => Object.entries(catalogue))
    .map(([code, { definition }]) => [code, definition]),
);

function messagesIn(language: keyof Translations): Record<string, string> {
  const texts: Record<string, string> = {};
  for (const [key, text] of Object.entries({ ...shellMessages, ...combine(({ messages }) => messages) }))
    texts[key] = text[language];
  for (const [code, { page }] of ERRORS)
    if (page !== undefined) texts[`error.${code}`] = page[language] ?? '{message}. {action}';
  return texts;
}

export const MESSAGES = { zh: messagesIn('zh'), en: messagesIn('en') } as Translations;
export const APPROVAL_ACTIONS = combineApprovals(FEATURES);
export const APPROVAL_KINDS = [...APPROVAL_ACTIONS.keys()] as ApprovalKind[];

export function routesOf({ routes = {} }: Feature) {
  return typeof routes === 'function' ? routes(APPROVAL_KINDS) : routes;
}
