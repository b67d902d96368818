/**
 * A spare machine is set up with the documents of a node that lives: it takes no call from the pair, and says why. Store and live
 * state are kept from it by the packet filter of the others (test/contract/packet-filter.test.ts), which the box does not have.
 */
import type { NodeReport } from '../../cluster/health/node-report.js';
import type { Machine } from '../../ops/lab/machine/machine.js';
import { CallLab } from '../support/box/call-lab.js';
import { LastingCalls } from '../support/box/lasting-calls.js';
import { clock, findHolders, makeTestBox, SERVICE_ADDRESSES } from '../support/box/test-box.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const { box, said } = makeTestBox({ isAllDay: true });
/** Several times what keepalived needs to start and to take an address. */
const LOOK_MS = 8000;
const REASON = /another machine is node a/;

spec('a second machine that is set up as node a', { deadlineMs: 90_000 }, (it, before) => {
  let calls: LastingCalls;
  let twin: Machine;

  before({ deadlineMs: 60_000 }, async (t) => {
    const lab = await CallLab.start(t, box);
    calls = await LastingCalls.open(lab, box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.fillQueue();
    twin = await box.addTwin('a', 'his');
  });

  /** @returns service addresses that it has had meanwhile */
  async function watchTwin(): Promise<readonly string[]> {
    const taken = new Set<string>();
    const untilMs = clock.monotonicMs() + LOOK_MS;
    while (clock.monotonicMs() < untilMs) {
      for (const address of (await twin.status()).addresses) taken.add(address);
      await clock.sleep(100);
    }
    return Object.values(SERVICE_ADDRESSES).filter((address) => taken.has(address));
  }

  it('is refused, and says why: in its log and in its status', async () => {
    const { detail } = await waitFor(
      'its node service has the reason',
      async () => {
        const { daemons } = (await twin.askNode('status')) as NodeReport;
        const keepalived = daemons.find(({ name }) => name === 'keepalived');
        return keepalived !== undefined && REASON.test(keepalived.detail) ? keepalived : notYet(daemons);
      },
      { deadlineMs: 30_000 },
    );
    assert.match(detail, /10\.77\.0\.1;/);
    // The status reads the verdict; the log has it only when the check has asked once more who serves, and has ended.
    await waitFor(
      'its log has the reason',
      () => said.find((sentence) => REASON.test(sentence)) ?? notYet(said),
      { deadlineMs: 15_000 },
    );
  });

  it('takes no address, and no call of the pair hears of it', async () => {
    assert.equal(await watchTwin(), []);
    assert.equal(await findHolders(box), ['a', 'b']);
    await calls.goOn();
  });

  it('does not step in when the node dies whose documents it has', async () => {
    await box.kill('a');
    assert.equal(await watchTwin(), []);
    await calls.goOn();
  });
});
