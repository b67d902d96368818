/** Runs the archives of several nodes in one process, with real files and real mTLS on loopback. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:https';
import { join } from 'node:path';
import type { NewPart, PartWriter } from '#appliance/recorder/archive/archive-port.js';
import { segmentsName } from '#appliance/recorder/archive/call-store.js';
import { startArchive, type Archive } from '#appliance/recorder/archive/start-archive.js';
import { RealClock, type Timer } from '#cluster/base/clock.js';
import { createIdSource } from '#cluster/base/ids.js';
import { openLog } from '#cluster/base/log.js';
import type { Client, Contract } from '#cluster/base/contract.js';
import type { ArchiveContract, StoredPart } from '#cluster/contracts/recorder.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { createMtlsServer, mtlsClient } from '#cluster/pki/mtls-rpc.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { findFreePortRange } from '../free-port.js';
import { connector } from '../loopback-connector.js';
import { createTestCa } from '../pki/test-credentials.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { notYet, waitFor } from '../wait.js';

const SLEEP_MS_MAX = 25;
const DISK_BYTES = 100e9;
const NO_STORE: StorePort = { execute: async () => undefined, query: async () => [] };
export const issue = createTestCa();
const log = openLog({ name: 'recorder', level: 'silent' });

/** Shortens every pause. Only `jump` makes an age or an outage long enough to matter. */
class HurriedClock extends RealClock {
  #offsetMs = 0;

  jump(ms: number): void {
    this.#offsetMs += ms;
  }

  override monotonicMs(): number {
    return super.monotonicMs() + this.#offsetMs;
  }

  override wallMs(): number {
    return super.wallMs() + this.#offsetMs;
  }

  override schedule(delayMs: number, action: () => void): Timer {
    return super.schedule(Math.min(delayMs, SLEEP_MS_MAX), action);
  }

  override sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    // The scrub's rest between passes lasts until the next jump of that length.
    if (delayMs < 3_600_000) return super.sleep(delayMs, signal);
    const dueMs = this.monotonicMs() + delayMs;
    return (async () => {
      while (this.monotonicMs() < dueMs) await super.sleep(SLEEP_MS_MAX, signal);
    })();
  }
}

/** A part that a test records. Its segments are random bytes, since the archive never looks inside them. */
export class TestPart {
  readonly ids: { readonly callId: string; readonly partId: string };
  readonly segments: Buffer[] = [];
  readonly writer: PartWriter;

  constructor(part: NewPart, writer: PartWriter) {
    this.ids = { callId: part.callId, partId: part.partId };
    this.writer = writer;
  }

  append(count: number, data: () => Buffer = () => randomBytes(1000)): this {
    for (let index = 0; index < count; index += 1) {
      const seq = this.segments.push(data()) - 1;
      this.writer.append({
        seq,
        startWallMs: 1e12 + 2000 * seq,
        durationMs: 2000,
        data: this.segments[seq]!,
      });
    }
    return this;
  }

  end(): this {
    this.writer.close('ended');
    return this;
  }
}

export class ArchiveNode {
  readonly id: string;
  readonly folder: string;
  readonly credentials: Credentials;
  /** Calls the node as its panel does. */
  readonly ask: Client<ArchiveContract>;
  availableBytes = DISK_BYTES / 2;
  /** Makes the node unreachable for the other recorders, and them for it. */
  isCutOff = false;
  /** The number of requests that it has received from the other recorders. */
  peerRequests = 0;
  /** How long the next request for audio seems to take, as if the whole site had been frozen meanwhile. */
  stallMs = 0;
  readonly #site: ArchiveSite;
  #running: { readonly archive: Archive; readonly server: Server } | undefined;

  constructor(site: ArchiveSite, id: string, folder: string) {
    this.#site = site;
    this.id = id;
    this.folder = folder;
    this.credentials = site.issue(`recorder.${id}`);
    this.ask = site.clientOf(site.issue(`admin.${id}`), id);
  }

