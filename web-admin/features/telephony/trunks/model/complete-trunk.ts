/** What a trunk's form derives, so that its user enters the address and the number once. Pure. */
import { normaliseNumber, type NumberPlan } from '#cluster/base/telephone-number.js';

/** A host name gives none, because calls from these addresses need no password and DNS can change. */
export function deriveSources(host = ''): string[] {
  return /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host.trim()) ? [host.trim()] : [];
}

/** An account counts only if it is written as a whole number. One such as 80012345 would pass for a local number. */
export function deriveCallerId(
  {
    callerId = '',
    user = '',
  }: { readonly callerId?: string | undefined; readonly user?: string | undefined },
  plan: NumberPlan | undefined,
): string | undefined {
  const written = callerId.trim() || /^(?:\+\d{8,15}|0[1-9]\d{9,10})$/.exec(user)?.[0];
  return written && plan ? (normaliseNumber(written, plan) ?? written) : written;
}
