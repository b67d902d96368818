/** Selects and masks the live calls for an account. Accounts with the same rights share one list until the calls change. */
import type { Directory } from '#appliance/business/base/directory.js';
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { AGENT_ROLES, callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { maskLiveCalls } from '../auth/model/mask-numbers.js';
import { snapshotFor } from './build-site-snapshot.js';
import { mayMonitor, withoutListeners } from './model/call-guests.js';
import { callsAtSeat, findOwnSeat } from './model/own-seat.js';
import type { SiteSnapshot, SnapshotCall } from './site-snapshot.js';

export class VisibleCalls {
  /** What the lists were made from. */
  #inputs: readonly object[] = [];
  readonly #byRights = new Map<string, readonly SnapshotCall[]>();

  of(account: AccountRecord, snapshot: SiteSnapshot, directory: Directory): readonly SnapshotCall[] {
    const inputs = [snapshot.calls, snapshot.seats, directory];
    if (inputs.some((one, index) => one !== this.#inputs[index])) this.#byRights.clear();
    this.#inputs = inputs;

    const { name, roles, departments } = account;
    const scope = callerScopeOf(account);
    // Require an agent role. Otherwise a user who manages agents could link the own account to a seat and see its
    // callers.
    const maySit = AGENT_ROLES.some((role) => roles.includes(role));
    const seatId = maySit ? findOwnSeat(directory, snapshot, name)?.seatId : undefined;
    // The seat matters only while it has a call from outside the account's departments.
    const addsCall = callsAtSeat(snapshot.calls, seatId).some((call) => !isInScope(scope, call.departmentId));
    const ownSeatId = addsCall ? seatId : undefined;
    const rights = JSON.stringify([roles, departments, ownSeatId]);
    const known = this.#byRights.get(rights);
    if (known !== undefined) return known;

    const { calls } = snapshotFor(snapshot, scope, directory, ownSeatId);
    const masked = seesFullNumbers(roles) ? calls : maskLiveCalls(calls, roles);
    const visible = mayMonitor(roles) ? masked : masked.map(withoutListeners);
    this.#byRights.set(rights, visible);
    return visible;
  }
}
