/** The alarms of recorders, vaults and panel features. */
import { readFileSync } from 'node:fs';
import { FakeClock } from '#cluster/base/clock.js';
import { createClient } from '#cluster/base/contract.js';
import type { ArchiveContract, ServiceAlarm } from '#cluster/contracts/recorder.js';
import { ClusterCertificate } from '#web-admin/site-state/cluster-certificate.js';
import type { NodeSnapshot } from '#web-admin/site-state/node-snapshot.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { en } from '#test/support/panel/panel-texts.js';

/** Opens the panel of node A, and watches the recorder of node B. */
async function watch(t: TestContext) {
  const b = { isOnline: true, reported: undefined as readonly ServiceAlarm[] | undefined };
  const ask = createClient<ArchiveContract>(async () => {
    if (b.reported === undefined) throw new Error('connection refused');
    return { alarms: b.reported };
  });
  const peer = async (nodeId: string): Promise<NodeSnapshot> => {
    if (!b.isOnline) throw new Error('offline');
    return { ...(await panel.live.snapshot()), nodeId };
  };
  const panel = await openPanel({ archives: [{ id: 'b', location: 'site', ask }], peer });
  for (const monitor of [panel.live, panel.archives]) {
    monitor.start();
    t.defer(() => {
      monitor.stop();
    });
  }
  const alarmsAfter = async (seconds: number, wanted = /^recorder/) => {
    await panel.clock.advance(seconds * 1000);
    const alarms = panel.live.siteSnapshot().alarms.filter(({ code }) => wanted.test(code));
    return alarms.map(({ severity, alarmId, params }) => `${severity} ${alarmId}: ${params['detail'] ?? ''}`);
  };
  return { b, panel, alarmsAfter };
}

spec('service alarms', (it) => {
  it('report an unreachable recorder once, after it has had time to start', async (t) => {
    const { panel, alarmsAfter } = await watch(t);
    assert.equal(await alarmsAfter(20), []);
    assert.equal(await alarmsAfter(20, /^recorder|daemonDown/), [
      'critical recorder.unreachable b: connection refused',
    ]);
    assert.is(
      panel.live.siteSnapshot().nodes[1]?.daemons.find(({ name }) => name === 'recorder')?.state,
      'down',
    );
  });

  it('say nothing about the recorder of a node that is offline or has just returned', async (t) => {
    const { b, alarmsAfter } = await watch(t);
    b.isOnline = false;
    assert.equal(await alarmsAfter(60), []);
    b.isOnline = true;
    assert.equal(await alarmsAfter(20), []);
    assert.is((await alarmsAfter(20)).length, 1);
  });

  it('pass on what a recorder reports, including unknown codes', async (t) => {
    const { b, alarmsAfter } = await watch(t);
    b.reported = [
      { code: 'fromNextRelease', detail: 'new' },
      { code: 'recordingDiskFull', detail: 'ENOSPC' },
    ];
    assert.equal(await alarmsAfter(5), [
      'critical recorder.recordingDiskFull b: ENOSPC',
      'warning recorder.fromNextRelease b: new',
    ]);
  });

  it('list an alarm that several panels raise once', async (t) => {
    const { panel, alarmsAfter } = await watch(t);
    panel.live.addAlarms(() => [{ code: 'example', severity: 'warning', params: { detail: 'cause' } }]);
    assert.equal(await alarmsAfter(5, /example/), ['warning example: cause']);
  });

  it('have a text and a next action for every code in the contracts', () => {
    for (const [process, file] of [
      ['recorder', 'recorder'],
      ['vault', 'key-vault'],
    ] as const) {
      const unions = readFileSync(`${projectRoot}/cluster/contracts/${file}.ts`, 'utf8').match(
        /AlarmCode =[^]*?';$/gm,
      )!;
      const codes = [...unions.join().matchAll(/\| '((?:recording|vault)\w+)'/g)].map(
        ([, code]) => `alarm.${process}.${code!}`,
      );
      assert.ok(codes.length > 5);
      assert.equal(
        codes.filter((key) => !(key in en && `${key}.next` in en)),
        [],
      );
    }
  });
});

spec("the panel's cluster certificate", (it) => {
  it('raises an alarm while it is missing or expiring, and is picked up without a restart', async () => {
    const issue = createTestCa();
    const clock = new FakeClock({ wallMs: Date.now() });
    let installed: { readonly cert: string } | undefined;
    const read = async () => installed ?? Promise.reject(new Error('ENOENT'));
    const certificate = new ClusterCertificate(read, 'a', clock);
    const state = () => [certificate.isUsable, ...certificate.alarms().map(({ code }) => code)];
    await assertRejects(certificate.get(), /ENOENT/);
    assert.equal(state(), [false, 'clusterCertificateMissing']);
    installed = issue('admin.a');
    await certificate.get();
    assert.equal(state(), [true]);
    clock.jumpWall(20 * 365 * 86_400_000);
    assert.equal(state(), [false, 'clusterCertificateExpiring']);
    installed = issue('admin.a', clock.wallMs());
    await certificate.get();
    assert.equal(state(), [true]);
  });
});
