/** Keeps the index current at a HIS that only answers queries (docs/integrator/mapped.md#polling). */
import { randomBytes } from 'node:crypto';
import { dayOf } from '#cluster/base/calendar.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { IDLE } from '#cluster/jobs/job.js';
import { capabilitiesOf } from '#cluster/schema/his-capabilities.js';
import { INTERVAL_SECONDS, POLL_NAMES, type PollName } from '#cluster/schema/his-catalogue.js';
import type { MappedOperation } from '#cluster/schema/interfaces.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../../base/feature.js';
import type { InterfaceLink } from '../interfaces/interface-link.js';
import { FeedSource } from './feed-source.js';
import { listHeldChanges } from './held-changes.js';
import { PollLease } from './poll-lease.js';
import { PollRound } from './poll-round.js';
import { NO_HOLD, SET_CURSOR, type Feed, type PollParts } from './polled-records.js';
import { listDays, listPastDays, periodOfDay } from './rules.js';

interface Polled {
  readonly link: InterfaceLink;
  readonly operation: MappedOperation & { readonly name: PollName };
}

interface Schedule {
  readonly source: FeedSource;
  /** A schedule lasts for a day, which bounds what its source remembers. */
  readonly day: string;
  lastWallMs: number;
  lastFullWallMs: number;
  waitMs: number;
}

const FULL_ROUND_MS = 10 * MINUTE_MS;
const RENEWAL_MS = 20_000;
const STANDBY_MS = 5000;
const MASS_CHANGE_MS = 2 * MINUTE_MS;
/** A failing list, and any but that of appointments, waits this many times as long as the HIS has worked for it. */
const REST_FACTOR = 10;
/** After this long, the past days give way to the current lists. */
const PAST_MS_PER_ROUND = 5000;

const STATE = `SELECT mapping, generation, is_first, problem,
    (SELECT wall_ms FROM his_cursors c WHERE c.feed = ?1) AS doneWallMs /* number */,
    (SELECT wall_ms FROM his_cursors c WHERE c.feed = ?1 || ' start') AS startWallMs /* number */,
    (SELECT wall_ms FROM his_cursors c WHERE c.feed = ?1 || ' past') AS pastWallMs /* number | null */
  FROM his_polls WHERE feed = ?1`;
const OPEN_HOLDS = `SELECT MIN(day) AS firstDay /* string | null */,
    SUM(decision IS NULL AND hold_kind <> 'missing' AND hold_wall_ms > ?) AS recentCount /* number | null */
  FROM his_polled INDEXED BY his_polled_held WHERE hold_kind IS NOT NULL AND feed = ? AND decision IS NOT 'dismiss'`;
const RELEASE = `UPDATE his_polled INDEXED BY his_polled_held SET ${NO_HOLD} WHERE hold_kind IS NOT NULL AND feed = ?`;
const ADD_CURSOR = 'INSERT OR IGNORE INTO his_cursors (feed, wall_ms) VALUES (?, ?)';

export class ListPoller {
  /** How many changes wait for a person. */
  heldCount = 0;
  readonly #context: FeatureContext;
  readonly #parts: PollParts;
  readonly #lease: PollLease;
  readonly #schedules = new Map<PollName, Schedule>();

  constructor(context: FeatureContext, parts: PollParts) {
    this.#context = context;
    this.#parts = parts;
    this.#lease = new PollLease(context);
  }

