/**
 * Synchronises with the partner's call control: publishes local changes and applies the partner's to the ACD and the
 * seats. Both sides resend all state whenever the link comes up, so lost messages do no harm.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { AttendedTransfers, ConsultationRequest, GivenTarget } from '../transfers/attended-transfer.js';
import type { CallPickup, PickupRequest, RingingCall } from '../transfers/call-pickup.js';
import type { ReferHandler, ReversedReferral } from '../transfers/refer-handler.js';
import type { SeatCommand } from '../routing/model/feature-codes.js';
import {
  isUrgent,
  readPartnerMessage,
  type ReplicaMessage,
  type PartnerMessage,
} from './partner-messages.js';
import type { DispatchEvent, DispatchState } from '../acd/model/dispatch-types.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import type { TestCalls } from '../diagnostics/test-calls.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { OwnLeg } from '../emergency/model/own-legs.js';
import type { OwnCallNews } from '../emergency/own-calls.js';
import type { Callers } from '../acd/model/callers.js';
import type { LinesInUse } from '../trunks/trunk-capacity.js';
import type { ServiceRoute } from '../trunks/trunk-registration.js';
import type { QueueMessage } from '../acd/model/queue-messages.js';

export interface PartnerLink {
  readonly isUp: boolean;
  /**
   * Sends a message.
   * @param isUrgent Send immediately instead of batching.
   * @returns false if it cannot be sent.
   */
  send(message: PartnerMessage, isUrgent: boolean): boolean;
}

/** The link of a node that has no partner. */
export const NO_LINK: PartnerLink = { isUp: false, send: () => false };

export interface PartnerOptions {
  readonly link: PartnerLink;
  readonly queue: { readonly state: DispatchState; apply(event: DispatchEvent): void };
  readonly seats: SeatRegistry;
  /**
   * Returns the messages for a full resync: unanswered callers, the drain state and other state that is sent only on
   * change.
   */
  readonly ownCalls: () => readonly PartnerMessage[];
  /**
   * Executes a command that the seat's agent dialled on the partner.
   * @returns The prompt to play to the agent.
   */
  readonly onCommand: (seatId: string, command: SeatCommand) => Promise<string>;
  readonly clock: Clock;
  readonly log: Log;
  readonly tests: Pick<TestCalls, 'onNotice' | 'onReturn' | 'onResult'>;
  readonly onOwnLegs: (legs: readonly OwnLeg[]) => void;
  readonly onOwnCallNews: (news: OwnCallNews) => void;
  readonly transfers: Pick<AttendedTransfers, 'give' | 'onDetachedLeg' | 'onTaken'>;
  readonly onReversed: ReferHandler['onReversed'];
  readonly onPickup: CallPickup['serve'];
  readonly onReplicas: (message: ReplicaMessage) => void;
  readonly onLines: (lines: LinesInUse) => void;
  readonly onServiceRoute: (route: ServiceRoute) => void;
  /** Receives the seats that are ringing for the partner's calls. */
  readonly onRinging: (seatIds: readonly string[]) => void;
  /** Receives the partner's queue entries, which may be callback requests. */
  readonly onPartnerQueueEntry: (entry: QueueEntry) => void;
  /** Called when callbacks to this number are no longer needed. */
  readonly onCallbackOver: (number: string) => void;
  /** Receives the callers whom the partner cannot call back, because it holds no address. */
  readonly onCutOff: (callers: Callers, homeNodeId: string) => void;
  /** Called when the partner's callers become unknown; they may still be waiting. */
  readonly onCallersUnknown: () => void;
  /** Called when the partner has sent all its state, with its calls that occupy local seats. */
  readonly onSynced: (callIds: ReadonlySet<string>) => void;
}

/** Kept short because a user is waiting on the phone. */
const RESPONSE_TIMEOUT_MS = 2000;

type PartnerRequest = Extract<
  PartnerMessage,
  { readonly kind: 'command' | 'requestLeg' | 'requestPickup' | 'reverseReferral' }
>;
type PartnerResponse = Extract<
  PartnerMessage,
  { readonly kind: 'outcome' | 'givenLeg' | 'pickupResult' | 'referralResult' }
