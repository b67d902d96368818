/** Periodically determines this node's site role, and publishes it to the node's other processes through a file. */
import { readFileSync } from 'node:fs';
import { rename, writeFile } from 'node:fs/promises';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { decideSiteRole, type DrRole, type SiteRole } from './decide-site-role.js';

export interface SiteRoleMonitorOptions {
  /** firmware-config/paths/site-role-file.ts */
  readonly file: string;
  /**
   * Whether the node service has written a report since boot, as a release that predates site roles would have. Never
   * rejects.
   */
  readonly hasReported: () => Promise<boolean>;
  readonly hasDrSite: boolean;
  /** Whether the node stops waiting for a DR site that does not respond after it has booted. */
  readonly startsAlone?: boolean;
  /** Whether the node was fenced before it booted. */
  readonly wasFenced?: boolean;
  readonly isPartnerFull: () => boolean;
  /** Never rejects. */
  readonly queryDrSite: () => Promise<DrRole | undefined>;
  /** Replaces the intervals that suit a query over the WAN. */
  readonly pollIntervalMs?: number;
  readonly clock: Clock;
  readonly log: Log;
}

/** An isolated node polls most often. The epoch keeper triggers a poll as soon as it hears of a promotion. */
const POLL_INTERVAL_MS: Readonly<Record<SiteRole, number>> = { isolated: 500, fenced: 2000, full: 5000 };

/**
 * When all nodes boot together, each is isolated until the DR site has started, so that is not logged for this long.
 * The panel's alarm has the same delay.
 */
const STARTING_MS = 10_000;

/** Several queries, so that one lost packet does not hide a promotion. The node accepts calls meanwhile. */
const START_ALONE_MS = 5000;

/** A node accepts calls for this long after the DR site has begun to, because the carrier must first learn of that. */
const OVERLAP_MS = 4000;

/** What the role file of a DR node contains while it accepts all calls. */
const SERVING_ROLES = ['serving', 'recovering', 'drill', 'handingBack'];

const LOG_MESSAGES: Readonly<Record<SiteRole, string>> = {
  full: 'this node is fully operational',
  isolated: 'this node is isolated: neither its partner nor the DR site has confirmed its site role',
  fenced: 'this node is fenced: the DR site reports that it is active',
};

/**
 * Reads the site role, from any process on the node. Synchronous, because the file is in memory and is checked before a
 * call is accepted.
 * @returns Undefined if the node service has not written the file yet.
 */
export function findSiteRole(file: string): SiteRole | undefined {
  try {
    const text = readFileSync(file, 'utf8');
    if (text === 'waiting' || SERVING_ROLES.includes(text)) return 'full';
    return text === 'full' || text === 'fenced' ? text : 'isolated';
  } catch {
    return undefined;
  }
}

/**
 * Returns whether this is a DR node that has been promoted and serves the hospital. On a DR node the role file contains
 * its phase. It changes while processes run, in both directions, so read it each time.
 */
export function isDrServing(file: string): boolean {
  return SERVING_ROLES.includes(readRoleText(file));
}

/**
 * Returns whether this DR node serves beside a running primary site: in a drill, or once a failback has lifted the fence.
 * The primary site's open CDRs and callback requests are then its own.
 */
export function isPrimarySiteRunning(file: string): boolean {
  return ['drill', 'handingBack'].includes(readRoleText(file));
}

/** Returns whether this DR node may send messages. It may accept calls earlier, while its store is being recovered. */
export function isDrSending(file: string): boolean {
  return ['serving', 'handingBack'].includes(readRoleText(file));
}

