/** A lab site archives its past under a call, loses its primary site, and serves that past at the promoted DR site. */
import { firstIdAt } from '#cluster/base/ids.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { recorderFiles } from '#firmware-config/paths/recording-files.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { AgedSite } from '#test/support/box/aged-site.js';
import { DR_ADDRESS, DrSite, failuresOf, SLOW } from '#test/support/box/dr-site.js';
import { CARRIER_HZ, hears, SEAT_HZ } from '#test/support/box/hearing.js';
import { NODE_ADDRESSES } from '#test/support/box/test-box.js';
import { RecordingClient, tonesOf } from '#test/support/panel/recording-client.js';
import { runOnNode } from '#test/support/recording/run-on-node.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const DAYS_AGO = 70;
const CALLS = 20;

spec('the archive at a DR site', { deadlineMs: 280_000 }, (it) => {
  it('finds and plays an archived recording, with its audit proof, after a promotion', async (t) => {
    const site = await DrSite.create({ hasRecordingPolicy: true, hasRelaxedTimers: true });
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

    const call = await site.connect();
    const assertFoundOnce = async (panel: RecordingClient): Promise<void> => {
      const search = { from: wallMs, to: aged.wallMsOf(DAYS_AGO - 1), limit: 100 };
      const found = await panel.call<{ callId: string }[]>('dutyManager', 'calls/search', search);
      assert.equal([found.length, new Set(found.map((one) => one.callId)).size], [CALLS, CALLS]);
    };
    await aged.resume();
    const progress = { isDone: false };
    const archived = aged.untilArchived().finally(() => (progress.isDone = true));
    await waitFor('the day is archived', () => assertFoundOnce(primary).then(() => progress.isDone), {
      ...SLOW,
      deadlineMs: 120_000,
    });
    await archived;
    assert.ok(hears(await site.lab.trunk.report(call.id), SEAT_HZ), 'the call continues');
    await site.lab.trunk.command({ do: 'hangUp', call: call.id });

    await site.cutPower();
    await site.untilSiteIsSilent();
    assert.equal(failuresOf(await site.operate('promote')), []);
    const panel = await RecordingClient.open(box, DR_ADDRESS);
    await assertFoundOnce(panel);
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