>;

type ForwardedMessage =
  | ReplicaMessage
  | Extract<
      PartnerMessage,
      {
        readonly kind:
          | 'legTaken'
          | 'detachedLeg'
          | 'lines'
          | 'serviceRoute'
          | 'ringing'
          | 'callbackOver'
          | 'cutOff'
          | 'ownLegs'
          | 'ownCallNews'
          | 'testNotice'
          | 'testReturn'
          | 'testResult';
      }
    >;

type QueueUpdate = Extract<QueueMessage, { readonly kind: 'entry' | 'entryGone' | 'seat' | 'handling' }>;

function isUpdate(message: PartnerMessage): message is QueueUpdate {
  return ['entry', 'entryGone', 'seat', 'handling'].includes(message.kind);
}

interface PendingRequest {
  readonly resolve: (answer: PartnerResponse | undefined) => void;
  readonly timer: Timer;
}

export class Partner {
  readonly #options: PartnerOptions;
  readonly #pendingRequests = new Map<number, PendingRequest>();
  #lastId = 0;
  /** The partner's calls on local seats, as reported since `hello`. */
  #reportedCallIds = new Set<string>();
  /** Consecutive updates of the partner's queue that have arrived together and are not applied yet. */
  #updates: QueueUpdate[] = [];
  #isSynced = false;
  #sinceWallMs: number;
  #isDrained = false;
  /**
   * The partner's unanswered calls, keyed by SIP Call-ID. Kept when the link goes down, because the partner may have
   * failed.
   */
  readonly #unanswered = new Map<string, string>();

  constructor(options: PartnerOptions) {
    this.#options = options;
    this.#sinceWallMs = options.clock.wallMs();
  }

