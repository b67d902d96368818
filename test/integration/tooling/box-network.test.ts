import { fileURLToPath } from 'node:url';
import { RealClock } from '#cluster/base/clock.js';
import { systemRng } from '#cluster/base/rng.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { BoxNetwork } from '#ops/tooling/lab/box-network.js';
import { getSpace, planBox } from '#ops/tooling/lab/box-plan.js';
import { claimBox, releaseBox } from '#ops/tooling/lab/leftovers.js';
import { inNamespace, run } from '#ops/tooling/lab/shell.js';
import { NO_IMPAIRMENT } from '#ops/tooling/lab/wan/impairment.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const clock = new RealClock();
const boxId = `t${String(systemRng().integer(0, 999_999))}`;
const plan = planBox(boxId, parseSite(exampleSite()));
const shuttleProgram = fileURLToPath(
  new URL('../../../ops/tooling/lab/wan/shuttle-main.js', import.meta.url),
);
const lines: string[] = [];
const network = new BoxNetwork({
  plan,
  clock,
  shuttleProgram,
  seed: boxId,
  wan: NO_IMPAIRMENT,
  nodeProgram: process.execPath,
  report: (message) => lines.push(message),
});

/**
 * Sends one ping, which must be answered within a second.
 * @returns The round-trip time in milliseconds.
 */
async function ping(from: string, address: string): Promise<number> {
  const command = inNamespace(getSpace(plan, from).namespace, ['ping', '-n', '-c', '1', '-W', '1', address]);
  const output = await run(command, { clock });
  return Number(/time=([\d.]+)/.exec(output)?.[1]);
}

spec('lab site network', { deadlineMs: 60_000 }, (it, before) => {
  before(async (t) => {
    t.defer(() => releaseBox(boxId, clock));
    t.defer(() => network.close());
    await claimBox(boxId, clock);
    await network.open();
  });

  it('connects the nodes and clients of the primary site', async () => {
    assert.ok((await ping('phones', '10.77.0.1')) >= 0);
    assert.ok((await ping('a', '10.77.0.2')) >= 0);
  });

  it('emulates the WAN only while it is impaired', async () => {
    assert.ok((await ping('a', '10.78.0.1')) >= 0);
    assert.is(await run(['ip', 'netns', 'pids', plan.hub.namespace], { clock }), '');
    await network.impair('dr', { cut: true });
    await assertRejects(ping('a', '10.78.0.1'), /ended with 1/);
    await network.resetWans();
    assert.ok((await ping('a', '10.78.0.1')) >= 0);
    assert.match(
      await run(['ip', '-n', plan.hub.namespace, 'route', 'get', '10.78.0.1'], { clock }),
      'wan-dr-d',
    );
  });

  it('adds WAN latency on the way to the DR site', async () => {
    await network.impair('dr', { delayMs: 15 });
    assert.ok((await ping('a', '10.78.0.1')) >= 30);
  });

  it('blocks only the specified paths during a cut and restores them afterwards', async () => {
    await network.cut([
      { from: 'a', to: 'b' },
      { from: 'a', to: 'd' },
    ]);
    await assertRejects(ping('a', '10.77.0.2'), /ended with 1/);
    await assertRejects(ping('a', '10.78.0.1'), /ended with 1/);
    assert.ok((await ping('phones', '10.77.0.2')) >= 0);
    await network.cut([]);
    assert.ok((await ping('a', '10.77.0.2')) >= 0);
    assert.ok((await ping('a', '10.78.0.1')) >= 30);
  });

  it('removes all namespaces on close and can be closed twice', async () => {
    await network.close();
    await network.close();
    assert.not.match(await run(['ip', 'netns', 'list'], { clock }), new RegExp(`wl-${boxId}-`));
  });
});
