/** Tests the life cycle of a lab site: start-up, simulated traffic, a node failure and recovery, and a clean shutdown. */
import { HospitalTraffic } from '#ops/tooling/lab/traffic/hospital-traffic.js';
import {
  clock,
  DR_ADDRESSES,
  findHolders,
  isEverythingInSync,
  isStoreReady,
  makeTestBox,
  NODE_ADDRESSES,
  runRedisCommand,
  sendSipRequest,
  SERVICE_ADDRESSES,
  SITE_NODES,
} from '#test/support/box/test-box.js';
import { BoxTraces } from '#test/support/box/box-traces.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box, warnings } = makeTestBox({ isAllDay: true });
const { boxId } = box.plan;
const traces = new BoxTraces(boxId);
/** Traces of node a only, whose namespace contains its ID. */
const tracesOfA = new BoxTraces(boxId, 'a');

async function waitForServices(nodeId: string): Promise<void> {
  await waitFor(
    `every service of ${nodeId} is up`,
    async () => {
      const { services } = await box.status(nodeId);
      return services.every(({ state }) => state === 'Up') || notYet(JSON.stringify(services));
    },
    { deadlineMs: 15_000 },
  );
}

async function waitForStore(nodeId: string): Promise<void> {
  const probe = (): Promise<boolean> => isStoreReady(box, NODE_ADDRESSES[nodeId] ?? '');
  await waitFor(`the store of ${nodeId} is ready`, probe, { deadlineMs: 20_000, intervalMs: 200 });
}

async function pingServiceAddresses(): Promise<void> {
  for (const address of Object.values(SERVICE_ADDRESSES)) {
    await box.runIn('phones', ['ping', '-c', '1', '-W', '1', address]);
  }
}

spec('lab site', { deadlineMs: 90_000 }, (it, before) => {
  before(async (t) => {
    t.defer(() => box.stop());
    await box.start();
  });

  it('starts every service on every node without a crash', async () => {
    for (const id of ['a', 'b', 'd']) await waitForServices(id);
    assert.equal(warnings, []);
  });

  it('brings up each service address on its home node', async () => {
    assert.equal(await findHolders(box), ['a', 'b']);
    await pingServiceAddresses();
  });

  it("answers the carrier's OPTIONS on each service address and rejects an unknown number with 404", async () => {
    for (const address of Object.values(SERVICE_ADDRESSES)) {
      for (const protocol of ['udp', 'tcp'] as const) {
        const send = (method: string): Promise<string> =>
          sendSipRequest(box, 'trunk', method, protocol, address);
        assert.is(await send('OPTIONS'), 'SIP/2.0 200 OK', `over ${protocol} to ${address}`);
        assert.is(await send('INVITE'), 'SIP/2.0 404 Not Found', `over ${protocol} to ${address}`);
      }
    }
  });

  it('challenges an unknown phone with 401', async () => {
    for (const method of ['REGISTER', 'INVITE']) {
      const status = await sendSipRequest(box, 'phones', method, 'udp', SERVICE_ADDRESSES.b);
      assert.is(status, 'SIP/2.0 401 Unauthorized', method);
    }
  });

  it('forms one store cluster from the three nodes across the WAN', async () => {
    for (const id of Object.keys(NODE_ADDRESSES)) await waitForStore(id);
    const leaders = await Promise.all(Object.keys(NODE_ADDRESSES).map((id) => box.inspect(id)));
    assert.is(new Set(leaders.map(({ raft }) => raft?.leaderId)).size, 1);
  });

  it('replicates a live-state write to the partner', async () => {
    await waitFor('the replica on b is connected', async () => {
      const info = await runRedisCommand(box, 'b', 6380, 'info', 'replication');
      return info.includes('master_link_status:up') || notYet(info);
    });
    await runRedisCommand(box, 'a', 6379, 'set', 'fact', 'told');
    await waitFor('the replica on b has the value', async () => {
      const value = await runRedisCommand(box, 'b', 6380, 'get', 'fact');
      return value.trim() === 'told' || notYet(value);
    });
  });

  it('connects the simulated callers of npm start to agents without any failed call', async (t) => {
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 20_000 });
    const traffic = new HospitalTraffic({
      box,
      clock,
      rng: t.rng,
      addresses: SERVICE_ADDRESSES,
      drAddresses: DR_ADDRESSES,
      hasGuests: false,
      report: () => undefined,
      settings: { callsPerMinute: 60, talkMsMean: 2000, nodes: SITE_NODES },
    });
    t.defer(() => traffic.stop());
    await traffic.start();
    const { failed } = await waitFor(
      'calls have been answered and have ended',
      () => {
        const report = traffic.report();
        const isEnough = report.waitsMs.length >= 3 && report.ended >= 3;
        return isEnough ? report : notYet(report);
      },
      { deadlineMs: 60_000, intervalMs: 500 },
    );
    assert.is(failed, 0);
  });

  it('restarts a crashed service in place and reports it in one line', async () => {
    await box.killService('a', 'rtpengine');
    await waitFor('rtpengine has been restarted', async () => {
      const { services } = await box.status('a');
      const rtpengine = services.find(({ name }) => name === 'rtpengine');
      return (rtpengine?.state === 'Up' && rtpengine.restarts === 1) || notYet(JSON.stringify(rtpengine));
    });
    assert.is(warnings.length, 1);
    assert.match(warnings[0] ?? '', /^node a: rtpengine ended and is being restarted: signal SIGKILL/);
    warnings.length = 0;
  });

  it('leaves no process of a killed node and answers on both addresses from its partner', async () => {
    await tracesOfA.remember();
    assert.ok((await tracesOfA.find()).length > 5, "the node's daemons are visible before the kill");
    await box.kill('a');
    await waitFor('b has both addresses', async () => {
      const seen = await findHolders(box);
      return seen.join(' ') === 'b b' || notYet(seen);
    });
    await pingServiceAddresses();
    for (const address of Object.values(SERVICE_ADDRESSES))
      assert.match(await sendSipRequest(box, 'trunk', 'OPTIONS', 'udp', address), /^SIP\/2\.0 200 /);
    assert.equal(await tracesOfA.find(), []);
  });

  it('recovers a node and its store after power-on and fails its address back', async () => {
    await box.powerOn('a');
    await waitForServices('a');
    await waitForStore('a');
    assert.equal(await findHolders(box), ['a', 'b']);
  });

  it('reports no warnings and leaves nothing behind when stopped', async () => {
    assert.equal(warnings, []);
    await traces.remember();
    await box.stop();
    assert.equal(await traces.find(), []);
  });
});
