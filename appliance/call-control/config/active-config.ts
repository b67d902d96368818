/**
 * A document that people change while the site runs, as this node goes by it. Each node follows the store by its own copy
 * of it and keeps what it has accepted in a signed file, from which it starts when no store is there (continuity rule 21).
 * A version that does not fit what this node has is refused here, and the one before stays.
 */
import { createHash } from 'node:crypto';
import type { Clock } from '../../../cluster/base/clock.js';
import { LastingTrouble } from '../../../cluster/base/persistent-error-log.js';
import type { Log } from '../../../cluster/base/log.js';
import type {
  ConfigurationDocumentsPort,
  StoredDocument,
} from '../../../cluster/store/config/config-versions-port.js';
import type { SignedFile } from '../../../cluster/store/config/signed-file.js';
import type { DocumentKind } from '../../../firmware-config/validate/problems.js';
import { sealDocument } from '../../../firmware-config/load/sealed-config.js';

export interface AcceptedDocumentOptions<T extends object> {
  readonly kind: DocumentKind;
  /** That this node was set up with: the first version, when the store has none. */
  readonly given: T;
  readonly file: Pick<SignedFile, 'read' | 'write'>;
  readonly documents: Pick<ConfigurationDocumentsPort, 'findActive' | 'findActiveAtLeader' | 'addFirst'>;
  /** @throws CONFIG_INVALID for one that is wrong, or does not fit what this node has besides */
  readonly read: (json: string) => Promise<T>;
  /** One does not fit by itself: do the newest of all documents fit each other? Then they count already. Never rejects. */
  readonly acceptTogether: () => Promise<boolean>;
  /** This node goes by it from now on. */
  readonly onAccepted: (document: T) => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** As it stands in the file. */
export interface Accepted {
  readonly version: number;
  readonly json: string;
  readonly acceptedWallMs: number;
}

export interface DocumentStatus<T> {
  /** 0: as this node was set up; no version of the store was seen yet. */
  readonly version: number;
  readonly sha256: string;
  readonly acceptedWallMs: number;
  readonly document: T;
  /** A version that is active in the store and does not fit here. */
  readonly refused: { readonly version: number; readonly problem: string } | null;
  /** Whether the store was there when it was last asked. */
  readonly isFollowing: boolean;
}

const FOLLOW_EVERY_MS = 1000;
const REACH_MS_MAX = 1500;
const REACH_AGAIN_MS = 50;

export class AcceptedDocument<T extends object> {
  readonly #options: AcceptedDocumentOptions<T>;
  #accepted: Accepted;
  #document: T;
  #refused: { readonly version: Accepted; readonly problem: string } | null = null;
  #isFollowing = false;
  readonly #trouble: LastingTrouble;
  #isStopped = false;
  /** One look at the store at a time. */
  #looking: Promise<void> = Promise.resolve();

  constructor(options: AcceptedDocumentOptions<T>) {
    this.#options = options;
    const { kind, given, clock } = options;
    this.#trouble = new LastingTrouble(clock);
    this.#document = given;
    this.#accepted = { version: 0, json: sealDocument(kind, given), acceptedWallMs: clock.wallMs() };
  }

  get document(): T {
    return this.#document;
  }

  /** The one that this node goes by, or the one that it has refused since. */
  get newest(): Accepted {
    return this.#refused?.version ?? this.#accepted;
  }

  /**
   * What was accepted last. Without a file, or with one that cannot be believed, what the node was set up with; and for now
   * also when it does not fit by itself.
   */
  async open(): Promise<T> {
    const { kind, file, read, log } = this.#options;
    let kept: Accepted | undefined;
    try {
      kept = (await file.read()) as Accepted | undefined;
      if (kept !== undefined) {
        this.#document = await read(kept.json);
        this.#accepted = kept;
      }
    } catch (error) {
      if (kept === undefined)
        log.error({ err: error, kind }, 'what was accepted last cannot be read: the node goes by its set-up');
      else this.#refuse(kept, error);
    }
    return this.#document;
  }

  start(): void {
    void this.#follow();
  }

  stop(): void {
    this.#isStopped = true;
  }

