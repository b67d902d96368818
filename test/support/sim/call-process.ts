/** Call control of one node with everything of the product that decides, in the order of appliance/call-control/main.ts. */
import { adoptCalls } from '../../../appliance/call-control/failover/adopt-calls.js';
import { CallControl } from '../../../appliance/call-control/call-control.js';
import type { MediaLeg, MediaPort } from '../../../appliance/call-control/ports/media-port.js';
import type { Holding } from '../../../appliance/call-control/replication/address-ownership.js';
import { closeLeftOver, restoreFacts } from '../../../appliance/call-control/failover/restart-recovery.js';
import type { PartnerLink } from '../../../appliance/call-control/replication/partner-sync.js';
import { PromptFiles } from '../../../appliance/call-control/prompts/prompt-resolver.js';
import { Takeover, type EnginePort } from '../../../appliance/call-control/failover/takeover.js';
import { openLog } from '../../../cluster/base/log.js';
import type { Rng } from '../../../cluster/base/rng.js';
import type { LiveFactsPort } from '../../../cluster/live-state/live-records-port.js';
import { dispatchSettingsOf } from '../../../firmware-config/derive/dispatch-settings.js';
import type { CallDocuments } from '../../../firmware-config/render/render-node.js';
import type { ProcessClock } from './process-clock.js';
import type { SignallingModel } from './sip-model.js';
import type { CallObserver } from '../../../appliance/call-control/cdr/call-observer.js';

const log = openLog({ name: 'simulation', level: 'silent' });
const LOOK_EVERY_MS = 50;
const RING_MS = 3000;

export interface CallProcessOptions {
  readonly node: string;
  readonly partner: string;
  readonly clock: ProcessClock;
  readonly rng: Rng;
  readonly documents: CallDocuments;
  readonly serviceAddresses: ReadonlyMap<string, string>;
  readonly signalling: SignallingModel;
  readonly engine: EnginePort;
  readonly facts: Pick<LiveFactsPort, 'put' | 'remove' | 'all'>;
  readonly partnerFacts: Pick<LiveFactsPort, 'all'>;
  readonly link: PartnerLink;
  readonly observer: CallObserver;
  readonly relay: RelayModel;
  /** Both hear each other: what each of them has offered or answered. */
  readonly onJoined: (one: string, other: string) => void;
  readonly nextCallId: () => string;
  /** What the node service tells. */
  readonly holders: () => readonly Holding[];
  /** Records of calls that nobody goes on with. */
  readonly closeOrphans: (livesOn: ReadonlySet<string>) => readonly string[];
  /** As the takeover sees call control: where a rule is switched off. */
  readonly disguise?: (control: CallControl) => CallControl;
}

/** What a relay knows of a call: who sends to it. Nobody presses a key, and every party speaks the same. */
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
    isHung: false,
    readSlownessMs: () => 0,
    adopt: (mediaCallId) => {
      open.add(mediaCallId);
    },
    unblock: () => soon(undefined),
    writeDown: () => soon(undefined),
    takeOver: () => soon(undefined),
    findLost: () => soon(undefined),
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

function dispatchOf({ telephony, routing }: CallDocuments) {
  const dispatch = dispatchSettingsOf(telephony, routing);
  const departments = Object.entries(dispatch.departments).map(([id, queue]) => [
    id,
    { ...queue, ringMs: RING_MS, callbackAfterMs: undefined, announceEveryMs: undefined },
  ]);
  return {
    ...dispatch,
    departments: Object.fromEntries(departments) as typeof dispatch.departments,
    // A seat that did not hear it is not sent home here.
    unansweredMax: 1000,
  };
}

export class CallProcess {
  readonly control: CallControl;
  readonly #options: CallProcessOptions;
  /** Of its calls. */
  readonly #media = new Set<string>();

  constructor(options: CallProcessOptions) {
    this.#options = options;
    const { node, partner, documents, link, clock, rng, facts, observer } = options;
    this.control = new CallControl({
      node,
      partner: { id: partner, link },
      serviceAddresses: options.serviceAddresses,
      ...documents,
      dispatch: dispatchOf(documents),
      media: mediaOf(options, this.#media),
      signalling: options.signalling,
      prompts: new PromptFiles('/prompts', () => ['zh']),
      observer,
      facts,
      nextCallId: options.nextCallId,
      onCopies: () => undefined,
      ports: { sip: 5060, sipTls: 5061 },
      isStandby: false,
      credentialsOf: () => undefined,
      isIsland: () => Promise.resolve(false),
      isFenced: () => false,
      clock,
      rng,
      log,
      openToneParty: () => Promise.reject(new Error('no test calls here')),
    });
  }

  /** The relay ends calls in which nobody sends, and says so. */
  endSilentMedia(isHeard: (name: string) => boolean): void {
    for (const mediaCallId of this.#media)
      if (![...(this.#options.relay.get(mediaCallId) ?? [])].some(isHeard))
        this.control.onMedia({ kind: 'lost', mediaCallId });
  }

  async run(): Promise<void> {
    const { control } = this;
    const { node, signalling, engine, facts, partnerFacts, clock, disguise } = this.#options;
    control.start();
    const past = restoreFacts({
      node,
      facts,
      control,
      clock,
      log,
      holdings: () => Promise.resolve(this.#options.holders()),
    });
    await past;
    signalling.start(control);
    const adopted = past.then((known) =>
      adoptCalls(known, { control, signalling, clock, log, homes: known.homes, moved: known.outdated.calls }),
    );
    const takeover = new Takeover({
      node,
      control: disguise?.(control) ?? control,
      signalling,
      engine,
      facts,
      partnerFacts,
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
        this.#options.observer.onLetGo(callId);
      },
    };
    void closeLeftOver({ past, adopted, control, takeover, facts, records, clock });
    for (;;) {
      for (const holding of this.#options.holders()) takeover.onHolder(holding);
      await clock.sleep(LOOK_EVERY_MS);
    }
  }
}
