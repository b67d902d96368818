/** Keeps the index current at a HIS that only answers queries (docs/integrator/mapped.md#polling). */
import { randomBytes } from 'node:crypto';
import { dayOf } from '#cluster/base/calendar.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { IDLE } from '#cluster/jobs/job.js';
import { capabilitiesOf } from '#cluster/schema/his-capabilities.js';
import { INTERVAL_SECONDS, POLL_NAMES, type PollName } from '#cluster/schema/his-catalogue.js';
import { listPlaceholders } from '#cluster/schema/his-keys.js';
import type { MappedOperation } from '#cluster/schema/interfaces.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../../base/feature.js';
import type { InterfaceLink } from '../interfaces/interface-link.js';
import { FeedSource } from './feed-source.js';
import { PollLease } from './poll-lease.js';
import { PollRound } from './poll-round.js';
import { SET_CURSOR, type Feed, type PollParts } from './polled-records.js';
import { isLate, listDays, listPastDays, periodOfDay } from './rules.js';

interface Polled {
  readonly link: InterfaceLink;
  readonly operation: MappedOperation & { readonly name: PollName };
}

interface Schedule {
  readonly polled: Polled;
  readonly source: FeedSource;
  /** A schedule lasts for a day, which bounds what its source remembers. */
  readonly day: string;
  lastWallMs: number;
  lastFullWallMs: number;
  /** The start of the last round that has read the list to its end. */
  readWallMs: number;
  /** The end of that round, or when this node began to poll the list. Monotonic. */
  readMs: number;
  waitMs: number;
  isInProgress: boolean;
}

const FULL_ROUND_MS = 10 * MINUTE_MS;
const RENEWAL_MS = 20_000;
const STANDBY_MS = 5000;
/** A long round gives way to the other lists after this long. */
const SLICE_MS = 5000;
/** `{{since}}` goes back this much further, for the HIS's clock and for transactions that commit late. */
const OVERLAP_MS = 5 * MINUTE_MS;
/** A failing list, and any but that of appointments, waits this many times as long as the HIS has worked for it. */
const REST_FACTOR = 10;
/** After this long, the past days give way to the current lists. */
const PAST_MS_PER_ROUND = 5000;
const CUT_OFF = 'the list is cut off: the HIS counts more records than it returns';

const STATE = `SELECT mapping, generation, is_first, problem,
    (SELECT wall_ms FROM his_cursors c WHERE c.feed = ?1) AS doneWallMs /* number */,
    (SELECT wall_ms FROM his_cursors c WHERE c.feed = ?1 || ' start') AS startWallMs /* number */,
    (SELECT wall_ms FROM his_cursors c WHERE c.feed = ?1 || ' past') AS pastWallMs /* number | null */
  FROM his_polls WHERE feed = ?1`;
const ADD_CURSOR = 'INSERT OR IGNORE INTO his_cursors (feed, wall_ms) VALUES (?, ?)';

export class ListPoller {
  readonly #context: FeatureContext;
  readonly #parts: PollParts;
  readonly #lease: PollLease;
  readonly #schedules = new Map<PollName, Schedule>();
  /** The sources whose last round was cut off. */
  readonly #cutOff = new WeakSet<FeedSource>();

  constructor(context: FeatureContext, parts: PollParts) {
    this.#context = context;
    this.#parts = parts;
    this.#lease = new PollLease(context);
  }

