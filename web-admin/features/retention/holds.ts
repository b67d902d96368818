/**
 * Legal holds and raised classes. The store decides a race with the expiry job: each write here takes effect only if the
 * job has not condemned the recording, and the job condemns a recording only if nothing here protects it.
 */
import type { RetentionClass } from '../../../cluster/contracts/recorder.js';
import type { Statement } from '../../../cluster/store/store-port.js';
import { panelErrors } from '../../errors.js';
import type { Body } from '../../http/contract.js';
import type { PanelDependencies } from '../../http/route-registry.js';
import { keyErrors } from '../keys/errors.js';
import { Tables } from '../keys/tables.js';
import type { CallRetentionView, HoldView } from './api.js';
import { classesOf, endOf, holdsOn, isCondemned } from './call-conditions.js';
import { retentionErrors } from './errors.js';
import { addYears, longestClass } from './model/retention-rules.js';
import { findYears } from './periods.js';

type HoldRow = Omit<HoldView, 'placedByName' | 'isReleaseRequested'> & { readonly placedBy: string };

interface CallRow {
  /** Null if the call has no recording. */
  readonly endedWallMs: number | null;
  readonly classes: string;
  readonly expiredWallMs: number | null;
}

const SELECT_HOLDS = `SELECT hold_id AS holdId, call_id AS callId, from_wall_ms AS fromWallMs, to_wall_ms AS toWallMs,
  reason, case_number AS caseNumber, placed_by AS placedBy, placed_wall_ms AS placedWallMs,
  released_wall_ms AS releasedWallMs FROM legal_holds`;
const BEING_DESTROYED = `FROM expired_recordings
  WHERE erased_wall_ms IS NULL AND ended_wall_ms >= ? AND started_wall_ms <= ?`;
const RELEASED_SHOWN_MAX = 100;

/** @throws PANEL_BAD_REQUEST */
function parseScope(
  input: Body<'POST /api/retention/holds'>,
): Pick<HoldView, 'callId' | 'fromWallMs' | 'toWallMs'> {
  const { callId = null, fromWallMs = null, toWallMs = null } = input;
  const isRange = fromWallMs !== null && toWallMs !== null && fromWallMs < toWallMs;
  if (callId === null ? !isRange : (fromWallMs ?? toWallMs) !== null)
    throw panelErrors.PANEL_BAD_REQUEST({
      problem: 'give either callId, or fromWallMs and a later toWallMs',
    });
  return { callId, fromWallMs, toWallMs };
}

export class Holds {
  readonly #deps: Pick<PanelDependencies, 'identity' | 'vaults' | 'clock'>;
  readonly #tables: Tables;

  constructor(deps: Pick<PanelDependencies, 'identity' | 'vaults' | 'clock' | 'store'>) {
    this.#deps = deps;
    this.#tables = new Tables(deps.store);
  }

