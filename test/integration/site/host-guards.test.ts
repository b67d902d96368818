/** The guards of the host service, against a real nft and real processes. */
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { openLog } from '#cluster/base/log.js';
import { LAYOUT_NAMES, type Layout } from '#cluster/base/site-layout.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { hostsOf } from '#firmware-config/derive/site-nodes.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNftables } from '#firmware-config/render/nftables.js';
import { FirewallGuard } from '#ops/host/firewall-guard.js';
import { FreezeGuard } from '#ops/host/freeze-guard.js';
import { run } from '#ops/tooling/lab/shell.js';
import { clock } from '#test/support/box/test-box.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { RunningProgram } from '#test/support/running-program.js';
import { withUids } from '#test/support/service-uids.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const log = openLog({ name: 'host', node: 'a', level: 'silent' });

function rulesOf(layout: Layout, nodeId: string): string {
  const site = parseSite(labSite(layout));
  return withUids(renderNftables(site, parseNode({ version: 1, nodeId }), parseExampleCalls(site).telephony));
}

async function openFirewall(t: TestContext) {
  const folder = await mkdtemp(`${tmpdir()}/wardline-firewall-`);
  t.defer(() => rm(folder, { recursive: true }));
  const namespace = `${folder}/net`;
  await writeFile(namespace, '');
  await run(['unshare', `--net=${namespace}`, 'true'], { clock });
  t.defer(() => run(['umount', namespace], { clock }));
  const nft = (...args: string[]): Promise<string> =>
    run(['nsenter', `--net=${namespace}`, 'nft', ...args], { clock });
  const file = `${folder}/nftables.conf`;
  return {
    nft,
    file,
    load: (rules: string) => writeFile(file, rules).then(() => nft('-f', file)),
    newGuard: () => new FirewallGuard({ file, fallbackFile: `${folder}/fallback.conf`, nft, clock, log }),
  };
}

spec('the firewall guard', { deadlineMs: 60_000 }, (it) => {
  it('accepts the loaded rules of every kind of machine, and a file that was rendered again', async (t) => {
    const { nft, file, load, newGuard } = await openFirewall(t);
    for (const layout of LAYOUT_NAMES)
      for (const { id } of hostsOf(parseSite(labSite(layout)))) {
        await load(rulesOf(layout, id));
        const guard = newGuard();
        await guard.check(false);
        await writeFile(file, rulesOf('pair+dr', 'a'));
        await guard.check(false);
        assert.equal(guard.status, { problem: null, repairedWallMs: null }, `${layout} ${id}`);
      }
    assert.match(await nft('list', 'ruleset'), /chain to-service/);
  });

  it('undoes a flush, an added rule, a changed policy and a dormant table', async (t) => {
    const { nft, load, newGuard } = await openFirewall(t);
    await load(rulesOf('pair+dr', 'a'));
    const intact = await nft('list', 'ruleset');
    for (const damage of [
      'flush ruleset',
      'flush table inet wardline',
      'insert rule inet wardline input accept',
      'chain inet wardline input { policy accept; }',
      'add table inet wardline { flags dormant; }',
    ]) {
      const guard = newGuard();
      await guard.check(false);
      await nft(damage);
      await guard.check(false);
      assert.is(await nft('list', 'ruleset'), intact, damage);
      assert.ok(guard.status.repairedWallMs !== null, damage);
    }
  });

  it('reports a broken file, and loads the last working rules after a boot without any', async (t) => {
    const { nft, file, load, newGuard } = await openFirewall(t);
    await load(rulesOf('pair+dr', 'a'));
    await newGuard().check(false);
    for (const broken of ['', rulesOf('pair+dr', 'a').replace('protocol 112', 'protocol unknown')]) {
      await writeFile(file, broken);
      await nft('flush ruleset');
      const guard = newGuard();
      await guard.check(true);
      assert.match(guard.status.problem ?? '', /no rules|unknown/);
      assert.match(await nft('list', 'ruleset'), /policy drop/);
    }
  });
});

spec('the freeze guard', { deadlineMs: 60_000 }, (it) => {
  it('restarts a stopped and a blocked process, but neither an idle daemon nor a starved one', async (t) => {
    const redis = ['--port', '0', '--save', '', '--unixsocket'];
    const programs = {
      idle: new RunningProgram('redis-server', [
        ...redis,
        `${tmpdir()}/wardline-idle-${String(process.pid)}`,
      ]),
      starved: new RunningProgram('chrt', ['--idle', '0', 'sh', '-c', 'while :; do :; done']),
      stopped: new RunningProgram('sh', ['-c', 'kill -STOP $$']),
      blocked: new RunningProgram('sleep', ['1000']),
    };
    for (const program of Object.values(programs)) program.endWith(t, 'SIGKILL');
    t.defer(() => rm(`${tmpdir()}/wardline-idle-${String(process.pid)}`, { force: true }));
    await once(programs.blocked.child, 'spawn');
    const restarted = new Set<string>();
    const guard = new FreezeGuard({
      restart: (service) => Promise.resolve(void restarted.add(service)),
      clock,
      log,
    });
    const watched = Object.entries(programs).map(([service, { child }]) => ({
      service,
      pid: child.pid ?? 0,
      hasOneEventLoop: true,
    }));
    for (let check = 0; check < 20; check += 1) {
      await guard.check(watched);
      await clock.sleep(200);
    }
    assert.equal([...restarted].toSorted(), ['blocked', 'stopped']);
  });
});
