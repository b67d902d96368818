/** What the features declare, combined. The features receive it through `RouteParts` and never import this file. */
import { combineApprovals, type ApprovalKind } from './auth/model/approval-actions.js';
import { SHARED_ERROR_FIELDS, SHARED_ERROR_STATUS } from './errors.js';
import type { Feature } from './feature.js';
import * as features from './features/index.js';
import type { Contract } from './http/contract.js';
import { combineMessages } from './ui/messages.js';

export const FEATURES: readonly Feature[] = Object.values(features);

function combine<T>(
  partOf: (feature: Feature) => Readonly<Record<string, T>> | undefined,
): Readonly<Record<string, T>> {
  return Object.fromEntries(FEATURES.flatMap((feature) => Object.entries(partOf(feature) ?? {})));
}

export const MESSAGES = combineMessages(FEATURES);
export const APPROVAL_ACTIONS = combineApprovals(FEATURES);
export const APPROVAL_KINDS = [...APPROVAL_ACTIONS.keys()] as ApprovalKind[];
export const HTTP_STATUS = { ...SHARED_ERROR_STATUS, ...combine(({ errorStatus }) => errorStatus) };
export const FIELD_OF_ERROR = { ...SHARED_ERROR_FIELDS, ...combine(({ errorFields }) => errorFields) };

/** The server registers no API route that is not listed here. */
export const CONTRACT = combine(({ api }) =>
  typeof api === 'function' ? api(APPROVAL_KINDS) : api,
) as Readonly<Contract>;