  /** Lists all active holds, and then the most recently released ones. */
  list(): Promise<readonly HoldView[]> {
    return this.#find([
      `${SELECT_HOLDS} WHERE released_wall_ms IS NULL
        OR hold_id IN (SELECT hold_id FROM legal_holds ORDER BY released_wall_ms DESC LIMIT ?)
        ORDER BY released_wall_ms IS NOT NULL, placed_wall_ms DESC`,
      RELEASED_SHOWN_MAX,
    ]);
  }

  async isActive(holdId: string): Promise<boolean> {
    const sql = `${SELECT_HOLDS} WHERE hold_id = ? AND released_wall_ms IS NULL`;
    return (await this.#find([sql, holdId])).length > 0;
  }

  /** @throws PANEL_NOT_FOUND if the call has never had a recording. */
  async describeCall(callId: string): Promise<CallRetentionView> {
    const { endedWallMs, classes, expiredWallMs } = await this.#getCall(callId);
    const years = findYears(this.#deps.vaults);
    const holds = await this.#find([
      `${SELECT_HOLDS}, (SELECT ? AS id) AS asked WHERE hold_id IN ${holdsOn('asked.id')} ORDER BY placed_wall_ms`,
      callId,
    ]);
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
  async raiseClass(
    by: string,
    callId: string,
    input: Body<'POST /api/retention/calls/:callId/class'>,
  ): Promise<void> {
    const { retentionClass } = input;
    const before = await this.describeCall(callId);
    if (before.expiredWallMs !== null) throw retentionErrors.RETENTION_EXPIRED({ callId });
    if (before.retentionClass === null) throw keyErrors.KEYS_NO_VAULT();
    if (!before.longerClasses.includes(retentionClass))
      throw retentionErrors.RETENTION_NOT_LONGER({ retentionClass });
    await this.#tables.write([
      `INSERT OR IGNORE INTO raised_classes (call_id, retention_class)
        SELECT id, ? FROM (SELECT ? AS id) AS asked WHERE NOT ${isCondemned('asked.id')}`,
      retentionClass,
      callId,
    ]);
    const sql = 'SELECT 1 FROM raised_classes WHERE call_id = ? AND retention_class = ?';
    const isRaised = (await this.#tables.read('weak', [sql, callId, retentionClass])).length > 0;
    this.#deps.identity.audit(by, 'retentionClassRaised', callId, isRaised ? 'done' : 'refused', input);
    if (!isRaised) throw retentionErrors.RETENTION_EXPIRED({ callId });
  }

  /** @throws PANEL_BAD_REQUEST, PANEL_NOT_FOUND, RETENTION_EXPIRED, RETENTION_RANGE_EXPIRING, STORE_... */
  async place(by: string, input: Body<'POST /api/retention/holds'>): Promise<HoldView> {
    const { identity, clock } = this.#deps;
    const { callId, fromWallMs, toWallMs } = parseScope(input);
    const { reason, caseNumber } = input;
    if (callId !== null) await this.#getCall(callId);
    // The ID is what the approver of a release sees, so it names the case.
    const holdId = `${caseNumber}#${Buffer.from(identity.options.rng.bytes(3)).toString('hex')}`;
    const values = [holdId, callId, fromWallMs, toWallMs, reason, caseNumber, by, Math.floor(clock.wallMs())];
    await this.#tables.write([
      `INSERT INTO legal_holds
        (hold_id, call_id, from_wall_ms, to_wall_ms, reason, case_number, placed_by, placed_wall_ms)
        SELECT ?, ?, ?, ?, ?, ?, ?, ? WHERE NOT ${isCondemned('?')} AND NOT EXISTS (SELECT 1 ${BEING_DESTROYED})`,
      ...values,
      callId,
      fromWallMs,
      toWallMs,
    ]);
    const [hold] = await this.#tables.read<HoldRow>('weak', [`${SELECT_HOLDS} WHERE hold_id = ?`, holdId]);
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
    const sql = `SELECT IFNULL(MAX(ended_wall_ms), 0) AS wallMs ${BEING_DESTROYED}`;
    const [last] = await this.#tables.read<{ wallMs: number }>('weak', [sql, fromWallMs, toWallMs]);
    throw retentionErrors.RETENTION_RANGE_EXPIRING({ until: new Date(last?.wallMs ?? 0).toISOString() });
  }

  /** Releases a hold whose release a second person has approved. Idempotent. */
  async release(holdId: string, approverId: string): Promise<void> {
    const { identity, clock } = this.#deps;
    const [hold] = await this.#tables.read<HoldRow>('weak', [`${SELECT_HOLDS} WHERE hold_id = ?`, holdId]);
    if (hold === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'hold', id: holdId });
    if (hold.releasedWallMs !== null) return;
    const sql = 'UPDATE legal_holds SET released_wall_ms = ? WHERE hold_id = ? AND released_wall_ms IS NULL';
    await this.#tables.write([sql, Math.floor(clock.wallMs()), holdId]);
    const detail = { name: holdId, caseNumber: hold.caseNumber };
    identity.audit(approverId, 'holdReleased', hold.callId ?? holdId, 'done', detail);
  }

  async #getCall(callId: string): Promise<CallRow> {
    const [row] = await this.#tables.readForDisplay<CallRow>([
      `SELECT ${endOf('asked.id')} AS endedWallMs, ${classesOf('asked.id')} AS classes,
        (SELECT expired_wall_ms FROM expired_recordings WHERE call_id = asked.id) AS expiredWallMs
        FROM (SELECT ? AS id) AS asked`,
      callId,
    ]);
    if (row === undefined || (row.endedWallMs ?? row.expiredWallMs) === null)
      throw panelErrors.PANEL_NOT_FOUND({ what: 'recording', id: callId });
    return row;
  }

  async #find(statement: Statement): Promise<readonly HoldView[]> {
    return (await this.#tables.readForDisplay<HoldRow>(statement)).map((row) => this.#view(row));
  }

  #view({ placedBy, ...hold }: HoldRow): HoldView {
    const { identity, clock } = this.#deps;
    const { cache } = identity.options;
    const isReleaseRequested = cache.approvals.some(
      ({ details, state, expiresWallMs }) =>
        details['hold'] === hold.holdId && state === 'pending' && expiresWallMs > clock.wallMs(),
    );
    return { ...hold, placedByName: cache.nameOf(placedBy), isReleaseRequested };
  }
}
