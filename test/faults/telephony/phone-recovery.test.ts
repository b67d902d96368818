/** Checks with baresip that phones, the queue order and the call history recover from the loss of one or both nodes. */
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { CallLab, isOver, rings } from '#test/support/box/call-lab.js';
import { LabBaresip, type BaresipOptions } from '#test/support/box/lab-baresip.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const SLOW = { deadlineMs: 40_000, intervalMs: 100 };
const REACHABLE_MS_MAX = 10_000;
/** The partner learns of a connection within a second (stranded-connections.ts). */
const CONNECTION_KNOWN_MS = 1500;
const ORPHANS_CLOSED_MS = 5000;
const SRTP = ';mediaenc=srtp-mand';

spec('recovery of phones and callers', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;

  before({ deadlineMs: 90_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ agent: 'a' });
    await lab.openCarrier({ agent: 'b', port: 5070 }, 'b');
  });

  function untilSeat(node: SiteNodeId, extension: string, wanted: string): Promise<unknown> {
    return waitFor(
      `${extension} is ${wanted}`,
      async () => {
        const seat = (await box.requestCallControl(node, 'seats')).find((one) => one.extension === extension);
        const shown = seat?.isReachable === true ? seat.state : 'unreachable';
        return shown === wanted || notYet(shown);
      },
      SLOW,
    );
  }

  async function logIn(t: TestContext, options: BaresipOptions): Promise<LabBaresip> {
    const phone = new LabBaresip(t, box, options);
    await phone.program.shows(/200 OK.*binding/);
    const [seat, agent] = [`seat-${options.extension}`, `1${options.extension.slice(1)}`];
    await box.requestCallControl('a', 'commandSeat', {
      seat,
      command: 'login',
      numbers: [agent, examplePin(agent)],
    });
    t.defer(async () => {
      await lab.reset([]);
      await box.requestCallControl('a', 'commandSeat', { seat, command: 'logout' });
    });
    return phone;
  }

  async function bringBack(...nodes: readonly SiteNodeId[]): Promise<void> {
    for (const node of nodes) if (!box.isOn(node)) await box.powerOn(node);
    await waitFor('everything is in sync', () => isEverythingInSync(box), SLOW);
  }

  async function moveBothToB(): Promise<void> {
    await bringBack('b');
    await waitFor('the address moves', () => box.move('a', 'a').then(() => true, notYet), SLOW);
  }

  async function hangUp(call: string): Promise<void> {
    await lab.trunk.command({ do: 'hangUp', call });
  }

  async function historyOf(caller: string): Promise<readonly string[]> {
    const of = `call_id IN (SELECT call_id FROM calls WHERE caller = '${caller}')`;
    const sql = `SELECT kind, json_extract(detail, '$.reason') FROM call_steps WHERE ${of} ORDER BY wall_ms`;
    return (await lab.query(sql)).map((row) => row.join(' ').trim());
  }

  it('skips a TLS phone that has lost its connection, and reaches it again within 10 s', async (t) => {
    await moveBothToB();
    const phone = await logIn(t, {
      extension: '8012',
      server: SERVICE_ADDRESSES.a,
      transport: 'tls',
      more: SRTP,
    });
    await clock.sleep(CONNECTION_KNOWN_MS);
    const killedMs = clock.monotonicMs();
    await box.kill('b');
    await untilSeat('a', '8012', 'unreachable');
    const unreachableMs = clock.monotonicMs() - killedMs;
    const call = await lab.trunk.call('a', MAIN, '13800140001');
    await untilSeat('a', '8012', 'ready');
    const reachableMs = clock.monotonicMs() - killedMs;
    console.log(
      `TLS: unreachable after ${unreachableMs.toFixed()} ms, reachable after ${reachableMs.toFixed()} ms`,
    );
    assert.ok(reachableMs < REACHABLE_MS_MAX);
    await phone.program.shows(/Incoming call from/);
    await hangUp(call);
    await lab.closedRecords('13800140001', 1, 'a');
    assert.equal(await historyOf('13800140001'), ['opened', 'queued', 'offered', 'ended abandoned']);
  });

  it('keeps the order of callers on both addresses while the phone reconnects', async (t) => {
    await moveBothToB();
    const server = SERVICE_ADDRESSES.b;
    const phone = await logIn(t, { extension: '8011', server, transport: 'tls' });
    const numbers = ['13800140011', '13800140012', '13800140013'];
    const calls = [];
    for (const [index, number] of numbers.entries()) {
      calls.push(await lab.trunk.call(index < 2 ? 'b' : 'a', MAIN, number));
      await waitFor(
        'the caller is queued',
        async () => (await box.requestCallControl('b', 'queue')).length > index,
      );
    }
    await clock.sleep(CONNECTION_KNOWN_MS);
    const [rungBefore, killedMs] = [phone.callers.length, clock.monotonicMs()];
    await box.kill('b');
    for (const [index, call] of calls.entries()) {
      await waitFor(
        'the phone rings',
        () => phone.callers.length > rungBefore + index || notYet(phone.callers),
        SLOW,
      );
      if (index === 0)
        console.log(`TLS, ringing: rings again after ${(clock.monotonicMs() - killedMs).toFixed()} ms`);
      await hangUp(call);
    }
    assert.equal(phone.callers.slice(rungBefore), numbers);
  });

  it('connects back to a TCP phone after an engine restart, and notices when the phone crashes', async (t) => {
    const phone = await logIn(t, { extension: '8006', server: SERVICE_ADDRESSES.a, transport: 'tcp' });
    await box.killService('a', 'sip-engine');
    await phone.program.shows(/OPTIONS sip:/);
    await untilSeat('a', '8006', 'ready');
    const call = await lab.trunk.call('a', MAIN, '13800140021');
    await phone.program.shows(/Incoming call from/);
    await hangUp(call);
    phone.program.child.kill('SIGKILL');
    await untilSeat('a', '8006', 'unreachable');
  });

  it('notices a frozen TLS phone whose connection stays open, and takes it back when it recovers', async (t) => {
    const server = SERVICE_ADDRESSES.a;
    const { program } = await logIn(t, { extension: '8012', server, transport: 'tls', more: SRTP });
    await untilSeat('a', '8012', 'ready');
    t.defer(() => void program.child.kill('SIGCONT'));
    // The kernel keeps acknowledging, so TCP keep-alives would never notice.
    program.child.kill('SIGSTOP');
    await untilSeat('a', '8012', 'unreachable');
    program.child.kill('SIGCONT');
    await untilSeat('a', '8012', 'ready');
  });

  it('records each step once for a call that outlives the reboot of its node', async () => {
    await bringBack('b');
    const phone = await lab.plugIn('8005', { policy: { kind: 'answer', afterMs: 0 } });
    await lab.logIn(phone, '1005');
    const call = await lab.trunk.call('b', MAIN, '13800140031');
    await waitFor('the answer is in the store', async () =>
      (await historyOf('13800140031')).includes('answered'),
    );
    await box.kill('b');
    await waitFor('a has the call', async () => (await box.requestCallControl('a', 'calls')).length === 1);
    await bringBack('b');
    await hangUp(call);
    await lab.closedRecords('13800140031', 1, 'a');
    const steps = ['opened', 'queued', 'offered', 'answered', 'adopted', 'adopted', 'ended completed'];
    assert.equal(await historyOf('13800140031'), steps);
    assert.equal(await box.requestCallControl('a', 'queue'), [], 'no callback');
  });

  /**
   * Boots b where it cannot reach a store, and cuts its power again once it has closed the CDRs in its journal. Then b
   * returns first, because a node a that was alone would call b's callers back.
   */
  async function failAgain(): Promise<void> {
    await box.kill('d');
    await box.powerOn('b');
    await waitFor('call control runs', () => box.requestCallControl('b', 'calls').catch(notYet), SLOW);
    await clock.sleep(ORPHANS_CLOSED_MS);
    await box.kill('b');
    await box.powerOn('d');
    await bringBack('b', 'a');
  }

  for (const [how, returning, caller, meanwhile] of [
    ['one after the other', ['a', 'b'], '13800140041'],
    ['twice before the store is back', [], '13800140043', failAgain],
    ['and only the other node returns', ['a'], '13800140042'],
  ] as const)
    it(`restores the login and calls back when both nodes lose power, ${how}`, async () => {
      await bringBack('a', 'b');
      await lab.reset([{ extension: '8005', hz: 0 }]);
      const call = await lab.trunk.call('b', MAIN, caller);
      const dialledMs = clock.monotonicMs();
      // The phone rings meanwhile, so nothing is written to the CDR.
      await clock.sleep(4500);
      const lastedMs = clock.monotonicMs() - dialledMs;
      await Promise.all([box.kill('a'), box.kill('b')]);
      await hangUp(call);
      await meanwhile?.();
      for (const node of returning) {
        await box.powerOn(node);
        await waitFor(
          'a serves both addresses',
          async () =>
            node === 'b' ||
            (await box.status('a')).addresses.filter((one) => Object.values(SERVICE_ADDRESSES).includes(one))
              .length === 2,
          SLOW,
        );
      }
      const old = (await lab.phones.calls('8005')).map(({ id }) => id);
      await waitFor('the phone registers', async () => (await lab.phones.register('8005')) === 200, SLOW);
      const isCallback = (one: Parameters<typeof isOver>[0]): boolean =>
        rings(one) && one.caller === caller && !old.includes(one.id);
      await lab.until(
        lab.phones,
        '8005',
        undefined,
        isCallback,
        'the seat rings for the callback',
        SLOW.deadlineMs,
      );
      const [[reason, waitedMs] = []] = await waitFor(
        'the CDR is closed',
        async () => {
          const rows = await lab.query(
            `SELECT end_reason, waited_ms FROM calls WHERE caller = '${caller}' AND end_reason NOT NULL`,
          );
          return rows.length > 0 && rows;
        },
        SLOW,
      );
      console.log(`${String(reason)}: ${String(waitedMs)} ms recorded of ${lastedMs.toFixed()} ms`);
      assert.is((await box.requestCallControl('a', 'queue')).length, 1);
      await waitFor(
        'the estimate is close',
        async () => {
          const [[ms] = []] = await lab.query(`SELECT waited_ms FROM calls WHERE caller = '${caller}'`);
          return Math.abs(Number(ms) - lastedMs) < 1500 || notYet(ms);
        },
        SLOW,
      );
      assert.equal(
        (await historyOf(caller)).filter((step) => /opened|ended/.test(step)),
        ['opened', `ended ${returning.length === 1 ? 'siteLost' : 'processDied'}`],
      );
    });
});
