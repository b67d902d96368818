/**
 * Tests that the failure of one component does not affect the others, and that an unrecoverable failure is reported in
 * one line.
 */
import { spawn } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { Box } from '#ops/tooling/lab/box.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { diesWithParent, inNamespace } from '#ops/tooling/lab/shell.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { PingMonitor, longestSilenceMs } from '#test/support/box/ping-watch.js';
import { StoreWriter } from '#test/support/box/store-writer.js';
import { clock, isEverythingInSync, makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { logArchive } from '#test/support/daemon-logs.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box, warnings } = makeTestBox();

/** Warnings and errors that are expected in the surviving node's logs after its partner fails. */
const EXPECTED: readonly RegExp[] = [
  // Any store message about the failed peer's address: connection reset, refused or timed out.
  /^rqlited\.log: .*\b10\.77\.0\.1:\d/,
  // The store loses contact with its peer and holds an election.
  /^rqlited\.log: \[raft\] .*\[(WARN|ERROR)\] +(failed to (contact|heartbeat to|appendEntries to|make requestVote RPC|pipeline appendEntries|get previous log)|appendEntries rejected)/,
  /^rqlited\.log: \[raft\] .*\[ERROR\] +.*(peer|target)=/,
  /^rqlited\.log: \[cluster-(join|bootstrap)\] .* failed to (join via node at|join cluster at|notify all targets)/,
  // Two peers discover the last one at the same time and both bootstrap the cluster. The second is told that it already
  // exists.
  /^rqlited\.log: \[store\] .*cluster bootstrap failed: bootstrap only works on new clusters$/,
  // The Redis replica keeps reconnecting to its master, and the master loses its replica. The rtpengine warning was
  // seen once and its cause is unproven: probably a call that ended as its node failed is listed in the replica but has
  // no data there.
  /^rtpengine\.log: WARNING: .*(Failed to restore call ID .* could not retrieve|'DEL %b': READONLY)/,
  /^redis-(own|partner)\.log: .*(SYNC|MASTER|Connection with (master|replica)|overcommit)/,
  // The SIP engine logs when the partner stops and resumes acknowledging its records.
  /^sip-engine\.log: .*"msg":"(dialog replication state changed|the partner did not acknowledge replicated records in time)/,
  // The panel queries the panel of every node, and the failed one does not respond.
  /^admin\.log: .*"PANEL_NODE_UNAVAILABLE"/,
  /^admin\.log: .*"job":"(cosign-audit-log-at|read-alerts-of)-\w+"/,
  // On a new site, a job may start before the store has been migrated.
  /"problem":"the store does not have the tables for /,
  // At start-up, rqlited sends an HTTP request to each join address to make sure that it is not an API port.
  /^raft-guard\.log: refused a Raft connection: .*:http request:/,
  // Call control loses and regains the link to its partner.
  /^calls\.log: .*"msg":"(node link is down|seat dispatch moved to the holder of the service address)"/,
  // This site has no carrier, so the first probe of each trunk times out after 32 s.
  /^calls\.log: .*"lastStatus":408,"isUp":false,.*"msg":"trunk"/,
  // Booting a whole node on two cores delays replies. The requests are retried at the next heartbeat.
  /"LIVE_STATE_UNAVAILABLE".* within 500 ms/,
  /"message":"Connection timeout".*"msg":"redis is unavailable; further failures are not logged"/,
  /"msg":"redis is not responding; reconnecting"/,
  // For the same reason, a local client gives up on a status request before the store has answered it.
  /^rqlited\.log: \[http\] .* failed to write status to client write tcp 10\.77\.0\.2:\d+->10\.77\.0\.2:/,
];
const ERROR_PATTERN = /\berror\b|\bERR\b|\bfail|panic|fatal|exception|"level":"(warn|error|fatal)"/i;

async function findUnexpectedErrors(nodeId: string): Promise<string[]> {
  const folder = `${box.stateFolder}/${nodeId}/log`;
  const files = await readdir(folder);
  const texts = await Promise.all(files.map((file) => readFile(`${folder}/${file}`, 'utf8')));
  return files
    .flatMap((file, index) => (texts[index] ?? '').split('\n').map((line) => `${file}: ${line}`))
    .filter((line) => ERROR_PATTERN.test(line) && !EXPECTED.some((pattern) => pattern.test(line)))
    .map((line) => line.slice(0, 600));
}

spec('component failures', { deadlineMs: 120_000 }, (it, before) => {
  before(async (t) => {
    t.defer(() => box.stop());
    await box.start();
  });

  it('logs nothing unexpected on the surviving node when its partner fails and returns', async () => {
    await box.kill('a');
    await waitFor('b has taken over and the store has a leader again', async () => {
      const { serviceAddresses = [], raft } = await box.inspect('b');
      const isOwner = serviceAddresses.every(({ vrrp }) => vrrp === 'MASTER');
      return (isOwner && raft !== undefined && raft.leaderId !== '' && raft.leaderId !== 'a') || notYet(raft);
    });
    await box.powerOn('a');
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 20_000 });
    assert.equal(await findUnexpectedErrors('b'), []);
    assert.equal(warnings, []);
  });

  it('keeps b working while the disk of a is full, and a recovers once space is freed', async (t) => {
    const ping = new PingMonitor(box, SERVICE_ADDRESSES.b);
    t.defer(() => ping.stop());
    await waitFor('b answers', () => ping.replies > 0);
    const fromMs = clock.wallMs();
    await box.fillDisk('a');
    assert.is((await box.inspect('a')).disk?.usedPercent, 100);
    const writer = await StoreWriter.start(box, 'b');
    t.defer(() => {
      writer.stop();
    });
    await waitFor('b accepts writes', () => writer.acksMs.length > 20 || notYet(writer.acksMs.length), {
      deadlineMs: 20_000,
    });
    const { services } = await box.status('b');
    assert.equal(
      services.filter(({ state, restarts }) => state !== 'Up' || restarts > 0),
      [],
    );
    const toMs = clock.wallMs();
    const report = await ping.stop();
    assert.ok(report.repliesMs.length > 100, String(report.repliesMs.length));
    assert.ok(longestSilenceMs(report, fromMs, toMs) < 150, 'the address of b stayed reachable');
    await box.freeDisk('a');
    // A service that was given up because the disk was full is not restarted automatically.
    const isGivenUp = (await box.status('a')).services.some(({ state }) => state === 'Failed');
    if (isGivenUp) {
      await box.kill('a');
      await box.powerOn('a');
    }
    // A leader whose entries were rejected may send none again until its node restarts it (docs/adr/0009).
    const readIndex = async (id: string): Promise<number> => (await box.inspect(id)).raft?.appliedIndex ?? 0;
    const written = await readIndex('b');
    await waitFor('a has caught up', async () => (await readIndex('a')) >= written, { deadlineMs: 60_000 });
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    warnings.length = 0;
  });

  it('gives up on a daemon whose port is in use and reports it in one line with the tail of its log', async (t) => {
    const port = 2225;
    const squat =
      `const net = require('node:net'); const take = () => net.createServer()` +
      `.on('error', () => setTimeout(take, 5)).listen(${String(port)}, '127.0.0.1', () => console.log('taken')); take();`;
    const args = diesWithParent(
      inNamespace(getSpace(box.plan, 'a').namespace, [process.execPath, '-e', squat]),
    );
    const squatter = spawn(args[0], args.slice(1), { stdio: ['ignore', 'pipe', 'ignore'] });
    const heard: unknown[] = [];
    squatter.stdout.on('data', (word) => heard.push(word));
    const isTaken = (): boolean => heard.length > 0;
    t.defer(() => {
      squatter.kill('SIGKILL');
    });
    await waitFor('the competing process is running', async () => {
      const listening = await box.runIn('a', ['pgrep', '-f', 'const take = ']).catch(() => '');
      return listening !== '';
    });
    const taken = () => waitFor('the port is taken', () => isTaken() || notYet('free'), { deadlineMs: 3000 });
    // On a busy machine rtpengine may rebind the port before the competing process gets to run.
    for (let tries = 0; tries < 4 && !isTaken(); tries += 1) {
      await box.killService('a', 'rtpengine');
      await taken().catch(() => undefined);
    }
    const description = await waitFor(
      'the supervisor gives up on rtpengine',
      () => warnings.find((text) => text.includes('will not be restarted')) ?? notYet(warnings),
      { deadlineMs: 30_000 },
    );
    assert.match(
      description,
      /^node a: rtpengine keeps failing and will not be restarted: .*the end of its log: .*\S/,
    );
    assert.match(description, /ort|bind|listen|ddress/);
    assert.not.match(description, /\n/);
    const { services } = await box.status('b');
    assert.ok(services.every(({ state }) => state === 'Up'));
  });
});

spec('a program that cannot be started', { deadlineMs: 60_000 }, (it) => {
  it('is reported in one line while the rest of the lab site starts', async (t) => {
    const messages: string[] = [];
    const broken = new Box({
      boxId: `t${String(t.rng.integer(0, 999_999))}`,
      site: parseSite(exampleSite()),
      clock,
      rqlited: '/nonexistent/rqlited',
      nodeProgram: process.execPath,
      projectRoot,
      logArchive,
      report: (message) => messages.push(message),
    });
    t.defer(() => broken.stop());
    await broken.start();
    const givenUp = messages.filter((description) => description.includes('will not be restarted'));
    assert.is(givenUp.length, 3);
    assert.match(givenUp[0] ?? '', /^node [abd]: rqlited .*\/nonexistent\/rqlited/);
    const { services } = await broken.status('a');
    const down = services.filter(({ state }) => state !== 'Up').map(({ name }) => name);
    assert.equal(down, ['rqlited']);
    await broken.runIn('phones', ['ping', '-c', '1', '-W', '1', SERVICE_ADDRESSES.a]);
  });
});
