/** Three real recorders under more calls than they can finish at once. */
import { RealClock } from '#cluster/base/clock.js';
import { RecorderSite } from '#test/support/recording/recorder-site.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const BURST = { calls: 1000, callsPerSecond: 50, talkMs: 1000 };
const NEXT = { calls: 50, callsPerSecond: 10, talkMs: 12_000 };
/** The partner keeps mirrored audio this long. A crash would lose audio that is older and not yet stored. */
const MIRRORED_MS = 8000;
/** The recorder corrects a sender that seems to drift by 1 ms a second. */
const SLIP_MS = NEXT.talkMs / 1000;

spec('recorders after a burst of 1,000 short calls', { deadlineMs: 240_000 }, (it) => {
  it('store the next 50 calls at once and in full, and then every call of the burst', async (t) => {
    const site = await RecorderSite.open(t);
    await Promise.all([site.start('a'), site.start('b'), site.start('d')]);
    const [burst = [], next = []] = await site.place([BURST, NEXT]);
    const unstoredMs = Math.max(...next.map((call) => call.unstoredMs));
    assert.ok(unstoredMs < MIRRORED_MS, `a live call had nothing stored for ${unstoredMs.toFixed(0)} ms`);

    for (const nodeId of ['a', 'b', 'd']) {
      const missing = new Set([...burst, ...next].map(({ callId }) => callId));
      const hasAll = async () => {
        for (const [callId, path] of await site.listCalls(nodeId))
          if (missing.has(callId) && (await site.readEndedParts(path)).length > 0) missing.delete(callId);
        return missing.size === 0 || notYet(`${String(missing.size)} are missing`);
      };
      await waitFor(`node ${nodeId} has every call`, hasAll, { deadlineMs: 120_000, intervalMs: 1000 });
    }
    const paths = await site.listCalls('b');
    for (const { callId } of next) {
      const heardMs = (await site.decrypt(paths.get(callId)!)).filter((sample) => sample === 1).length / 16;
      assert.ok(heardMs >= NEXT.talkMs - SLIP_MS, `a call has only ${String(heardMs)} ms of audio`);
    }
  });
});

spec('a recorder that cannot keep up', { deadlineMs: 60_000 }, (it) => {
  it('reports the packets that its sockets dropped, and confirms only the audio that it stored', async (t) => {
    const site = await RecorderSite.open(t);
    const recorder = await site.start('a');
    const placing = site.place([{ calls: 200, callsPerSecond: 200, talkMs: 15_000 }]);
    await waitFor('a segment is stored', () => site.listCalls('a'), { deadlineMs: 20_000 });
    recorder.child.kill('SIGSTOP');
    // The sockets' buffers hold about 4 s of these calls.
    await new RealClock().sleep(10_000);
    recorder.child.kill('SIGCONT');
    const callIds = (await placing).flat().map(({ callId }) => callId);
    await recorder.shows(/audio was lost/);
    await waitFor('every call is closed', async () => (await site.listCalls('a')).size === callIds.length);
    const calls = [...callIds, 'unknown'].map((callId) => ({ callId, fromGeneration: 0 }));
    const { storedMs } = await site.ask('stored', { calls, silenceMsMax: 1000 });
    assert.is(storedMs['unknown'], 0);
    for (const callId of callIds)
      assert.ok(storedMs[callId]! > 3000 && storedMs[callId]! < 14_000, String(storedMs[callId]));
  });
});
