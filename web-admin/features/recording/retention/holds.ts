/**
 * Legal holds and raised classes. The store decides a race with the expiry job: each write here takes effect only if the
 * job has not condemned the recording, and the job condemns a recording only if nothing here protects it.
 */
import { requestErrors } from '#cluster/base/request-errors.js';
import type { RetentionClass } from '#cluster/contracts/recorder.js';
import { addArchived, ofCall } from '#cluster/store/archive/history.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Store } from '#cluster/store/store.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { PanelDependencies } from '#web-admin/http/route-registry.js';
import { keyErrors } from '../keys/errors.js';
import type { CallRetentionView, ClassChange, HoldView, NewHold } from './schemas.js';
import { endOf, isCondemned, isHeldBy, startOf } from './call-conditions.js';
import { retentionErrors } from './errors.js';
import { addYears, longestClass } from './model/retention-rules.js';
import { findYears } from './periods.js';

const BEING_DESTROYED = `FROM expired_recordings
  WHERE erased_wall_ms IS NULL AND ended_wall_ms >= ? AND started_wall_ms <= ?`;
const RELEASED_SHOWN_MAX = 100;

/** @throws PANEL_BAD_REQUEST */
function parseScope(input: NewHold): Pick<HoldView, 'callId' | 'fromWallMs' | 'toWallMs'> {
  const { callId = null, fromWallMs = null, toWallMs = null } = input;
  const isRange = fromWallMs !== null && toWallMs !== null && fromWallMs < toWallMs;
  if (callId === null ? !isRange : (fromWallMs ?? toWallMs) !== null)
    throw requestErrors.PANEL_BAD_REQUEST({
      problem: 'give either callId, or fromWallMs and a later toWallMs',
    });
  return { callId, fromWallMs, toWallMs };
}

export class Holds {
  readonly #deps: Pick<PanelDependencies, 'identity' | 'vaults' | 'seals' | 'clock'>;
  readonly #store: Store;

  constructor(deps: Pick<PanelDependencies, 'identity' | 'vaults' | 'seals' | 'clock' | 'store'>) {
    this.#deps = deps;
    this.#store = deps.store;
  }

