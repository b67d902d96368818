/**
 * What one feed has last read of each record. A record's digest is written in the transaction that indexes the record, so
 * after a failure at any point, the next round finds exactly the changes that are not stored.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import type { HoldDecision } from '#cluster/contracts/his-review.js';
import type { HoldKind, PollName } from '#cluster/schema/his-catalogue.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { FeatureContext } from '../../../base/feature.js';
import type { IndexIngest, Planned, Submission } from '../../patient-index/index-ingest.js';
import type { IndexKeys } from '../../patient-index/index-keys.js';
import { decryptFields } from '../../patient-index/index-rows.js';
import { CLOCK_MARGIN_MS, type IndexWriter } from '../../patient-index/index-writer.js';
import type { PatientDirectory } from '../../patient-index/patient-directory.js';
import type { InputCounts } from '../../patient-index/review/input-counts.js';
import type { ReviewList } from '../../patient-index/review/review-list.js';
import { IdentityError, type HisEvent } from '../his-adapter.js';
import type { InterfaceLink } from '../interfaces/interface-link.js';
import type { InterfaceLinks } from '../interfaces/interface-links.js';
import type { PollLease } from './poll-lease.js';
import type { StoredItem } from './rules.js';

export interface PollParts {
  readonly keys: IndexKeys;
  readonly writer: IndexWriter;
  readonly ingest: IndexIngest;
  readonly reviews: ReviewList;
  readonly counts: InputCounts;
  readonly directory: PatientDirectory;
  readonly links: InterfaceLinks;
}

export interface Feed {
  readonly name: PollName;
  readonly link: InterfaceLink;
  readonly lease: PollLease;
  /** Is part of every digest, and is renewed with the mapping, so that all records are then read again. */
  readonly generation: string;
  /** No round of this generation has been complete yet. */
  readonly isFirst: boolean;
  /** When the site first polled this feed. */
  readonly startWallMs: number;
}

export interface Version {
  readonly ref: string;
  /** Empty for a record that the lists no longer have. */
  readonly digest: string;
  readonly day: string;
}

export interface Change extends Version {
  readonly events: readonly HisEvent[];
  readonly askedWallMs: number;
  /** A first poll or another mapping has rewritten an indexed record. The HIS may not have changed it. */
  readonly isBaseline: boolean;
}

export interface Hold extends Version {
  readonly kind: HoldKind;
  readonly storedDigest: string;
  readonly decision: HoldDecision | null;
}

export interface Stored {
  readonly polled: (Version & { readonly generation: string; readonly wallMs: number }) | undefined;
  readonly item: StoredItem | undefined;
  readonly patientId: string | undefined;
}

const ROWS_PER_WRITE = 2000;
export const ROWS_PER_READ = 200;
const ATTEMPTS_MAX = 4;

export const SET_CURSOR = 'INSERT OR REPLACE INTO his_cursors (feed, wall_ms) VALUES (?, ?)';
export const NO_HOLD = 'hold_kind = NULL, hold_digest = NULL, hold_wall_ms = NULL, decision = NULL';
const DIGESTS = `SELECT group_concat(digest) AS digests /* string | null */ FROM his_polled
  WHERE day = ? AND feed = ? AND digest <> ''`;
const HOLDS = `SELECT ref, day, hold_kind AS kind, hold_digest AS digest, digest AS storedDigest, decision
  FROM his_polled INDEXED BY his_polled_held WHERE hold_kind IS NOT NULL AND feed = ? AND day = ?`;
const POLLED = `SELECT ref, digest, day, generation, wall_ms AS wallMs FROM his_polled WHERE ref IN (SELECT value FROM json_each(?))`;
const ITEMS = `SELECT i.ref, json_remove(i.fields, '$.stated') AS fields /* string */, p.fields ->> 'id' AS patient_id /* string */
  FROM his_items i JOIN his_patients p ON p.ref = i.patient_ref
  WHERE i.ref IN (SELECT value FROM json_each(?)) AND +i.kind <> 'report'`;
const PUT =
  'INSERT OR REPLACE INTO his_polled (ref, feed, day, digest, generation, wall_ms) VALUES (?, ?, ?, ?, ?, ?)';
const HOLD = `INSERT INTO his_polled (ref, feed, day, digest, generation, wall_ms, hold_kind, hold_digest, hold_wall_ms)
  SELECT value ->> 0, ?, value ->> 1, '', '', 0, value ->> 2, value ->> 3, ? FROM json_each(?) WHERE true
  ON CONFLICT DO UPDATE SET day = excluded.day, hold_kind = excluded.hold_kind, hold_digest = excluded.hold_digest,
    hold_wall_ms = excluded.hold_wall_ms, decision = NULL`;

export function split<Item>(items: readonly Item[], size: number): readonly (readonly Item[])[] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) =>
    items.slice(at * size, (at + 1) * size),
  );
}

export class PolledRecords {
  readonly #context: FeatureContext;
  readonly #parts: PollParts;
  readonly #feed: Feed;

  constructor(context: FeatureContext, parts: PollParts, feed: Feed) {
    this.#context = context;
    this.#parts = parts;
    this.#feed = feed;
  }

