/**
 * Looks again and again whether what is there is what should be, and puts it right: calls of the relay, the partner's copies
 * of them, dialogs, seats. Nothing of this is on the path of a call; what it finds is the remainder of deaths, cut links
 * and lost messages. What came of the last look is what the panel shows.
 *
 * Never: ends anything that was wrong at one look only, or before the calls of the process before this one go on.
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { RelayRecords } from '../../../cluster/live-state/relay-records.js';
import type { CallControl } from '../call-control.js';
import type { MediaPort } from '../ports/media-port.js';
import {
  findOutlived,
  findUncopied,
  findUnknown,
  NO_DOUBTS,
  type MediaDoubts,
  type Repairs,
} from './model/decide-media-repairs.js';
import type { RelaySessions } from '../media/model/relay-sessions.js';
import type { CopiesMessage } from '../replication/partner-messages.js';

/** - relay: calls there that nobody has. - copies: calls of ours that the partner's relay did not hold, or held too long.
 * - dialogs: SIP dialogs that nobody has. - seats: call-takers who are ready, and whose phone is not registered. */
export type Reconciled = 'relay' | 'copies' | 'dialogs' | 'seats';

export interface Finding {
  readonly what: Reconciled;
  /** Of the last look. */
  readonly wrong: number;
  /** Since the start. */
  readonly repaired: number;
  /** Undefined: not looked yet, or it could not be looked. */
  readonly atWallMs: number | undefined;
}

export interface ReconcilerOptions {
  readonly control: Pick<CallControl, 'calls' | 'partner' | 'seats'>;
  readonly media: Pick<MediaPort, 'close' | 'findLost' | 'giveBack' | 'writeDown'> & {
    readonly openCalls: ReadonlySet<string>;
    sessions(): Promise<RelaySessions>;
  };
  /** Ends SIP dialogs that nobody has. @returns how many there were */
  readonly endStrangers: () => Promise<number>;
  readonly relayRecords: Pick<RelayRecords, 'tellAgain' | 'close'>;
  /** Calls of earlier processes and of the partner go on, as far as they were to be taken over. */
  readonly settled: () => Promise<unknown>;
  readonly clock: Clock;
  readonly log: Log;
}

/** A zombie takes ports; a call without a copy is lost with this node. Neither hurts within seconds. */
const LOOK_EVERY_MS = 10_000;
/** The partner may need a node that has just come back before its first look. */
const SOON_MS = 1000;
const LINK_MS_MAX = 3000;
const LINK_LOOK_MS = 100;
/** The link drops a partner that has died at the fourth beat in which nothing was heard (node-link.ts). */
const LOOKS_AFTER_DEATH = 6;

