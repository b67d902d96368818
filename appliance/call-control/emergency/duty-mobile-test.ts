/** Calls the external emergency number as an emergency does: the same trunks, caller ID, prompt, key and re-INVITE. */
import type { DutyMobileRefusal, DutyMobileResult } from '#cluster/contracts/call-control.js';
import { diagnoseRefusal } from '#cluster/schema/diagnosis.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { AcceptancePrompt, type AcceptancePromptOptions } from '../calls/acceptance-prompt.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { Route } from '../calls/call-session.js';
import type { LegClaims, LegOwner } from '../calls/leg-router.js';
import type { CallState, Target } from '../calls/model/call-types.js';
import { openCall } from '../calls/model/next-call-state.js';
import type { MediaLeg, MediaPort } from '../ports/media-port.js';
import type { LegEvent, RefusalDetails, SignallingPort } from '../ports/signalling-port.js';
import type { DestinationResolver } from '../routing/destination-resolver.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import type { ExternalLines } from './external-lines.js';
import { OUTSIDE_NUMBER } from './model/own-legs.js';
import type { OwnCalls } from './own-calls.js';
import type { OwnLegList } from './own-leg-list.js';

export interface DutyMobileTestOptions extends AcceptancePromptOptions {
  readonly node: string;
  readonly telephony: Pick<Telephony, 'emergencyExternal'>;
  readonly calls: Pick<CallRegistry, 'newMediaCallId'>;
  readonly legs: LegClaims;
  readonly destinations: Pick<DestinationResolver, 'find'>;
  readonly externalLines: Pick<ExternalLines, 'isFull'>;
  readonly ownCalls: Pick<OwnCalls, 'hasReturned' | 'tell'>;
  readonly ownLegs: Pick<OwnLegList, 'followTest' | 'local'>;
  readonly trunkSelector: TrunkSelector;
  readonly nextCallId: () => string;
  readonly media: MediaPort;
  readonly signalling: Pick<SignallingPort, 'call' | 'end' | 'lastSentSdp' | 'renegotiate'>;
}

const NO_ANSWER = new Set([480, 487]);

type Called = DutyMobileResult & { readonly refusal?: RefusalDetails | undefined };

export class DutyMobileTest {
  readonly #options: DutyMobileTestOptions;
  #running: Promise<DutyMobileResult> | undefined;

  constructor(options: DutyMobileTestOptions) {
    this.#options = options;
  }

  /** Requests that overlap share one call. A public service is never dialled. */
  run(callerNumber = OUTSIDE_NUMBER): Promise<DutyMobileResult> {
    return (this.#running ??= this.#tryTrunks(callerNumber).finally(() => {
      this.#running = undefined;
    }));
  }

  async #tryTrunks(callerNumber: string): Promise<DutyMobileResult> {
    const { telephony, trunkSelector, destinations } = this.#options;
    const { number, trunkIds: configured } = telephony.emergencyExternal;
    const target = trunkSelector.select({ kind: 'trunk', trunkIds: configured, number });
    let result: DutyMobileResult = { outcome: configured.length === 0 ? 'notConfigured' : 'publicService' };
    const refusals: DutyMobileRefusal[] = [];
    for (const [index, trunkId] of target.trunkIds.entries()) {
      const call = this.#describeCall(trunkId, callerNumber);
      const rest = { ...target, trunkIds: target.trunkIds.slice(index) };
      const route = destinations.find(rest, call);
      if (route?.needsAcceptance !== true) continue;
      if (this.#options.externalLines.isFull) return { outcome: 'inUse' };
      const { refusal, ...called } = await this.#watch(call, rest, route);
      result = { ...called, trunkId };
      if (result.outcome !== 'failed') break;
      const { status } = result;
      if (status === undefined) continue;
      const diagnosis = diagnoseRefusal({ method: 'INVITE', status, ...refusal, isForwarded: true });
      refusals.push({ trunkId, status, diagnosis, traceId: call.callId });
    }
    return refusals.length === 0 ? result : { ...result, refusals };
  }

  /** Returns an emergency call from outside, which exists only to be routed. */
  #describeCall(trunkId: string, number: string): CallState {
    const { node, nextCallId, calls, clock } = this.#options;
    const callId = nextCallId();
    const call = openCall(
      {
        callId,
        homeNodeId: node,
        direction: 'inbound',
        party: { kind: 'trunk', trunkId, number },
        mediaCallId: calls.newMediaCallId(callId),
        dialled: '',
        sdp: '',
        sipCallId: '',
      },
      clock.wallMs(),
    );
    return { ...call, isEmergency: true };
  }

  async #sayItWasATest(leg: MediaLeg, hungUp: AbortSignal): Promise<void> {
    const { prompts, media, clock } = this.#options;
    for (const file of prompts.spoken('emergencyTestOver'))
      await clock.sleep((await media.play(leg, [], { file })).lengthMs, hungUp);
  }

  /** Makes the leg known as one of Wardline's own, so that it is recognised if it comes back. */
  async #watch(call: CallState, target: Target, route: Route): Promise<Called> {
    const { ownLegs, ownCalls } = this.#options;
    const { legId } = call.caller;
    ownLegs.followTest({
      ...call,
      ringing: { [legId]: { legId, target, offerId: undefined, hasRung: false } },
    });
    const called = await this.#call(call, route);
    const leg = ownLegs.local.find((one) => one.legId === legId);
    if (leg !== undefined && called.outcome === 'accepted') ownCalls.tell({ what: 'accepted', leg });
    ownLegs.followTest({ ...call, name: 'ended' });
    return (await ownCalls.hasReturned(legId)) ? { outcome: 'loops' } : called;
  }

  async #call(call: CallState, { media: profile, ...route }: Route): Promise<Called> {
    const { legs, media, signalling, log } = this.#options;
    const { legId } = call.caller;
    const leg = { mediaCallId: call.mediaCallId, legTag: legId, homeNodeId: call.homeNodeId };
    const prompt = new AcceptancePrompt(leg, this.#options);
    const hungUp = new AbortController();
    hungUp.signal.addEventListener('abort', prompt.stop.bind(prompt));
    let respond: (event: LegEvent) => void;
    const response = new Promise<LegEvent>((resolve) => {
      respond = resolve;
    });
    const owner: LegOwner = {
      onLeg: (event) => {
        if (event.kind === 'key') prompt.onKey(event.key);
        if (event.kind === 'ended') hungUp.abort();
        if (['answered', 'failed', 'ended'].includes(event.kind)) respond(event);
      },
      onMediaKey: prompt.onKey.bind(prompt),
      renew: (_legId, sdp) => prompt.renew(sdp),
    };
    legs.claim(legId, owner);
    try {
      const sdp = await media.offerAlone(leg, profile);
      signalling.call({ ...route, legId, sdp });
      const event = await response;
      if (event.kind === 'failed')
        return {
          outcome: NO_ANSWER.has(event.status) ? 'noAnswer' : 'failed',
          status: event.status,
          refusal: event.refusal,
        };
      if (event.kind !== 'answered' || !(await prompt.ask(event.sdp))) return { outcome: 'notAccepted' };
      await signalling.renegotiate(legId, signalling.lastSentSdp(legId) ?? sdp);
      await this.#sayItWasATest(leg, hungUp.signal).catch(() => undefined);
      return { outcome: 'accepted' };
    } catch (error) {
      log.warn({ err: error, leg: legId }, 'the test call to the external emergency number failed');
      return { outcome: 'failed' };
    } finally {
      legs.release(legId, owner);
      signalling.end(legId);
      await media.close(leg.mediaCallId).catch(() => undefined);
    }
  }
}
