/** Tone endpoints without sockets. A test decides when audio flows. */
import { END_HZ } from '#appliance/call-control/diagnostics/model/test-protocol.js';
import type { TonePartyPort } from '#appliance/call-control/ports/tone-party-port.js';

interface Endpoint {
  listener: (() => void) | undefined;
  isConnected: boolean;
}

export class FakeTones {
  readonly #endpoints = new Set<Endpoint>();
  #isAudible = false;

  /** The number of endpoints that have not been closed. */
  get openCount(): number {
    return this.#endpoints.size;
  }

  /** While true, each endpoint hears its tone as soon as it is connected. */
  setAudible(isAudible: boolean): void {
    this.#isAudible = isAudible;
    this.#deliver();
  }

  open(): Promise<TonePartyPort> {
    const endpoint: Endpoint = { listener: undefined, isConnected: false };
    this.#endpoints.add(endpoint);
    return Promise.resolve({
      sdp: 'tone',
      sendToneTo: () => {
        endpoint.isConnected = true;
        this.#deliver();
      },
      onHeard: (hz, listener) => {
        if (hz !== END_HZ) endpoint.listener = listener;
      },
      echoTo: () => undefined,
      sendPattern: () => undefined,
      onKey: () => undefined,
      heardMs: () => 0,
      close: () => {
        this.#endpoints.delete(endpoint);
      },
    });
  }

  #deliver(): void {
    for (const endpoint of this.#endpoints) {
      const { listener, isConnected } = endpoint;
      if (!this.#isAudible || !isConnected) continue;
      endpoint.listener = undefined;
      listener?.();
    }
  }
}
