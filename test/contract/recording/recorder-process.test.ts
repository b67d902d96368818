/** Runs the real recorder process alone, in a network namespace of its own, and inspects what it writes. */
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { promisify } from 'node:util';
import { RealClock } from '#cluster/base/clock.js';
import { createIdSource } from '#cluster/base/ids.js';
import { systemRng } from '#cluster/base/rng.js';
import type { CallRecord } from '#cluster/contracts/recorder-replication.js';
import { deriveSegmentKey, openSegment } from '#cluster/openpgp/open-segment.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { pkiFiles, pkiFolder, recorderFiles } from '#firmware-config/paths/recording-files.js';
import { createSoftwareVault, type SoftwareVault } from '#test/support/pki/software-vault.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { projectRoot } from '#test/support/project-files.js';
import { RunningProgram } from '#test/support/running-program.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { removeAtEnd } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';

const MARKER = 'PLAINTEXT-MARKER';
const PACKETS = 150;
const DAY_MS = 86_400_000;
const SUPPORT = `${projectRoot}/dist/test/support/recording`;
const WRITES = 'write,writev,pwrite64,pwritev,pwritev2,sendfile,splice,copy_file_range,mmap';
const nextId = createIdSource({ node: 'a', clock: new RealClock(), rng: systemRng() });

/** Node a with a cached vault certificate. Its partner, its store and the vaults are unreachable. */
class LoneRecorder {
  readonly callId = nextId();
  readonly #t: TestContext;
  readonly #root: string;
  readonly #vault: SoftwareVault;
  readonly #node;

  private constructor(t: TestContext, root: string, vault: SoftwareVault) {
    this.#t = t;
    this.#root = root;
    this.#vault = vault;
    const paths = { config: `${root}/config`, data: `${root}/data`, run: `${root}/run` };
    this.#node = parseNode({ version: 1, nodeId: 'a', paths: { ...paths, wardline: projectRoot } });
  }

  static async create(t: TestContext): Promise<LoneRecorder> {
    const root = await mkdtemp(`${tmpdir()}/wardline-recorder-`);
    removeAtEnd(t, root);
    const recorder = new LoneRecorder(t, root, await createSoftwareVault('a'));
    const node = recorder.#node;
    const { folder, runFolder } = recorderFiles(node);
    for (const path of [`${folder}/certificates`, runFolder, pkiFolder(node)])
      await mkdir(path, { recursive: true });
    const text = recorder.#vault.certificate;
    const certificates = { emergency: text, outpatient: text, inpatient: text };
    await writeFile(`${folder}/certificates/a.json`, JSON.stringify(certificates));
    await writeFile(`${root}/site.json`, JSON.stringify(exampleSite()));
    await writeFile(`${root}/node.json`, JSON.stringify(node));
    return recorder;
  }