function readRoleText(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

/** Returns whether the node is isolated or fenced. A missing role file imposes no restriction. Never rejects. */
export function isIsolated(file: string): Promise<boolean> {
  return Promise.resolve((findSiteRole(file) ?? 'full') !== 'full');
}

/**
 * Returns whether writes to the store are forbidden. They also are until the role is known: two nodes that boot after a
 * promotion elect a leader of their outdated store seconds before their node services have started. Never rejects.
 */
export function isStoreClosed(file: string): Promise<boolean> {
  return Promise.resolve(findSiteRole(file) !== 'full');
}

export class SiteRoleMonitor {
  readonly #options: SiteRoleMonitorOptions;
  #role: SiteRole = 'isolated';
  /** Null if the node is not isolated. */
  #isolatedSinceWallMs: number | null = null;
  /** The role last written to the file. */
  #published: SiteRole | undefined;
  #isConfirmed = false;
  #hasHeardOfPromotion = false;
  #overlapEndMs = 0;
  #waitEndMs = Infinity;
  readonly #stopping = new AbortController();
  #waking = new AbortController();

  constructor(options: SiteRoleMonitorOptions) {
    this.#options = options;
  }

  get siteRole(): SiteRole {
    return this.#role;
  }

  get isolatedSinceWallMs(): number | null {
    return this.#isolatedSinceWallMs;
  }

  /** Records that two operators have confirmed that the DR site does not serve the hospital. */
  confirm(): void {
    this.#isConfirmed = true;
  }

  /** Resolves once the other processes can read the role. */
  async start(): Promise<void> {
    const { file, hasReported, wasFenced, startsAlone, clock } = this.#options;
    if (startsAlone === true && wasFenced !== true) this.#waitEndMs = clock.monotonicMs() + START_ALONE_MS;
    const atBoot = wasFenced === true ? 'fenced' : 'isolated';
    this.#role = findSiteRole(file) ?? ((await hasReported()) ? 'full' : atBoot);
    this.#decide(undefined);
    await this.#publish();
    void this.#pollLoop();
  }

  stop(): void {
    this.#stopping.abort();
    this.#waking.abort();
  }

  /** @param isFenced The news may have come through the partner, so it counts even if the DR site does not respond. */
  onFenceChanged(isFenced: boolean): void {
    this.#hasHeardOfPromotion = isFenced;
    this.#waking.abort();
  }

  #decide(answer: DrRole | undefined): void {
    const { hasDrSite, isPartnerFull, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    const drSite = answer ?? (this.#hasHeardOfPromotion ? 'serving' : undefined);
    // Silence means nothing once the DR site has been heard.
    if (drSite !== undefined) this.#waitEndMs = Infinity;
    if (drSite === 'promoting' || (drSite === 'serving' && this.#role === 'full'))
      this.#overlapEndMs = nowMs + OVERLAP_MS;
    const isOverlap = drSite === 'serving' && nowMs < this.#overlapEndMs;
    const view = {
      before: this.#role,
      hasDrSite,
      drSite: isOverlap ? ('promoting' as const) : drSite,
      isPartnerFull: isPartnerFull(),
      isConfirmed: this.#isConfirmed,
      hasWaitedEnough: nowMs >= this.#waitEndMs,
    };
    this.#role = decideSiteRole(view);
    this.#isConfirmed = false;
    this.#hasHeardOfPromotion = isOverlap || (this.#hasHeardOfPromotion && drSite === 'promoting');
    if (this.#role === 'full') this.#isolatedSinceWallMs = null;
    else this.#isolatedSinceWallMs ??= this.#options.clock.wallMs();
  }

  async #pollLoop(): Promise<void> {
    const { clock, log, queryDrSite } = this.#options;
    const { signal } = this.#stopping;
    let logged: SiteRole | undefined;
    const startedMs = clock.monotonicMs();
    while (!signal.aborted) {
      this.#waking = new AbortController();
      this.#decide(await queryDrSite());
      await this.#publish();
      const { siteRole } = this;
      const isStarting = siteRole === 'isolated' && clock.monotonicMs() - startedMs < STARTING_MS;
      if (siteRole !== logged && !isStarting) {
        log[siteRole === 'full' ? 'info' : 'error']({}, LOG_MESSAGES[siteRole]);
        logged = siteRole;
      }
      const intervalMs = this.#options.pollIntervalMs ?? POLL_INTERVAL_MS[this.#published ?? 'isolated'];
      await clock.sleep(intervalMs, this.#waking.signal).catch(() => undefined);
    }
  }

  /** Writes the role file. A failed write is retried at the next poll. */
  async #publish(): Promise<void> {
    const { file, log } = this.#options;
    if (this.#published === this.#role) return;
    try {
      await writeFile(`${file}.new`, this.#role);
      await rename(`${file}.new`, file);
      this.#published = this.#role;
    } catch (error) {
      log.error({ err: error }, 'cannot publish the site role to the other processes');
    }
  }
}
