/** One MLLP link from the demo HIS to the site. It sends a message at a time, and repeats it until it is answered. */
import type { Clock } from '#cluster/base/clock.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { readAcknowledgement, type Acknowledgement } from '#appliance/business/base/hl7/acknowledgement.js';
import { decodeMessage, encodeText } from '#appliance/business/base/hl7/charset.js';
import { MllpConnection } from '#appliance/business/base/hl7/mllp-client.js';
import { Connector, type Target } from '#cluster/outbound/connector.js';

export const DEMO_CHARSET = 'gb18030';
const ACK_TIMEOUT_MS = 10_000;
const RETRY_MS = 1000;

export class DemoFeed {
  readonly #targets: readonly Target[];
  readonly #connector: Connector;
  readonly #clock: Clock;
  readonly #stop: AbortSignal;
  #failures = 0;
  #link = new AbortController();
  #connection: MllpConnection | undefined;
  readonly #inTurn = createSerialQueue();

  /** @param targets After a failure, the next one is tried. */
  constructor(targets: readonly Target[], clock: Clock, stop: AbortSignal) {
    this.#targets = targets;
    // In single mode the site is on the loopback interface.
    const exceptions = targets.map(({ host, port }) => ({ address: host, port }));
    this.#connector = new Connector({ policy: { siteAddresses: [], exceptions } });
    this.#clock = clock;
    this.#stop = stop;
  }

  /**
   * Sends a message after those that are already waiting.
   * @throws If the demo HIS is stopped first.
   */
  send(text: string): Promise<Acknowledgement> {
    return this.#inTurn(() => this.#deliver(encodeText(text, DEMO_CHARSET)));
  }

  disconnect(): void {
    this.#link.abort();
    this.#link = new AbortController();
    this.#connection = undefined;
  }

  async #deliver(bytes: Buffer): Promise<Acknowledgement> {
    for (;;) {
      this.#stop.throwIfAborted();
      const acknowledgement = await this.#attempt(bytes).catch(() => undefined);
      // Condition 207 asks for the message to be sent again.
      if (acknowledgement !== undefined && acknowledgement.condition !== '207') return acknowledgement;
      this.#failures += 1;
      this.disconnect();
      if (this.#failures % this.#targets.length === 0) await this.#clock.sleep(RETRY_MS, this.#stop);
    }
  }

  async #attempt(bytes: Buffer): Promise<Acknowledgement> {
    const target = this.#targets[this.#failures % this.#targets.length];
    if (target === undefined) throw new RangeError('the feed has no target');
    const timer = this.#clock.schedule(ACK_TIMEOUT_MS, () => {
      this.disconnect();
    });
    try {
      const connection =
        this.#connection ?? new MllpConnection(await this.#connector.connect(target, this.#link.signal));
      this.#connection = connection;
      connection.send(bytes);
      return readAcknowledgement(decodeMessage(await connection.receive(), DEMO_CHARSET));
    } finally {
      timer.cancel();
    }
  }
}
