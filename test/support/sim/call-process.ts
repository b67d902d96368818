/**
 * A simulated call-control process. It uses the product's real decision logic and starts it in the same order as
 * appliance/call-control/main.ts.
 */
import { adoptCalls } from '#appliance/call-control/failover/adopt-calls.js';
import { composeCallControl, type CallControlParts } from '#appliance/call-control/compose.js';
import type { CallRecovery } from '#appliance/call-control/failover/call-recovery.js';
import type { MediaLeg, MediaPort } from '#appliance/call-control/ports/media-port.js';
import type { Holding } from '#appliance/call-control/replication/address-ownership.js';
import { closeLeftOver, restoreLiveState } from '#appliance/call-control/failover/restart-recovery.js';
import type { PartnerLink } from '#appliance/call-control/replication/partner-sync.js';
import { PromptResolver } from '#appliance/call-control/prompts/prompt-resolver.js';
import { Takeover, type EnginePort } from '#appliance/call-control/failover/takeover.js';
import { openLog } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import { dispatchSettingsOf } from '#firmware-config/derive/dispatch-settings.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { ProcessClock } from './process-clock.js';
import type { SignallingModel } from './sip-model.js';
import type { CallObserver } from '#appliance/call-control/cdr/call-observer.js';

const log = openLog({ name: 'simulation', level: 'silent' });
const POLL_INTERVAL_MS = 50;
const RING_MS = 3000;
import { noIvr, noopRecorder, noopMixing, noopTaps } from '../fakes/fake-call-services.js';

export interface CallProcessOptions {
  readonly node: string;
  readonly partner: string;
  readonly clock: ProcessClock;
  readonly rng: Rng;
  readonly configs: CallConfigs;
  readonly serviceAddresses: ReadonlyMap<string, string>;
  readonly signalling: SignallingModel;
  readonly engine: EnginePort;
  readonly liveRecords: Pick<LiveRecordsPort, 'put' | 'remove' | 'all'>;
  readonly partnerRecords: Pick<LiveRecordsPort, 'all'>;
  readonly link: PartnerLink;
  readonly observer: CallObserver;
  readonly relay: RelayModel;
  /** Called when two parties are bridged, with the SDP that each of them sent. */
  readonly onJoined: (one: string, other: string) => void;
  readonly nextCallId: () => string;
  /** Returns the address holders as reported by the node service. */
  readonly holders: () => readonly Holding[];
  /** Closes the CDRs of calls that were not recovered. */
  readonly closeOrphans: (livesOn: ReadonlySet<string>) => readonly string[];
  /** Wraps call recovery as the takeover sees it, so that a test can disable a continuity rule. */
  readonly disguise?: (recovery: CallRecovery) => CallRecovery;
  /** Wraps the model of rtpengine, which otherwise needs 1 ms for a command. */
  readonly wrapMedia?: ((media: MediaPort, clock: ProcessClock) => MediaPort) | undefined;
}

/** A model of rtpengine: the parties of each media session. It has no DTMF and no codec negotiation. */
export type RelayModel = Map<string, Set<string>>;

function mediaOf({ clock, relay, onJoined }: CallProcessOptions, open: Set<string>): MediaPort {
  const soon = async <T>(value: T): Promise<T> => {
    await clock.sleep(1);
    return value;
  };
  const add = ({ mediaCallId }: MediaLeg, ...names: readonly string[]): Promise<string> => {
    open.add(mediaCallId);
    relay.set(mediaCallId, new Set([...(relay.get(mediaCallId) ?? []), ...names]));
    return soon('relay');
  };
  return {
    taps: noopTaps,
    ...noopMixing,
    isHung: false,
    readSlownessMs: () => 0,
    adopt: (mediaCallId) => {
      open.add(mediaCallId);
    },
    playDtmf: () => Promise.resolve(),
    unblock: () => soon(undefined),
    persistCall: () => soon(undefined),
    takeOver: () => soon(undefined),
    findLost: () => soon(undefined),
    receivesAt: () => Promise.resolve(true),
    openAlone: (leg, sdp) => add(leg, sdp),
    offerAlone: (leg) => add(leg),
    answerAlone: async (leg, sdp) => {
      await add(leg, sdp);
    },
    offerFrom: (leg, sdp) => add(leg, sdp),
    joinTo: async (leg, offered, _other, answer) => {
      const sdp = await add(leg, offered, answer);
      onJoined(offered, answer);
      return sdp;
    },
    renew: () => soon('relay'),
    play: () => soon({ lengthMs: 1000 }),
    stopPlaying: () => soon(undefined),
    giveBack: (mediaCallId) => {
      open.delete(mediaCallId);
      return soon(true);
    },
    close: (mediaCallId) => {
      open.delete(mediaCallId);
      return soon({});
    },
  };
}

