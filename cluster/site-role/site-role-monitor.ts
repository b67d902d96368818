/** Finds out the standing of this node, again and again, and tells the other processes of the node by a file. */
import { readFileSync } from 'node:fs';
import { rename, writeFile } from 'node:fs/promises';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { decideStanding, type DrStanding, type Standing } from './decide-site-role.js';

export interface StandingWatchOptions {
  /** firmware-config/paths/site-role-file.ts */
  readonly file: string;
  /** Whether the node service has reported since the power came: a release that knew no standing has. Never rejects. */
  readonly hasReported: () => Promise<boolean>;
  readonly hasDrSite: boolean;
  readonly isPartnerFull: () => boolean;
  /** Never rejects. */
  readonly askDrSite: () => Promise<DrStanding | undefined>;
  readonly clock: Clock;
  readonly log: Log;
}

/** An island is in a hurry. For so long both sites take calls when the line between them is back after a promotion. */
const LOOK_EVERY_MS: Readonly<Record<Standing, number>> = { island: 500, fenced: 2000, full: 5000 };

/** When all are switched on at once each node is an island until the DR site has started. The panel's alarm waits as long. */
const STARTING_MS = 10_000;

const SENTENCES: Readonly<Record<Standing, string>> = {
  full: 'this node may do everything',
  island: 'this node is an island: neither its partner nor the DR site says that it may do everything',
  fenced: 'this node is fenced: the DR site says that it serves the hospital',
};

/**
 * For every process of the node. Synchronous: the file lies in memory, and a call asks before it is taken.
 * @returns undefined: the node service has not spoken yet
 */
export function findStanding(file: string): Standing | undefined {
  try {
    const said = readFileSync(file, 'utf8');
    return said === 'full' || said === 'fenced' ? said : 'island';
  } catch {
    return undefined;
  }
}

/** Fenced or not. A node service that has not spoken yet keeps nobody from anything. Never rejects. */
export function isIsland(file: string): Promise<boolean> {
  return Promise.resolve((findStanding(file) ?? 'full') !== 'full');
}

export class StandingWatch {
  readonly #options: StandingWatchOptions;
  #standing: Standing = 'island';
  /** Null: it is none. */
  #islandSinceWallMs: number | null = null;
  /** What stands in the file. */
  #told: Standing | undefined;
  #isConfirmed = false;
  readonly #stopping = new AbortController();

  constructor(options: StandingWatchOptions) {
    this.#options = options;
  }

  get standing(): Standing {
    return this.#standing;
  }

  get islandSinceWallMs(): number | null {
    return this.#islandSinceWallMs;
  }

  /** Two persons say that the DR site does not serve the hospital. */
  confirm(): void {
    this.#isConfirmed = true;
  }

  /** Resolves when the others can read it. */
  async start(): Promise<void> {
    const { file, hasReported } = this.#options;
    this.#standing = findStanding(file) ?? ((await hasReported()) ? 'full' : 'island');
    this.#decide(undefined);
    await this.#tell();
    void this.#lookOnAndOn();
  }

  stop(): void {
    this.#stopping.abort();
  }

  #decide(drSite: DrStanding | undefined): void {
    const { hasDrSite, isPartnerFull } = this.#options;
    const view = {
      before: this.#standing,
      hasDrSite,
      drSite,
      isPartnerFull: isPartnerFull(),
      isConfirmed: this.#isConfirmed,
    };
    this.#standing = decideStanding(view);
    this.#isConfirmed = false;
    if (this.#standing === 'full') this.#islandSinceWallMs = null;
    else this.#islandSinceWallMs ??= this.#options.clock.wallMs();
  }

  async #lookOnAndOn(): Promise<void> {
    const { clock, log, askDrSite } = this.#options;
    const { signal } = this.#stopping;
    let logged: Standing | undefined;
    const startedMs = clock.monotonicMs();
    while (!signal.aborted) {
      this.#decide(await askDrSite());
      await this.#tell();
      const { standing } = this;
      const isStarting = standing === 'island' && clock.monotonicMs() - startedMs < STARTING_MS;
      if (standing !== logged && !isStarting) {
        log[standing === 'full' ? 'info' : 'error']({}, SENTENCES[standing]);
        logged = standing;
      }
      await clock.sleep(LOOK_EVERY_MS[this.#told ?? 'island'], signal).catch(() => undefined);
    }
  }

  /** What fails is made good at the next look. */
  async #tell(): Promise<void> {
    const { file, log } = this.#options;
    if (this.#told === this.#standing) return;
    try {
      await writeFile(`${file}.new`, this.#standing);
      await rename(`${file}.new`, file);
      this.#told = this.#standing;
    } catch (error) {
      log.error({ err: error }, 'the other processes cannot be told whether this node is an island');
    }
  }
}
