/** Reads logins and cut-off calls from the leader, because a lagging replica could cause a duplicate callback. */
import type { Row, Statement } from '#cluster/store/store-port.js';
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
import { RqliteCallbacks, type RqliteCallbacksOptions } from './rqlite-callbacks.js';
import type { CutOffCall, LoginRecord, SiteRecoveryPort } from '../ports/site-recovery-port.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';

const OF_NODES = 'node IN (SELECT value FROM json_each(?))';
const CUT_OFF = `SELECT call_id, direction, caller, department, priority, is_emergency, opened_wall_ms,
  call_id IN (SELECT call_id FROM queue_entries WHERE reason IN ('lost', 'abandoned')) AS has_callback FROM calls`;
/** A revision is the wall-clock time of the write (outbox-cdrs.ts). */
const LAST_WRITE = `SELECT MAX(revision) AS wall_ms FROM
  (SELECT revision FROM calls WHERE ${OF_NODES} ORDER BY opened_wall_ms DESC LIMIT 1000)`;
/** Call control accepts a new staff config only from a leader, so the replica may know of a removal that it does not. */
const LOGINS_OF_STAFF = `WITH staff AS (SELECT json FROM config_versions WHERE kind = 'staff' AND is_active = 1)
  SELECT seat_id, not_ready_reason, revision, iif(NOT EXISTS (SELECT 1 FROM staff)
    OR agent_id IN (SELECT value ->> 'id' FROM staff, json_each(staff.json, '$.config.agents')), agent_id, NULL) AS agent_id
  FROM seat_logins`;

function textOrNull(value: unknown): string | null {
  return typeof value === 'string' ? value : null;
}

function loginOf(row: Row): LoginRecord {
  return {
    seatId: String(row['seat_id']),
    agentId: textOrNull(row['agent_id']),
    notReadyReason: textOrNull(row['not_ready_reason']),
    revision: Number(row['revision']),
  };
}

function cutOffCallOf(row: Row, dataKey: DataKeyPort): CutOffCall {
  return {
    callId: String(row['call_id']),
    callbackNumber:
      row['direction'] === 'inbound' && !row['has_callback']
        ? dataKey.decrypt('calls.caller', String(row['caller']))
        : '',
    department: textOrNull(row['department']),
    priority: Number(row['priority']),
    isEmergency: row['is_emergency'] === 1,
    openedWallMs: Number(row['opened_wall_ms']),
  };
}

export class RqliteSiteRecovery implements SiteRecoveryPort {
  readonly #options: RqliteCallbacksOptions;

  constructor(options: RqliteCallbacksOptions) {
    this.#options = options;
  }

  async findLogins(): Promise<readonly LoginRecord[]> {
    return (await this.#query(['SELECT * FROM seat_logins ORDER BY revision'])).map(loginOf);
  }

  async findReplicatedLogins(): Promise<readonly LoginRecord[]> {
    const { store, deadlineMs } = this.#options;
    return (await store.query([LOGINS_OF_STAFF], 'none', deadlineMs)).map(loginOf);
  }

  async findCallbacksOf(homeNodeIds: readonly string[]): Promise<readonly CallbackRecord[]> {
    const callbacks = new RqliteCallbacks(this.#options);
    const found = homeNodeIds.map((id) => callbacks.findCallbacks(id, Number.MAX_SAFE_INTEGER));
    return (await Promise.all(found)).flat();
  }

  async findOpenCalls(nodeIds: readonly string[]): Promise<readonly CutOffCall[]> {
    const where = `ended_wall_ms IS NULL AND revision > 0 AND ${OF_NODES} ORDER BY opened_wall_ms`;
    return (await this.#query([`${CUT_OFF} WHERE ${where}`, JSON.stringify(nodeIds)])).map((row) =>
      cutOffCallOf(row, this.#options.dataKey),
    );
  }

  async findLastWriteWallMs(nodeIds: readonly string[]): Promise<number> {
    const [row] = await this.#query([LAST_WRITE, JSON.stringify(nodeIds)]);
    return Number(row?.['wall_ms'] ?? 0);
  }

  async findOrphans(
    nodeId: string,
    openedWallMs: number,
    endedWallMs: number,
  ): Promise<readonly CutOffCall[]> {
    const where = "opened_wall_ms >= ? AND ended_wall_ms >= ? AND node = ? AND end_reason = 'processDied'";
    const values = [Math.floor(openedWallMs), Math.floor(endedWallMs), nodeId];
    return (await this.#query([`${CUT_OFF} WHERE ${where}`, ...values])).map((row) =>
      cutOffCallOf(row, this.#options.dataKey),
    );
  }

  #query(statement: Statement): Promise<readonly Row[]> {
    return this.#options.store.query(statement, 'weak', this.#options.deadlineMs);
  }
}
