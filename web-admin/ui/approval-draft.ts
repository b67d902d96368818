/** Keeps a requested change in the browser, because its requester must send exactly the same again after the approval. */
import { findJson } from '#cluster/base/json.ts';
import { toApiError } from './api.ts';

interface Draft<T> {
  /** The settings that it changes, as JSON. */
  readonly base: string;
  readonly settings: T;
}

const keyOf = (name: string): string => `wardline.networkDraft.${name}`;

/** Returns undefined if the settings have changed since the draft was made. */
export function findDraft<T>(name: string, present: T): T | undefined {
  const draft = findJson(localStorage.getItem(keyOf(name)) ?? '') as Draft<T> | undefined;
  return draft?.base === JSON.stringify(present) ? draft.settings : undefined;
}

export function saveDraft<T>(name: string, present: T, settings: T): void {
  localStorage.setItem(keyOf(name), JSON.stringify({ base: JSON.stringify(present), settings }));
}

export function removeDraft(name: string): void {
  localStorage.removeItem(keyOf(name));
}

/** A private key may have been pasted along with a certificate. */
const isSecret = ([field, value]: [string, unknown]): boolean =>
  /password|secret/i.test(field) || (typeof value === 'string' && value.includes('PRIVATE KEY'));

/** Keeps a form's values, without its top-level secrets, if `request` fails for lack of an approval. */
export async function keepUntilApproved(
  name: string,
  present: object,
  values: object,
  request: Promise<unknown>,
): Promise<void> {
  try {
    await request;
  } catch (error) {
    if (toApiError(error).body.code === 'PANEL_APPROVAL_REQUIRED')
      saveDraft(
        name,
        present,
        Object.fromEntries(Object.entries(values).filter((entry) => !isSecret(entry))),
      );
    throw error;
  }
  removeDraft(name);
}