  /** @returns When it is due next. */
  async run(): Promise<number> {
    const { clock } = this.#context;
    const feeds = this.#listFeeds();
    if (feeds.length === 0) {
      this.heldCount = 0;
      return IDLE;
    }
    const startWallMs = clock.wallMs();
    const isHolder = await this.#lease.take();
    const schedules: Schedule[] = [];
    let hasPolled = false;
    if (!isHolder) this.#schedules.clear();
    for (const feed of isHolder ? feeds : []) {
      const schedule = this.#scheduleOf(feed);
      schedules.push(schedule);
      if (Math.abs(startWallMs - schedule.lastWallMs) < schedule.waitMs || !this.#isRunning(feed)) continue;
      await this.#poll(feed, schedule);
      schedule.lastWallMs = startWallMs;
      hasPolled = true;
    }
    if (!feeds.every((feed) => this.#isRunning(feed))) return startWallMs;
    // The other node may be able to connect.
    if (hasPolled && schedules.every(({ source }) => source.failure?.failure === 'notSent'))
      await this.#lease.release();
    await this.#showState(feeds);
    return Math.min(
      startWallMs + (isHolder ? RENEWAL_MS : STANDBY_MS),
      ...schedules.map(({ lastWallMs, waitMs }) => lastWallMs + waitMs),
    );
  }

  #isRunning({ link }: Polled): boolean {
    return this.#parts.links.all.includes(link);
  }

  #listFeeds(): readonly Polled[] {
    return POLL_NAMES.flatMap((name) =>
      this.#parts.links.all.flatMap((link) => {
        const operation = link.findOperation(name);
        return operation !== undefined && capabilitiesOf(link.config).includes(name)
          ? { link, operation: { ...operation, name } }
          : [];
      }),
    );
  }

  #scheduleOf({ link, operation }: Polled): Schedule {
    const day = dayOf(this.#context.clock.wallMs(), this.#context.timeZone);
    const known = this.#schedules.get(operation.name);
    if (known?.source.link === link && known.day === day) return known;
    const source = new FeedSource(this.#context, this.#lease, link, operation);
    if (known?.source.link === link) source.missing = known.source.missing;
    const schedule = { source, day, lastWallMs: 0, lastFullWallMs: 0, waitMs: 0 };
    this.#schedules.set(operation.name, schedule);
    return schedule;
  }

  /** Starts a new generation if the feed is new, or is read from another place or in another way. */
  async #readState({
    link: { config },
    operation: { intervalSeconds, daysAhead, daysBack, ...operation },
  }: Polled) {
    const { store, clock, timeZone } = this.#context;
    const { name } = operation;
    const place =
      config.kind === 'sql' ? [config.database.host, config.database.name] : 'url' in config && config.url;
    // The form may save the same members in another order.
    const sorted = (_: string, value: unknown): unknown =>
      value?.constructor === Object ? Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)) : value;
    const described = [
      place,
      'charset' in config && config.charset,
      timeZone,
      { translations: {}, ...operation },
    ];
    const mapping = this.#parts.keys.hash('mapping', JSON.stringify(described, sorted));
    for (;;) {
      const [state] = await store.read([STATE, name]);
      if (state?.mapping === mapping) return state;
      const nowWallMs = Math.floor(clock.wallMs());
      await this.#lease.write([
        [
          'INSERT OR REPLACE INTO his_polls (feed, mapping, generation, is_first) VALUES (?, ?, ?, 1)',
          name,
          mapping,
          randomBytes(6).toString('hex'),
        ],
        [ADD_CURSOR, name, nowWallMs],
        [ADD_CURSOR, `${name} start`, nowWallMs],
        ['DELETE FROM his_cursors WHERE feed = ?', `${name} past`],
        [RELEASE, name],
      ]);
    }
  }

  async #poll(polled: Polled, schedule: Schedule): Promise<void> {
    const { store, clock, timeZone } = this.#context;
    const { name, daysAhead, daysBack, intervalSeconds = INTERVAL_SECONDS } = polled.operation;
    const { source } = schedule;
    const state = await this.#readState(polled);
    const nowWallMs = Math.floor(clock.wallMs());
    const [holds] = await store.read([OPEN_HOLDS, nowWallMs - MASS_CHANGE_MS, name]);
    const firstHeldDay = holds?.firstDay ?? undefined;
    const isFirst = state.is_first === 1;
    // A record that is missing or held may have moved to any other day.
    const isFull =
      isFirst ||
      firstHeldDay !== undefined ||
      source.missing.size > 0 ||
      Math.abs(nowWallMs - schedule.lastFullWallMs) >= FULL_ROUND_MS;
    const doneWallMs = Math.min(
      state.doneWallMs,
      firstHeldDay === undefined ? Infinity : Date.parse(firstHeldDay),
    );
    const days = listDays(name, { isFull, nowWallMs, doneWallMs }, timeZone, daysAhead);
    const { generation, startWallMs } = state;
    const feed = { name, link: polled.link, lease: this.#lease, generation, isFirst, startWallMs };
    source.beginRound();
    const isComplete = await new PollRound(this.#context, this.#parts, feed, source).run(
      days,
      isFull,
      holds?.recentCount ?? 0,
    );
    const usualMs = name === 'pollAppointments' ? 0 : source.spentMs;
    const pastDays = listPastDays(name, { nowWallMs, pastWallMs: state.pastWallMs }, timeZone, daysBack);
    await this.#readPast(feed, source, pastDays);
    if (!this.#isRunning(polled)) return;
    const problem = source.failure?.message ?? null;
    const restMs = (problem === null ? usualMs : source.spentMs) * REST_FACTOR;
    schedule.waitMs = Math.max(intervalSeconds * 1000, Math.min(restMs, FULL_ROUND_MS / 2));
    const statements: Statement[] = [];
    if (problem !== state.problem || (isFirst && isComplete))
      statements.push([
        'UPDATE his_polls SET problem = ?, is_first = ? WHERE feed = ?',
        problem,
        isFirst && !isComplete,
        name,
      ]);
    if (isFull && isComplete && dayOf(state.doneWallMs, timeZone) !== schedule.day)
      statements.push([SET_CURSOR, name, nowWallMs]);
    const [firstDay = ''] = [...pastDays.slice(-1), ...days].toSorted();
    if (firstHeldDay !== undefined && firstHeldDay < firstDay)
      statements.push([`${RELEASE} AND day < ?`, name, firstDay]);
    if (statements.length > 0) await this.#lease.write(statements);
    if (isFull && isComplete) schedule.lastFullWallMs = nowWallMs;
  }

  /** Reads some of the days that are read only once. It stays at a day that fails, or whose changes wait for a person. */
  async #readPast(feed: Feed, source: FeedSource, days: readonly string[]): Promise<void> {
    const { store, clock, timeZone } = this.#context;
    const endMs = clock.monotonicMs() + PAST_MS_PER_ROUND;
    for (const day of days) {
      if (source.failure !== undefined || clock.monotonicMs() >= endMs) return;
      if (!(await new PollRound(this.#context, this.#parts, feed, source).run([day], true, 0))) return;
      const [holds] = await store.read([OPEN_HOLDS, 0, feed.name]);
      if (holds?.firstDay === day) return;
      await this.#lease.write([[SET_CURSOR, `${feed.name} past`, periodOfDay(day, timeZone).fromWallMs]]);
    }
  }

  /** Both nodes report what the one that polls has found. */
  async #showState(feeds: readonly Polled[]): Promise<void> {
    const { store } = this.#context;
    const states = await store.readLatest(['SELECT feed, is_first, problem FROM his_polls']);
    for (const link of new Set(feeds.map((feed) => feed.link))) {
      const own = states.filter(({ feed }) =>
        feeds.some((one) => one.link === link && one.operation.name === feed),
      );
      link.notePoll(
        own.flatMap(({ feed, problem }) => (problem === null ? [] : `${feed}: ${problem}`))[0],
        own.filter((state) => state.problem === null && state.is_first === 0).map(({ feed }) => feed),
      );
    }
    this.heldCount = (await listHeldChanges(store)).reduce((sum, { count }) => sum + count, 0);
  }
}
