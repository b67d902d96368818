/**
 * Keeps the encounters in the index current at a HIS that must be asked for its changes (ADR 154). Every serving node
 * polls, and a change that both have read is stored once.
 */
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { LISTED } from '#cluster/store/store.js';
import type { FeatureContext } from '../../../base/feature.js';
import { CHANGE_FEEDS, HisError, type ChangePage, type ChangeQuery, type HisEvent } from '../his-adapter.js';
import type { IndexKeys } from '../../patient-index/index-keys.js';
import type { PatientDirectory } from '../../patient-index/patient-directory.js';
import type { ReviewList } from '../../patient-index/review/review-list.js';
import type { InterfaceLink } from './interface-link.js';
import type { InterfaceLinks } from './interface-links.js';

type Feed = ChangeQuery['feed'];

interface Parts {
  readonly keys: IndexKeys;
  readonly links: InterfaceLinks;
  readonly reviews: ReviewList;
  readonly directory: PatientDirectory;
}

/** One pass from the cursor to the last page. Only this node knows it; another one starts at the cursor. */
interface Pass extends NonNullable<ChangePage['next']> {
  readonly startedWallMs: number;
  readonly latestWallMs: number;
  readonly linkCount: number;
}

const POLL_MS = 30_000;
/** A change becomes visible only when its transaction commits, which may be well after the time that it carries. */
const OVERLAP_MS = 3 * MINUTE_MS;
const FIRST_LOOK_BACK_MS = DAY_MS;
const LOOK_BACK_MS_MAX = 30 * DAY_MS;
/** Lets the other feeds, and other writers of the store, have their turn during a backlog. */
const PAGES_PER_RUN = 20;
/** Ends a chain of links that leads in a circle. */
const LINKS_MAX = 10_000;
const KNOWN_MAX = 5000;

const ADVANCE = `INSERT INTO his_cursors (feed, wall_ms) VALUES (?, ?)
  ON CONFLICT DO UPDATE SET wall_ms = MAX(wall_ms, excluded.wall_ms)`;

export class ChangePoller {
  readonly #context: FeatureContext;
  readonly #parts: Parts;
  readonly #passes = new Map<Feed, Pass>();
  /** The versions that this node has handled, so that the overlap costs the HIS no further requests. */
  readonly #known = new Set<string>();
  #link: InterfaceLink | undefined;

  constructor(context: FeatureContext, parts: Parts) {
    this.#context = context;
    this.#parts = parts;
  }

  /** @returns When it is due next. */
  async run(): Promise<number> {
    const link = this.#parts.links.findFor('encounters');
    if (link !== this.#link) {
      this.#link = link;
      this.#passes.clear();
      this.#known.clear();
    }
    if (link?.adapter.listChanges === undefined) return IDLE;
    const problems: string[] = [];
    for (const feed of CHANGE_FEEDS)
      await this.#poll(link, feed).catch((error: unknown) => {
        // Its link may have expired.
        this.#passes.delete(feed);
        if (!(error instanceof HisError)) throw error;
        problems.push(`${feed} changes: ${error.message}`);
      });
    link.notePoll(problems[0]);
    return this.#passes.size > 0 ? AGAIN : this.#context.clock.wallMs() + POLL_MS;
  }

  async #poll(link: InterfaceLink, feed: Feed): Promise<void> {
    const { clock, store } = this.#context;
    const listChanges = link.adapter.listChanges?.bind(link.adapter);
    let cursorWallMs = await this.#readCursor(feed);
    for (let pages = 0; pages < PAGES_PER_RUN; pages += 1) {
      if (listChanges === undefined || this.#parts.links.findFor('encounters') !== link) return;
      const askedWallMs = Math.floor(clock.wallMs());
      const pass = this.#passes.get(feed) ?? {
        sinceWallMs: Math.max(cursorWallMs, askedWallMs - LOOK_BACK_MS_MAX),
        startedWallMs: askedWallMs,
        latestWallMs: 0,
        linkCount: 0,
      };
      if (pass.linkCount >= LINKS_MAX) throw new HisError('unknown', 'the pages do not end');
      const page = await link.poll((exchange) =>
        listChanges({ ...pass, feed, known: this.#known }, exchange),
      );
      await this.#store(link, page, askedWallMs);
      const latestWallMs = Math.max(pass.latestWallMs, page.latestWallMs);
      const doneWallMs = Math.min(
        page.next?.sinceWallMs ?? latestWallMs + 1,
        pass.startedWallMs - OVERLAP_MS,
      );
      if (doneWallMs > cursorWallMs) await store.write([[ADVANCE, feed, doneWallMs]]);
      cursorWallMs = Math.max(cursorWallMs, doneWallMs);
      this.#passes.delete(feed);
      if (page.next === undefined) return;
      const linkCount = page.next.link === undefined ? 0 : pass.linkCount + 1;
      this.#passes.set(feed, { ...page.next, startedWallMs: pass.startedWallMs, latestWallMs, linkCount });
    }
  }

  /** The first cursor is stored at once, so that an outage of the HIS from the start loses nothing. */
  async #readCursor(feed: Feed): Promise<number> {
    const { store, clock } = this.#context;
    const [row] = await store.readLatest(['SELECT wall_ms FROM his_cursors WHERE feed = ?', feed]);
    if (row !== undefined) return row.wall_ms;
    const wallMs = Math.floor(clock.wallMs()) - FIRST_LOOK_BACK_MS;
    await store.write([['INSERT OR IGNORE INTO his_cursors (feed, wall_ms) VALUES (?, ?)', feed, wallMs]]);
    return wallMs;
  }

  /** @param askedWallMs Orders the snapshots that the two nodes have read. */
  async #store(link: InterfaceLink, { changes, versions }: ChangePage, askedWallMs: number): Promise<void> {
    const { keys, reviews, directory } = this.#parts;
    const source = 'url' in link.config ? link.config.url : link.config.id;
    const refs = JSON.stringify(changes.map(({ patient }) => keys.patientRef(patient.id)));
    const indexed =
      changes.length === 0
        ? []
        : await this.#context.store.read([`SELECT ref FROM his_patients WHERE ref IN ${LISTED}`, refs]);
    // A patient who has had neither a visit nor a call is not copied.
    const wanted = changes.filter(
      ({ patient, encounter }) =>
        (encounter !== undefined && encounter.status !== 'cancelled') ||
        indexed.some(({ ref }) => ref === keys.patientRef(patient.id)),
    );
    await Promise.all(
      wanted.map(async ({ version, patient, encounter }) => {
        const events: HisEvent[] = [directory.eventOf(patient)];
        if (encounter !== undefined)
          events.push({ kind: 'encounter', patientId: patient.id, encounter, source });
        const submission = { interfaceId: link.config.id, events, eventWallMs: askedWallMs };
        const doubt = await reviews.submitOrHold(
          encounter === undefined ? 'Patient' : 'Encounter',
          submission,
          version,
        );
        link.countPolled(doubt === undefined);
      }),
    );
    for (const version of versions) this.#known.add(version);
    for (const version of this.#known) if (this.#known.size > KNOWN_MAX) this.#known.delete(version);
  }
}
