/** Places test calls. The decisions are in model/outgoing-test.ts; this class performs them. */
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { planInvite } from '#firmware-config/derive/trunk-requests.js';
import type { LegOwner } from '../calls/leg-router.js';
import { findEndpoint } from '../media/sdp/endpoint.js';
import type { Credentials } from '../ports/signalling-port.js';
import type { TonePartyPort } from '../ports/tone-party-port.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';
import {
  nextOutgoingTest,
  NOT_SENT,
  startOutgoingTest,
  type DialResult,
  type OutgoingTest,
  type OutgoingTestEffect,
  type OutgoingTestEvent,
} from './model/outgoing-test.js';
import {
  ANSWER_TIMEOUT_MS,
  BACK_HZ,
  COUNTED_HZ,
  END_HZ,
  OUT_HZ,
  TEST_KEYS,
  type TestNotice,
  type TestReturn,
} from './model/test-protocol.js';
import { Machine } from './run-machine.js';
import { closeTestMedia, TONE_LEG_TAG, type TestLegPorts } from './test-leg-ports.js';

export interface TestDiallerOptions extends TestLegPorts {
  readonly routing: () => RoutingConfig;
  /** Returns the service address that this node calls from. */
  readonly localAddress: () => string | undefined;
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  readonly findServiceRoute: (trunkId: string) => string | undefined;
  /** Whether the firewall is about to block media from this address. */
  readonly isMediaRetired?: ((address: string) => boolean) | undefined;
  readonly nextCallId: () => string;
  /** Gives a notice to this node and its partner. */
  readonly announce: (notice: TestNotice) => void;
  /** Waits until the partner has handled what was sent; false if it may receive calls but does not respond. */
  readonly flushPartner: () => Promise<boolean>;
}

/** What a line test adds to a test call. */
export interface LineDial extends Pick<LegOwner, 'onLeg'> {
  readonly callId: string;
  readonly forwardedFrom: string | undefined;
  /** Whether to measure loss and keys. */
  readonly isMeasured: boolean;
}

interface Call {
  readonly line: LineDial | undefined;
  readonly notice: TestNotice;
  readonly trunk: TelephonyTrunk;
  readonly legId: string;
  readonly mediaCallId: string;
  readonly party: TonePartyPort;
}

type OutgoingMachine = Machine<OutgoingTest, OutgoingTestEvent, OutgoingTestEffect>;

const REQUEST_TERMINATED = 487;

export class TestDialler {
  readonly #options: TestDiallerOptions;
  #current: { readonly testId: string; readonly machine: OutgoingMachine } | undefined;

  constructor(options: TestDiallerOptions) {
    this.#options = options;
  }

  /** Places one call and hangs it up. The caller must wait for it before placing another. Never rejects. */
  async dial(notice: TestNotice, trunk: TelephonyTrunk, line?: LineDial): Promise<DialResult> {
    const { media, signalling, openParty, nextCallId, newMediaCallId, announce, log } = this.#options;
    const callId = line?.callId ?? nextCallId();
    const legId = `${callId}-0`;
    const mediaCallId = newMediaCallId(callId);
    const party = await openParty(OUT_HZ).catch(() => undefined);
    if (party === undefined) return NOT_SENT;
    try {
      const offer = await media.offerFrom(
        { mediaCallId, legTag: TONE_LEG_TAG },
        party.sdp,
        legId,
        trunk.media,
      );
      return await this.#run({ line, notice, trunk, legId, mediaCallId, party }, offer);
    } catch (error) {
      log.warn({ err: error }, 'failed to place a test call');
      return NOT_SENT;
    } finally {
      announce({ ...notice, forMs: 0 });
      signalling.end(legId);
      party.close();
      await closeTestMedia(this.#options, mediaCallId);
    }
  }

  /** @returns Whether the report is about the call that this node is placing. */
  onReport(report: TestReturn): boolean {
    if (this.#current?.testId !== report.testId) return false;
    this.#current.machine.send({ kind: 'reported', report });
    return true;
  }

  async #run(call: Call, offer: string): Promise<DialResult> {
    const { legs, isMediaRetired, clock, log } = this.#options;
    let mediaAddress = '';
    const machine = new Machine<OutgoingTest, OutgoingTestEvent, OutgoingTestEffect>({
      next: nextOutgoingTest,
      perform: (effect) => this.#perform(effect, call, offer),
      onError: (error) => {
        log.warn({ err: error }, 'failed to place a test call');
      },
      clock,
    });
    const owner: LegOwner = {
      onLeg: (event) => {
        call.line?.onLeg(event);
        if (event.kind === 'answered') mediaAddress = findEndpoint(event.sdp)?.address ?? '';
        if (event.kind === 'answered') machine.send({ kind: 'answered', sdp: event.sdp });
        else if (event.kind === 'failed') machine.send({ kind: 'rejected', status: event.status });
        else if (event.kind === 'ended') machine.send({ kind: 'rejected', status: REQUEST_TERMINATED });
      },
    };
    legs.claim(call.legId, owner);
    call.party.onHeard(BACK_HZ, () => {
      machine.send({ kind: 'toneHeard' });
    });
    this.#current = { testId: call.notice.testId, machine };
    const { result = NOT_SENT } = await machine.run(startOutgoingTest(call.line?.isMeasured));
    this.#current = undefined;
    legs.release(call.legId, owner);
    // A removed network stays admitted for the calls in progress, which must not make a wrong setting look right.
    const isAboutToFail = result.outcome === 'ok' && isMediaRetired?.(mediaAddress) === true;
    return isAboutToFail ? { ...result, outcome: 'silentIn' } : result;
  }

  async #perform(
    effect: OutgoingTestEffect,
    call: Call,
    offer: string,
  ): Promise<OutgoingTestEvent | undefined> {
    const { media, signalling, announce, flushPartner } = this.#options;
    const { notice, legId, mediaCallId, party } = call;
    switch (effect.kind) {
      case 'announce':
        announce(notice);
        return (await flushPartner()) ? { kind: 'announced' } : { kind: 'failed' };
      case 'dial':
        signalling.call({ ...this.#routeOf(call), legId, sdp: offer });
        return undefined;
      case 'sendPattern':
        party.sendPattern(TEST_KEYS, { hz: COUNTED_HZ, forMs: effect.countedMs }, END_HZ);
        return undefined;
      case 'connect': {
        const own = { mediaCallId, legTag: TONE_LEG_TAG };
        const carrier = { mediaCallId, legTag: legId };
        party.sendToneTo(await media.joinTo(own, party.sdp, carrier, effect.sdp, undefined));
        return { kind: 'connected' };
      }
    }
  }

  /** Puts the mark into three headers, because a carrier may keep only one of them. */
  #routeOf({ notice: { number, testId: mark }, trunk, line }: Call) {
    const { localAddress, routing, credentialsOf, findServiceRoute } = this.#options;
    // A PBX usually keeps the display name.
    const route = planInvite(
      trunk,
      {
        number,
        forwardedFrom: line?.forwardedFrom,
        name: `test call ${mark}`,
        serviceRoute: findServiceRoute(trunk.id),
      },
      routing(),
    );
    return {
      ...route,
      headers: {
        ...route.headers,
        // A carrier may keep this header (RFC 7433) even across ISUP.
        'User-to-User': `00${mark};encoding=hex`,
      },
      localAddress: localAddress(),
      credentials: credentialsOf(trunk.id),
      ringMs: ANSWER_TIMEOUT_MS,
    };
  }
}