  /** Describes the lists that are late or cut off. Only the node that polls knows them. */
  get incompleteLists(): readonly string[] {
    const { clock } = this.#context;
    if (!this.#context.isServing()) return [];
    return [...this.#schedules.values()].flatMap(({ polled, source, readMs }) => {
      const { name, intervalSeconds = INTERVAL_SECONDS } = polled.operation;
      const list = `${polled.link.config.id}: ${name}`;
      if (!this.#isRunning(polled)) return [];
      if (isLate(name, clock.monotonicMs() - readMs, intervalSeconds * 1000)) return `${list} is late`;
      return this.#cutOff.has(source) ? `${list} is cut off` : [];
    });
  }

  /** @returns When it is due next. */
  async run(): Promise<number> {
    const { clock } = this.#context;
    const feeds = this.#listFeeds();
    if (feeds.length === 0) return IDLE;
    const startWallMs = clock.wallMs();
    const isHolder = await this.#lease.take();
    if (!isHolder) this.#schedules.clear();
    const schedules = isHolder ? feeds.map((feed) => this.#scheduleOf(feed)) : [];
    const hasPolled = await this.#pollDue(schedules);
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

  /**
   * Polls the lists that are due, the appointments first. Any other list calls this again after each slice of its round,
   * so that a long one holds up none of the others.
   * @returns Whether any was due.
   */
  async #pollDue(schedules: readonly Schedule[]): Promise<boolean> {
    const { clock } = this.#context;
    let hasPolled = false;
    for (const schedule of schedules) {
      const { polled, lastWallMs, waitMs, isInProgress } = schedule;
      const startWallMs = clock.wallMs();
      if (isInProgress || Math.abs(startWallMs - lastWallMs) < waitMs || !this.#isRunning(polled)) continue;
      let sliceEndMs = clock.monotonicMs() + SLICE_MS;
      const pause = async (): Promise<void> => {
        if (polled.operation.name === 'pollAppointments' || clock.monotonicMs() < sliceEndMs) return;
        if (await this.#pollDue(schedules)) await this.#showState(schedules.map((one) => one.polled));
        sliceEndMs = clock.monotonicMs() + SLICE_MS;
      };
      schedule.isInProgress = true;
      await this.#poll(schedule, pause).finally(() => (schedule.isInProgress = false));
      schedule.lastWallMs = startWallMs;
      hasPolled = true;
    }
    return hasPolled;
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

  #scheduleOf(polled: Polled): Schedule {
    const { link, operation } = polled;
    const { clock, timeZone } = this.#context;
    const day = dayOf(clock.wallMs(), timeZone);
    const known = this.#schedules.get(operation.name);
    if (known?.source.link === link && known.day === day) return known;
    const schedule = {
      polled,
      source: new FeedSource(this.#context, this.#lease, link, operation),
      day,
      lastWallMs: 0,
      lastFullWallMs: 0,
      readWallMs: 0,
      readMs: known?.source.link === link ? known.readMs : clock.monotonicMs(),
      waitMs: 0,
      isInProgress: false,
    };
    this.#schedules.set(operation.name, schedule);
    return schedule;
  }

  /** Starts a new generation if the feed is new, or is read from another place or in another way. */
  async #readState({
    link: { config },
    operation: { intervalSeconds, daysAhead, daysBack, cancelsByDeleting, totalPath, ...operation },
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
      // It is part of an appointment's key.
      ...(name === 'pollAppointments' ? [config.id] : []),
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
      ]);
    }
  }

  async #poll(schedule: Schedule, pause: Feed['pause']): Promise<void> {
    const { clock, timeZone } = this.#context;
    const { polled, source } = schedule;
    const { link, operation } = polled;
    const {
      name,
      daysAhead,
      daysBack,
      intervalSeconds = INTERVAL_SECONDS,
      cancelsByDeleting = false,
    } = operation;
    const state = await this.#readState(polled);
    const nowWallMs = Math.floor(clock.wallMs());
    const isFirst = state.is_first === 1;
    const isFull =
      isFirst || source.needsFullRound || Math.abs(nowWallMs - schedule.lastFullWallMs) >= FULL_ROUND_MS;
    const asksForChanges = listPlaceholders([operation.template, operation.path].join()).includes('since');
    const sinceWallMs =
      asksForChanges && !isFull ? Math.min(schedule.readWallMs, nowWallMs) - OVERLAP_MS : undefined;
    const { generation, startWallMs, doneWallMs } = state;
    // An appointment may have moved to any day, and only a list of changes is cheap enough to read them all.
    const hasAllDays = isFull || (asksForChanges && name === 'pollAppointments');
    const days = listDays(name, { isFull: hasAllDays, nowWallMs, doneWallMs }, timeZone, daysAhead);
    const feed = {
      name,
      link,
      lease: this.#lease,
      generation,
      isFirst,
      startWallMs,
      cancelsByDeleting,
      pause,
    };
    source.beginRound();
    const isComplete = await new PollRound(this.#context, this.#parts, feed, source).run(
      days,
      isFull,
      sinceWallMs,
    );
    if (isComplete && !source.isCutOff) schedule.readWallMs = nowWallMs;
    if (source.failure === undefined) schedule.readMs = clock.monotonicMs();
    const usualMs = name === 'pollAppointments' ? 0 : source.spentMs;
    const pastDays = listPastDays(name, { nowWallMs, pastWallMs: state.pastWallMs }, timeZone, daysBack);
    await this.#readPast(feed, source, pastDays);
    if (!this.#isRunning(polled)) return;
    const { failure, isCutOff } = source;
    if (isCutOff) this.#cutOff.add(source);
    // A round that reads less than the one that was cut off proves nothing.
    else if (isFull) this.#cutOff.delete(source);
    const problem = failure?.message ?? (this.#cutOff.has(source) ? CUT_OFF : null);
    const restMs = (failure === undefined ? usualMs : source.spentMs) * REST_FACTOR;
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
    if (statements.length > 0) await this.#lease.write(statements);
    if (isFull && isComplete) schedule.lastFullWallMs = nowWallMs;
  }

  /** Reads some of the days that are read only once. It stays at a day that fails or is cut off. */
  async #readPast(feed: Feed, source: FeedSource, days: readonly string[]): Promise<void> {
    const { clock, timeZone } = this.#context;
    const endMs = clock.monotonicMs() + PAST_MS_PER_ROUND;
    for (const day of days) {
      if (source.failure !== undefined || clock.monotonicMs() >= endMs) return;
      if (!(await new PollRound(this.#context, this.#parts, feed, source).run([day], true))) return;
      if (source.isCutOff) return;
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
  }
}
