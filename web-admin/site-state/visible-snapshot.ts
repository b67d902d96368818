/** Reduces the site snapshot to what one account may see. */
import type { Directory } from '#appliance/business/base/directory.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { isWallBoard } from '#appliance/business/base/model/roles.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { approvalsFor, withoutStaff } from './build-site-snapshot.js';
import type { SiteSnapshot } from './site-snapshot.js';
import { VisibleCalls } from './visible-calls.js';

export class VisibleSnapshot {
  readonly #calls = new VisibleCalls();

  /** Returns `whole` itself if nothing is hidden, so that it is serialised once for all such accounts (json-text.ts). */
  of(account: AccountRecord, whole: SiteSnapshot, directory: Directory): SiteSnapshot {
    const calls = this.#calls.of(account, whole, directory);
    const snapshot = calls === whole.calls ? whole : { ...whole, calls };
    if (isWallBoard(account.roles)) return withoutStaff(snapshot);
    const approvals = approvalsFor(whole, account);
    const { helpRequests: allRequests = [] } = whole;
    const helpRequests = allRequests.filter(
      ({ agentId, departmentIds }) =>
        supervises(account, departmentIds) || agentId === findAgent(directory, account.name)?.id,
    );
    const seesAll = approvals.length === whole.approvals.length && helpRequests.length === allRequests.length;
    return seesAll ? snapshot : { ...snapshot, approvals, helpRequests };
  }
}
