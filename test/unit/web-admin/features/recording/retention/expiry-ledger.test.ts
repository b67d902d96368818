/** Which recordings expire with their key (docs/compliance/retention.md). */
import { END, NOW, RetentionScene, START, YEARS } from '#test/support/recording/retention-scene.js';
import { assert, spec } from '#test/support/spec.js';
import { query, run } from '#test/support/store/sample-rows.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const CUTOFF = { years: YEARS, nowWallMs: NOW };
const CERTIFICATE = { statement: 's', signature: 'g', publicKey: 'k' };

type Cases = Readonly<Record<string, (scene: RetentionScene) => Promise<unknown>>>;

/** Each case starts from the expired recording `call`. */
const KEPT: Cases = {
  'is on legal hold': (scene) => scene.hold({ callId: 'call' }),
  'ends as a held range begins': (scene) => scene.hold({ fromWallMs: END, toWallMs: NOW }),
  'begins as a held range ends': (scene) => scene.hold({ fromWallMs: 1, toWallMs: START }),
  'has an earlier part in a held range': async (scene) => {
    await scene.record('call', { endWallMs: START - 5000, key: 'other' });
    await scene.hold({ fromWallMs: 1, toWallMs: START - 6000 });
  },
  'has a second hold that is not released': async (scene) => {
    await scene.hold({ callId: 'call' });
    await scene.holds.release(await scene.hold({ callId: 'call' }), 'wang');
  },
  'was raised to a longer class': (scene) => scene.raise('call', 'outpatient'),
  'has a part of a longer class': (scene) =>
    scene.record('call', { retentionClass: 'inpatient', key: 'other' }),
  'has a later part whose period is running': (scene) =>
    scene.record('call', { endWallMs: NOW - 1, key: 'other' }),
  'has a class of a later release': ({ port }) =>
    run(port, ["UPDATE recording_parts SET retention_class = 'new'"]),
};

const CONDEMNED: Cases = {
  'another call is held and raised': async (scene) => {
    await scene.record('other', { key: 'other' });
    await scene.hold({ callId: 'other' });
    await scene.raise('other', 'inpatient');
  },
  'held ranges lie just before and after it': async (scene) => {
    await scene.hold({ fromWallMs: 1, toWallMs: START - 1 });
    await scene.hold({ fromWallMs: END + 1, toWallMs: NOW });
  },
  'it had holds that are now released': async (scene) => {
    for (const scope of [{ callId: 'call' }, { fromWallMs: 1, toWallMs: NOW }])
      await scene.holds.release(await scene.hold(scope), 'wang');
  },
};

async function plan({ ledger, vaults, port }: RetentionScene) {
  await ledger.plan(vaults[0].key, CUTOFF);
  return {
    keys: await ledger.findPlanned(),
    calls: await readLines(port, 'SELECT call_id FROM expired_recordings'),
  };
}

async function listKept({ ledger, vaults }: RetentionScene): Promise<readonly string[]> {
  await ledger.markKept(vaults[0].key, CUTOFF);
  return (await ledger.findUnconfirmed()).map(({ callId }) => callId);
}

