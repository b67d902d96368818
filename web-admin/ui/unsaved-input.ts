/**
 * What somebody has begun to fill in: a look at another page loses nothing. It lies in the memory of this page alone: it
 * may have numbers of callers, and what a browser stores stays there when its user has gone.
 */

interface Begun {
  readonly accountId: string;
  readonly value: unknown;
  /** Nobody need be asked before it is gone: the server has it as well, or it is soon typed again. */
  readonly isKept: boolean;
}

const begun = new Map<string, Begun>();

/** Also on another page: the browser asks before all is gone. */
function warn(event: BeforeUnloadEvent): void {
  event.preventDefault();
}

/** @returns undefined when nothing was begun, or by somebody else */
export function findBegun(what: string, accountId: string): unknown {
  const found = begun.get(what);
  return found?.accountId === accountId ? found.value : undefined;
}

/** Loading the page anew would lose it. */
export function hasBegun(): boolean {
  return begun.size > 0;
}

/** @param value undefined: there is nothing any more */
export function keepBegun(what: string, accountId: string, value: unknown, isKept = false): void {
  if (value === undefined) begun.delete(what);
  else begun.set(what, { accountId, value, isKept });
  const isAtRisk = [...begun.values()].some((one) => !one.isKept);
  if (isAtRisk) window.addEventListener('beforeunload', warn);
  else window.removeEventListener('beforeunload', warn);
}