  async issueCertificate(issuedWallMs = Date.now()): Promise<void> {
    const credentials = createTestCa()('recorder.a', issuedWallMs);
    for (const name of ['ca', 'cert', 'key'] as const)
      await writeFile(pkiFiles(this.#node, 'recorder')[name], credentials[name]);
  }

  /**
   * Starts the recorder under strace, sends it 3 s of a call, and stops it with SIGTERM while the call is open.
   * @returns Its log, and the trace of its writes.
   */
  async record(
    nodeOptions: readonly string[] = [],
    packets = PACKETS,
  ): Promise<{ log: string; trace: string }> {
    const root = this.#root;
    skipWithoutNamespaces(this.#t);
    const strace = ['strace', '-D', '-f', '-y', '--seccomp-bpf', '-s', '1000000', '-e', `trace=${WRITES}`];
    const main = [`${projectRoot}/dist/appliance/recorder/main.js`, '--site', `${root}/site.json`];
    const network = 'ip link set lo up && ip address add 10.77.0.1/32 dev lo && exec "$@"';
    const program = new RunningProgram('unshare', [
      ...['--net', 'sh', '-c', network, 'sh', ...strace, '-o', `${root}/trace`],
      ...[process.execPath, ...nodeOptions, ...main, '--node', `${root}/node.json`],
    ]).endWith(this.#t, 'SIGKILL');
    await program.shows(/recorder is ready/, 60_000);
    const { socket } = recorderFiles(this.#node);
    const sender = [
      process.execPath,
      `${SUPPORT}/feed-recorder-main.js`,
      socket,
      MARKER,
      String(packets),
      this.callId,
    ];
    await promisify(execFile)('nsenter', ['--net', '--target', String(program.child.pid), ...sender]);
    program.child.kill('SIGTERM');
    const { code, output } = await program.ended();
    assert.is(code, 0, output);
    const trace = await waitFor('strace has finished', async () => {
      const text = await readFile(`${root}/trace`, 'latin1');
      return text.includes('+++ exited with 0 +++') && text;
    });
    await rm(`${root}/trace`);
    return { log: output, trace };
  }

  /** Returns the content of every file of the node, keyed by path. */
  async readFiles(): Promise<ReadonlyMap<string, Buffer>> {
    const entries = await readdir(this.#root, { recursive: true, withFileTypes: true });
    const paths = entries
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => `${parentPath}/${name}`);
    return new Map(await Promise.all(paths.map(async (path) => [path, await readFile(path)] as const)));
  }

  /** Decrypts the closed audio or transcript part with the vault's private key, and counts the markers in it. */
  async countDecryptedMarkers(isTranscript = false): Promise<number> {
    const files = [...(await this.readFiles())];
    const find = (ending: string): Buffer =>
      files.find(([path]) => path.endsWith(ending))?.[1] ?? Buffer.of();
    const [line = ''] = find(`${this.callId}.json`).toString().split('\n');
    const { parts } = JSON.parse(line) as CallRecord;
    const part = parts.find(({ manifest }) => (manifest.isTranscript ?? false) === isTranscript);
    assert.ok(part?.keyPackets[0]);
    const sessionKey = await this.#vault.unwrap(part.keyPackets[0]);
    let rest = find(`${part.manifest.partId}.rec`);
    const callers = part.manifest.segments.map(({ bytes }) => {
      const segment = rest.subarray(0, bytes);
      rest = rest.subarray(bytes);
      const { data, header } = openSegment(deriveSegmentKey(sessionKey, segment), segment);
      return data.toString('latin1', 0, header.samples);
    });
    return callers.join('').split(MARKER).length - 1;
  }
}

/** Searches for the marker as it is, in hexadecimal, and in base64 at each of its three alignments. */
function hasMarker(text: string | Buffer): boolean {
  const run = Buffer.from(MARKER.repeat(3));
  const base64 = [0, 1, 2].map((skip) => run.toString('base64', skip, skip + 24));
  return [MARKER, run.toString('hex'), ...base64].some((form) => text.includes(form));
}

async function findLeaks(recorder: LoneRecorder, trace: string): Promise<{ files: number; writes: number }> {
  assert.match(trace, /write\w*\(\d+<[^>]+\.rec>/, 'the trace shows the writes of the segments');
  assert.not.match(trace, /PROT_WRITE, MAP_SHARED[^\n]*<\//, 'no file is mapped for writing');
  return {
    files: [...(await recorder.readFiles()).values()].filter(hasMarker).length,
    writes: trace.split('\n').filter(hasMarker).length,
  };
}

/** The caller's packets hold ten markers each. A stall of the sender may shift a packet by a few milliseconds. */
function assertAllAudio(markers: number): void {
  assert.ok(markers >= PACKETS * 10 - 10 && markers <= PACKETS * 10, `${String(markers)} markers`);
}

spec('the recorder process', { deadlineMs: 120_000 }, (it) => {
  it('writes no plaintext audio or transcript, and seals the open segment on SIGTERM', async (t) => {
    const recorder = await LoneRecorder.create(t);
    await recorder.issueCertificate();
    const { trace } = await recorder.record();
    assert.equal(await findLeaks(recorder, trace), { files: 0, writes: 0 });
    assertAllAudio(await recorder.countDecryptedMarkers());
    assert.is(await recorder.countDecryptedMarkers(true), 6);
  });

  it('is caught by the same check when the test bypasses the encryption', async (t) => {
    const recorder = await LoneRecorder.create(t);
    await recorder.issueCertificate();
    const { trace } = await recorder.record(['--import', `${SUPPORT}/bypass-encryption-main.js`]);
    const { files, writes } = await findLeaks(recorder, trace);
    assert.is(files, 2);
    assert.ok(writes > 0);
  });

  it('records without a cluster certificate, and signs the part once it has one, even an expired one', async (t) => {
    const recorder = await LoneRecorder.create(t);
    assert.match((await recorder.record()).log, /recordingCertificateInvalid.*cannot load/);
    await recorder.issueCertificate(Date.now() - 20 * 365 * DAY_MS);
    assert.match((await recorder.record([], 0)).log, /recordingCertificateInvalid.*valid until/);
    assertAllAudio(await recorder.countDecryptedMarkers());
  });
});
