/**
 * What one feed has last read of each record. A record's digest is written in the transaction that indexes the record, so
 * after a failure at any point, the next round finds exactly the changes that are not stored.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import type { PollName } from '#cluster/schema/his-catalogue.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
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
  readonly cancelsByDeleting: boolean;
  /** Is called between the steps of a round, and lets more urgent lists have their turn. */
  readonly pause: () => Promise<void>;
}

export interface Version {
  readonly ref: string;
  /** Only for an appointment, which is its interface and its ID whichever patient it names. */
  readonly key: string | null;
  /** A row's digest or a `markOf`. Empty for a record that the lists no longer have, and that no longer matters. */
  readonly digest: string;
  readonly day: string;
}

export interface Change extends Version {
  readonly events: readonly HisEvent[];
  readonly askedWallMs: number;
  /** A first poll or another mapping has rewritten an indexed record. The HIS may not have changed it. */
  readonly isBaseline: boolean;
  /** Its refs under the patients who no longer have it. */
  readonly formerRefs?: readonly string[];
}

export interface Stored extends Version {
  readonly generation: string;
  readonly wallMs: number;
  /** Undefined for a patient and a report, and for an item that is damaged or waits in the review list. */
  readonly indexed: Indexed | undefined;
}

interface Indexed {
  readonly item: StoredItem;
  readonly patientId: string;
}

export const ROWS_PER_READ = 200;
const ATTEMPTS_MAX = 4;

export const SET_CURSOR = 'INSERT OR REPLACE INTO his_cursors (feed, wall_ms) VALUES (?, ?)';
const DIGESTS = `SELECT group_concat(digest) AS digests /* string | null */ FROM his_polled
  WHERE day = ? AND feed = ? AND digest <> ''`;
const POLLED = 'SELECT ref, record_key AS key, digest, day, generation, wall_ms AS wallMs FROM his_polled';
const BY_KEYS = `${POLLED} WHERE ref IN ${LISTED} OR record_key IN ${LISTED}`;
const BY_DIGESTS = `${POLLED} WHERE day = ? AND feed = ? AND digest IN ${LISTED}`;
const ITEMS = `SELECT i.ref, json_remove(i.fields, '$.stated') AS fields /* string */, p.fields ->> 'id' AS patient_id /* string */
  FROM his_items i JOIN his_patients p ON p.ref = i.patient_ref
  WHERE i.ref IN (SELECT value FROM json_each(?)) AND +i.kind <> 'report'`;
const PUT = `INSERT OR REPLACE INTO his_polled (ref, record_key, feed, day, digest, generation, wall_ms)
  VALUES (?, ?, ?, ?, ?, ?, ?)`;

/** Stands in for the digest of a record that has no single row. No row has it, so any row is then read as a change. */
export function markOf(state: 'missing' | 'doubled', ref: string): string {
  return `${state} ${ref}`;
}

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

  async readDigests(day: string): Promise<readonly string[]> {
    const [row] = await this.#context.store.read([DIGESTS, day, this.#feed.name]);
    return row?.digests?.split(',') ?? [];
  }

  /** Returns the records that have any of these refs or keys, and the items of those refs that no poll has stored. */
  async read(
    refs: readonly string[],
    keys: readonly string[],
  ): Promise<{ readonly stored: readonly Stored[]; readonly items: ReadonlyMap<string, Indexed> }> {
    const polled = await this.#context.store.read([BY_KEYS, JSON.stringify(refs), JSON.stringify(keys)]);
    const items = await this.#readItems([...refs, ...polled.map(({ ref }) => ref)]);
    return { stored: polled.map((one) => ({ ...one, indexed: items.get(one.ref) })), items };
  }

  async readByDigests(day: string, digests: readonly string[]): Promise<readonly Stored[]> {
    const polled = await this.#context.store.read([
      BY_DIGESTS,
      day,
      this.#feed.name,
      JSON.stringify(digests),
    ]);
    const items = await this.#readItems(polled.map(({ ref }) => ref));
    return polled.map((one) => ({ ...one, indexed: items.get(one.ref) }));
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
    await this.#feed.pause();
  }

  /** Shows the integrator the rows that name no patient. Every round lists them again, so a row gets only one entry. */
  async holdForReview(texts: readonly string[], wallMs: number): Promise<void> {
    if (texts.length === 0) return;
    const { keys, reviews } = this.#parts;
    const { name: type, link, lease } = this.#feed;
    const interfaceId = link.config.id;
    const fresh = new Map(texts.map((text) => [keys.hash('row', interfaceId, text), text]));
    const known = await this.#context.store.read([
      `SELECT id FROM his_reviews WHERE id IN ${LISTED}`,
      JSON.stringify([...fresh.keys()]),
    ]);
    for (const { id } of known) fresh.delete(id);
    const problem =
      'the row has no usable patient ID, so its patient is not contacted; correct it in the HIS';
    const entries = [...fresh].map(([id, text]) =>
      reviews.table.planPut(
        { id, interfaceId, type, reason: 'invalid', problem, wallMs, content: { text } },
        'IGNORE',
      ),
    );
    if (entries.length > 0) await lease.write(entries);
  }

  /** Keyed by ref. A damaged item counts as absent. */
  async #readItems(refs: readonly string[]): Promise<ReadonlyMap<string, Indexed>> {
    const { store, dataKey } = this.#context;
    if (this.#feed.name === 'pollPatients') return new Map();
    const read = (row: ResultRow<typeof ITEMS>): readonly [string, Indexed] => [
      row.ref,
      {
        item: decryptFields(dataKey, 'his_items.fields', row) as StoredItem,
        patientId: JSON.parse(dataKey.decrypt('his_patients.fields', row.patient_id)) as string,
      },
    ];
    return new Map(openGenuine(await store.read([ITEMS, JSON.stringify(refs)]), read));
  }

  /** @returns How many of the changes have fitted into the transaction. */
  async #write(batch: readonly (Submission & { readonly change: Change })[], attempt = 1): Promise<number> {
    const { name, generation, lease, link } = this.#feed;
    const { ingest } = this.#parts;
    const planned = await ingest.plan(batch);
    const statements = planned.flatMap((one): readonly Statement[] => {
      const { ref, key, day, digest, askedWallMs, formerRefs = [] } = one.submission.change;
      return [
        ...one.statements,
        ...(one.result === 'failed' ? [this.#planReview(one, askedWallMs)] : []),
        ...formerRefs.map((former): Statement => ['DELETE FROM his_polled WHERE ref = ?', former]),
        [PUT, ref, key, name, day, digest, generation, askedWallMs],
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
