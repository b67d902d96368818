/** Executes an agent's commands at a seat that this node dispatches: login, logout, ready, not ready, disposition. */
import type { Log } from '#cluster/base/log.js';
import type { Telephony, TelephonyAgent } from '#cluster/schema/telephony.js';
import { verifyPin } from '#firmware-config/secrets/telephony-secrets.js';
import type { FeatureCommand } from '../routing/model/feature-codes.js';
import type { AgentEvent } from './model/agent-state.js';
import type { PinLocks } from './pin-lockout.js';
import type { SeatEntry } from './seat-entry.js';
import type { SeatListener } from './seat-listener.js';

/** The result of a command; each value names a prompt that the agent hears. */
export type CommandOutcome =
  | 'loginOk'
  | 'loginWrong'
  | 'loginLocked'
  | 'loggedOut'
  | 'readyOk'
  | 'notReadyOk'
  | 'dispositionOk'
  | 'notLoggedIn'
  /** The seat's current call must end first. */
  | 'inCall'
  /** The code is not in the hospital's list. */
  | 'unknownCode'
  /** There is no call to attach the disposition to. */
  | 'nothingToNote'
  /** Another node dispatches the seat. */
  | 'notNow';

export interface AgentCommandsOptions {
  readonly telephony: Pick<Telephony, 'notReadyReasons' | 'dispositions'>;
  readonly pins: PinLocks;
  readonly findAgent: (agentId: string) => TelephonyAgent | undefined;
  /** Applies an event to the seat's agent state machine. */
  readonly apply: (entry: SeatEntry, event: AgentEvent) => void;
  /** Logs the agent out of every seat except `entry`. */
  readonly leaveOtherSeats: (entry: SeatEntry, agentId: string) => void;
  readonly listener: Pick<SeatListener, 'onPhoneStateUncertain'>;
  readonly log: Log;
}

/** Whether a code is valid. An empty list accepts every code. */
function isListed(code: string, list: readonly { readonly code: string }[]): boolean {
  return list.length === 0 || list.some((one) => one.code === code);
}

export class AgentCommands {
  readonly #options: AgentCommandsOptions;

  constructor(options: AgentCommandsOptions) {
    this.#options = options;
  }

  async execute(entry: SeatEntry, command: FeatureCommand): Promise<CommandOutcome> {
    if (command.kind === 'login') return this.#login(entry, command);
    if (entry.state.agentId === undefined) return 'notLoggedIn';
    const { notReadyReasons, dispositions } = this.#options.telephony;
    switch (command.kind) {
      case 'logout':
        this.#options.apply(entry, { kind: 'logout' });
        return 'loggedOut';
      case 'ready':
        this.#options.apply(entry, { kind: 'ready' });
        return 'readyOk';
      case 'notReady':
        if (command.reason !== '' && !isListed(command.reason, notReadyReasons)) return 'unknownCode';
        this.#options.apply(entry, { kind: 'notReady', reason: command.reason });
        return 'notReadyOk';
      case 'disposition': {
        const { pendingDispositionCallId, callId = pendingDispositionCallId } = entry.state;
        if (callId === undefined) return 'nothingToNote';
        if (!isListed(command.code, dispositions)) return 'unknownCode';
        this.#options.apply(entry, { kind: 'disposition', callId, code: command.code });
        return 'dispositionOk';
      }
      // These act on a call and are executed by PhoneRequests.
      case 'emergency':
      case 'record':
      case 'pauseRecording':
        return 'notLoggedIn';
    }
  }

  /** @returns Undefined if the PIN is correct. */
  async #checkPin(entry: SeatEntry, agentId: string, pin: string): Promise<CommandOutcome | undefined> {
    const { pins, findAgent, log } = this.#options;
    const ids = [`person:${agentId}`, `seat:${entry.seat.id}`];
    const known = findAgent(agentId);
    if (!pins.begin(ids)) {
      log.warn({ seat: entry.seat.id, agent: agentId }, 'login rejected: locked after too many wrong PINs');
      return 'loginLocked';
    }
    if (known !== undefined && (await verifyPin(pin, known.pinHash))) {
      pins.succeed(ids);
      return undefined;
    }
    log.warn({ seat: entry.seat.id, agent: agentId }, 'wrong PIN');
    return 'loginWrong';
  }

  async #login(
    entry: SeatEntry,
    { agentId, pin, isAuthenticated }: Extract<FeatureCommand, { readonly kind: 'login' }>,
  ): Promise<CommandOutcome> {
    const isTrusted = isAuthenticated === true && this.#options.findAgent(agentId) !== undefined;
    const refusal = isTrusted ? undefined : await this.#checkPin(entry, agentId, pin);
    if (refusal !== undefined) return refusal;
    // This includes a call that began before the login; otherwise the ACD would see the seat as free.
    if (entry.state.name === 'talking' || entry.calls.size > 0) {
      this.#options.listener.onPhoneStateUncertain(entry.seat.id);
      return 'inCall';
    }
    this.#options.leaveOtherSeats(entry, agentId);
    this.#options.apply(entry, { kind: 'login', agentId });
    return 'loginOk';
  }
}
