/** Real, recorded calls on node a, and the two failures that their recordings must survive. */
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { PlaybackView } from '#web-admin/features/recording/recordings/schemas.js';
import { staffSeat } from '../box/bench-box.js';
import { CARRIER_HZ, hears, SEAT_HZ } from '../box/hearing.js';
import { largeHospital, largeSeats } from '../box/large-hospital.js';
import { clock, SERVICE_ADDRESSES } from '../box/test-box.js';
import type { RecordingClient } from '../panel/recording-client.js';
import { notYet, waitFor } from '../wait.js';
import { measureMissingMs } from './missing-audio.js';

export const RECORDED_CALLS = 30;
/** One seat of each node is reserved for emergency calls. */
const SEATS = RECORDED_CALLS + 2;
const MAIN = '01065129000';
const DIAL_INTERVAL_MS = 100;
/** The audio that counts for a failure. Unreplicated audio is at most 4 s old. */
const BEFORE_MS = 4000;
const AFTER_MS = 6000;

export interface Outcome {
  readonly gaps: PlaybackView['gaps'];
  /** The time without a party's audio around the kill of the recorder. */
  readonly crashLossMs: number;
  /** The same around the kill of the node. */
  readonly stitchedLossMs: number;
  /** The same in the last second that was examined. */
  readonly finalLossMs: number;
}

export function recordedHospital(): CallConfigs {
  const { routing, telephony } = largeHospital(SEATS, 1);
  const recording = { mode: 'always', retentionClass: 'outpatient' } as const;
  const departments = routing.departments.map((department) => ({ ...department, recording }));
  return { routing: { ...routing, departments }, telephony };
}

export class RecordedCalls {
  readonly #box: Box;
  readonly #phones: UaFarm;
  readonly #trunk: UaFarm;

  constructor(box: Box, phones: UaFarm, trunk: UaFarm) {
    this.#box = box;
    this.#phones = phones;
    this.#trunk = trunk;
  }

  async open(): Promise<void> {
    for (const seat of largeSeats(SEATS)) await staffSeat(this.#phones, seat, { hz: SEAT_HZ, rtpEvery: 1 });
    const server = { address: SERVICE_ADDRESSES.a, port: 5060 };
    await this.#trunk.open({ agent: 'carrier', address: '10.77.0.20', port: 5060, hz: CARRIER_HZ, server });
  }

  /** Places the calls, kills a's recorder and then node a, hangs up, and plays every recording. Node a stays off. */
  async failAndPlay(panel: RecordingClient): Promise<readonly Outcome[]> {
    const callIds = await this.#dial();
    await clock.sleep(BEFORE_MS + 1000);
    const crashedWallMs = clock.wallMs();
    await this.#box.killService('a', 'recorder');
    await clock.sleep(AFTER_MS + BEFORE_MS);
    const killedWallMs = clock.wallMs();
    await this.#box.kill('a');
    await clock.sleep(AFTER_MS + 1000);
    const endedWallMs = clock.wallMs();
    for (const { id } of await this.#trunk.allCalls()) await this.#trunk.command({ do: 'hangUp', call: id });
    await waitFor(
      'each call is one recording that lasts until its end',
      async () => {
        const found = (await panel.search()).filter(({ callId }) => callIds.includes(callId));
        const whole = found.filter((recording) => recording.endedWallMs > endedWallMs - 1000);
        return (
          (found.length === RECORDED_CALLS && whole.length === RECORDED_CALLS) ||
          notYet([found.length, whole.length, found[0]])
        );
      },
      { deadlineMs: 30_000, intervalMs: 1000 },
    );
    for (const farm of [this.#trunk, this.#phones]) await farm.command({ do: 'forgetEnded' });

    const outcomes: Outcome[] = [];
    for (const callId of callIds) {
      const heard = await panel.listen(callId);
      const missingMs = (fromWallMs: number, durationMs: number): number =>
        measureMissingMs(heard, fromWallMs - heard.startWallMs, durationMs);
      outcomes.push({
        gaps: heard.gaps,
        crashLossMs: missingMs(crashedWallMs - BEFORE_MS, BEFORE_MS + AFTER_MS),
        stitchedLossMs: missingMs(killedWallMs - BEFORE_MS, BEFORE_MS + AFTER_MS),
        finalLossMs: missingMs(killedWallMs + AFTER_MS - 1000, 1000),
      });
    }
    return outcomes;
  }

  async #dial(): Promise<readonly string[]> {
    for (let index = 0; index < RECORDED_CALLS; index += 1) {
      await this.#trunk.call('carrier', MAIN, `139${String(index).padStart(8, '0')}`);
      await clock.sleep(DIAL_INTERVAL_MS);
    }
    await waitFor(
      'every caller hears a seat',
      async () => {
        const talking = (await this.#trunk.allCalls()).filter((call) => hears(call, SEAT_HZ));
        return talking.length === RECORDED_CALLS || notYet(talking.length);
      },
      { deadlineMs: 60_000, intervalMs: 500 },
    );
    const calls = await this.#box.requestCallControl('a', 'calls');
    return calls.map(({ callId }) => callId);
  }
}