function dispatchOf({ telephony, routing }: CallConfigs) {
  const dispatch = dispatchSettingsOf(telephony, routing);
  const departments = Object.entries(dispatch.departments).map(([id, queue]) => [
    id,
    { ...queue, ringMs: RING_MS, callbackAfterMs: undefined, announceEveryMs: undefined },
  ]);
  return {
    ...dispatch,
    departments: Object.fromEntries(departments) as typeof dispatch.departments,
    // Agents are never made unavailable for missed calls in the simulation.
    unansweredMax: 1000,
  };
}

export class CallProcess {
  readonly control: CallControlParts;
  readonly #options: CallProcessOptions;
  /** Media session IDs of this process's calls. */
  readonly #media = new Set<string>();

  constructor(options: CallProcessOptions) {
    this.#options = options;
    const { node, partner, configs, link, clock, rng, liveRecords, observer } = options;
    const media = mediaOf(options, this.#media);
    this.control = composeCallControl({
      ...noIvr,
      node,
      partner: { id: partner, link },
      serviceAddresses: options.serviceAddresses,
      ...configs,
      dispatch: dispatchOf(configs),
      media: options.wrapMedia?.(media, clock) ?? media,
      signalling: options.signalling,
      prompts: new PromptResolver('/prompts', () => ['zh']),
      recorder: noopRecorder,
      observer,
      liveRecords,
      nextCallId: options.nextCallId,
      onReplicas: () => undefined,
      ports: { sip: 5060, sipTls: 5061 },
      isDrSite: false,
      isStandby: () => false,
      onLogin: () => undefined,
      onAudit: () => undefined,
      onEmergency: () => undefined,
      onAgentState: () => undefined,
      credentialsOf: () => undefined,
      isIsolated: () => Promise.resolve(false),
      isFenced: () => false,
      clock,
      rng,
      log,
      openToneParty: () => Promise.reject(new Error('test calls are not supported by this fake')),
    });
  }

  /** Models rtpengine's media timeout: reports sessions in which no party is sending as lost. */
  endSilentMedia(isHeard: (name: string) => boolean): void {
    for (const mediaCallId of this.#media)
      if (![...(this.#options.relay.get(mediaCallId) ?? [])].some(isHeard))
        this.control.legs.onMedia({ kind: 'lost', mediaCallId });
  }

  async run(): Promise<void> {
    const { control } = this;
    const { node, signalling, engine, liveRecords, partnerRecords, clock, disguise } = this.#options;
    control.start();
    const past = restoreLiveState({
      node,
      liveRecords,
      control,
      clock,
      log,
      holdings: () => Promise.resolve(this.#options.holders()),
    });
    await past;
    signalling.start(control.sip);
    const adopted = past.then((known) =>
      adoptCalls(known, {
        control,
        signalling,
        clock,
        log,
        homeNodeIds: known.homeNodeIds,
        moved: known.outdated.calls,
      }),
    );
    const takeover = new Takeover({
      node,
      control: { ...control, recovery: disguise?.(control.recovery) ?? control.recovery },
      signalling,
      engine,
      liveRecords,
      partnerRecords,
      media: { findLost: () => Promise.resolve(), takeOver: () => clock.sleep(1) },
      counters: {
        compare: (calls, _isPlanned, onLost) => {
          onLost(new Set(calls.map(({ mediaCallId }) => mediaCallId)));
          return Promise.resolve();
        },
      },
      before: adopted,
      partner: undefined,
      onTaken: () => undefined,
      journal: { audit: () => undefined },
      clock,
      log,
    });
    await takeover.restore();
    const records = {
      closeOrphans: (_: string, livesOn: ReadonlySet<string>) => this.#options.closeOrphans(livesOn),
      leave: (callId: string) => {
        this.#options.observer.onHandedOff(callId);
      },
    };
    void closeLeftOver({ past, adopted, control, takeover, liveRecords, records, clock });
    for (;;) {
      for (const holding of this.#options.holders()) takeover.onHolder(holding);
      await clock.sleep(POLL_INTERVAL_MS);
    }
  }
}