  /** Lists all active holds, and then the most recently released ones. */
  async list(): Promise<readonly HoldView[]> {
    const all = (await this.#find(() => true)).toReversed();
    const released = all
      .filter(({ releasedWallMs }) => releasedWallMs !== null)
      .toSorted((a, b) => Number(b.releasedWallMs) - Number(a.releasedWallMs));
    return [
      ...all.filter(({ releasedWallMs }) => releasedWallMs === null),
      ...released.slice(0, RELEASED_SHOWN_MAX),
    ];
  }

  async isActive(holdId: string): Promise<boolean> {
    return (await this.#find((row) => row.hold_id === holdId && row.released_wall_ms === null)).length > 0;
  }

  /** @throws PANEL_NOT_FOUND if the call has never had a recording. */
  async describeCall(callId: string): Promise<CallRetentionView> {
    const { startedWallMs, endedWallMs, classes, expiredWallMs } = await this.#getCall(callId);
    const years = findYears(this.#deps.vaults);
    const holds = await this.#find((row) => isHeldBy(row, { callId, startedWallMs, endedWallMs }));
    if (years === undefined || endedWallMs === null)
      return { retentionClass: null, keptUntilWallMs: null, longerClasses: [], expiredWallMs, holds };
    const retentionClass = longestClass(JSON.parse(classes) as RetentionClass[], years);
    return {
      retentionClass,
      keptUntilWallMs: addYears(endedWallMs, years[retentionClass]),
      longerClasses: (Object.keys(years) as RetentionClass[]).filter(
        (name) => years[name] > years[retentionClass],
      ),
      expiredWallMs,
      holds,
    };
  }

  /** @throws PANEL_NOT_FOUND, RETENTION_EXPIRED, RETENTION_NOT_LONGER, KEYS_NO_VAULT, STORE_... */
  async raiseClass(by: string, callId: string, input: ClassChange): Promise<void> {
    const { retentionClass } = input;
    const before = await this.describeCall(callId);
    if (before.expiredWallMs !== null) throw retentionErrors.RETENTION_EXPIRED({ callId });
    if (before.retentionClass === null) throw keyErrors.KEYS_NO_VAULT();
    if (!before.longerClasses.includes(retentionClass))
      throw retentionErrors.RETENTION_NOT_LONGER({ retentionClass });
    const row = { call_id: callId, retention_class: retentionClass };
    const condition: Statement = [`NOT ${isCondemned('?')}`, callId];
    const isRaised = (await this.#deps.seals.add('raised_classes', row, { condition })) !== undefined;
    this.#deps.identity.audit(by, 'retentionClassRaised', callId, isRaised ? 'done' : 'refused', input);
    if (!isRaised) throw retentionErrors.RETENTION_EXPIRED({ callId });
  }

  /** @throws PANEL_BAD_REQUEST, PANEL_NOT_FOUND, RETENTION_EXPIRED, RETENTION_RANGE_EXPIRING, STORE_... */
  async place(by: string, input: NewHold): Promise<HoldView> {
    const { identity, seals, clock } = this.#deps;
    const { callId, fromWallMs, toWallMs } = parseScope(input);
    const { reason, caseNumber } = input;
    // The store's own condition below does not see an expiry that has been archived.
    const hasExpired = callId !== null && (await this.#getCall(callId)).expiredWallMs !== null;
    // The ID is what the approver of a release sees, so it names the case.
    const holdId = `${caseNumber}#${Buffer.from(identity.options.rng.bytes(3)).toString('hex')}`;
    const row = {
      hold_id: holdId,
      call_id: callId,
      from_wall_ms: fromWallMs,
      to_wall_ms: toWallMs,
      reason,
      case_number: caseNumber,
      placed_by: by,
      placed_wall_ms: Math.floor(clock.wallMs()),
      released_wall_ms: null,
    };
    const isIntact = `NOT ${isCondemned('?')} AND NOT EXISTS (SELECT 1 ${BEING_DESTROYED})`;
    const condition: Statement = [isIntact, callId, fromWallMs, toWallMs];
    const hold = hasExpired ? undefined : await seals.add('legal_holds', row, { condition });
    const range = [fromWallMs, toWallMs].flatMap((wallMs) =>
      wallMs === null ? [] : new Date(wallMs).toISOString(),
    );
    const detail = { name: holdId, reason, caseNumber };
    identity.audit(
      by,
      'holdPlaced',
      callId ?? range.join('/'),
      hold === undefined ? 'refused' : 'done',
      detail,
    );
    if (hold !== undefined) return this.#view(hold);
    if (callId !== null) throw retentionErrors.RETENTION_EXPIRED({ callId });
    const sql = `SELECT IFNULL(MAX(ended_wall_ms), 0) AS wallMs /* number */ ${BEING_DESTROYED}` as const;
    const [last] = await this.#store.readOnce([sql, fromWallMs, toWallMs]);
    throw retentionErrors.RETENTION_RANGE_EXPIRING({ until: new Date(last?.wallMs ?? 0).toISOString() });
  }

  /** Releases a hold whose release a second person has approved. Idempotent. */
  async release(holdId: string, approverId: string): Promise<void> {
    const { identity, seals, clock } = this.#deps;
    const [hold] = await this.#find((row) => row.hold_id === holdId);
    if (hold === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'hold', id: holdId });
    if (hold.releasedWallMs !== null) return;
    await seals.setOnce('legal_holds', { hold_id: holdId }, { released_wall_ms: Math.floor(clock.wallMs()) });
    const detail = { name: holdId, caseNumber: hold.caseNumber };
    identity.audit(approverId, 'holdReleased', hold.callId ?? holdId, 'done', detail);
  }

  async #getCall(callId: string) {
    const statement = [
      `SELECT ${startOf('asked.id')} AS startedWallMs /* number | null */, ${endOf('asked.id')} AS endedWallMs /* number | null */,
        (SELECT json_group_array(retention_class) FROM recording_parts WHERE call_id = asked.id) AS classes /* string */,
        (SELECT expired_wall_ms FROM expired_recordings WHERE call_id = asked.id) AS expiredWallMs /* number | null */
        FROM (SELECT ? AS id) AS asked WHERE IFNULL(endedWallMs, expiredWallMs) IS NOT NULL`,
      callId,
    ] as const;
    const [stored, raised] = await Promise.all([
      this.#store.readLatest(statement),
      this.#store.readLatest(['SELECT retention_class FROM raised_classes WHERE call_id = ?', callId]),
    ]);
    const [archived] = await addArchived(this.#store.port, [], statement, ofCall(callId));
    // The store has the later state of a recording that is expiring.
    const row = [...stored, archived].find((one) => one?.expiredWallMs != null) ?? archived ?? stored[0];
    if (row === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'recording', id: callId });
    const classes = [...(JSON.parse(row.classes) as string[]), ...raised.map((one) => one.retention_class)];
    return { ...row, classes: JSON.stringify(classes) };
  }

  /** Returns the oldest first. */
  async #find(isWanted: (row: TableRow<'legal_holds'>) => boolean): Promise<readonly HoldView[]> {
    const rows = (await this.#deps.seals.read('legal_holds', 'latest')).filter(isWanted);
    return rows.map((row) => this.#view(row)).toSorted((a, b) => a.placedWallMs - b.placedWallMs);
  }

  #view(row: TableRow<'legal_holds'>): HoldView {
    const { identity, clock } = this.#deps;
    const { cache } = identity.options;
    const isReleaseRequested = cache.approvals.some(
      ({ details, state, expiresWallMs }) =>
        details['hold'] === row.hold_id && state === 'pending' && expiresWallMs > clock.wallMs(),
    );
    return {
      holdId: row.hold_id,
      callId: row.call_id,
      fromWallMs: row.from_wall_ms,
      toWallMs: row.to_wall_ms,
      reason: row.reason,
      caseNumber: row.case_number,
      placedWallMs: row.placed_wall_ms,
      releasedWallMs: row.released_wall_ms,
      placedByName: cache.nameOf(row.placed_by),
      isReleaseRequested,
    };
  }
}
