/** Finds the templates that the provider has refused, which a mistyped code otherwise hides until a patient needs it. */
import type { DataContext } from '../../base/context.js';
import { findRemedy } from './model/refusals.js';
import { openContent } from './sms-rows.js';

const LATEST = `SELECT state, problem, sealed FROM sms_messages INDEXED BY sms_messages_claimed
  WHERE claimed_wall_ms > 0 AND purpose IS NOT NULL ORDER BY claimed_wall_ms DESC LIMIT 500`;

/** @returns The provider's error code by the template's code, unless a later message with that template was accepted. */
export async function readRefusedTemplates(context: DataContext): Promise<ReadonlyMap<string, string>> {
  const refused = new Map<string, string>();
  for (const { state, problem, sealed } of (await context.store.readReplica([LATEST])).toReversed()) {
    if (state === 'sent' || state === 'delivered') {
      if (refused.size > 0) refused.delete(openContent(context, sealed).providerId ?? '');
    } else if (problem !== null && ['template', 'variables'].includes(findRemedy(problem) ?? ''))
      refused.set(openContent(context, sealed).providerId ?? '', problem);
  }
  return refused;
}
