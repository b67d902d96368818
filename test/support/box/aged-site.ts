/** Gives a running lab site a past: its own jobs sign, roll up and archive the calls that are written here. */
import { DAY_MS } from '#cluster/base/durations.js';
import { firstIdAt } from '#cluster/base/ids.js';
import { SERIES_NAMES } from '#cluster/store/archive/series.js';
import { encryptCallNumbers, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { notYet, waitFor } from '../wait.js';
import { queryStore } from './store-query.js';
import { clock, requestStore } from './test-box.js';

const BATCH_CALLS = 500;
const WAIT = { deadlineMs: 30 * 60_000, intervalMs: 1000 };

/** In these, each call is a JSON array of its ID, time, encrypted numbers and hashes. */
const CALL = '(SELECT value ->> 0 AS call_id, value ->> 1 AS at, value AS fields FROM json_each(?)) call';
const ROWS = [
  `INSERT INTO call_steps SELECT call_id, step.key, at + step.key * 2000, step.value, 'a',
    '{"department":"reception","agent":"1001","seat":"8001"}' FROM ${CALL},
    json_each('["opened","ivrStep","ivrExit","queued","offered","answered","held","ended"]') step`,
  `INSERT INTO calls (call_id, node, generation, revision, direction, caller, dialled, number_hashes, party_hash, department,
    agent, seat, mos, recording, opened_wall_ms, answered_wall_ms, ended_wall_ms, waited_ms, talked_ms, end_reason)
    SELECT call_id, 'a', 1, at, 'inbound', fields ->> 2, fields ->> 3, fields ->> 4, fields ->> 5, 'reception', '1001', '8001',
    4.3, 1, at, at + 10000, at + 90000, 4000, 80000, 'completed' FROM ${CALL}`,
  `INSERT INTO agent_states SELECT at, '8001', at + 1000, '1001', 'wrapUp', NULL, call_id FROM ${CALL}`,
  `INSERT INTO recording_parts SELECT call_id, call_id, 'a', 'outpatient', at, at + 80000, 80000, 1280000, hex(zeroblob(32)) FROM ${CALL}`,
  `INSERT INTO recording_copies SELECT call_id, node.value FROM ${CALL}, json_each('["a","b","d"]') node`,
  `INSERT INTO recording_keys SELECT call_id, vault.value, hex(zeroblob(20)) FROM ${CALL}, json_each('["v","w"]') vault`,
  `INSERT INTO audit_inbox SELECT call_id || action.key, 'a', at + action.key, 'demo-agent', action.value, call_id, 'done',
    json_object('patient', 'p' || (at % 1000003)) FROM ${CALL}, json_each('["patientViewed","callNotesViewed","numberRevealed"]') action`,
];

export class AgedSite {
  readonly #box: Box;
  readonly #dataKey: DataKey;
  readonly #today = Math.floor(clock.wallMs() / DAY_MS);

  constructor(box: Box) {
    this.#box = box;
    this.#dataKey = DataKey.parse(box.dataKey);
  }

  wallMsOf(daysAgo: number): number {
    return (this.#today - daysAgo) * DAY_MS;
  }

  /** Every call has a caller of its own. */
  callerOf(daysAgo: number, index: number): string {
    return `139${String(daysAgo).padStart(3, '0')}${String(index).padStart(5, '0')}`;
  }

  async write(...statements: readonly Statement[]): Promise<void> {
    const request = {
      path: 'db/execute?transaction',
      body: statements,
      user: 'admin',
      seconds: 120,
    } as const;
    const answer = await requestStore(this.#box, 'a', request);
    if (!answer.startsWith('{"results":[{') || answer.includes('"error"'))
      throw new Error(answer.slice(0, 500));
  }

  /** Keeps the archiver from taking a day before all of it has been written. */
  pause(): Promise<void> {
    const sql = 'INSERT OR REPLACE INTO archive_pauses SELECT value, ? FROM json_each(?)';
    return this.write([sql, this.wallMsOf(-2), JSON.stringify(SERIES_NAMES)]);
  }

  /** Each call has eight steps, three audit entries and the index of a recording, but no audio. */
  async addDay(daysAgo: number, calls: number): Promise<void> {
    for (let first = 0; first < calls; first += BATCH_CALLS) {
      const batch = Array.from({ length: Math.min(BATCH_CALLS, calls - first) }, (_, offset) => {
        const wallMs = this.wallMsOf(daysAgo) + Math.floor(((first + offset) * DAY_MS) / 3 / calls);
        const number = this.callerOf(daysAgo, first + offset);
        const { caller, dialled, number_hashes } = encryptCallNumbers(this.#dataKey, number, '01065129000');
        const [partyHash] = partyHashes(this.#dataKey, number);
        return [`${firstIdAt(wallMs)}a-------00000000000`, wallMs, caller, dialled, number_hashes, partyHash];
      });
      await this.write(...ROWS.map((sql): Statement => [sql, JSON.stringify(batch)]));
    }
  }

  /** Waits until the calls have been rolled up and their audit entries signed, and resumes the archiver. */
  async resume(): Promise<void> {
    const old = String(this.wallMsOf(0));
    await this.#untilNone(`SELECT (SELECT COUNT(*) FROM audit_inbox),
      (SELECT COUNT(*) FROM report_periods WHERE changes > rolled_up AND start_wall_ms < ${old})`);
    await this.write(['DELETE FROM archive_pauses']);
  }

  /** The last entry of an audit log stays in the store, however old it is. */
  untilArchived(): Promise<void> {
    const old = String(this.wallMsOf(41));
    return this.#untilNone(`SELECT (SELECT COUNT(*) FROM calls WHERE opened_wall_ms < ${old}),
      (SELECT COUNT(*) FROM recording_parts WHERE started_wall_ms < ${old}),
      (SELECT COUNT(*) FROM report_segments WHERE wall_ms < ${old}),
      (SELECT COUNT(*) FROM audit_entries own WHERE wall_ms < ${old}
        AND EXISTS (SELECT 1 FROM audit_entries WHERE log_id = own.log_id AND idx > own.idx))`);
  }

  async #untilNone(sql: string): Promise<void> {
    const check = async () => {
      const [counts = []] = await queryStore(this.#box, sql, 'a').catch(() => [['no answer']]);
      return counts.every((count) => count === 0) || notYet(counts);
    };
    await waitFor(`all are 0: ${sql}`, check, WAIT);
  }
}
