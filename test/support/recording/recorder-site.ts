/**
 * Real recorder processes in a network namespace of their own, with cached vault certificates and without a store.
 * @needs root, programs
 */
import { execFile } from 'node:child_process';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { promisify } from 'node:util';
import { RealClock } from '#cluster/base/clock.js';
import { socketClient, type Client } from '#cluster/base/contract.js';
import type { RecorderContract } from '#cluster/contracts/recorder.js';
import type { CallRecord, ClosedPart } from '#cluster/contracts/recorder-replication.js';
import { deriveSegmentKey, openSegment, SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';
import { stitchParts } from '#cluster/recording/timeline.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { pkiFiles, pkiFolder, recorderFiles } from '#firmware-config/paths/recording-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { planRecorder } from '#firmware-config/services/plan-recording.js';
import { NICENESS } from '#firmware-config/services/service-defaults.js';
import { withNiceness } from '#ops/tooling/lab/shell.js';
import { createSoftwareVault, type SoftwareVault } from '../pki/software-vault.js';
import { createTestCa } from '../pki/test-credentials.js';
import { projectRoot } from '../project-files.js';
import { RunningProgram } from '../running-program.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';

const NETWORK = `ip link set lo up && for host in 77.0.1 77.0.2 78.0.1; do ip address add 10.$host/32 dev lo; done &&
  echo ready && exec sleep infinity`;

/** Calls of equal length, which start at a steady rate. */
export interface Wave {
  readonly calls: number;
  readonly callsPerSecond: number;
  readonly talkMs: number;
  /** The parties send the audio of stamped-audio.ts. By default every sample is 1. */
  readonly isStamped?: boolean;
}

export interface PlacedCall {
  readonly callId: string;
  /** When its first packet was due. */
  readonly startWallMs: number;
  /** The longest time for which the recorder reported no new segment of the call. */
  readonly unstoredMs: number;
}

async function readParts(recordPath: string): Promise<CallRecord['parts']> {
  const [line = ''] = (await readFile(recordPath, 'utf8')).split('\n');
  return (JSON.parse(line) as CallRecord).parts;
}

export class RecorderSite {
  /** Calls node a's recorder as call control does. */
  readonly ask: Client<RecorderContract>;
  readonly #t: TestContext;
  readonly #root: string;
  readonly #vault: SoftwareVault;
  readonly #enter: readonly string[];
  readonly #issue = createTestCa();

  private constructor(t: TestContext, vault: SoftwareVault, network: RunningProgram) {
    this.#t = t;
    this.#root = makeFolder(t);
    this.#vault = vault;
    this.#enter = ['--net', '--target', String(network.child.pid)];
    const path = recorderFiles(this.#nodeOf('a')).socket;
    this.ask = socketClient({ path, deadlineMs: 10_000, clock: new RealClock() });
  }

  static async open(t: TestContext): Promise<RecorderSite> {
    const network = new RunningProgram('unshare', ['--net', 'sh', '-c', NETWORK]).endWith(t, 'SIGKILL');
    await network.shows(/ready/, 10_000);
    return new RecorderSite(t, await createSoftwareVault('a'), network);
  }

  /** @param release The folder of a built release. */
  async start(nodeId: 'a' | 'b' | 'd', release = projectRoot): Promise<RunningProgram> {
    const node = this.#nodeOf(nodeId, release);
    const { folder, runFolder } = recorderFiles(node);
    for (const path of [`${folder}/certificates`, runFolder, pkiFolder(node), node.paths.config])
      await mkdir(path, { recursive: true });
    const text = this.#vault.certificate;
    const certificates = JSON.stringify({ emergency: text, outpatient: text, inpatient: text });
    for (const vaultId of ['a', 'd']) await writeFile(`${folder}/certificates/${vaultId}.json`, certificates);
    // The nodes share one loopback interface, and only node a receives RTP.
    const site = {
      ...(exampleSite() as object),
      ports: { recorderRtp: { a: 7000, b: 7002, d: 7004 }[nodeId] },
    };
    await writeFile(`${node.paths.config}/site.json`, JSON.stringify(site));
    await writeFile(
      `${node.paths.config}/node.json`,
      JSON.stringify({ version: 1, nodeId, paths: node.paths }),
    );
    const credentials = this.#issue(`recorder.${nodeId}`);
    for (const name of ['ca', 'cert', 'key'] as const)
      await writeFile(pkiFiles(node, 'recorder')[name], credentials[name]);
    const { command, niceness } = planRecorder(node);
    const program = new RunningProgram('nsenter', [...this.#enter, ...withNiceness(niceness, command)]);
    await program.endWith(this.#t, 'SIGKILL').shows(/recorder is ready/, 60_000);
    return program;
  }

  /** Places the waves on node a, each directly after the one before. Resolves when the last call has ended. */
  async place(waves: readonly Wave[]): Promise<readonly (readonly PlacedCall[])[]> {
    const main = `${projectRoot}/dist/test/support/recording/place-calls-main.js`;
    const command = [process.execPath, main, recorderFiles(this.#nodeOf('a')).socket, JSON.stringify(waves)];
    const { stdout } = await promisify(execFile)('nsenter', [
      ...this.#enter,
      'setsid',
      ...withNiceness(NICENESS.relay, command),
    ]);
    return JSON.parse(stdout) as PlacedCall[][];
  }

  /** Returns the path of each call record of a node, keyed by call ID. */
  async listCalls(nodeId: string): Promise<ReadonlyMap<string, string>> {
    const folder = `${recorderFiles(this.#nodeOf(nodeId)).folder}/calls`;
    const names = (await readdir(folder, { recursive: true })).filter((name) => name.endsWith('.json'));
    return new Map(names.map((name) => [basename(name, '.json'), `${folder}/${name}`]));
  }

  /** Returns the parts in a call record that its recorder closed at the end of the call. */
  async readEndedParts(recordPath: string): Promise<CallRecord['parts']> {
    return (await readParts(recordPath)).filter(({ manifest }) => manifest.endReason === 'ended');
  }

  /** Returns the samples of both parties in those parts. */
  async decrypt(recordPath: string): Promise<Buffer> {
    const parts = await this.readEndedParts(recordPath);
    return Buffer.concat(
      (await Promise.all(parts.map((part) => this.#openSegments(recordPath, part)))).flat(),
    );
  }

  /** Returns each party's samples as a player would stitch them from a node's closed parts, without the gaps. */
  async play(nodeId: string, callId: string): Promise<readonly Buffer[]> {
    const recordPath = (await this.listCalls(nodeId)).get(callId) ?? '';
    const parts = await readParts(recordPath);
    const segments = new Map<string, readonly Buffer[]>();
    for (const part of parts) segments.set(part.manifest.partId, await this.#openSegments(recordPath, part));
    const { spans } = stitchParts(parts.map(({ manifest }) => manifest));
    return [0, 1].map((party) =>
      Buffer.concat(
        spans.map(({ partId, seq, offsetMs, durationMs }) => {
          const data = segments.get(partId)![seq]!;
          const start = (party * data.length) / 2 + offsetMs * SAMPLES_PER_MS;
          return data.subarray(start, start + durationMs * SAMPLES_PER_MS);
        }),
      ),
    );
  }

  async #openSegments(recordPath: string, { manifest, keyPackets }: ClosedPart): Promise<readonly Buffer[]> {
    const sessionKey = await this.#vault.unwrap(keyPackets[0]!);
    let rest = await readFile(recordPath.replace(/json$/, `${manifest.partId}.rec`));
    return manifest.segments.map(({ bytes }) => {
      const segment = rest.subarray(0, bytes);
      rest = rest.subarray(bytes);
      return openSegment(deriveSegmentKey(sessionKey, segment), segment).data;
    });
  }

  #nodeOf(nodeId: string, wardline = projectRoot): NodeConfig {
    const root = `${this.#root}/${nodeId}`;
    const folders = { config: `${root}/config`, data: `${root}/data`, run: `${root}/run` };
    return parseNode({ version: 1, nodeId, paths: { ...folders, wardline, node: process.execPath } });
  }
}
