/** The table of the review list. */
import type { ReviewContent, ReviewEntry } from '#cluster/contracts/his-review.js';
import { OPERATION_NAMES, OPERATIONS } from '#cluster/schema/his-catalogue.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import type { HisEvent } from '../../connectors/his-adapter.js';
import { safeType, TEXT_CHARACTERS_MAX } from '../../connectors/interfaces/message-log.js';

/** The operations that return other records than patients, as JSON. */
const WITHOUT_NUMBERS = JSON.stringify(
  OPERATION_NAMES.filter((name) => (OPERATIONS[name].record ?? 'patient') !== 'patient'),
);

interface Hl7Source {
  readonly hl7: string;
  /** How many rows of his_review_parts continue `hl7`. */
  readonly partCount?: number;
  /** Only for a record of a file, which release 1.3.0 has left here. */
  readonly exportedWallMs?: number | undefined;
  readonly loadedBy?: string | undefined;
}

export interface HeldMessage extends Omit<ReviewEntry, 'canReplay'> {
  readonly content: ReviewContent;
  /** It answers a query of ours, and so announces no change. */
  readonly isResponse?: true | undefined;
  /** What a replay starts from: an HL7 message in base64, or else the events that were read. */
  readonly source?:
    | Hl7Source
    | {
        readonly events: readonly HisEvent[];
        readonly eventWallMs?: number | undefined;
        /** As in `Hl7Source`. */
        readonly loadedBy?: string | undefined;
      }
    | undefined;
}

const FIELD = 'his_reviews.sealed';
/** 1 MiB in base64. A larger Raft entry would delay the store's heartbeats. */
const SOURCE_CHARACTERS_MAX = 1_400_000;
const PART_BYTES = 192 * 1024;
/** 192 MiB of messages, so that a sender whose messages are all refused cannot fill the store. */
const PARTS_MAX = 1024;

const INTO = `INTO his_reviews
  (id, interface_id, type, reason, problem, can_replay, wall_ms, changed_wall_ms, sealed) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`;
const COLUMNS = 'id, interface_id AS interfaceId, type, reason, problem, wall_ms AS wallMs';
const OPEN = 'FROM his_reviews WHERE sealed IS NOT NULL';
const LIST = `SELECT ${COLUMNS}, can_replay, (SELECT COUNT(*) ${OPEN}) AS count ${OPEN}
  ORDER BY reason = 'unsupported', reason = 'invalid', reason = 'fileChange', wall_ms LIMIT 200`;

export function planClose(id: string, nowWallMs: number): Statement {
  return [
    'UPDATE his_reviews SET sealed = NULL, changed_wall_ms = ? WHERE id = ?',
    Math.floor(nowWallMs),
    id,
  ];
}

export class ReviewStore {
  readonly #context: FeatureContext;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  /** A message that is refused again has one entry, with the latest reason. */
  planPut(held: HeldMessage, onConflict: 'REPLACE' | 'IGNORE' = 'REPLACE'): Statement {
    const { id, interfaceId, type, reason, problem, wallMs, content, source, isResponse } = held;
    const { dataKey, clock } = this.#context;
    const canReplay = source !== undefined && JSON.stringify(source).length <= SOURCE_CHARACTERS_MAX;
    const kept = {
      content: { ...content, text: content.text.slice(0, TEXT_CHARACTERS_MAX) },
      source: canReplay ? source : undefined,
      isResponse,
    };
    const encrypted = dataKey.encrypt(FIELD, JSON.stringify(kept));
    const times = [wallMs, clock.wallMs()].map(Math.floor);
    const sql = `INSERT OR ${onConflict} ${INTO}`;
    return [sql, id, interfaceId, safeType(type), reason, problem, canReplay, ...times, encrypted];
  }

  /**
   * Stores all but the start of a large message, each part in a transaction of its own.
   * @returns The source for `planPut`, or undefined if there is no room.
   */
  async putParts(id: string, bytes: Buffer): Promise<Hl7Source | undefined> {
    const { store, dataKey, clock } = this.#context;
    if (bytes.length <= PART_BYTES) return { hl7: bytes.toString('base64') };
    const partCount = Math.ceil(bytes.length / PART_BYTES) - 1;
    const [used] = await store.read(['SELECT COUNT(*) AS count FROM his_review_parts WHERE id <> ?', id]);
    if (Number(used?.count) + partCount > PARTS_MAX) return undefined;
    const partAt = (position: number): string =>
      bytes.toString('base64', position * PART_BYTES, (position + 1) * PART_BYTES);
    const sql = 'INSERT OR REPLACE INTO his_review_parts VALUES (?, ?, ?, ?)';
    for (let position = 1; position <= partCount; position += 1)
      await store.write([
        [sql, id, position, Math.floor(clock.wallMs()), dataKey.encrypt(FIELD, partAt(position))],
      ]);
    return { hl7: partAt(0), partCount };
  }

