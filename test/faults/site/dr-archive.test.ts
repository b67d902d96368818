/**
 * A lab site archives its past, part of which earlier releases wrote, under calls. It then loses its primary site, and serves that
 * past at the promoted DR site.
 */
import { firstIdAt } from '#cluster/base/ids.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { recorderFiles } from '#firmware-config/paths/recording-files.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { AgedSite } from '#test/support/box/aged-site.js';
import { DR_ADDRESS, DrSite, failuresOf, SLOW } from '#test/support/box/dr-site.js';
import { CARRIER_HZ, hears, SEAT_HZ } from '#test/support/box/hearing.js';
import { DataSetPast } from '#test/support/box/data-set-past.js';
import { clock, NODE_ADDRESSES } from '#test/support/box/test-box.js';
import { RecordingClient, tonesOf } from '#test/support/panel/recording-client.js';
import { runOnNode } from '#test/support/recording/run-on-node.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const DAYS_AGO = 70;
const CALLS = 20;
/** The 1.3 data set is dated to the day before. */
const RELEASE_1_0 = { calls: 16, recordings: 11, caller: '13900000005' };

spec('the archive at a DR site', { deadlineMs: 400_000 }, (it) => {
  it('finds every record once while calls continue, and plays a recording with its audit proof after a promotion', async (t) => {
    const site = await DrSite.create({
      hasRecordingPolicy: true,
      hasRelaxedTimers: true,
      extensions: ['8005', '8006'],
    });
    t.defer(() => site.stop());
    await site.start();
    const { box } = site;
    const aged = new AgedSite(box);
    const wallMs = aged.wallMsOf(DAYS_AGO);
    const callId = `${firstIdAt(wallMs)}a-------00000000000`;
    await aged.pause();
    await aged.addDay(DAYS_AGO, CALLS);
    // The first of these calls gets real audio.
    await aged.write(
      ...['copies', 'keys', 'parts'].map(
        (name) => [`DELETE FROM recording_${name} WHERE part_id = ?`, callId] as const,
      ),
    );
    const { folder } = recorderFiles(parseNode({ version: 1, nodeId: 'a' }));
    await runOnNode(box, 'seed-recording', [folder, callId, callId.replace(/0$/, '1'), '4', String(wallMs)]);
    await box.killService('a', 'recorder');
    const primary = await RecordingClient.open(box, NODE_ADDRESSES['a']!);
    await primary.untilReplicated(aged.callerOf(DAYS_AGO, 0));
    // With its first recording, a node deletes the copies that the index lists for it.
    const past = await DataSetPast.open(t, aged.wallMsOf(DAYS_AGO + 1));
    await aged.write(...(await past.planCopy(box)));

    const call = await site.connect();
    const readPast = async (panel: RecordingClient) => {
      const period = { from: aged.wallMsOf(DAYS_AGO + 1), to: aged.wallMsOf(DAYS_AGO - 1), limit: 100 };
      const search = (filter: object) =>
        panel.call<{ callId: string }[]>('dutyManager', 'calls/search', filter);
      const byNumber = await search({ ...period, number: RELEASE_1_0.caller });
      return {
        calls: await search(period),
        byNumber,
        details: await panel.call('dutyManager', `calls/${byNumber[0]!.callId}`),
        recordings: (await panel.search(period)).map((one) => one.callId),
      };
    };
    const earlier = await readPast(primary);
    assert.equal(
      [new Set(earlier.calls.map((one) => one.callId)).size, earlier.calls.length, earlier.recordings.length],
      [CALLS + RELEASE_1_0.calls, CALLS + RELEASE_1_0.calls, CALLS + RELEASE_1_0.recordings],
    );
    await aged.resume();
    const progress = { isDone: false };
    const repeat = async (work: () => Promise<unknown>): Promise<void> => {
      do await work().then(() => clock.sleep(SLOW.intervalMs));
      while (!progress.isDone);
    };
    await Promise.all(
      [
        aged.untilArchived(),
        repeat(async () => assert.equal(await readPast(primary), earlier)),
        repeat(() => site.talk()),
      ].map((work) => work.finally(() => (progress.isDone = true))),
    );
    assert.equal(await readPast(primary), earlier);
    assert.ok(hears(await site.lab.trunk.report(call.id), SEAT_HZ), 'the first call continues');
    await site.lab.trunk.command({ do: 'hangUp', call: call.id });
    assert.is((await site.endReasons('a')).length, 1);
    await waitFor(
      'the DR node has every row of the data set once, and only the unanswered consent form in its store',
      async () => {
        const others = (await past.locateRows(box, 'd')).filter(({ places }) => places !== 'archive');
        return (others.length === 1 && others[0]!.places === 'store') || notYet(others);
      },
      SLOW,
    );

    await site.cutPower();
    await site.untilSiteIsSilent();
    assert.equal(failuresOf(await site.operate('promote')), []);
    const panel = await RecordingClient.open(box, DR_ADDRESS);
    assert.equal(await readPast(panel), earlier);
    const found = await panel.search({ number: aged.callerOf(DAYS_AGO, 0) });
    assert.equal(
      found.map((one) => one.callId),
      [callId],
    );
    assert.ok(tonesOf((await panel.listen(callId)).caller).includes(CARRIER_HZ));
    await panel.call('auditor', 'session/demo', { role: 'auditor' });
    const entries = await panel.call<ApiResponse<'GET /api/audit'>>('auditor', `audit?subject=${callId}`);
    assert.equal(
      entries.filter((entry) => entry.wallMs < wallMs + 10).map(({ isSigned }) => isSigned),
      [true, true, true],
    );
    const findProof = async () => {
      const proof = await panel.call<ApiResponse<'GET /api/audit/accesses/:callId'>>(
        'auditor',
        `audit/accesses/${callId}`,
      );
      return proof.report !== null && proof.accesses.length > 0 ? proof : notYet(proof);
    };
    const { report, isKnownCall } = await waitFor('the logs are verified', findProof, SLOW);
    assert.ok(isKnownCall);
    assert.ok(report!.logs.find(({ logId }) => logId.startsWith('a-'))!.verifiedHead!.size >= 3 * CALLS);
    assert.equal(
      report!.logs.filter(({ problem }) => problem !== null && problem.kind !== 'behind'),
      [],
    );
  });
});
