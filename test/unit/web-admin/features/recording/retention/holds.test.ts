import { findErrorCode } from '#test/support/error-code.js';
import { END, NOW, RetentionScene, START } from '#test/support/recording/retention-scene.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { putRows } from '#test/support/store/test-tables.js';

async function open(t: TestContext): Promise<RetentionScene> {
  const scene = await RetentionScene.open(t);
  await scene.record('call');
  await scene.record('other');
  return scene;
}

function condemn({ port }: RetentionScene): Promise<void> {
  return putRows(port, 'expired_recordings', { call_id: 'call', started_wall_ms: START, ended_wall_ms: END });
}

/** Lets the expiry job win the race between the check of a request and its write. */
function condemnBeforeWrite(scene: RetentionScene): void {
  const { seals } = scene.deps;
  const add = seals.add.bind(seals);
  seals.add = (...request) => condemn(scene).then(() => add(...request));
}

spec('a legal hold', (it) => {
  it('needs either a recorded call or a range', async (t) => {
    const scene = await open(t);
    for (const scope of [
      {},
      { fromWallMs: 1 },
      { toWallMs: 1 },
      { fromWallMs: 1, toWallMs: 1 },
      { callId: 'call', fromWallMs: 1 },
      { callId: 'call', toWallMs: 1 },
    ])
      await assertRejects(scene.hold(scope), /give either/);
    await assertRejects(scene.hold({ callId: 'unknown' }), /recording.*unknown/);
  });

  it('covers its call, or every call that overlaps its range', async (t) => {
    const scene = await open(t);
    for (const [scope, count] of [
      [{ callId: 'call' }, 1],
      [{ callId: 'other' }, 0],
      [{ fromWallMs: END, toWallMs: NOW }, 1],
      [{ fromWallMs: END + 1, toWallMs: NOW }, 0],
      [{ fromWallMs: 1, toWallMs: START }, 1],
      [{ fromWallMs: 1, toWallMs: START - 1 }, 0],
    ] as const) {
      const holdId = await scene.hold(scope);
      assert.is((await scene.holds.describeCall('call')).holds.length, count, JSON.stringify(scope));
      await scene.holds.release(holdId, 'wang');
    }
  });

  it('is refused if the expiry job condemns the call first', async (t) => {
    const scene = await open(t);
    condemnBeforeWrite(scene);
    assert.is(await findErrorCode(() => scene.hold({ callId: 'call' })), 'RETENTION_EXPIRED');
    assert.equal(await scene.holds.list(), []);
  });

  it('is refused for a range while recordings in it are being destroyed', async (t) => {
    const scene = await open(t);
    const hold = (fromWallMs: number, toWallMs: number) =>
      findErrorCode(() => scene.hold({ fromWallMs, toWallMs }));
    await condemn(scene);
    assert.is(await hold(END, NOW), 'RETENTION_RANGE_EXPIRING');
    assert.equal(scene.audited[0]!.slice(2, 4), [
      '2048-02-10T00:00:00.000Z/2050-06-01T00:00:00.000Z',
      'refused',
    ]);
    assert.is(await hold(1, START), 'RETENTION_RANGE_EXPIRING');
    assert.is(await hold(END + 1, NOW), undefined);
    assert.is(await hold(1, START - 1), undefined);
    await scene.ledger.markErased(['call'], NOW);
    assert.is(await hold(1, NOW), undefined);
  });

  it('is released alone and once, and both changes are audited', async (t) => {
    const scene = await open(t);
    const { holds } = scene;
    const [other, name] = [await scene.hold({ callId: 'other' }), await scene.hold({ callId: 'call' })];
    await holds.release(name, 'wang');
    await holds.release(name, 'zhao');
    await assertRejects(holds.release('unknown', 'wang'), /hold.*unknown/);
    assert.equal([await holds.isActive(name), await holds.isActive(other)], [false, true]);
    assert.match(name, /^C-1#[\da-f]{6}$/);
    assert.equal(scene.audited.slice(1), [
      ['li', 'holdPlaced', 'call', 'done', { name, reason: 'lawsuit', caseNumber: 'C-1' }],
      ['wang', 'holdReleased', 'call', 'done', { name, caseNumber: 'C-1' }],
    ]);
  });

  it('is listed before the released ones, newest first, with a pending request for its release', async (t) => {
    const scene = await open(t);
    const ids = [];
    for (const caseNumber of 'ABCD') {
      ids.push(await scene.hold({ callId: 'call', caseNumber }));
      scene.clock.jumpWall(1);
    }
    for (const holdId of [ids[3]!, ids[2]!]) {
      await scene.holds.release(holdId, 'wang');
      scene.clock.jumpWall(1);
    }
    scene.approvals.push(
      { details: { hold: ids[0] }, state: 'pending', expiresWallMs: NOW + 7 },
      { details: { hold: ids[1] }, state: 'pending', expiresWallMs: NOW + 6 },
      { details: { hold: ids[1] }, state: 'refused', expiresWallMs: NOW + 7 },
    );
    assert.equal(
      (await scene.holds.list()).map((one) => `${one.caseNumber} ${one.isReleaseRequested}`),
      ['B false', 'A true', 'C false', 'D false'],
    );
  });
});

spec("a call's retention class", (it) => {
  it('can be raised but not lowered', async (t) => {
    const scene = await open(t);
    await scene.raise('other', 'inpatient');
    await scene.raise('call', 'outpatient');
    assert.equal(scene.audited[1]!.slice(0, 4), ['li', 'retentionClassRaised', 'call', 'done']);
    assert.equal(await scene.holds.describeCall('call'), {
      retentionClass: 'outpatient',
      keptUntilWallMs: Date.parse('2063-02-10T00:00:00Z'),
      longerClasses: ['inpatient'],
      expiredWallMs: null,
      holds: [],
    });
    await assertRejects(scene.raise('call', 'emergency'), /class emergency would not keep/);
  });

  it('cannot be raised once the expiry job has condemned the call', async (t) => {
    const scene = await open(t);
    condemnBeforeWrite(scene);
    await assertRejects(scene.raise('call', 'inpatient'), /call call has expired/);
    await assertRejects(scene.raise('call', 'emergency'), /call call has expired/);
    assert.is(scene.audited[0]![3], 'refused');
  });

  it('cannot be raised while no vault states the periods', async (t) => {
    const scene = await open(t);
    scene.fail('v status');
    scene.fail('w status');
    await scene.deps.vaults.refresh();
    assert.is(await findErrorCode(() => scene.raise('call', 'inpatient')), 'KEYS_NO_VAULT');
  });
});