  async start(): Promise<void> {
    const site = this.#site;
    const archive = await startArchive({
      folder: this.folder,
      nodeId: this.id,
      peers: site.nodes
        .filter(({ id }) => id !== this.id)
        .map(({ id }) => ({ nodeId: id, request: site.clientOf(this.credentials, id) })),
      store: site.store,
      credentials: this.credentials,
      timeZone: 'Asia/Shanghai',
      measureDisk: async () => ({ totalBytes: DISK_BYTES, availableBytes: this.availableBytes }),
      captureStatus: () => ({ activeCalls: 0, alarms: [] }),
      connector,
      clock: site.clock,
      log,
    });
    const server = createMtlsServer({
      credentials: this.credentials,
      methodsFor: (peer) => {
        if (peer.service === 'recorder') this.peerRequests += 1;
        const isCut = this.isCutOff || site.nodes.some(({ id, isCutOff }) => id === peer.hostId && isCutOff);
        if (isCut && peer.service === 'recorder') return {};
        const methods = archive.methodsFor(peer);
        if (this.stallMs === 0 || peer.service !== 'recorder') return methods;
        const segments: (typeof methods)[string] = (...args) => {
          site.clock.jump(this.stallMs);
          this.stallMs = 0;
          return methods['segments']!(...args);
        };
        return { ...methods, segments };
      },
      log,
    });
    // closeAllConnections misses a connection whose TLS handshake has not finished.
    server.on('secureConnection', (socket) => {
      if (!server.listening) socket.destroy();
    });
    this.#running = { archive, server };
    await once(server.listen(site.portOf(this.id), '127.0.0.1'), 'listening');
  }

  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = undefined;
    running?.server.close().closeAllConnections();
    await running?.archive.stop();
  }

  /** Stops the node and puts back the files that it had before it could close anything. */
  async crash(): Promise<void> {
    const image = `${this.folder}.image`;
    cpSync(this.folder, image, { recursive: true, filter: (path) => !/progress\.json/.test(path) });
    await this.stop();
    rmSync(this.folder, { recursive: true });
    cpSync(image, this.folder, { recursive: true });
    rmSync(image, { recursive: true });
  }

  record(fields: Partial<NewPart> = {}): TestPart {
    const part: NewPart = {
      callId: this.#site.nextId(),
      partId: this.#site.nextId(),
      generation: 0,
      retentionClass: 'outpatient',
      keyPackets: [{ vaultId: 'v', fingerprint: 'old', packet: 'b2xk' }],
      ...fields,
    };
    return new TestPart(part, this.#running!.archive.port.openPart(part));
  }

  pathOf({ ids }: TestPart): string {
    return join(this.folder, segmentsName(ids));
  }

  /** Flips one bit in the middle of a file. */
  damage(path: string): void {
    const content = readFileSync(path);
    content[content.length >> 1]! ^= 1;
    writeFileSync(path, content);
  }

  /** Waits until this node has a version of the part that meets a condition, by default one that has ended. */
  waitForPart(
    { ids }: TestPart,
    isWanted = (part: StoredPart): boolean => part.manifest.endReason === 'ended',
  ): Promise<StoredPart> {
    return waitFor(`node ${this.id} has the expected version of the part`, async () => {
      const { parts } = await this.ask('parts', { callId: ids.callId });
      return parts.find((part) => part.manifest.partId === ids.partId && isWanted(part)) ?? notYet(parts);
    });
  }

  async read({ ids }: TestPart, fromSeq = 0, count = 60): Promise<Buffer> {
    const { segments } = await this.ask('segments', { ...ids, fromSeq, count });
    return Buffer.concat(segments.map((segment) => Buffer.from(segment, 'base64')));
  }

  /** Waits until exactly these alarms are active. Time passes meanwhile at `stepMs` per check. */
  async waitForAlarms(codes: readonly string[], stepMs = 0): Promise<void> {
    const probe = async () => {
      const { alarms } = await this.ask('status');
      if (
        alarms
          .map(({ code }) => code)
          .toSorted()
          .join() === codes.toSorted().join()
      )
        return true;
      this.#site.clock.jump(stepMs);
      return notYet(alarms);
    };
    await waitFor(`node ${this.id} has the alarms [${codes.join()}]`, probe, { deadlineMs: 15_000 });
  }
}

export class ArchiveSite {
  readonly clock = new HurriedClock();
  readonly nodes: readonly ArchiveNode[];
  readonly store: StorePort;
  readonly nextId: () => string;
  readonly issue: (name: string) => Credentials;
  readonly #ports: ReadonlyMap<string, number>;

  private constructor(
    t: TestContext,
    ports: ReadonlyMap<string, number>,
    store: StorePort,
    issuer: ArchiveSite['issue'],
  ) {
    const folder = makeFolder(t);
    this.issue = issuer;
    this.#ports = ports;
    this.store = store;
    this.nextId = createIdSource({ node: 'a', clock: this.clock, rng: t.rng });
    this.nodes = [...ports.keys()].map((id) => new ArchiveNode(this, id, join(folder, id)));
    t.defer(() => Promise.all(this.nodes.map((node) => node.stop())));
  }

  static async open(
    t: TestContext,
    nodeIds: readonly string[],
    store = NO_STORE,
    issuer: ArchiveSite['issue'] = issue,
  ): Promise<ArchiveSite> {
    const firstPort = await findFreePortRange(nodeIds.length);
    const site = new ArchiveSite(
      t,
      new Map(nodeIds.map((id, index) => [id, firstPort + index])),
      store,
      issuer,
    );
    await Promise.all(site.nodes.map((node) => node.start()));
    return site;
  }

  node(nodeId: string): ArchiveNode {
    return this.nodes.find(({ id }) => id === nodeId)!;
  }

  portOf(nodeId: string): number {
    return this.#ports.get(nodeId)!;
  }

  clientOf<C extends Contract>(credentials: Credentials, hostId: string): Client<C> {
    const peer = { service: 'recorder', hostId };
    return mtlsClient({
      credentials,
      peer,
      address: '127.0.0.1',
      port: this.portOf(hostId),
      deadlineMs: 30_000,
    });
  }
}
