/** Stands where a node's Raft guard does, and can pause the stream that the node receives. */
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { lastEpochRaftPort } from '#cluster/base/epoch-ports.js';

export class RaftLink {
  readonly #servers: Server[] = [];
  #quota: { bytes: number; readonly pauseMs: number } | undefined;
  #pause: Promise<void> | undefined;

  constructor(address: string, loopback: string, raftPort: number) {
    for (let port = raftPort; port <= lastEpochRaftPort(raftPort); port += 1) {
      const server = createServer({ noDelay: true }, (peer) => void this.#relay(peer, loopback, port));
      this.#servers.push(server.listen(port, address));
    }
  }

  get hasPaused(): boolean {
    return this.#pause !== undefined;
  }

  /** Pauses every connection once, heartbeats included, after this many more bytes. */
  pauseAfter(bytes: number, pauseMs: number): void {
    this.#quota = { bytes, pauseMs };
  }

  close(): void {
    for (const server of this.#servers) server.close();
  }

  async #relay(peer: Socket, host: string, port: number): Promise<void> {
    const inner = connect({ host, port, noDelay: true });
    await Promise.race([pipeline(this.#meter(peer, inner), inner), pipeline(inner, peer)]).catch(
      () => undefined,
    );
    peer.destroy();
    inner.destroy();
  }

  async *#meter(peer: Socket, inner: Socket): AsyncGenerator<Buffer> {
    // What is sent to a port on which rqlited does not listen must not use up the quota.
    if (inner.connecting) await once(inner, 'connect');
    for await (const chunk of peer as AsyncIterable<Buffer>) {
      const quota = this.#quota;
      if (quota !== undefined && (quota.bytes -= chunk.length) < 0) this.#pause ??= sleep(quota.pauseMs);
      await this.#pause;
      yield chunk;
    }
  }
}
