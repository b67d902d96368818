/** Whether a carrier may keep only one of a pair's two registrations, and so refuse the calls of one node. Pure. */

interface Registration {
  readonly homeNodeId: string;
  readonly isRegistered: boolean;
  readonly listsOthers?: boolean;
}

/**
 * A registrar lists all bindings of an account in each response, so the later of two responses names both nodes (RFC 3261
 * 10.3, step 8). If neither does, only a call can tell: some border controllers keep both and show each node its own.
 * @param statuses What each node reports about one trunk. A dedicated line has only one registration.
 */
export function mayKeepOneRegistration(
  statuses: readonly { readonly registrations: readonly Registration[] }[],
): boolean {
  const granted = statuses
    .flatMap(({ registrations }) => registrations)
    .filter(({ isRegistered }) => isRegistered);
  const homes = new Set(granted.map(({ homeNodeId }) => homeNodeId));
  return homes.size > 1 && granted.every(({ listsOthers }) => listsOthers === false);
}
