/** Recorded calls that stay up on a pair of containers while something happens to it. */
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { RecordingView } from '#web-admin/features/recording/recordings/schemas.js';
import { assert } from '../assert.js';
import { notYet, waitFor } from '../wait.js';
import { clock } from './container-site.js';
import { ANSWERS, PARTNER, SLOW, type Operator } from './operator.js';
import { addAgents, skipMenu } from './telephones.js';

const HELD_CALLS = 20;
const LISTEN_MS = 2000;
const PACKETS_MIN = 20;
/** Each move of a call may cost its recording a moment, as it does the call. The tests move a call up to six times. */
const RECORDING_LOSS_MS_MAX = 6000;

export class HeldCalls {
  readonly #farm: UaFarm;
  readonly #operator: Operator;
  readonly #phones: readonly string[];
  readonly #count: number;
  readonly #callers: string[] = [];
  #connectedWallMs = 0;

  /** @param phones Those of the agents who are logged in, at least one for each call. */
  constructor(farm: UaFarm, operator: Operator, phones: readonly string[], count = HELD_CALLS) {
    this.#farm = farm;
    this.#operator = operator;
    this.#phones = phones;
    this.#count = count;
  }

  /** Adds the agents. */
  static async prepare(farm: UaFarm, operator: Operator): Promise<HeldCalls> {
    return new HeldCalls(farm, operator, await addAgents(farm, operator, HELD_CALLS));
  }

  /** Places half of the calls on each node. */
  async dial(): Promise<void> {
    for (let index = 0; index < this.#count; index += 1) {
      const address = index % 2 === 0 ? ANSWERS.serviceAddress : (PARTNER.serviceAddress ?? '');
      const from = `+86138000001${String(index).padStart(2, '0')}`;
      const call = await this.#farm.call('carrier', `sip:+861065129000@${address}:5060`, from);
      this.#callers.push(call);
      await skipMenu(this.#farm, call);
    }
    const areUp = async () => {
      const dropped = await this.countDropped();
      return dropped === 0 || notYet(dropped);
    };
    await waitFor('every call has audio both ways', areUp, SLOW);
    this.#connectedWallMs = clock.wallMs();
  }

  /** Counts the calls that have ended, or lack audio in one direction. */
  async countDropped(): Promise<number> {
    const farm = this.#farm;
    const legs = (await farm.allCalls()).filter(
      ({ id, agent, isIncoming, endedBy }) =>
        endedBy === undefined && (this.#callers.includes(id) || (isIncoming && this.#phones.includes(agent))),
    );
    await clock.sleep(LISTEN_MS);
    const alive = (await farm.allCalls()).filter(({ id, audio, endedBy }) =>
      legs.some(
        (leg) => leg.id === id && endedBy === undefined && audio.received > leg.audio.received + PACKETS_MIN,
      ),
    );
    const callers = alive.filter(({ isIncoming }) => !isIncoming).length;
    return this.#count - Math.min(callers, alive.length - callers);
  }

  /** Hangs up, and checks that each call has a CDR and a whole recording with a second copy. */
  async assertRecorded(): Promise<void> {
    for (const recording of await this.#waitForRecordings()) {
      const { startedWallMs, endedWallMs, durationMs, call } = recording;
      const seen = JSON.stringify(recording);
      assert.ok(call !== null, seen);
      const missingMs = endedWallMs - startedWallMs - durationMs;
      assert.ok(missingMs >= 0 && missingMs <= RECORDING_LOSS_MS_MAX, seen);
    }
  }

  async hangUp(): Promise<void> {
    for (const call of this.#callers) await this.#farm.command({ do: 'hangUp', call });
  }

  /** Hangs up, and returns the recordings once each reaches the end of its call and has a second copy. */
  async #waitForRecordings(): Promise<readonly RecordingView[]> {
    const endedWallMs = clock.wallMs();
    await this.hangUp();
    const probe = async () => {
      const found = await this.#operator.call('POST /api/recordings/search', { limit: 100 });
      const whole = found.filter(
        (one) =>
          one.startedWallMs < this.#connectedWallMs &&
          one.endedWallMs > endedWallMs - 2000 &&
          one.copies.length > 1,
      );
      return whole.length === this.#count ? whole : notYet([whole.length, found.length, found[0]]);
    };
    return waitFor('every call has its recording', probe, { ...SLOW, deadlineMs: 60_000 });
  }
}
