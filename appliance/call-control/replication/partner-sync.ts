/**
 * The other node's call control: tells it what happens here, and takes what it tells to queue and seats. Both say
 * everything anew whenever the link comes up, so nothing that was lost under way matters.
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { AttendedTransfers, GivenLeg } from '../transfers/attended-transfer.js';
import type { FeatureCommand } from '../routing/model/feature-codes.js';
import type { ReplacedDialog } from '../ports/signalling-port.js';
import { isUrgent, readPartnerMessage, type CopiesMessage, type PartnerMessage } from './partner-messages.js';
import type { DispatchEvent, DispatchState } from '../acd/model/dispatch-types.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import type { TestCalls } from '../diagnostics/test-calls.js';
import type { SeatBook } from '../agents/seat-registry.js';
import type { LinesInUse } from '../trunks/trunk-capacity.js';
import type { QueueMessage } from '../acd/model/queue-messages.js';

export interface PartnerLink {
  readonly isUp: boolean;
  /** @param isUrgent it goes at once @returns false when it cannot be sent */
  send(message: PartnerMessage, isUrgent: boolean): boolean;
}

/** Of a node that has no partner. */
export const NO_LINK: PartnerLink = { isUp: false, send: () => false };

export interface PartnerOptions {
  readonly link: PartnerLink;
  readonly queue: { readonly state: DispatchState; apply(event: DispatchEvent): void };
  readonly seats: SeatBook;
  /** Our callers without an answer, whether we take more of them, and what else is told only once. */
  readonly ownCalls: () => readonly PartnerMessage[];
  /** Whoever sits there dialled it at the partner. @returns the prompt that he hears */
  readonly onCommand: (seatId: string, command: FeatureCommand) => Promise<string>;
  readonly clock: Clock;
  readonly log: Log;
  readonly tests: Pick<TestCalls, 'onNotice' | 'onReturn' | 'onResult'>;
  readonly transfers: Pick<AttendedTransfers, 'give' | 'onStray' | 'onTaken'>;
  readonly onCopies: (message: CopiesMessage) => void;
  readonly onLines: (lines: LinesInUse) => void;
  /** Seats that ring for its calls. */
  readonly onRinging: (seatIds: readonly string[]) => void;
  /** It keeps a place for somebody whom it calls back. */
  readonly onKept: (entry: QueueEntry) => void;
  /** Nobody has to call this number back any more. */
  readonly onCallbackOver: (number: string) => void;
  /** From now on nothing is known of its callers, who wait all the same. */
  readonly onCallersUnknown: () => void;
  /** It has told everything, and seats in these of its calls. */
  readonly onSynced: (callIds: ReadonlySet<string>) => void;
}

/** People wait for it with the phone at their ear. */
const ANSWER_MS_MAX = 2000;

type Question = Extract<PartnerMessage, { readonly kind: 'command' | 'askLeg' }>;
type Answer = Extract<PartnerMessage, { readonly kind: 'outcome' | 'givenLeg' }>;

type HandedOn =
  | CopiesMessage
  | Extract<
      PartnerMessage,
      {
        readonly kind:
          | 'legTaken'
          | 'strayLeg'
          | 'lines'
          | 'ringing'
          | 'callbackOver'
          | 'testNotice'
          | 'testReturn'
          | 'testResult';
      }
    >;

interface Asked {
  readonly resolve: (answer: Answer | undefined) => void;
  readonly timer: Timer;
}

export class Partner {
  readonly #options: PartnerOptions;
  readonly #asked = new Map<number, Asked>();
  #lastId = 0;
  /** Calls of the partner at our seats, as it has told them since `hello`. */
  #told = new Set<string>();
  #isSynced = false;
  #sinceWallMs: number;
  #isDrained = false;
  /** Its callers without an answer, by the Call-ID of their INVITE. Kept when the link is cut: it may be dead. */
  readonly #unanswered = new Map<string, string>();

  constructor(options: PartnerOptions) {
    this.#options = options;
    this.#sinceWallMs = options.clock.wallMs();
  }

