/** A second failure soon after the first: the calls that were there talk, are on hold and wait through all of it. */
import { NODE_INTERFACE } from '../../ops/lab/box-plan.js';
import { CallLab } from '../support/box/call-lab.js';
import { LastingCalls } from '../support/box/lasting-calls.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  type SiteNodeId,
} from '../support/box/test-box.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const COMPLAINTS = '01065129315';
/** Between the death of the live state and that of its node. */
const AFTER_REDIS_MS = 300;
/** Longer than a supervisor waits for a sign of life. */
const STILL_MS = 12_000;
const AFTER_THAW_MS = 2000;
const CUT_MS = 2000;

spec('what fails after something else has', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let calls: LastingCalls;

  async function comesBack(node: SiteNodeId): Promise<void> {
    await box.powerOn(node);
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    calls = await LastingCalls.open(lab, box);
  });

  it('has calls at both nodes that talk, are on hold and wait', async () => {
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.talk('b', '8012', COMPLAINTS, { isSecure: true, firstSequence: 65_400 });
    await calls.hold('a', '8011');
    await calls.fillQueue();
    await calls.goOn();
  });

  it('a dies and returns, calls go on, b dies', async () => {
    await box.kill('a');
    await calls.goOn();
    await comesBack('a');
    // One of them is at b: the copy that a has of his call is of before.
    for (const extension of ['8007', '8008']) await calls.serveNext(extension);
    await calls.fillQueue();
    await calls.goOn();
    await box.kill('b');
    await calls.goOn();
    await comesBack('b');
  });

  it('a stands still until b has taken its calls, and goes on', async () => {
    await box.freeze('a', STILL_MS);
    await clock.sleep(AFTER_THAW_MS);
    await calls.goOn();
    await box.returnHome();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    await calls.goOn();
  });

  it('the SIP engine of b dies, and b takes the calls of a before it has counted its own', async () => {
    await box.killService('b', 'sip-engine');
    await waitFor(
      'it is back',
      async () => (await box.askEngine('b', 'status').catch(() => undefined)) !== undefined,
    );
    await waitFor('a knows that it is', async () => {
      const [unfit] = (await box.ownership('a')).flatMap(({ partnerUnfit = [] }) => partnerUnfit);
      return unfit === undefined || notYet(unfit);
    });
    await box.move('a', 'a');
    await calls.goOn();
    await box.move('a', 'b');
    await calls.goOn();
  });

  it('a dies, and when it has just returned call control of b', async () => {
    await box.kill('a');
    await calls.goOn();
    await comesBack('a');
    await box.killService('b', 'calls');
    await calls.goOn();
    await box.returnHome();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
  });

  it('the nodes hear each other in one direction only', async () => {
    for (const [from, to] of [
      ['a', 'b'],
      ['b', 'a'],
    ] as const) {
      await box.partition(from, to, { isOneWay: true });
      await clock.sleep(CUT_MS);
      await box.heal();
      await calls.goOn();
    }
    // Whoever heard nothing may have taken an address.
    await box.returnHome();
  });

  it("the nodes miss each other's adverts, then everything of each other", async () => {
    for (const options of [{ only: 'vrrp' } as const, {}]) {
      await box.partition('a', 'b', options);
      await clock.sleep(CUT_MS);
      await box.heal();
      await calls.goOn();
    }
    await box.returnHome();
  });

  it('both have the address of a on their interface', async () => {
    await box.runIn('b', ['ip', 'address', 'add', `${SERVICE_ADDRESSES.a}/32`, 'dev', NODE_INTERFACE]);
    await calls.goOn();
    await waitFor('b has let go of it', async () => {
      const addresses = await box.runIn('b', ['ip', '-o', 'address']);
      return !addresses.includes(`${SERVICE_ADDRESSES.a}/`) || notYet(addresses);
    });
  });

  it('the live state of a dies, and a moment later a', async () => {
    await box.killService('a', 'redis-own');
    await clock.sleep(AFTER_REDIS_MS);
    await box.kill('a');
    await calls.goOn();
  });

  it('each of them has one record', async () => {
    const rows = await calls.end();
    // What a finds in its journal of them is older than their end.
    await comesBack('a');
    await waitFor('a has written all down', async () => {
      const { records } = await lab.ask<{ records: { backlog: { entries: number } } }>('a', 'status');
      return records.backlog.entries === 0 || notYet(records);
    });
    assert.equal(await calls.records(), rows);
  });
});