  async readDay(
    day: string,
  ): Promise<{ readonly digests: readonly string[]; readonly holds: readonly Hold[] }> {
    const { store } = this.#context;
    const { name } = this.#feed;
    const [[row], holds] = await Promise.all([
      store.read([DIGESTS, day, name]),
      store.read([HOLDS, name, day]),
    ]);
    return { digests: row?.digests?.split(',') ?? [], holds: holds as readonly Hold[] };
  }

  /** Keyed by ref. A damaged item counts as absent. */
  async read(refs: readonly string[]): Promise<ReadonlyMap<string, Stored>> {
    const { store, dataKey } = this.#context;
    const listed = JSON.stringify(refs);
    const [polled, rows] = await Promise.all([store.read([POLLED, listed]), store.read([ITEMS, listed])]);
    const items = openGenuine(rows, (row) => ({
      ref: row.ref,
      item: decryptFields(dataKey, 'his_items.fields', row) as StoredItem,
      patientId: JSON.parse(dataKey.decrypt('his_patients.fields', row.patient_id)) as string,
    }));
    return new Map(
      refs.map((ref) => {
        const { item, patientId } = items.find((one) => one.ref === ref) ?? {};
        return [ref, { polled: polled.find((one) => one.ref === ref), item, patientId }];
      }),
    );
  }

  async readByDigests(day: string, digests: readonly string[]): Promise<readonly Stored[]> {
    const rows = await this.#context.store.read([
      `SELECT ref FROM his_polled WHERE day = ? AND feed = ? AND digest IN ${LISTED}`,
      day,
      this.#feed.name,
      JSON.stringify(digests),
    ]);
    return [...(await this.read(rows.map(({ ref }) => ref))).values()];
  }

  /** Uses transactions of its own, so that no caller's lookup queues behind a long list. */
  async apply(changes: readonly Change[]): Promise<void> {
    const interfaceId = this.#feed.link.config.id;
    const left = changes.map((change) => ({
      change,
      interfaceId,
      events: change.events,
      askedWallMs: change.askedWallMs,
      isCurrent: true,
    }));
    while (left.length > 0) left.splice(0, await this.#write(left.slice(0, ROWS_PER_READ)));
  }

  /** The smallest part goes first, so that what a failure leaves over is still a mass change. */
  async hold(holds: readonly (Version & Pick<Hold, 'kind'>)[]): Promise<void> {
    const { lease, name } = this.#feed;
    for (const part of split(holds, ROWS_PER_WRITE).toReversed()) {
      const rows = part.map(({ ref, day, kind, digest }) => [ref, day, kind, digest]);
      await lease.write([[HOLD, name, Math.floor(this.#context.clock.wallMs()), JSON.stringify(rows)]]);
    }
  }

  async release(refs: readonly string[]): Promise<void> {
    for (const part of split(refs, ROWS_PER_WRITE))
      await this.#feed.lease.write([
        [`UPDATE his_polled SET ${NO_HOLD} WHERE ref IN ${LISTED}`, JSON.stringify(part)],
      ]);
  }

  /** @returns How many of the changes have fitted into the transaction. */
  async #write(batch: readonly (Submission & { readonly change: Change })[], attempt = 1): Promise<number> {
    const { name, generation, lease, link } = this.#feed;
    const { ingest } = this.#parts;
    const planned = await ingest.plan(batch);
    const statements = planned.flatMap((one): readonly Statement[] => {
      const { ref, day, digest, askedWallMs } = one.submission.change;
      return [
        ...(one.result === 'failed' ? [this.#planReview(one, askedWallMs)] : one.statements),
        digest === ''
          ? ['DELETE FROM his_polled WHERE ref = ?', ref]
          : [PUT, ref, name, day, digest, generation, askedWallMs],
      ];
    });
    // Patients are not told by themselves of a change up to this time.
    if (name === 'pollAppointments' && planned.some(({ submission }) => submission.change.isBaseline))
      statements.push([SET_CURSOR, 'baseline', Math.floor(this.#context.clock.wallMs())]);
    try {
      await lease.write(statements);
    } catch (error) {
      // A lookup may have written one of the patients since the read.
      if (isOperatingError(error, 'STORE_REFUSED') && attempt < ATTEMPTS_MAX)
        return this.#write(batch, attempt + 1);
      throw error;
    }
    ingest.tally(planned);
    for (const { submission, result } of planned)
      if (submission.events.length > 0) link.countPolled(result !== 'failed');
    return planned.length;
  }

  /** A replay is dated like the poll, so that it does not overwrite a later one. */
  #planReview(
    { submission: { interfaceId, events }, error }: Planned<Submission>,
    wallMs: number,
  ): Statement {
    if (isOperatingError(error) && error.retryable) throw error;
    const { keys, reviews } = this.#parts;
    const doubt = error instanceof IdentityError ? error : undefined;
    const text = JSON.stringify(events);
    return reviews.table.planPut({
      id: keys.hash('events', interfaceId, text),
      interfaceId,
      type: this.#feed.name,
      reason: doubt?.reason ?? 'unapplied',
      problem: doubt?.message ?? 'the record could not be indexed',
      wallMs,
      content: { text, ...doubt?.patients },
      source: { events, eventWallMs: wallMs - CLOCK_MARGIN_MS },
    });
  }
}