  /** The link state, when it last changed, and whether the partner is draining. */
  get status(): { readonly isLinked: boolean; readonly sinceWallMs: number; readonly isDrained: boolean } {
    return { isLinked: this.isUp, sinceWallMs: this.#sinceWallMs, isDrained: this.#isDrained };
  }

  /** Whether the partner would accept a call that this node rejects. */
  get takesCalls(): boolean {
    return this.isUp && !this.#isDrained;
  }

  get isUp(): boolean {
    return this.#options.link.isUp;
  }

  /** Whether the partner has sent all its state. */
  get isSynced(): boolean {
    return this.#isSynced;
  }

  /** Returns the ID of the partner's unanswered call that began with this INVITE. */
  findUnanswered(sipCallId: string): string | undefined {
    return this.#unanswered.get(sipCallId);
  }

  send(message: PartnerMessage): void {
    this.#options.link.send(message, isUrgent(message));
  }

  /**
   * Executes a command on the partner.
   * @returns The outcome, or undefined if the partner does not respond.
   */
  async command(seatId: string, command: SeatCommand): Promise<string | undefined> {
    const answer = await this.#request((id) => ({ kind: 'command', id, seatId, command }));
    return answer?.kind === 'outcome' ? answer.outcome : undefined;
  }

  /**
   * Requests the consulted party of one of the partner's dialogs.
   * @returns An empty result if there is none or the partner does not respond.
   */
  async requestLeg(request: ConsultationRequest): Promise<GivenTarget> {
    const answer = await this.#request((id) => ({ kind: 'requestLeg', id, ...request }));
    return answer?.kind === 'givenLeg' ? answer : {};
  }

  /** @returns undefined if the partner does not respond. */
  async reverse(request: ReversedReferral): Promise<{ readonly status?: number | undefined } | undefined> {
    const answer = await this.#request((id) => ({ kind: 'reverseReferral', id, ...request }));
    return answer?.kind === 'referralResult' ? answer : undefined;
  }

  /** @returns The call that the partner found or joined; undefined if there is none or the partner does not respond. */
  async requestPickup(request: PickupRequest): Promise<RingingCall | undefined> {
    const answer = await this.#request((id) => ({ kind: 'requestPickup', id, request }));
    return answer?.kind === 'pickupResult' ? answer.call : undefined;
  }

  /**
   * Waits until the partner has handled all messages sent so far.
   * @returns false if it does not respond.
   */
  async flush(): Promise<boolean> {
    // Messages are handled in order, and every release responds to a request for a dialog that does not exist.
    const replaced = { sipCallId: '', toTag: '', fromTag: '' };
    return (await this.#request((id) => ({ kind: 'requestLeg', id, replaced }))) !== undefined;
  }

  #request(question: (id: number) => PartnerMessage): Promise<PartnerResponse | undefined> {
    const { link, clock } = this.#options;
    this.#lastId += 1;
    const id = this.#lastId;
    if (!link.send(question(id), true)) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      const timer = clock.schedule(RESPONSE_TIMEOUT_MS, () => {
        this.#resolveRequest(id, undefined);
      });
      this.#pendingRequests.set(id, { resolve, timer });
    });
  }

  onUp(): void {
    this.#sinceWallMs = this.#options.clock.wallMs();
    this.publishAll();
  }

  /** Sends all local state, replacing whatever the partner knew. */
  publishAll(): void {
    const { queue, seats } = this.#options;
    const { node, entries, handling, seats: known } = queue.state;
    this.send({ kind: 'hello' });
    for (const entry of Object.values(entries))
      if (entry.mediaNode === node) this.send({ kind: 'entry', entry });
    for (const [departmentId, times] of Object.entries(handling))
      this.send({ kind: 'handling', departmentId, times });
    for (const message of this.#options.ownCalls()) this.send(message);
    for (const message of seats.publishAll()) this.send(message);
    for (const seat of Object.values(known))
      if (seat.dispatchNode === node) this.send({ kind: 'seat', seat });
    this.send({ kind: 'synced', isPooled: true });
  }

  onDown(): void {
    this.#applyUpdates();
    this.#sinceWallMs = this.#options.clock.wallMs();
    this.#isSynced = false;
    for (const id of this.#pendingRequests.keys()) this.#resolveRequest(id, undefined);
    this.#options.onCallersUnknown();
    this.#options.queue.apply({ kind: 'partnerLost' });
  }

  /**
   * Handles a message from the partner. Consecutive queue updates are applied in one step: a long queue would otherwise
   * take longer than the link's timeout, and be resent without end.
   * @param hasMore Whether another message follows at once.
   */
  onMessage(value: Readonly<Record<string, unknown>>, hasMore = false): void {
    const message = readPartnerMessage(value);
    if (message !== undefined && isUpdate(message)) {
      this.#updates.push(message);
      if (!hasMore) this.#applyUpdates();
      return;
    }
    this.#applyUpdates();
    if (message === undefined)
      this.#options.log.debug({ kind: value['kind'] }, 'ignoring an unrecognised partner message');
    else this.#handleMessage(message);
  }

  #handleMessage(message: Exclude<PartnerMessage, QueueUpdate>): void {
    const { seats } = this.#options;
    switch (message.kind) {
      case 'hello':
        this.#resetPartnerState();
        break;
      case 'synced':
        this.#onSyncComplete(message.isPooled ?? false);
        break;
      case 'again':
        this.publishAll();
        break;
      case 'seatState':
      case 'bindings':
      case 'yourBindings':
      case 'seatFree':
        seats.onPartner(message);
        break;
      case 'seatBusy':
        this.#reportedCallIds.add(message.callId);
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
      case 'requestLeg':
      case 'requestPickup':
      case 'reverseReferral':
        void this.#serve(message);
        break;
      case 'outcome':
      case 'givenLeg':
      case 'pickupResult':
      case 'referralResult':
        this.#resolveRequest(message.id, message);
        break;
      case 'drained':
        this.#isDrained = message.isDrained;
        break;
      case 'pinAttempts':
        seats.pins.learn(message.id, message.attempts);
        break;
      case 'offerSeatToPartner':
      case 'declinePartnerSeat':
      case 'rang':
        this.#options.queue.apply(eventOf(message));
        break;
      case 'legTaken':
      case 'detachedLeg':
      case 'replicas':
      case 'replicasEnded':
      case 'replicasWanted':
      case 'lines':
      case 'serviceRoute':
      case 'ringing':
      case 'callbackOver':
      case 'cutOff':
      case 'ownLegs':
      case 'ownCallNews':
      case 'testNotice':
      case 'testReturn':
      case 'testResult':
        this.#forward(message);
    }
  }

  #applyUpdates(): void {
    const { queue, seats, onPartnerQueueEntry } = this.#options;
    // A partner that has just started may not know yet that its address and seats have moved here.
    const updates = this.#updates.filter((one) => one.kind !== 'seat' || !seats.dispatches(one.seat.seatId));
    this.#updates = [];
    if (updates.length > 0) queue.apply({ kind: 'batch', events: updates.map(eventOf) });
    for (const update of updates) if (update.kind === 'entry') onPartnerQueueEntry(update.entry);
  }

  /** Forwards a message to the component that handles it. */
  #forward(message: ForwardedMessage): void {
    const { transfers, tests, onReplicas, onLines, onServiceRoute, onRinging, onCallbackOver } =
      this.#options;
    switch (message.kind) {
      case 'legTaken':
        transfers.onTaken(message.legId);
        break;
      case 'detachedLeg':
        transfers.onDetachedLeg(message);
        break;
      case 'replicas':
      case 'replicasEnded':
      case 'replicasWanted':
        onReplicas(message);
        break;
      case 'lines':
        onLines(message.lines);
        break;
      case 'serviceRoute':
        onServiceRoute(message);
        break;
      case 'ringing':
        onRinging(message.seatIds);
        break;
      case 'callbackOver':
        onCallbackOver(message.number);
        break;
      case 'cutOff':
        this.#options.onCutOff(message.callers, message.homeNodeId);
        break;
      case 'ownLegs':
        this.#options.onOwnLegs(message.legs);
        break;
      case 'ownCallNews':
        this.#options.onOwnCallNews(message.news);
        break;
      case 'testNotice':
        tests.onNotice(message);
        break;
      case 'testReturn':
        tests.onReturn(message);
        break;
      case 'testResult':
        tests.onResult(message);
    }
  }

  #onSyncComplete(isPooled: boolean): void {
    this.#isSynced = true;
    this.#options.queue.apply({ kind: 'partnerSynced', isPooled });
    this.#options.onSynced(this.#reportedCallIds);
  }

  /** Discards the partner's state because it is about to be resent. */
  #resetPartnerState(): void {
    this.#reportedCallIds = new Set();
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

  async #serve(question: PartnerRequest): Promise<void> {
    try {
      this.send(await this.#buildResponse(question));
    } catch (error) {
      this.#options.log.error({ err: error, asked: question.kind }, 'failed to handle a partner request');
      if (question.kind === 'requestLeg') this.send({ kind: 'givenLeg', id: question.id });
    }
  }

  async #buildResponse(question: PartnerRequest): Promise<PartnerResponse> {
    const { onCommand, onPickup, onReversed, transfers } = this.#options;
    const { id } = question;
    if (question.kind === 'command')
      return { kind: 'outcome', id, outcome: await onCommand(question.seatId, question.command) };
    if (question.kind === 'requestPickup')
      return { kind: 'pickupResult', id, call: await onPickup(question.request) };
    if (question.kind === 'reverseReferral')
      return { kind: 'referralResult', id, status: onReversed(question) };
    return { kind: 'givenLeg', id, ...(await transfers.give(question)) };
  }

  #resolveRequest(id: number, answer: PartnerResponse | undefined): void {
    const asked = this.#pendingRequests.get(id);
    if (asked === undefined) return;
    this.#pendingRequests.delete(id);
    asked.timer.cancel();
    asked.resolve(answer);
  }
}

/** Converts a message from the partner's ACD into an event for the local one. */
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
    case 'offerSeatToPartner':
      return { kind: 'partnerAsks', callId: message.callId, seatId: message.seatId };
    case 'declinePartnerSeat':
      return { kind: 'partnerDeclined', callId: message.callId, seatId: message.seatId };
    case 'rang':
      return { ...message, kind: 'partnerRang' };
  }
}
