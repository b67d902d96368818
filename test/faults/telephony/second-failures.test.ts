/** Injects a second failure soon after the first. Connected, held and queued calls must survive throughout. */
import { NODE_INTERFACE } from '#ops/tooling/lab/box-plan.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const COMPLAINTS = '01065129315';
/** Delay between the crash of Redis and the failure of its node. */
const AFTER_REDIS_MS = 300;
/** Longer than the supervisor's watchdog timeout. */
const STALL_MS = 12_000;
const AFTER_THAW_MS = 2000;
const CUT_MS = 2000;

spec('consecutive failures', { deadlineMs: 120_000 }, (it, before) => {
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

  it('sets up connected, held and queued calls on both nodes', async () => {
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.talk('b', '8012', COMPLAINTS, { isSecure: true, firstSequence: 65_400 });
    await calls.hold('a', '8011');
    await calls.fillQueue();
    await calls.assertIntact();
  });

  it('keeps calls when a fails and returns and then b fails', async () => {
    await box.kill('a');
    await calls.assertIntact();
    await comesBack('a');
    // One of these callers is on b, so the replica of that call on a predates this change.
    for (const extension of ['8007', '8008']) await calls.serveNext(extension);
    await calls.fillQueue();
    await calls.assertIntact();
    await box.kill('b');
    await calls.assertIntact();
    await comesBack('b');
  });

  it('keeps calls when a stalls until b has taken over and then resumes', async () => {
    await box.freeze('a', STALL_MS);
    await clock.sleep(AFTER_THAW_MS);
    await calls.assertIntact();
    await box.failBackAll();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    await calls.assertIntact();
  });

  it('keeps calls when they move to b just after its SIP engine restarts', async () => {
    await box.killService('b', 'sip-engine');
    await waitFor(
      'the SIP engine has restarted',
      async () => (await box.requestEngine('b', 'status').catch(() => undefined)) !== undefined,
    );
    await waitFor('a sees its partner as ready', async () => {
      const [unreadyReason] = (await box.ownership('a')).flatMap(
        ({ partnerUnreadyReason = [] }) => partnerUnreadyReason,
      );
      return unreadyReason === undefined || notYet(unreadyReason);
    });
    await box.move('a', 'a');
    await calls.assertIntact();
    await box.move('a', 'b');
    await calls.assertIntact();
  });

  it('keeps calls when call control on b crashes just after a has returned', async () => {
    await box.kill('a');
    await calls.assertIntact();
    await comesBack('a');
    await box.killService('b', 'calls');
    await calls.assertIntact();
    await box.failBackAll();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
  });

  it('keeps calls through a one-way partition', async () => {
    for (const [from, to] of [
      ['a', 'b'],
      ['b', 'a'],
    ] as const) {
      await box.partition(from, to, { isOneWay: true });
      await clock.sleep(CUT_MS);
      await box.heal();
      await calls.assertIntact();
    }
    // The node that received nothing may have taken an address.
    await box.failBackAll();
  });

  it('keeps calls through a VRRP-only partition and then a full partition', async () => {
    for (const options of [{ only: 'vrrp' } as const, {}]) {
      await box.partition('a', 'b', options);
      await clock.sleep(CUT_MS);
      await box.heal();
      await calls.assertIntact();
    }
    await box.failBackAll();
  });

  it('keeps calls when the address of a is also added to the interface of b', async () => {
    await box.runIn('b', ['ip', 'address', 'add', `${SERVICE_ADDRESSES.a}/32`, 'dev', NODE_INTERFACE]);
    await calls.assertIntact();
    await waitFor('b has removed the address', async () => {
      const addresses = await box.runIn('b', ['ip', '-o', 'address']);
      return !addresses.includes(`${SERVICE_ADDRESSES.a}/`) || notYet(addresses);
    });
  });

  it('keeps calls when live state on a crashes shortly before a fails', async () => {
    await box.killService('a', 'redis-own');
    await clock.sleep(AFTER_REDIS_MS);
    await box.kill('a');
    await calls.assertIntact();
  });

  it('leaves one CDR per call', async () => {
    const rows = await calls.end();
    // The journal of node a has older entries for these calls, which must not overwrite their end.
    await comesBack('a');
    await waitFor('a has no CDR backlog', async () => {
      const { records } = await lab.request<{ records: { backlog: { entries: number } } }>('a', 'status');
      return records.backlog.entries === 0 || notYet(records);
    });
    assert.equal(await calls.records(), rows);
  });
});
