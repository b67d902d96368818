/** Automated calls and the surge plan in a lab site, with real SIP, audio and DTMF. */
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import type { UaEvent } from '#ops/softphone/ua-commands.js';
import { openCarriers, staffSeat } from '#test/support/box/bench-box.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { largeHospital, largeSeats } from '#test/support/box/large-hospital.js';
import {
  clock,
  makeTestBox,
  RELAXED_TIMERS,
  SITE_NODES,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import { queueCalls, startBroadcast, timeEmergency } from '#test/support/box/voice-broadcast.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const MAIN_NUMBER = '01065129000';
/** Three seats take ordinary calls of 4 s, so they can serve 0.75 calls a second. A fourth is the emergency reserve. */
const SEATS = 4;
const RESERVE_SEATS = 3;
const TALK_MS = 4000;
const NORMAL_INTERVAL_MS = 2000;
/** Each trunk reserves one of these lines, and broadcasts use up to 12. */
const LINES = 21;
const SLOW = { deadlineMs: 30_000, intervalMs: 300 };

const [main, backup] = (exampleTelephony() as { trunks: object[] }).trunks;
const calls = largeHospital(SEATS + RESERVE_SEATS, 2, {
  trunks: [
    { ...main, callsMax: LINES, optionsEverySeconds: 0 },
    { ...backup, callsMax: LINES, optionsEverySeconds: 0 },
  ],
});
const { box } = makeTestBox({ calls, site: RELAXED_TIMERS });
const his = new LabHis(box, clock);

spec('automated calls and the surge plan', { deadlineMs: 150_000 }, (it, before) => {
  let lab: CallLab;
  const invites: (UaEvent & { readonly event: 'incoming' })[] = [];

  const staff = async (from: number, to: number): Promise<void> => {
    const policy = { kind: 'answer', afterMs: 0, hangUpAfterMs: TALK_MS } as const;
    for (const seat of largeSeats(to).slice(from)) await staffSeat(lab.phones, seat, { policy });
  };

  const untilCalled = (number: string) =>
    waitFor(
      `${number} rings`,
      () => invites.find(({ dialled }) => dialled.endsWith(number)) ?? notYet(invites.length),
      SLOW,
    );

  async function answer(call: string): Promise<void> {
    await lab.trunk.command({ do: 'answer', call });
    await untilAudio(call);
  }

  async function untilAudio(call: string): Promise<void> {
    const { received } = (await lab.trunk.report(call)).audio;
    await waitFor(
      'the message is heard',
      async () => (await lab.trunk.report(call)).audio.received > received + 50,
      SLOW,
    );
  }

  const untilResults = (prefix: string, wanted: readonly string[], node: SiteNodeId = 'a') =>
    waitFor(
      `the results are ${wanted.join()}`,
      async () => {
        const sql = `SELECT state || COALESCE(pressed_key, '') FROM outbound_calls WHERE id LIKE '${prefix}%' ORDER BY id`;
        const rows = await lab.query(sql, node).catch(() => []);
        return rows.join() === wanted.join() || notYet(rows);
      },
      SLOW,
    );

  before({ deadlineMs: 120_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    t.defer(() => his.stop());
    await his.start();
    await his.connectSms();
    await staff(0, SEATS);
    await openCarriers(lab.trunk);
    lab.trunk.onEvent((event) => {
      if (event.event === 'incoming') invites.push(event);
    });
  });

  it('speaks, collects a key, and reports each outcome with a CDR', async () => {
    const numbers = ['13700000101', '13700000102'] as const;
    await queueCalls(box, numbers, {
      speech: [{ kind: 'text', text: '您预约了明天上午的门诊。确认请按一，取消请按二。' }],
      keys: '12',
    });
    const [first, second] = [await untilCalled(numbers[0]), await untilCalled(numbers[1])];
    assert.is(first.caller, '+861065129000');
    await lab.trunk.command({ do: 'reject', call: second.call, status: 486 });
    await answer(first.call);
    await lab.trunk.command({ do: 'press', call: first.call, keys: '1' });
    await untilResults('137000001', ['answered1', 'busy']);
    assert.is((await lab.trunk.report(first.call)).progress, 'over');
    assert.equal(
      await lab.closedRecords('dialer', 2, 'a').then((rows) => rows.map(([, reason]) => reason).toSorted()),
      ['busy', 'completed'],
    );
  });

  it('starts the surge plan at three times the normal load, and ends it when the load falls', async (t) => {
    const { settings: plan, version } = await box.runService('a', 'readSurgePlan');
    const agents = [{ name: '周敏', number: '13700000201', way: 'both' as const }];
    const thresholds = {
      waitSeconds: 10,
      waitingMin: 3,
      trunkPercent: 100,
      startAfterSeconds: 5,
      endAfterSeconds: 5,
    };
    const changed = { ...plan, ...thresholds, isAutomatic: true, agents, trunkIds: ['backup'] };
    await box.runService('a', 'saveSurgePlan', { settings: changed, version, by: 'test' });
    const load = { intervalMs: NORMAL_INTERVAL_MS, isOn: true };
    const callers = (async () => {
      for (let index = 0; load.isOn; index += 1) {
        const carrier = `carrier-${SITE_NODES[index % SITE_NODES.length]!}`;
        await lab.trunk.call(carrier, MAIN_NUMBER, String(13_900_030_000 + index));
        await clock.sleep(load.intervalMs);
      }
    })();
    const stop = (): Promise<void> => ((load.isOn = false), callers);
    t.defer(stop);
    const status = () => box.runService('b', 'readSurgeStatus');
    const until = (what: string, fits: (now: Awaited<ReturnType<typeof status>>) => boolean) =>
      waitFor(what, async () => status().then((now) => (fits(now) ? now : notYet(now))), {
        ...SLOW,
        deadlineMs: 60_000,
      });

    await clock.sleep(20_000);
    assert.equal((await status()).surges, [], 'the normal load starts no surge');
    load.intervalMs = NORMAL_INTERVAL_MS / 3;
    await until('the plan has started', ({ surges }) => surges.length > 0);
    load.intervalMs = NORMAL_INTERVAL_MS;
    const notice = await untilCalled('13700000201');
    await answer(notice.call);
    await lab.trunk.command({ do: 'press', call: notice.call, keys: '1' });
    assert.ok((await box.requestBusiness('a', 'status')).alarms.some(({ code }) => code === 'surgeRunning'));
    await staff(SEATS, SEATS + RESERVE_SEATS);
    const { surges } = await until(
      'the plan has ended, and the agent has been reached',
      ({ surges: [newest], agents: [agent] }) =>
        newest?.endedWallMs !== null && agent?.isComing === true && agent.sms === 'delivered',
    );
    assert.equal(
      surges.map(({ cause, endedBy }) => [cause, endedBy]),
      [['wait', null]],
    );
    await stop();
    for (const node of SITE_NODES) await lab.waitUntilIdle(node);
  });

  it('rings a seat for an emergency during a broadcast that has all the lines that it may use', async () => {
    await startBroadcast(box, lab.trunk, 24);
    for (let index = 0; index < 6; index += 1) {
      const ms = await timeEmergency(lab.phones, lab.trunk, index);
      process.stdout.write(`  ${ms.toFixed(0)} ms`);
      // The benchmark measures the time. A call that waited for a line would take many seconds.
      assert.ok(ms < 2000, `the emergency rang after ${String(ms)} ms`);
    }
    const listening = (await lab.trunk.allCalls()).filter(
      ({ isIncoming, progress }) => isIncoming && progress === 'up',
    );
    assert.ok(listening.length <= 24, `${String(listening.length)} lines are in use`);
  });

  it('continues the broadcast when a node is killed, and calls no number twice', async () => {
    const sql =
      "SELECT COUNT(*) FROM calls c JOIN outbound_calls o USING (call_id) WHERE o.state = 'answered' AND EXISTS (SELECT 1 FROM call_steps s WHERE s.call_id = c.call_id AND kind = 'adopted')";
    await waitFor(
      'node a has automated calls',
      async () =>
        (await box.requestCallControl('a', 'calls')).some(
          ({ application }) => application === 'announcement',
        ),
      SLOW,
    );
    const before = invites.length;
    await box.kill('a');
    await waitFor(
      'node b has finished adopted calls, and has placed new ones',
      async () => {
        const rows = await lab.query(sql, 'b').catch(() => []);
        return (
          (Number(rows[0]?.[0]) > 0 && invites.length >= before + 10) ||
          notYet([rows, invites.length - before])
        );
      },
      { ...SLOW, deadlineMs: 70_000 },
    );
    assert.is(new Set(invites.map(({ dialled }) => dialled)).size, invites.length);
  });
});
