/**
 * In-memory ownership records of two partners. They follow the same contract as live state
 * (test/contract/site/ownership-records.test.ts).
 */
import { clusterErrors } from '#cluster/errors.js';
import type { OwnershipRecordsPort } from '#cluster/ownership/ownership-records-port.js';

export class FakeOwnershipRecords implements OwnershipRecordsPort {
  /** The number of reads and writes so far. */
  requests = 0;
  readonly #own = new Map<string, string>();
  #partner: FakeOwnershipRecords | undefined;
  #isUnavailable = false;
  #isHanging = false;

  /** Creates two instances that are partners of each other. */
  static pair(): readonly [FakeOwnershipRecords, FakeOwnershipRecords] {
    const pair = [new FakeOwnershipRecords(), new FakeOwnershipRecords()] as const;
    pair[0].#partner = pair[1];
    pair[1].#partner = pair[0];
    return pair;
  }

  setUnavailable(isUnavailable: boolean): void {
    this.#isUnavailable = isUnavailable;
  }

  /** Simulates a power loss, after which live state is empty. */
  restartEmpty(): void {
    this.#own.clear();
  }

  /** Makes live state accept commands without ever replying. */
  hang(): void {
    this.#isHanging = true;
  }

  async readOwn(): Promise<ReadonlyMap<string, string>> {
    await this.#answer();
    return new Map(this.#own);
  }

  async readPartner(): Promise<ReadonlyMap<string, string>> {
    await this.#answer();
    const partner = this.#partner;
    return new Map(partner === undefined ? [] : partner.#own);
  }

  async publish(texts: ReadonlyMap<string, string>): Promise<void> {
    await this.#answer();
    for (const [homeNodeId, text] of texts) this.#own.set(homeNodeId, text);
  }

  async #answer(): Promise<void> {
    this.requests += 1;
    await (this.#isHanging ? new Promise(() => undefined) : Promise.resolve());
    if (this.#isUnavailable)
      throw clusterErrors.LIVE_STATE_UNAVAILABLE({ host: 'fake', port: 0, what: 'answer', deadlineMs: 0 });
  }
}
