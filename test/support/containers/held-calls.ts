/** Recorded calls that stay up on a pair of containers while something happens to it. */
import type { UaFarm } from '#ops/lab/ua-farm.js';
import type { RecordingView } from '#web-admin/features/recording/recordings/api.js';
import { notYet, waitFor } from '../wait.js';
import { clock } from './container-site.js';
import { ANSWERS, PARTNER, SLOW, type Operator } from './operator.js';
import { addAgents } from './telephones.js';

export const HELD_CALLS = 20;

const LISTEN_MS = 2000;
const PACKETS_MIN = 20;

export class HeldCalls {
  readonly #farm: UaFarm;
  readonly #operator: Operator;
  readonly #phones: readonly string[];
  readonly #callers: string[] = [];

  private constructor(farm: UaFarm, operator: Operator, phones: readonly string[]) {
    this.#farm = farm;
    this.#operator = operator;
    this.#phones = phones;
  }

  /** Adds the agents. */
  static async prepare(farm: UaFarm, operator: Operator): Promise<HeldCalls> {
    return new HeldCalls(farm, operator, await addAgents(farm, operator, HELD_CALLS));
  }

  /** Places half of the calls on each node. */
  async dial(): Promise<void> {
    for (let index = 0; index < HELD_CALLS; index += 1) {
      const address = index % 2 === 0 ? ANSWERS.serviceAddress : (PARTNER.serviceAddress ?? '');
      const from = `+86138000001${String(index).padStart(2, '0')}`;
      this.#callers.push(await this.#farm.call('carrier', `sip:+861065129000@${address}:5060`, from));
      await clock.sleep(200);
    }
    const areUp = async () => {
      const dropped = await this.countDropped();
      return dropped === 0 || notYet(dropped);
    };
    await waitFor('every call has audio both ways', areUp, SLOW);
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
    return HELD_CALLS - Math.min(callers, alive.length - callers);
  }

  /** Hangs up, and returns the recordings once each reaches the end of its call and has a second copy. */
  async hangUp(): Promise<readonly RecordingView[]> {
    const endedWallMs = clock.wallMs();
    for (const call of this.#callers) await this.#farm.command({ do: 'hangUp', call });
    const probe = async () => {
      const found = await this.#operator.call('POST /api/recordings/search', { limit: 100 });
      const whole = found.filter((one) => one.endedWallMs > endedWallMs - 2000 && one.copies.length > 1);
      return whole.length === HELD_CALLS ? whole : notYet([whole.length, found.length, found[0]]);
    };
    return waitFor('every call has its recording', probe, { ...SLOW, deadlineMs: 60_000 });
  }
}
