/**
 * Checks that this node can serve calls before it receives any: the SIP engine must be connected, and two in-process
 * endpoints must hear each other through rtpengine. The result is written to live state, where the node service uses it
 * to decide whether an address may move here.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import type { RtpengineMedia } from '../media/rtpengine-media.js';
import type { TonePartyPort } from '../ports/tone-party-port.js';

export interface SelfTestOptions {
  readonly node: string;
  readonly media: Pick<RtpengineMedia, 'offerInside' | 'joinTo' | 'close'>;
  readonly isEngineConnected: () => boolean;
  /** Whether rtpengine has replicas of the calls of a running partner, which could move here. */
  readonly hasReplicas: () => boolean;
  /** Opens a tone endpoint on the loopback interface. */
  readonly openParty: (hz: number) => Promise<TonePartyPort>;
  readonly newMediaCallId: () => string;
  readonly liveRecords: Pick<LiveRecordsPort, 'put'>;
  readonly clock: Clock;
  readonly log: Log;
}

const [ONE_HZ, OTHER_HZ] = [750, 1150];
/** Timeout for each step, such as connecting to the engine or detecting a tone. */
const STEP_TIMEOUT_MS = 3000;
const POLL_INTERVAL_MS = 50;
/** Start-up grace period: the engine, rtpengine and the partner start together with this process and may be slower. */
const STARTING_MS = 10_000;
const RETRY_MS = 1000;
const TEST_INTERVAL_MS = 60_000;

export class SelfTest {
  readonly #options: SelfTestOptions;
  #isStopped = false;

  constructor(options: SelfTestOptions) {
    this.#options = options;
  }

  /** Runs the test every minute, or every second while it fails. */
  async start(): Promise<void> {
    const { node, liveRecords, clock, log } = this.#options;
    const startedMs = clock.monotonicMs();
    let warned: string | undefined;
    let last: string | undefined = 'call control has just started';
    // Overwrite any passing result that the previous process left.
    liveRecords.put('selfTest', node, { why: last });
    for (;;) {
      let why = await this.findFault();
      // Retry once, because a single failure may be caused by a load spike.
      if (why !== undefined && last === undefined) why = await this.findFault();
      if (this.#isStopped) return;
      if (why !== last) liveRecords.put('selfTest', node, { why: why ?? null });
      if (clock.monotonicMs() - startedMs >= STARTING_MS) {
        if (why !== undefined && why !== warned) log.warn({ why }, 'self-test call failed');
        warned = why;
      } else if (why !== undefined && why !== last)
        log.info({ why }, 'self-test call has not passed yet during start-up');
      last = why;
      await clock.sleep(why === undefined ? TEST_INTERVAL_MS : RETRY_MS);
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  /**
   * Runs the test once.
   * @returns The fault, or undefined if the test passed.
   */
  async findFault(): Promise<string | undefined> {
    const { isEngineConnected, hasReplicas, media, newMediaCallId, openParty } = this.#options;
    if (!(await this.#until(isEngineConnected))) return 'call control is not connected to the SIP engine';
    if (!(await this.#until(hasReplicas)))
      return 'the media relay has not replicated the calls of the partner yet';
    const mediaCallId = newMediaCallId();
    const parties: TonePartyPort[] = [];
    try {
      const one = await openParty(ONE_HZ);
      parties.push(one);
      const other = await openParty(OTHER_HZ);
      parties.push(other);
      const silent = new Set(parties);
      one.onHeard(OTHER_HZ, () => silent.delete(one));
      other.onHeard(ONE_HZ, () => silent.delete(other));
      const leg = { mediaCallId, legTag: 'one' };
      const otherLeg = { mediaCallId, legTag: 'other' };
      other.sendToneTo(await media.offerInside(leg, one.sdp, otherLeg.legTag));
      one.sendToneTo(await media.joinTo(leg, one.sdp, otherLeg, other.sdp, undefined));
      const areHeard = await this.#until(() => silent.size === 0);
      return areHeard ? undefined : 'a test call through the media relay has no audio';
    } catch (error) {
      return `the media relay cannot set up a call: ${error instanceof Error ? error.message : String(error)}`;
    } finally {
      for (const party of parties) party.close();
      await media.close(mediaCallId).catch(() => undefined);
    }
  }

  async #until(fits: () => boolean): Promise<boolean> {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + STEP_TIMEOUT_MS;
    while (!fits() && clock.monotonicMs() < endMs) await clock.sleep(POLL_INTERVAL_MS);
    return fits();
  }
}