export class Reconciler {
  readonly #options: ReconcilerOptions;
  readonly #findings = new Map<Reconciled, Finding>(
    (['relay', 'copies', 'dialogs', 'seats'] as const).map((what) => [
      what,
      { what, wrong: 0, repaired: 0, atWallMs: undefined },
    ]),
  );
  #doubts: MediaDoubts = NO_DOUBTS;
  /** Before that, calls that go on may not be known yet. */
  #isSettled = false;
  #areCopiesTold = false;
  #isStopped = false;
  #timer: Timer | undefined;

  constructor(options: ReconcilerOptions) {
    this.#options = options;
  }

  get findings(): readonly Finding[] {
    return [...this.#findings.values()];
  }

  /** The partner has heard which copies the relay has, and has told it of the others. */
  get areCopiesTold(): boolean {
    return this.#areCopiesTold;
  }

  start(): void {
    void this.#tellSoon();
    this.#lookAgain();
  }

  #lookAgain(): void {
    this.#timer = this.#options.clock.schedule(LOOK_EVERY_MS, () => void this.#look());
  }

  /** A relay that starts reads what is written down, and hears of nothing that is written meanwhile. */
  async #tellSoon(): Promise<void> {
    const { control, settled, clock } = this.#options;
    for (let waitedMs = 0; waitedMs < LOOK_EVERY_MS && !this.#isStopped; waitedMs += SOON_MS) {
      await clock.sleep(SOON_MS);
      await settled();
      this.#isSettled = true;
      if (!control.partner.isSynced || this.#areCopiesTold) continue;
      await this.#try('copies', async () => {
        this.#tellCopies(await this.#options.media.sessions());
        return { wrong: 0, repaired: 0 };
      });
    }
  }

  #tellCopies({ copies, own }: RelaySessions): void {
    const { control, media } = this.#options;
    // What a takeover has made ours of the partner's calls (ADR 42) is a copy all the same.
    const held = [...copies, ...own.filter((id) => !media.openCalls.has(id))];
    if (control.partner.isSynced) control.partner.tell({ kind: 'copies', mediaCallIds: held });
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#options.relayRecords.close();
  }

  /**
   * A takeover has made every copy that the relay had a call of its own (ADR 42). Those of calls that are still at a partner that
   * lives would hear of nothing any more, such as who has joined them: they become copies again, one after the other.
   * Those of one that has died are about to come here with its other address. Never rejects.
   */
  async shed(): Promise<void> {
    const { control, media, settled, clock } = this.#options;
    // One after the other, as the link beats: on a busy machine both are late.
    for (let looks = 0; looks < LOOKS_AFTER_DEATH; looks += 1) await clock.sleep(LINK_LOOK_MS);
    // After a power-on the link comes up a moment later.
    for (let waitedMs = 0; !control.partner.isUp && waitedMs < LINK_MS_MAX; waitedMs += LINK_LOOK_MS)
      await clock.sleep(LINK_LOOK_MS);
    await this.#try('relay', async () => {
      const { own } = await media.sessions();
      for (const id of own) {
        await settled();
        // Then they are about to come here.
        if (!control.partner.isUp) break;
        if (!media.openCalls.has(id) && !(await media.giveBack(id)))
          control.partner.tell({ kind: 'copiesWanted', mediaCallIds: [id] });
      }
      control.partner.tell({ kind: 'copiesWanted', mediaCallIds: [] });
      return { wrong: 0, repaired: 0 };
    });
  }

  /** What the partner's relay holds or wants of our calls, or what it says of our copies. Never rejects. */
  async onPartner(message: CopiesMessage): Promise<void> {
    const { media, control, relayRecords } = this.#options;
    const { mediaCallIds } = message;
    if (message.kind === 'copiesWanted') {
      const due = mediaCallIds.filter((id) => media.openCalls.has(id));
      await this.#try('copies', async () => ({ wrong: 0, repaired: await relayRecords.tellAgain(due) }));
      // The partner has just let its own go: a copy of a call in which nobody says anything may have gone with it.
      await media.findLost();
      return;
    }
    if (!this.#isSettled) return;
    if (message.kind === 'copiesOver') {
      this.#areCopiesTold = true;
      await this.#try('copies', async () =>
        // A call that came here, and in which nobody has said anything since, still counts as a copy.
        this.#drop(
          findOutlived(
            this.#doubts,
            mediaCallIds.filter((id) => !media.openCalls.has(id)),
            await media.sessions(),
          ),
        ),
      );
      return;
    }
    const open = media.openCalls;
    const areTold = await this.#try('copies', async () => {
      const { doubts, due } = findUncopied(this.#doubts, mediaCallIds, open);
      this.#doubts = doubts;
      // A copy that is only on its way is none the worse for it.
      if (doubts.uncopied.size > 0) await relayRecords.tellAgain([...doubts.uncopied]);
      // Of a call that has no record yet there is nothing to tell.
      for (const { mediaCallId } of control.calls)
        if (due.includes(mediaCallId)) await media.writeDown(mediaCallId);
      return { wrong: due.length, repaired: due.length };
    });
    // Last: from then on the partner may be given our calls.
    if (areTold)
      control.partner.tell({ kind: 'copiesOver', mediaCallIds: mediaCallIds.filter((id) => !open.has(id)) });
  }

  async #look(): Promise<void> {
    const { control, media, endStrangers, settled } = this.#options;
    await settled();
    this.#isSettled = true;
    await this.#try('relay', async () => {
      const sessions = await media.sessions();
      this.#tellCopies(sessions);
      const repairs = findUnknown(this.#doubts, sessions, media.openCalls);
      const found = await this.#drop(repairs);
      // Among them are copies of the partner's calls that a takeover has made ours (ADR 42): now they are nobody's.
      if (repairs.due.length > 0) control.partner.tell({ kind: 'copiesWanted', mediaCallIds: repairs.due });
      return found;
    });
    await this.#try('dialogs', async () => {
      const strangers = await endStrangers();
      return { wrong: strangers, repaired: strangers };
    });
    await this.#try('seats', () => {
      const silent = control.seats
        .list()
        .filter(({ state, isReachable }) => state === 'ready' && !isReachable);
      return Promise.resolve({ wrong: silent.length, repaired: 0 });
    });
    if (!this.#isStopped) this.#lookAgain();
  }

  async #drop({ doubts, due }: Repairs): Promise<{ readonly wrong: number; readonly repaired: number }> {
    this.#doubts = doubts;
    const { media } = this.#options;
    // A call of the partner may have come here since it was looked.
    for (const mediaCallId of due) if (!media.openCalls.has(mediaCallId)) await media.close(mediaCallId);
    return { wrong: due.length, repaired: due.length };
  }

  /** A part that is ill is looked at again the next time; whoever is ill says so himself. @returns whether it was done */
  async #try(
    what: Reconciled,
    act: () => Promise<{ readonly wrong: number; readonly repaired: number }>,
  ): Promise<boolean> {
    const { clock, log } = this.#options;
    try {
      const { wrong, repaired } = await act();
      const before = this.#findings.get(what)?.repaired ?? 0;
      this.#findings.set(what, { what, wrong, repaired: before + repaired, atWallMs: clock.wallMs() });
      if (repaired > 0) log.warn({ what, repaired }, 'put right what was left over');
      return true;
    } catch (error) {
      log.debug({ err: error, what }, 'it could not be compared');
      return false;
    }
  }
}