  status(): DocumentStatus<T> {
    const { version, json, acceptedWallMs } = this.#accepted;
    const sha256 = createHash('sha256').update(json).digest('hex');
    return {
      version,
      sha256,
      acceptedWallMs,
      document: this.#document,
      refused:
        this.#refused === null
          ? null
          : { version: this.#refused.version.version, problem: this.#refused.problem },
      isFollowing: this.#isFollowing,
    };
  }

  /** What this node has besides has changed: what did not fit may fit now. */
  reconsider(): void {
    this.#refused = null;
  }

  /** At the store, whether another version is active. Never rejects. */
  look(): Promise<void> {
    this.#looking = this.#looking.then(() => this.#look());
    return this.#looking;
  }

  /** Somebody has just activated it, and wants to see it: this node's copy of the store is a moment behind. */
  async reach(version: number): Promise<void> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + REACH_MS_MAX;
    for (;;) {
      await this.look();
      const isThere = [this.#accepted.version, this.#refused?.version.version].includes(version);
      if (isThere || !this.#isFollowing || clock.monotonicMs() >= untilMs) return;
      await clock.sleep(REACH_AGAIN_MS);
    }
  }

  async #follow(): Promise<void> {
    const { clock } = this.#options;
    while (!this.#isStopped) {
      await this.look();
      // In step with the other documents, so that one question to the store serves all.
      await clock.sleep(FOLLOW_EVERY_MS - (clock.monotonicMs() % FOLLOW_EVERY_MS));
    }
  }

  async #look(): Promise<void> {
    const { kind, documents, given, log } = this.#options;
    try {
      let active = await documents.findActive(kind);
      if (active === undefined) {
        await documents.addFirst(kind, sealDocument(kind, given), 'setup');
        active = await documents.findActive(kind);
      }
      if (active !== undefined && !this.#isKnown(active)) active = await this.#confirm(active);
      this.#isFollowing = true;
      this.#trouble.end();
      // This node's copy of the store may be a moment behind.
      if (active === undefined) return;
      if (this.#isAccepted(active)) this.#refused = null;
      else await this.#accept(active.version, active.json);
    } catch (error) {
      if (this.#trouble.isDue())
        log.warn({ err: error, kind }, 'the store does not say which version is active');
      this.#isFollowing = false;
    }
  }

  #isAccepted({ version, json }: StoredDocument): boolean {
    return version === this.#accepted.version && json === this.#accepted.json;
  }

  #isKnown(active: StoredDocument): boolean {
    return this.#isAccepted(active) || this.#refused?.version.version === active.version;
  }

  /**
   * What this node's copy of the store says may be older than what was accepted.
   * @throws what the store throws, and then nothing changes
   */
  async #confirm(active: StoredDocument): Promise<StoredDocument | undefined> {
    const { kind, documents } = this.#options;
    try {
      return await documents.findActiveAtLeader(kind);
    } catch (error) {
      // However old, it is better than the set-up.
      if (this.#accepted.version === 0) return active;
      throw error;
    }
  }

  async #accept(version: number, json: string): Promise<void> {
    if (this.#refused?.version.version === version) return;
    const { kind, read, acceptTogether, clock, log } = this.#options;
    const wanted = { version, json, acceptedWallMs: clock.wallMs() };
    let document: T;
    try {
      document = await read(json);
    } catch (error) {
      this.#refuse(wanted, error);
      if (await acceptTogether()) return;
      log.error({ err: error, kind, version }, 'a version does not fit this node: the one before stays');
      return;
    }
    await this.take(wanted, document);
  }

  #refuse(version: Accepted, error: unknown): void {
    this.#refused = { version, problem: error instanceof Error ? error.message : String(error) };
  }

  /** It was checked, and counts before this returns. Never rejects. */
  async take(wanted: Accepted, document: T): Promise<void> {
    const { kind, onAccepted, file, log } = this.#options;
    const { version, json } = wanted;
    const isSame = json === this.#accepted.json;
    this.#accepted = wanted;
    this.#document = document;
    this.#refused = null;
    if (!isSame) onAccepted(document);
    log.info({ kind, version }, 'the node goes by this version');
    try {
      await file.write(this.#accepted);
    } catch (error) {
      log.error(
        { err: error, kind, version },
        'what was accepted is not on the disk: a start without a store has the one before',
      );
    }
  }
}
