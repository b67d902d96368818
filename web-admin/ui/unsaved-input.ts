/**
 * Keeps unsaved form input across navigation within the panel. It is held only in memory, because it may contain
 * callers' numbers and browser storage persists after the user has left.
 */

interface UnsavedInput {
  readonly accountId: string;
  readonly value: unknown;
  /** True if it may be discarded without a warning, because the server also has it or it is quick to retype. */
  readonly isKept: boolean;
}

const unsavedInputs = new Map<string, UnsavedInput>();

/** Whether the browser must ask before unloading, even if the user has since moved to another page. */
export function hasInputAtRisk(): boolean {
  return [...unsavedInputs.values()].some((one) => !one.isKept);
}

/** Returns the unsaved input, or undefined if there is none or it belongs to another account. */
export function findUnsavedInput(what: string, accountId: string): unknown {
  const found = unsavedInputs.get(what);
  return found?.accountId === accountId ? found.value : undefined;
}

/** Returns true if a reload would lose unsaved input. */
export function hasUnsavedInput(): boolean {
  return unsavedInputs.size > 0;
}

/**
 * Stores unsaved input.
 * @param value Undefined clears the entry.
 */
export function keepUnsavedInput(what: string, accountId: string, value: unknown, isKept = false): void {
  if (value === undefined) unsavedInputs.delete(what);
  else unsavedInputs.set(what, { accountId, value, isKept });
}
