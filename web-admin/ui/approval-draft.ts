/** Keeps a requested change of the network in the browser, because its requester must be there to apply and confirm it. */
import { findJson } from '#cluster/base/json.ts';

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
