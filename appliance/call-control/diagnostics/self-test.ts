/**
 * Whether this node can serve calls, found out by one before it gets any: two parties of this process hear each other
 * through the relay, while the SIP engine is there. What came of it is a fact of live state, by which the node service
 * says whether an address may be moved here.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { LiveFactsPort } from '../../../cluster/live-state/live-records-port.js';
import type { RtpengineMedia } from '../media/rtpengine-media.js';
import type { TonePartyPort } from './test-calls.js';

export interface SelfTestOptions {
  readonly node: string;
  readonly media: Pick<RtpengineMedia, 'offerInside' | 'joinTo' | 'close'>;
  readonly isEngineThere: () => boolean;
  /** The relay has been told of the calls of a partner that is there: they could come here. */
  readonly hasCopies: () => boolean;
  /** On the loopback. */
  readonly openParty: (hz: number) => Promise<TonePartyPort>;
  readonly newMediaCallId: () => string;
  readonly facts: Pick<LiveFactsPort, 'put'>;
  readonly clock: Clock;
  readonly log: Log;
}

const [ONE_HZ, OTHER_HZ] = [750, 1150];
/** Until the engine is there, and until a tone is heard. */
const WAIT_MS_MAX = 3000;
const LOOK_MS = 50;
/** Engine, relay and partner are switched on together with this process, and any of them may be later. */
const STARTING_MS = 10_000;
const AGAIN_MS = 1000;
const EVERY_MS = 60_000;

export class SelfTest {
  readonly #options: SelfTestOptions;
  #isStopped = false;

  constructor(options: SelfTestOptions) {
    this.#options = options;
  }

  /** Each minute; until it has passed, each second. */
  async start(): Promise<void> {
    const { node, facts, clock, log } = this.#options;
    const startedMs = clock.monotonicMs();
    let warned: string | undefined;
    let last: string | undefined = 'its call control has just started';
    // The process before this one may have left that all was well.
    facts.put('selfTest', node, { why: last });
    for (;;) {
      let why = await this.#findFault();
      // Once may be the load of a moment.
      if (why !== undefined && last === undefined) why = await this.#findFault();
      if (this.#isStopped) return;
      if (why !== last) facts.put('selfTest', node, { why: why ?? null });
      if (clock.monotonicMs() - startedMs >= STARTING_MS) {
        if (why !== undefined && why !== warned) log.warn({ why }, 'the call to ourselves has failed');
        warned = why;
      } else if (why !== undefined && why !== last) log.info({ why }, 'the call to ourselves has to wait');
      last = why;
      await clock.sleep(why === undefined ? EVERY_MS : AGAIN_MS);
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** @returns undefined: all is well */
  async #findFault(): Promise<string | undefined> {
    const { isEngineThere, hasCopies, media, newMediaCallId, openParty } = this.#options;
    if (!(await this.#until(isEngineThere))) return 'call control has no SIP engine';
    if (!(await this.#until(hasCopies))) return 'its media relay does not know the calls of the partner yet';
    const mediaCallId = newMediaCallId();
    const parties: TonePartyPort[] = [];
    try {
      const one = await openParty(ONE_HZ);
      parties.push(one);
      const other = await openParty(OTHER_HZ);
      parties.push(other);
      const [leg, otherLeg] = ['one', 'other'].map((legTag) => ({ mediaCallId, legTag }));
      if (leg === undefined || otherLeg === undefined) return 'there are no parties';
      other.speakTo(await media.offerInside(leg, one.sdp, otherLeg.legTag));
      one.speakTo(await media.joinTo(leg, one.sdp, otherLeg, other.sdp, undefined));
      const areHeard = await this.#until(() => one.hears(OTHER_HZ) && other.hears(ONE_HZ));
      return areHeard ? undefined : 'a call through its media relay is silent';
    } catch (error) {
      return `its media relay takes no call: ${error instanceof Error ? error.message : String(error)}`;
    } finally {
      for (const party of parties) party.close();
      await media.close(mediaCallId).catch(() => undefined);
    }
  }

  async #until(fits: () => boolean): Promise<boolean> {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + WAIT_MS_MAX;
    while (!fits() && clock.monotonicMs() < endMs) await clock.sleep(LOOK_MS);
    return fits();
  }
}