  /** Undefined if a part is missing. */
  async findBytes(id: string, { hl7, partCount = 0 }: Hl7Source): Promise<Buffer | undefined> {
    const { store, dataKey } = this.#context;
    const parts = [Buffer.from(hl7, 'base64')];
    for (let position = 1; position <= partCount; position += 1) {
      const [row] = await store.read([
        'SELECT sealed FROM his_review_parts WHERE id = ? AND position = ?',
        id,
        position,
      ]);
      if (row === undefined) return undefined;
      parts.push(Buffer.from(dataKey.decrypt(FIELD, row.sealed), 'base64'));
    }
    return Buffer.concat(parts);
  }

  async list(): Promise<{
    readonly entries: readonly ReviewEntry[];
    readonly count: number;
  }> {
    const rows = await this.#context.store.readLatest([LIST]);
    return {
      entries: rows.map(
        ({ count, can_replay, ...row }) => ({ ...row, canReplay: can_replay === 1 }) as ReviewEntry,
      ),
      count: Number(rows[0]?.count ?? 0),
    };
  }

  /** Counts the open entries whose patient is in doubt, or whose sender believes that they are stored. */
  async countDoubts(): Promise<number> {
    const sql = `SELECT COUNT(*) AS count ${OPEN} AND reason NOT IN ('invalid', 'unsupported')`;
    return Number((await this.#context.store.readReplica([sql]))[0]?.count);
  }

  /** Returns the IDs of the entries that `countDoubts` counts. */
  async listDoubts(): Promise<readonly string[]> {
    const rows = await this.#context.store.read([
      `SELECT id ${OPEN} AND reason NOT IN ('invalid', 'unsupported')`,
    ]);
    return rows.map(({ id }) => id);
  }

  /** Returns the IDs of the open entries, except those whose type rules out a report. */
  async listPossibleReports(): Promise<readonly string[]> {
    const rows = await this.#context.store.read([
      `SELECT id ${OPEN} AND substr(type, 1, 4) NOT IN ('ADT^', 'SIU^', 'RDE^') AND type NOT IN ('pollAppointments', 'pollEncounters')
        AND (reason <> 'unsupported' OR substr(type, 1, 3) IN ('ORU', 'OUL', 'MDM'))`,
    ]);
    return rows.map(({ id }) => id);
  }

  /** Returns the IDs of the open entries, except those whose type states no numbers of a patient. */
  async listPossibleNumbers(): Promise<readonly string[]> {
    const rows = await this.#context.store.read([
      `SELECT id ${OPEN} AND reason NOT IN ('unsupported', 'fileChange') AND (reason <> 'invalid' OR substr(type, 1, 3) = 'ADT')
        AND substr(type, 1, 3) NOT IN ('ORU', 'OUL', 'MDM', 'SIU', 'RDE') AND type NOT IN (SELECT value FROM json_each(?))`,
      WITHOUT_NUMBERS,
    ]);
    return rows.map(({ id }) => id);
  }

  /** Returns undefined unless the entry is open. */
  async find(id: string): Promise<HeldMessage | undefined> {
    const [row] = await this.#context.store.read([`SELECT ${COLUMNS}, sealed ${OPEN} AND id = ?`, id]);
    return row && this.#decrypt(row);
  }

  /** @throws HIS_NOT_FOUND unless the entry is open. */
  async get(id: string): Promise<HeldMessage> {
    const held = await this.find(id);
    if (held === undefined) throw businessErrors.HIS_NOT_FOUND({ what: 'message' });
    return held;
  }

  #decrypt({ sealed, ...entry }: { readonly sealed: string | null }): HeldMessage {
    const { dataKey } = this.#context;
    return { ...entry, ...JSON.parse(dataKey.decrypt(FIELD, String(sealed))) } as HeldMessage;
  }
}
