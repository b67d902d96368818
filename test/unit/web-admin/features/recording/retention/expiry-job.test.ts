/** The steps and safeguards of the nightly expiry (docs/compliance/retention.md). */
import { DAY_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { END, NOW, RetentionScene, START, YEARS } from '#test/support/recording/retention-scene.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { run } from '#test/support/store/sample-rows.js';
import { putRows } from '#test/support/store/test-tables.js';

const UNTOUCHED = { keys: ['v due', 'w due'], calls: ['expired', 'held', 'raised'] };
const FINISHED = { keys: [], calls: ['held', 'raised'] };

async function open(t: TestContext): Promise<RetentionScene> {
  const scene = await RetentionScene.open(t);
  for (const callId of UNTOUCHED.calls) await scene.record(callId);
  await scene.hold({ callId: 'held' });
  await scene.raise('raised', 'inpatient');
  scene.audited.length = 0;
  return scene;
}

function assertLeft({ vaults, recorders }: RetentionScene, left: typeof UNTOUCHED): void {
  const keys = vaults.flatMap(({ key }) => (key.destroyedWallMs === null ? key.fingerprint : []));
  for (const { parts } of recorders)
    assert.equal({ keys, calls: parts.map(({ manifest }) => manifest.callId) }, left);
}

const OBSTACLES: Readonly<Record<string, readonly [RegExp, (scene: RetentionScene) => unknown]>> = {
  'archived recordings cannot be recalled': [
    /no archive/,
    ({ port }) => Object.assign(port, { archive: { recall: () => Promise.reject(new Error('no archive')) } }),
  ],
  'the clock has jumped': [
    /clock has jumped/,
    ({ port }) => putRows(port, 'clock_guard', { id: 1, wall_ms: NOW - 8 * DAY_MS }),
  ],
  'a restore may lack holds': [
    /a restore may lack/,
    ({ port }) => putRows(port, 'backup_settings', { name: 'expiryPausedUntil', value: String(NOW + 1) }),
  ],
  'an old node has not merged its holds': [
    /node b has merged/,
    ({ port }) => putRows(port, 'site_merges', { node_id: 'b' }),
  ],
  'a hold is missing from the store': [
    /differ from the sealed/,
    ({ port }) => run(port, ['DELETE FROM legal_holds']),
  ],
  'a raised class is missing from the store': [
    /differ from the sealed/,
    ({ port }) => run(port, ['DELETE FROM raised_classes']),
  ],
  'the store integrity alarm is raised': [
    /integrity alarm/,
    ({ deps }) =>
      Object.defineProperty(deps.seals.options.ledger, 'state', {
        value: { ...deps.seals.options.ledger.state, findings: [{}] },
      }),
  ],
  'a vault is locked': [/vault w is sealed/, ({ vaults }) => (vaults[1].state = 'sealed')],
  'a vault does not respond': [
    /vault w is unknown/,
    (scene) => {
      scene.fail('w status');
    },
  ],
  'a vault has a shorter period': [
    /vault v has other/,
    ({ vaults }) => (vaults[0].years = { ...YEARS, inpatient: 29 }),
  ],
  'a recorder does not respond': [
    /node b is not responding/,
    (scene) => {
      scene.fail('b status');
    },
  ],
  'a recorder has unindexed recordings': [
    /lacks recordings of node b/,
    ({ recorders }) => recorders[1].alarms.push({ code: 'recordingIndexBehind' }),
  ],
  'a recorder drops a new key packet': [
    /on node b, call held is still/,
    ({ recorders: [, { methods }] }) => {
      const { putKeyPacket } = methods;
      methods.putKeyPacket = (request) => {
        if (request.keyPacket.vaultId === 'v') putKeyPacket(request);
      };
    },
  ],
  'no recorder has a part that must be kept': [
    /no node has part lost/,
    ({ port }) => putRows(port, 'recording_parts', { part_id: 'lost', call_id: 'held' }),
  ],
  'the backup target lacks the new key packets': [
    /backup target lacks.*unreachable/,
    (scene) => {
      scene.fail('backup');
    },
  ],
  'another node takes over during the run': [
    /taken over/,
    (scene) => scene.hooks.set('backup', () => (scene.isTaskRunner = false)),
  ],
};

spec('the expiry job', (it) => {
  it('moves held and raised recordings to other keys, and destroys and certifies the rest', async (t) => {
    const scene = await open(t);
    await scene.record('also expired');
    await scene.job.run();
    assertLeft(scene, FINISHED);
    for (const { parts } of scene.recorders)
      assert.equal(
        parts.flatMap(({ keyPackets }) => keyPackets.map(({ fingerprint }) => fingerprint)),
        ['v emergency newest', 'w emergency newest', 'v inpatient 2048Q1', 'w inpatient 2048Q1'],
      );
    const sha256 = sha256Of('also expired\nexpired\n');
    assert.equal(await scene.ledger.findCertificate('w due'), {
      statement: JSON.stringify({ fingerprint: 'w due', recordings: { count: 2, sha256 } }),
      publicKey: 'certificate of w',
    });
    assert.equal(scene.audited, [
      ['', 'recordingRewrapped', 'held', 'done', { retentionClass: 'emergency' }],
      ['', 'recordingRewrapped', 'raised', 'done', { retentionClass: 'inpatient' }],
      ['', 'keyDestroyed', 'v due', 'done', { name: 'v emergency 2048Q1', calls: '2', sha256 }],
      ['', 'keyDestroyed', 'w due', 'done', { name: 'w emergency 2048Q1', calls: '2', sha256 }],
    ]);
  });

  for (const [name, [cause, arrange]] of Object.entries(OBSTACLES))
    it(`destroys nothing if ${name}`, async (t) => {
      const scene = await open(t);
      await arrange(scene);
      await assertRejects(scene.job.run(), cause);
      assertLeft(scene, UNTOUCHED);
    });

  it('condemns nothing while holds may be missing, and resumes afterwards', async (t) => {
    const scene = await open(t);
    await putRows(
      scene.port,
      'site_merges',
      { node_id: 'a', state: 'merged' },
      { node_id: 'b', state: 'lost' },
    );
    await putRows(scene.port, 'backup_settings', { name: 'expiryPausedUntil', value: String(NOW + 1) });
    await assertRejects(scene.job.run(), /paused/);
    assert.equal(await scene.ledger.findPlanned(), []);
    scene.clock.jumpWall(1);
    await scene.job.run();
    assertLeft(scene, FINISHED);
  });

  it('does nothing before a key is due, or without any vault', async (t) => {
    const scene = await open(t);
    scene.fail('b status');
    scene.clock.jumpWall(-1);
    await scene.job.run();
    scene.fail('v status');
    scene.fail('w status');
    await scene.job.run();
    assertLeft(scene, UNTOUCHED);
  });

  for (const request of ['w rewrap', 'b putKeyPacket', 'backup', 'w destroyKey', 'b erase'])
    it(`completes a run that failed at "${request}"`, async (t) => {
      const scene = await open(t);
      scene.fail(request);
      await assertRejects(scene.job.run(), /unreachable/);
      scene.hooks.clear();
      await scene.job.run();
      assertLeft(scene, FINISHED);
    });

  it('fetches the certificate of a destruction whose response was lost', async (t) => {
    const scene = await open(t);
    scene.fail('w destroyKey');
    await assertRejects(scene.job.run(), /unreachable/);
    scene.vaults[1].key.destroyedWallMs = NOW;
    scene.hooks.clear();
    await scene.job.run();
    assert.ok(await scene.ledger.findCertificate('w due'));
  });

  it('honours a hold that is placed during the rewrap', async (t) => {
    const scene = await open(t);
    scene.hooks.set('backup', () => scene.hold({ callId: 'expired' }));
    await scene.job.run();
    assertLeft(scene, { ...UNTOUCHED, keys: [] });
  });

  it('destroys no key while a kept recording cannot be moved off one of them', async (t) => {
    const scene = await open(t);
    for (const { parts } of scene.recorders) parts[1]!.keyPackets = [{ vaultId: 'v', fingerprint: 'v due' }];
    await assertRejects(scene.job.run(), /must be kept are still encrypted/);
    assertLeft(scene, UNTOUCHED);
  });

  it('cancels its plan if the period has been lengthened', async (t) => {
    const scene = await open(t);
    scene.fail('v destroyKey');
    await assertRejects(scene.job.run(), /unreachable/);
    for (const { key } of scene.vaults) key.destroyableWallMs = NOW + DAY_MS;
    await scene.job.run();
    assertLeft(scene, UNTOUCHED);
    assert.ok(await scene.hold({ callId: 'expired' }));
  });

  it('erases an overdue recording once its own hold is released', async (t) => {
    const scene = await open(t);
    await scene.record('released');
    const holdId = await scene.hold({ callId: 'released' });
    await scene.job.run();
    await scene.holds.release(holdId, 'wang');
    await scene.job.run();
    assertLeft(scene, FINISHED);
    assert.equal(await scene.ledger.listLateErasures(), [{ callId: 'released', erasedWallMs: NOW }]);
    assert.equal(scene.audited.at(-1), ['', 'recordingErased', 'released', 'done', {}]);
  });

  it('does not erase a held recording that a store writer has listed for erasure', async (t) => {
    for (const scope of [
      { callId: 'expired' },
      { fromWallMs: END, toWallMs: NOW },
      { fromWallMs: 1, toWallMs: START },
    ]) {
      const scene = await open(t);
      for (const { holdId } of await scene.holds.list()) await scene.holds.release(holdId, 'wang');
      await scene.hold(scope);
      await putRows(scene.port, 'expired_recordings', { call_id: 'expired' });
      scene.clock.jumpWall(-1);
      await assertRejects(scene.job.run(), /is on legal hold/);
      assertLeft(scene, UNTOUCHED);
    }
  });

  it('erases a recording next to a held range', async (t) => {
    const scene = await open(t);
    await scene.hold({ fromWallMs: END + 1, toWallMs: NOW });
    await scene.job.run();
    assertLeft(scene, FINISHED);
  });

  it('runs once at a time', async (t) => {
    const scene = await open(t);
    await Promise.all([scene.job.run(), scene.job.run()]);
    assert.is(scene.audited.length, 4);
  });

  it('raises an alarm on the task runner for a key that is two days overdue', async (t) => {
    const scene = await RetentionScene.open(t);
    scene.vaults[0].key.destroyedWallMs = NOW;
    await scene.deps.vaults.refresh();
    scene.clock.jumpWall(2 * DAY_MS);
    assert.equal(scene.job.alarms(), []);
    scene.clock.jumpWall(1);
    assert.equal(scene.job.alarms(), [{ code: 'retentionOverdue', severity: 'warning' }]);
    scene.isTaskRunner = false;
    assert.equal(scene.job.alarms(), []);
  });

  it('raises an alarm from its first failure until it succeeds, and audits that once', async (t) => {
    const scene = await RetentionScene.open(t);
    const { job, clock } = scene;
    scene.fail('v destroyKey');
    await assertRejects(job.run());
    clock.jumpWall(DAY_MS);
    await assertRejects(job.run());
    assert.ok(job.hasFailed);
    assert.equal(job.alarms(), [
      { code: 'retentionBlocked', severity: 'warning', params: { detail: 'unreachable' }, sinceWallMs: NOW },
    ]);
    assert.equal(scene.audited, [['', 'retentionBlocked', '', 'failed', { reason: 'unreachable' }]]);
    scene.hooks.clear();
    clock.jumpWall(2 * DAY_MS);
    await job.run();
    assert.equal([job.hasFailed, job.alarms()], [false, []]);
  });
});
