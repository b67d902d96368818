/**
 * Carries the audio of a call on a dedicated line that bypasses rtpengine: an emergency that the engine forwards by
 * itself, or one that call control connects directly (ADR 135). Its parties have no route to each other.
 *
 * Each party gets a pair of ports on a service address, which stands for it in the other party's SDP. What arrives there
 * is sent to that party, from the ports that stand for the sender. The proxy keeps no dialogs, so ports close when they
 * fall silent. They are replicated, and open again after a restart or a takeover.
 */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import type { LineHome, LinePlans } from '#cluster/base/carrier-lines.js';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { ContinuityPort, StoredRecord } from '../continuity/continuity-port.js';
import { RELAY_KEY_PREFIX } from '../continuity/snapshot-publisher.js';
import { LimitedLog } from '../observability/limited-log.js';
import { takeLiterally } from '../transport/udp-listener.js';

/** Where a party receives RTP. It receives RTCP on the next port. */
export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

interface RelayRecord {
  readonly addressId: string;
  readonly local: Endpoint;
  readonly party: Endpoint;
  /** The SIP call in which the party was last named. */
  readonly callId: string;
}

interface RelayPorts {
  record: RelayRecord;
  /** For RTP and RTCP. */
  readonly sockets: readonly Socket[];
  usedMs: number;
}

export interface LineRelayOptions {
  readonly continuity: Pick<ContinuityPort, 'put' | 'remove' | 'onReset'> | undefined;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

/** Longer than a call may ring (timer C, RFC 3261 16.6). A party on hold still sends RTCP. */
const IDLE_MS = 300_000;
const SWEEP_INTERVAL_MS = 60_000;
/** A flood of calls leaves rtpengine nine tenths of the default port range. */
const PARTIES_MAX = 500;
const BIND_ATTEMPTS = 50;
const RTP_VERSION = 2;

function keyOf({ addressId, party }: Pick<RelayRecord, 'addressId' | 'party'>): string {
  return `${RELAY_KEY_PREFIX}${addressId}/${party.address}:${String(party.port)}`;
}

/** Binds at once, because the SDP that names the port is about to be sent. Node does so if the lookup is synchronous. */
function bind(address: string, port: number): Socket | undefined {
  const socket = createSocket({ type: 'udp4', lookup: takeLiterally }).on('error', () => undefined);
  try {
    if (socket.bind({ address, port, exclusive: true }).address().port === port) return socket;
  } catch {
    // The process has no file descriptor left.
  }
  socket.close();
  return undefined;
}

export class LineRelay {
  readonly #options: LineRelayOptions;
  readonly #log: LimitedLog;
  readonly #parties = new Map<string, RelayPorts>();
  readonly #closing = new AbortController();

  constructor(options: LineRelayOptions) {
    const { continuity, clock, log } = options;
    this.#options = options;
    this.#log = new LimitedLog(log, clock);
    continuity?.onReset(() => {
      for (const ports of this.#parties.values()) this.#publish(ports, ports.record);
    });
    every(SWEEP_INTERVAL_MS, { clock, signal: this.#closing.signal }, () => {
      for (const ports of this.#parties.values())
        if (clock.monotonicMs() - ports.usedMs >= IDLE_MS) this.#remove(ports);
    });
  }

  /**
   * Returns the RTP port that stands for a party, and opens it if need be. rtpengine skips ports that are in use.
   * @returns Undefined if no port is free.
   */
  portFor(party: Endpoint, callId: string, home: LineHome, rtp: LinePlans['rtp']): number | undefined {
    const { id: addressId, address } = home;
    let ports = this.#parties.get(keyOf({ addressId, party }));
    for (let attempt = 0; ports === undefined && attempt < BIND_ATTEMPTS; attempt += 1) {
      const port =
        2 * this.#options.rng.integer(Math.ceil(rtp.portMin / 2), Math.floor((rtp.portMax - 1) / 2));
      ports = this.#open({ addressId, local: { address, port }, party, callId });
    }
    if (ports === undefined) this.#log.write('error', { address }, 'no port is free for audio on a line');
    else this.#publish(ports, { ...ports.record, callId });
    return ports?.record.local.port;
  }

  /** Opens the ports of a previous process or of the partner. Records of other kinds are ignored. */
  restore(records: readonly StoredRecord[]): void {
    for (const { key, record } of records)
      if (key.startsWith(RELAY_KEY_PREFIX) && !this.#reopen(key, record))
        this.#log.write('error', { key }, 'cannot reopen a port for audio on a line');
  }

  /** Never throws, because the takeover of all other calls follows. */
  #reopen(key: string, text: string): boolean {
    // The address has been at the partner, whose ports are the ones in use.
    const outdated = this.#parties.get(key);
    if (outdated !== undefined) this.#remove(outdated);
    try {
      const ports = this.#open(JSON.parse(text) as RelayRecord);
      if (ports !== undefined) this.#publish(ports, ports.record);
      return ports !== undefined;
    } catch {
      return false;
    }
  }

  /** Leaves the records for the next process. */
  close(): void {
    this.#closing.abort();
    for (const { sockets } of this.#parties.values()) for (const socket of sockets) socket.close();
    this.#parties.clear();
  }

  #open(record: RelayRecord): RelayPorts | undefined {
    const { address, port } = record.local;
    const sockets = [port, port + 1].flatMap((one) => bind(address, one) ?? []);
    if (sockets.length < 2) {
      sockets[0]?.close();
      return undefined;
    }
    if (this.#parties.size >= PARTIES_MAX)
      this.#remove([...this.#parties.values()].reduce((a, b) => (b.usedMs < a.usedMs ? b : a)));
    const ports = { record, sockets, usedMs: 0 };
    for (const [index, socket] of sockets.entries())
      socket.on('message', (bytes, source) => {
        this.#forward(ports, index, bytes, source);
      });
    this.#parties.set(keyOf(record), ports);
    return ports;
  }

  #publish(ports: RelayPorts, record: RelayRecord): void {
    Object.assign(ports, { record, usedMs: this.#options.clock.monotonicMs() });
    this.#options.continuity?.put(record.addressId, keyOf(record), JSON.stringify(record));
  }

  #remove({ record, sockets }: RelayPorts): void {
    for (const socket of sockets) socket.close();
    this.#parties.delete(keyOf(record));
    this.#options.continuity?.remove(record.addressId, keyOf(record));
  }

  /** @param index 0 for RTP, 1 for RTCP. */
  #forward(to: RelayPorts, index: number, bytes: Buffer, { address, port }: RemoteInfo): void {
    // The relay must not carry another protocol between the carrier and the LAN.
    if ((bytes[0] ?? 0) >> 6 !== RTP_VERSION) return;
    const { addressId, party, callId } = to.record;
    // Some gateways send from another address or port than their SDP names. Before its answer, the sender has no ports.
    const from =
      this.#parties.get(keyOf({ addressId, party: { address, port: port - index } })) ??
      [...this.#parties.values()].findLast((one) => one !== to && one.record.callId === callId);
    if (from === undefined) return;
    to.usedMs = this.#options.clock.monotonicMs();
    from.usedMs = to.usedMs;
    from.sockets[index]?.send(bytes, party.port + index, party.address);
  }
}