  /** Whether it is there, since when it is or is not, and whether it sends callers here. */
  get status(): { readonly isLinked: boolean; readonly sinceWallMs: number; readonly isDrained: boolean } {
    return { isLinked: this.isUp, sinceWallMs: this.#sinceWallMs, isDrained: this.#isDrained };
  }

  /** Whoever is refused here finds somebody there. */
  get takesCalls(): boolean {
    return this.isUp && !this.#isDrained;
  }

  get isUp(): boolean {
    return this.#options.link.isUp;
  }

  /** It has told everything. */
  get isSynced(): boolean {
    return this.#isSynced;
  }

  /** @returns the id of the partner's call that began with this INVITE and has no answer yet */
  findUnanswered(sipCallId: string): string | undefined {
    return this.#unanswered.get(sipCallId);
  }

  tell(message: PartnerMessage): void {
    this.#options.link.send(message, isUrgent(message));
  }

  /** @returns what it says; undefined when it does not answer */
  async command(seatId: string, command: FeatureCommand): Promise<string | undefined> {
    const answer = await this.#ask((id) => ({ kind: 'command', id, seatId, command }));
    return answer?.kind === 'outcome' ? answer.outcome : undefined;
  }

  /** @returns whoever was consulted in this dialog of the partner's; undefined: nobody, or no answer */
  async askLeg(replaced: ReplacedDialog): Promise<GivenLeg | undefined> {
    const answer = await this.#ask((id) => ({ kind: 'askLeg', id, replaced }));
    return answer?.kind === 'givenLeg' ? answer.given : undefined;
  }

  #ask(question: (id: number) => PartnerMessage): Promise<Answer | undefined> {
    const { link, clock } = this.#options;
    this.#lastId += 1;
    const id = this.#lastId;
    if (!link.send(question(id), true)) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      const timer = clock.schedule(ANSWER_MS_MAX, () => {
        this.#answered(id, undefined);
      });
      this.#asked.set(id, { resolve, timer });
    });
  }

  onUp(): void {
    this.#sinceWallMs = this.#options.clock.wallMs();
    this.tellAll();
  }

  /** Everything that this node knows, for a partner that knows nothing, or what is not so any more. */
  tellAll(): void {
    const { queue, seats } = this.#options;
    const { node, entries, handling, seats: known } = queue.state;
    this.tell({ kind: 'hello' });
    for (const entry of Object.values(entries))
      if (entry.mediaNode === node) this.tell({ kind: 'entry', entry });
    for (const [departmentId, times] of Object.entries(handling))
      this.tell({ kind: 'handling', departmentId, times });
    for (const message of this.#options.ownCalls()) this.tell(message);
    for (const message of seats.tellAll()) this.tell(message);
    for (const seat of Object.values(known))
      if (seat.dispatchNode === node) this.tell({ kind: 'seat', seat });
    this.tell({ kind: 'synced' });
  }

  onDown(): void {
    this.#sinceWallMs = this.#options.clock.wallMs();
    this.#isSynced = false;
    for (const id of this.#asked.keys()) this.#answered(id, undefined);
    this.#options.onCallersUnknown();
    this.#options.queue.apply({ kind: 'partnerLost' });
  }

  onMessage(value: Readonly<Record<string, unknown>>): void {
    const message = readPartnerMessage(value);
    if (message === undefined)
      this.#options.log.debug({ kind: value['kind'] }, 'the partner says what is not known here');
    else this.#take(message);
  }

  #take(message: PartnerMessage): void {
    const { seats } = this.#options;
    switch (message.kind) {
      case 'hello':
        this.#forgetAll();
        break;
      case 'synced':
        this.#hasHeardAll();
        break;
      case 'again':
        this.tellAll();
        break;
      case 'seatState':
      case 'bindings':
      case 'yourBindings':
      case 'seatFree':
        seats.onPartner(message);
        break;
      case 'seatBusy':
        this.#told.add(message.callId);
        seats.onPartner(message);
        break;
      case 'dialling':
        seats.setDialling('atPartner', message.seatIds);
        break;
      case 'unanswered':
        this.#unanswered.set(message.sipCallId, message.callId);
        break;
      case 'answered':
        this.#forgetUnanswered(message.callId);
        break;
      case 'command':
      case 'askLeg':
        void this.#serve(message);
        break;
      case 'outcome':
      case 'givenLeg':
        this.#answered(message.id, message);
        break;
      case 'drained':
        this.#isDrained = message.isDrained;
        break;
      case 'pinAttempts':
        seats.pins.learn(message.id, message.attempts);
        break;
      case 'seat':
      case 'entry':
      case 'entryGone':
      case 'handling':
      case 'askPartner':
      case 'turnDown':
      case 'rang':
        this.#learn(message);
        break;
      case 'legTaken':
      case 'strayLeg':
      case 'copies':
      case 'copiesOver':
      case 'copiesWanted':
      case 'lines':
      case 'ringing':
      case 'callbackOver':
      case 'testNotice':
      case 'testReturn':
      case 'testResult':
        this.#handOn(message);
    }
  }

  #learn(message: QueueMessage): void {
    const { queue, seats, onKept } = this.#options;
    // A node that has just started does not know yet that its address, and its seats with it, are here.
    if (message.kind === 'seat' && seats.dispatches(message.seat.seatId)) return;
    queue.apply(eventOf(message));
    if (message.kind === 'entry') onKept(message.entry);
  }

  /** To whoever in the house it is for. */
  #handOn(message: HandedOn): void {
    const { transfers, tests, onCopies, onLines, onRinging, onCallbackOver } = this.#options;
    switch (message.kind) {
      case 'legTaken':
        transfers.onTaken(message.legId);
        break;
      case 'strayLeg':
        transfers.onStray(message);
        break;
      case 'copies':
      case 'copiesOver':
      case 'copiesWanted':
        onCopies(message);
        break;
      case 'lines':
        onLines(message.lines);
        break;
      case 'ringing':
        onRinging(message.seatIds);
        break;
      case 'callbackOver':
        onCallbackOver(message.number);
        break;
      case 'testNotice':
        tests.onNotice(message);
        break;
      case 'testReturn':
        tests.onReturn(message);
        break;
      case 'testResult':
        tests.onResult(message.status);
    }
  }

  #hasHeardAll(): void {
    this.#isSynced = true;
    this.#options.queue.apply({ kind: 'partnerSynced' });
    this.#options.onSynced(this.#told);
  }

  /** It tells everything anew. */
  #forgetAll(): void {
    this.#told = new Set();
    this.#isSynced = false;
    this.#isDrained = false;
    this.#unanswered.clear();
    this.#options.onCallersUnknown();
    this.#options.queue.apply({ kind: 'partnerLost' });
  }

  #forgetUnanswered(answered: string): void {
    for (const [sipCallId, callId] of this.#unanswered)
      if (callId === answered) this.#unanswered.delete(sipCallId);
  }

  async #serve(question: Question): Promise<void> {
    try {
      this.tell(await this.#answerTo(question));
    } catch (error) {
      this.#options.log.error(
        { err: error, asked: question.kind },
        'what the partner asked for was not done',
      );
      if (question.kind === 'askLeg') this.tell({ kind: 'givenLeg', id: question.id });
    }
  }

  async #answerTo(question: Question): Promise<Answer> {
    const { onCommand, transfers } = this.#options;
    const { id } = question;
    if (question.kind === 'command')
      return { kind: 'outcome', id, outcome: await onCommand(question.seatId, question.command) };
    const given = await transfers.give(question.replaced);
    return { kind: 'givenLeg', id, ...(given === undefined ? {} : { given }) };
  }

  #answered(id: number, answer: Answer | undefined): void {
    const asked = this.#asked.get(id);
    if (asked === undefined) return;
    this.#asked.delete(id);
    asked.timer.cancel();
    asked.resolve(answer);
  }
}

/** What the partner's queue says, as ours takes it. */
export function eventOf(message: QueueMessage): DispatchEvent {
  switch (message.kind) {
    case 'entry':
      return { kind: 'partnerEntry', entry: message.entry };
    case 'entryGone':
      return { kind: 'partnerEntryGone', callId: message.callId };
    case 'handling':
      return { kind: 'partnerHandled', departmentId: message.departmentId, times: message.times };
    case 'seat':
      return { kind: 'partnerSeat', seat: message.seat };
    case 'askPartner':
      return { kind: 'partnerAsks', callId: message.callId, seatId: message.seatId };
    case 'turnDown':
      return { kind: 'partnerTurnedDown', callId: message.callId, seatId: message.seatId };
    case 'rang':
      return { kind: 'partnerRang', seatId: message.seatId, outcome: message.outcome };
  }
}