spec('the expiry ledger', (it) => {
  for (const [reason, arrange] of Object.entries(KEPT))
    it(`keeps a recording that ${reason}`, async (t) => {
      const scene = await RetentionScene.open(t);
      await scene.record('call');
      await arrange(scene);
      await scene.record('expired', { endWallMs: 0 });
      assert.equal(await plan(scene), { keys: [], calls: [] });
      assert.equal(await listKept(scene), ['call']);
    });

  for (const [reason, arrange] of Object.entries(CONDEMNED))
    it(`condemns an expired recording although ${reason}`, async (t) => {
      const scene = await RetentionScene.open(t);
      // A call with two parts is judged by the full conditions, rather than by their shortcut.
      await scene.record('call');
      await scene.record('call');
      await arrange(scene);
      assert.equal(await listKept(scene), []);
      assert.equal(await plan(scene), { keys: ['v due'], calls: ['call'] });
      assert.equal(await readLines(scene.port, 'SELECT * FROM expired_recordings'), [
        `call ${START} ${END} keyDestroyed ${NOW}`,
      ]);
    });

  it('counts the period of each class from the end of the call', async (t) => {
    const scene = await RetentionScene.open(t);
    for (const [retentionClass, year] of [
      ['emergency', 2048],
      ['outpatient', 2035],
      ['inpatient', 2020],
    ] as const) {
      const endWallMs = Date.parse(`${year}-06-01T00:00:00Z`);
      await scene.record(retentionClass, { retentionClass, endWallMs });
      await scene.record(`expired ${retentionClass}`, { retentionClass, endWallMs: endWallMs - 1 });
    }
    assert.equal(await listKept(scene), ['emergency', 'inpatient', 'outpatient']);
  });

  it('plans nothing until every rewrap is confirmed', async (t) => {
    const scene = await RetentionScene.open(t);
    await scene.record('call');
    await putRows(scene.port, 'rewrapped_calls', { call_id: 'first' }, { call_id: 'second' });
    await scene.ledger.confirm('first', []);
    assert.equal(await plan(scene), { keys: [], calls: [] });
    await scene.ledger.confirm('second', []);
    assert.equal(await plan(scene), { keys: ['v due'], calls: ['call'] });
  });

  it('plans an unused key, and never adds a recording to a plan', async (t) => {
    const scene = await RetentionScene.open(t);
    assert.equal(await plan(scene), { keys: ['v due'], calls: [] });
    await scene.record('late');
    assert.equal(await plan(scene), { keys: ['v due'], calls: [] });
  });

  it('offers a recording for erasure only once every planned key is destroyed', async (t) => {
    const scene = await RetentionScene.open(t);
    const { ledger, vaults } = scene;
    await scene.record('first');
    await scene.record('second');
    assert.not(await ledger.hasErasures(CUTOFF));
    for (const { key } of vaults) await ledger.plan(key, CUTOFF);
    await ledger.certify('v due', CERTIFICATE, 2, NOW);
    assert.equal(await ledger.findUnerased(), []);
    assert.is(await ledger.findCertificate('w due'), undefined);
    assert.equal(await ledger.listDestructions(), [
      {
        fingerprint: 'v due',
        vaultId: 'v',
        retentionClass: 'emergency',
        period: '2048Q1',
        calls: 2,
        destroyedWallMs: NOW,
      },
    ]);
    await ledger.certify('w due', CERTIFICATE, 2, NOW);
    await ledger.markErased(['first'], NOW);
    assert.equal(await ledger.findUnerased(), [{ callId: 'second', cause: 'keyDestroyed' }]);
  });

  it('leaves a rewrapped recording that was not overdue to expire with its new key', async (t) => {
    const scene = await RetentionScene.open(t);
    await scene.record('call', { key: 'other' });
    await putRows(scene.port, 'rewrapped_calls', { call_id: 'call', is_overdue: 0, is_confirmed: 1 });
    await scene.ledger.condemnReleased(CUTOFF);
    assert.not(await scene.ledger.hasErasures(CUTOFF));
  });

  it("lets no erased recording hold up the other vault's key", async (t) => {
    const scene = await RetentionScene.open(t);
    await scene.record('call');
    await putRows(scene.port, 'expired_recordings', { call_id: 'call', erased_wall_ms: 1 });
    await putRows(scene.port, 'rewrapped_calls', { call_id: 'call' });
    await scene.hold({ fromWallMs: 1, toWallMs: NOW });
    assert.equal((await plan(scene)).keys, ['v due']);
  });

  it('never decides by a stale replica or a deposed leader', async (t) => {
    const { ledger, readLevels } = await RetentionScene.open(t);
    await Promise.all([
      ledger.findPlanned(),
      ledger.readPauseWallMs(),
      ledger.listUnmergedNodes(),
      ledger.hasErasures(CUTOFF),
      ledger.findUnconfirmed(),
      ledger.findUnerased(),
    ]);
    assert.equal([...new Set(readLevels)], ['strong']);
  });

  it('cancels only the named plans, and never a destruction or an erasure', async (t) => {
    const { ledger, port } = await RetentionScene.open(t);
    for (const name of ['cancelled', 'destroyed', 'planned']) {
      await putRows(port, 'key_destructions', { fingerprint: name });
      await putRows(port, 'key_destruction_calls', { fingerprint: name, call_id: name });
      await putRows(port, 'expired_recordings', { call_id: name });
    }
    await putRows(port, 'expired_recordings', { call_id: 'erased', erased_wall_ms: 1 });
    await ledger.certify('destroyed', CERTIFICATE, 1, NOW);
    await ledger.cancel(['cancelled', 'destroyed']);
    assert.equal(await ledger.findPlanned(), ['planned']);
    assert.equal(await readLines(port, 'SELECT call_id FROM expired_recordings'), [
      'destroyed',
      'erased',
      'planned',
    ]);
  });

  it("lists all of a key's calls, beyond one page", async (t) => {
    const { ledger, port } = await RetentionScene.open(t);
    await run(port, [
      `WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 10001)
        INSERT OR IGNORE INTO key_destruction_calls SELECT iif(i = 0, 'other', 'key'), i FROM n`,
    ]);
    assert.is((await ledger.callIdsOf('key')).length, 10_001);
  });

  it('counts the parts under a key in the store and in the archive', async (t) => {
    const scene = await RetentionScene.open(t);
    const keys = ['v due', 'archived', 'unused'].map((fingerprint) => ({
      ...scene.vaults[0].key,
      fingerprint,
    }));
    await scene.record('call');
    assert.equal([...(await scene.ledger.countParts(keys))], [['v due', 1]]);
    Object.assign(scene.port, {
      archive: { list: async () => [{ tallies: { 'v due': 20, archived: 300, other: 4 } }] },
    });
    assert.equal(Object.fromEntries(await scene.ledger.countParts(keys)), { 'v due': 21, archived: 300 });
  });

  it('recalls from the archive every part of the calls under a due key', async (t) => {
    const [scene, archived] = [await RetentionScene.open(t), await RetentionScene.open(t)];
    await archived.record('call');
    await archived.record('call', { key: 'other' });
    await archived.record('other', { key: 'other' });
    await putRows(archived.port, 'expired_recordings', { call_id: 'call' }, { call_id: 'other' });
    const counts: Record<string, number> = {};
    const recall = async (
      { isWanted }: { isWanted: (file: object) => boolean },
      tables: Record<string, [string, string]>,
    ) => {
      assert.equal(
        [isWanted({ tallies: { 'w due': 1 } }), isWanted({ tallies: { 'w other': 1 } })],
        [true, false],
      );
      for (const [table, [where, keys]] of Object.entries(tables))
        counts[table] = (await query(archived.port, `SELECT 1 FROM ${table} WHERE ${where}`, keys)).length;
    };
    Object.assign(scene.port, { archive: { recall } });
    await scene.ledger.recall([]);
    await scene.ledger.recall(scene.vaults.map(({ key }) => key));
    assert.equal(counts, { expired_recordings: 1, recording_parts: 2, recording_keys: 4 });
  });
});
