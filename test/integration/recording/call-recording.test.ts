/** Recording policy and consent with real phones, rtpengine and recorders, including the loss of a node. */
import type { ControlCall, ControlStatus } from '#cluster/contracts/call-control-status.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { clock, makeTestBox, type SiteNodeId } from '#test/support/box/test-box.js';
import { MAIN_NUMBER, StorySite } from '#test/support/site/story.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 30_000, intervalMs: 200 };
/** Longer than call control waits for a segment before it raises an alarm. */
const ALARM_MS = 14_000;
const G711_BYTES_PER_MS = 16;
/** Keeps a stall of the machine from causing a failover of its own. */
const TIMERS = {
  vrrp: { advertIntervalMs: 100 },
  raft: { heartbeatTimeoutMs: 1500, electionTimeoutMs: 1500, leaderLeaseMs: 1500 },
  callLink: { heartbeatIntervalMs: 500 },
};

spec('call recording in the lab', { deadlineMs: 200_000 }, (it) => {
  it('obtains consent, and keeps recording and pausing across a takeover', async (t) => {
    const { box } = makeTestBox({ isAllDay: true, hasRecordingPolicy: true, site: TIMERS });
    const lab = await CallLab.start(t, box);
    const site = new StorySite(box, lab);
    const untilStatus = (node: SiteNodeId, status: string): Promise<ControlCall> =>
      waitFor(
        `the recording status on ${node} is ${status}`,
        async () => {
          const calls = await lab.request<readonly ControlCall[]>(node, 'calls');
          return calls.find(({ recording }) => recording === status) ?? notYet(calls);
        },
        SLOW,
      );
    await lab.openCarrier();
    const phone = await site.logInAgent('8006', 'b');

    const callerLeg = await site.dial(MAIN_NUMBER, '13800130091');
    await untilStatus('a', 'notice');
    await lab.until(
      lab.trunk,
      'carrier',
      callerLeg,
      ({ progress }) => progress === 'up',
      'the caller is answered',
    );
    await clock.sleep(1000);
    await lab.trunk.command({ do: 'press', call: callerLeg, keys: '9' });
    const { callId } = await untilStatus('a', 'declined');
    const call = await site.answer(phone, callerLeg);

    await lab.request('b', 'commandSeat', { seat: 'seat-8006', command: 'record' });
    await untilStatus('a', 'recording');
    await lab.waitForTwoWayAudio(call.caller, call.agent);
    await clock.sleep(4000);
    await lab.request('b', 'commandSeat', { seat: 'seat-8006', command: 'pauseRecording' });
    await untilStatus('a', 'paused');

    await box.kill('a');
    await untilStatus('b', 'paused');
    await lab.waitForTwoWayAudio(call.caller, call.agent);
    await lab.request('b', 'commandSeat', { seat: 'seat-8006', command: 'record' });
    await clock.sleep(ALARM_MS);
    await untilStatus('b', 'recording');
    assert.equal((await lab.request<ControlStatus>('b', 'status')).alarms, []);
    await lab.trunk.command({ do: 'hangUp', call: callerLeg });

    const sql = `SELECT recording, (SELECT sum(duration_ms) FROM recording_parts WHERE call_id = '${callId}' AND node = 'b')
      FROM calls WHERE call_id = '${callId}'`;
    await waitFor(
      'the CDR is marked as recorded and the surviving node has stored its part',
      async () => {
        const [row = []] = await lab.query(sql, 'b');
        return (row[0] === 1 && Number(row[1]) > ALARM_MS / 2) || notYet(row);
      },
      SLOW,
    );
    const size = `SELECT sum(bytes) / sum(duration_ms) FROM recording_parts WHERE call_id = '${callId}' AND node = 'b'`;
    const [[bytesPerMs] = []] = await lab.query(size, 'b');
    assert.ok(
      Number(bytesPerMs) < G711_BYTES_PER_MS / 2,
      'a new site records in Opus, also after a takeover',
    );
  });
});
