/**
 * A spare machine is set up with the configuration of a running node. It must take no calls from the pair and must
 * report why. In production the other nodes' packet filter keeps it away from the store and live state
 * (test/contract/site/packet-filter.test.ts); the lab site has no such filter.
 */
import type { Machine } from '#ops/tooling/lab/machine/machine.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { clock, findHolders, makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box, warnings } = makeTestBox({ isAllDay: true });
/** Several times as long as keepalived needs to start and take an address. */
const OBSERVE_MS = 8000;
const REASON = /another machine is node a/;

spec('a duplicate of node a', { deadlineMs: 90_000 }, (it, before) => {
  let calls: LastingCalls;
  let duplicate: Machine;

  before({ deadlineMs: 60_000 }, async (t) => {
    const lab = await CallLab.start(t, box);
    calls = await LastingCalls.open(lab, box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.fillQueue();
    duplicate = await box.addDuplicateNode('a', 'his');
  });

  /** Observes the duplicate node and returns the service addresses that it held at any time. */
  async function watchDuplicate(): Promise<readonly string[]> {
    const taken = new Set<string>();
    const untilMs = clock.monotonicMs() + OBSERVE_MS;
    while (clock.monotonicMs() < untilMs) {
      for (const address of (await duplicate.status()).addresses) taken.add(address);
      await clock.sleep(100);
    }
    return Object.values(SERVICE_ADDRESSES).filter((address) => taken.has(address));
  }

  it('is rejected and reports the reason in its log and status', async () => {
    const { detail } = await waitFor(
      'its node service has the reason',
      async () => {
        const { daemons } = await duplicate.requestNodeService('status');
        const keepalived = daemons.find(({ name }) => name === 'keepalived');
        return keepalived !== undefined && REASON.test(keepalived.detail) ? keepalived : notYet(daemons);
      },
      { deadlineMs: 30_000 },
    );
    assert.match(detail, /10\.77\.0\.1;/);
    // The status shows the verdict first. It reaches the log only after the check has queried the serving node once
    // more and exited.
    await waitFor(
      'its log has the reason',
      () => warnings.find((message) => REASON.test(message)) ?? notYet(warnings),
      { deadlineMs: 15_000 },
    );
  });

  it('takes no address and affects no call', async () => {
    assert.equal(await watchDuplicate(), []);
    assert.equal(await findHolders(box), ['a', 'b']);
    await calls.assertIntact();
  });

  it('does not take over when the original node fails', async () => {
    await box.kill('a');
    assert.equal(await watchDuplicate(), []);
    await calls.assertIntact();
  });
});
