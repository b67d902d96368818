/** Promotion, the return of old nodes and failback, with three real rqlited processes on loopback (rule 22). */
import { assertMayFailBack, decideRejoinState } from '#cluster/dr/preconditions.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement } from '#cluster/store/store-port.js';
import { assertRejects } from '#test/support/assert.js';
import { assert, spec } from '#test/support/spec.js';
import { EpochNode } from '#test/support/store/epoch-node.js';
import { notYet, waitFor } from '#test/support/wait.js';

const WAIT = { deadlineMs: 60_000, intervalMs: 200 };
const TIMEOUT_MS = 15_000;
const NOW_WALL_MS = Date.now();

function putCall(callId: string, revision = 1): Statement {
  const sql =
    'INSERT OR REPLACE INTO calls (call_id, generation, revision, opened_wall_ms) VALUES (?, 1, ?, ?)';
  return [sql, callId, revision, NOW_WALL_MS];
}

const putSms = (id: string, state = 'waiting'): Statement => [
  "INSERT OR REPLACE INTO sms_messages (id, state, number_hash, created_wall_ms, sealed) VALUES (?, ?, '', ?, '')",
  id,
  state,
  NOW_WALL_MS,
];

/** Returns the states of the messages, and the nodes that have not merged yet. */
async function readInherited({ store }: EpochNode): Promise<string> {
  const sql =
    "SELECT id || ':' || state AS text FROM sms_messages UNION SELECT node_id FROM site_merges WHERE state = 'pending'";
  return (await store.query([sql], 'weak', TIMEOUT_MS)).map((row) => row['text']).join(' ');
}

const eventually = (what: string, attempt: () => Promise<unknown>): Promise<unknown> =>
  waitFor(
    what,
    () =>
      attempt().then(
        () => true,
        (error: unknown) => notYet(String(error)),
      ),
    WAIT,
  );

const write = (node: EpochNode, ...statements: Statement[]): Promise<unknown> =>
  eventually('the store accepts a write', () => node.store.execute(statements, TIMEOUT_MS));

async function callsAt({ store }: EpochNode): Promise<string> {
  const sql =
    "SELECT call_id || ':' || revision AS text FROM calls WHERE call_id NOT LIKE 'bulk%' ORDER BY call_id";
  return (await store.query([sql], 'none', TIMEOUT_MS)).map((row) => row['text']).join(' ');
}

const hasCalls = (node: EpochNode, expected: string): Promise<unknown> =>
  eventually(`the replica has ${expected}`, async () => {
    assert.is(await callsAt(node), expected);
  });

spec('the store across a promotion', { deadlineMs: 120_000 }, (it, before) => {
  let a: EpochNode, b: EpochNode, d: EpochNode;

  const peersAre = (expected: string): Promise<unknown> =>
    eventually(`the old nodes are ${expected}`, async () => {
      const { own, peers } = await d.control.status();
      const states = peers.map((peer) => decideRejoinState(peer, own.epoch));
      assert.is(states.join(' '), expected, JSON.stringify(peers));
    });

  before(async (t) => {
    ({ a, b, d } = await EpochNode.startSite(t));
    await eventually('the tables exist', () =>
      applyMigrations(a.store, { nowWallMs: 0, deadlineMs: TIMEOUT_MS }),
    );
    await write(a, putCall('before'), putCall('changed'), putCall('resumed'), putSms('m1'));
    await hasCalls(d, 'before:1 changed:1 resumed:1');
  });

  it('refuses to promote while the site responds', async () => {
    await assertRejects(d.control.promote('first', false), /still responds/);
    await assertRejects(a.control.promote('first', true), /not the DR node/);
  });

  it('recovers the store although the DR node loses power right after raising the epoch', async () => {
    await d.powerOff();
    await write(
      a,
      putCall('unreplicated'),
      putSms('m1', 'delivered'),
      putCall('changed', 2),
      putCall('resumed', 2),
      ...Array.from({ length: 1200 }, (_, index) => putCall(`bulk${String(index)}`)),
      ["REPLACE INTO call_steps VALUES ('unreplicated', 1, ?, 'opened', 'a', '{}')", NOW_WALL_MS],
      ["UPDATE calls SET disposition = 'booked', disposition_wall_ms = 5 WHERE call_id = 'before'"],
      ["REPLACE INTO accounts VALUES ('late', 'late', 1, '{}')"],
    );
    await Promise.all([a.powerOff(), b.powerOff()]);
    await d.powerOn();
    await d.control.promote('first', false);
    await d.powerOff();
    await d.powerOn();
    await d.control.promote('first', false);
    await assertRejects(d.control.promote('second', true), /already been promoted/);
    await write(d, putCall('during'), putCall('resumed', 3));
    await d.control.advance('serving');
    assert.is(await callsAt(d), 'before:1 changed:1 during:1 resumed:3');
    await waitFor('it may send', async () => (await d.readRole()) === 'serving', WAIT);
    assert.is(await readInherited(d), 'a b m1:unknown');
    await write(d, putSms('m2'));
  });

  it('is not taken back by old nodes that form a quorum without hearing of the promotion', async () => {
    d.hearsReports = false;
    await b.powerOn();
    await a.powerOn();
    await write(b, putCall('split'));
    await d.powerOff();
    await d.powerOn();
    await write(d, putCall('later'));
    assert.is(await callsAt(d), 'before:1 changed:1 during:1 later:1 resumed:3');
    await assertRejects(d.control.advance('returning'), /node a has not rejoined/);
  });

  const MERGED = 'before:1 changed:2 during:1 later:1 resumed:3 split:1 unreplicated:1';

  it('merges their records, lists other differences and lets them rejoin fenced', async () => {
    d.hearsReports = true;
    await peersAre('replica replica');
    for (const node of [d, a, b]) await hasCalls(node, MERGED);
    const sql = `SELECT (SELECT COUNT(*) FROM calls) AS calls, (SELECT COUNT(*) FROM call_steps) AS steps,
      (SELECT COUNT(*) FROM accounts) AS accounts, (SELECT MAX(disposition) FROM calls) AS disposition`;
    assert.equal(await d.store.query([sql], 'weak', TIMEOUT_MS), [
      { calls: 1207, steps: 1, accounts: 0, disposition: 'booked' },
    ]);
    const { own } = await a.control.status();
    assert.is(own.isFenced, true);
    assert.is(await readInherited(d), 'm1:delivered m2:waiting');
    assert.equal(own.salvage?.unmerged, [{ table: 'accounts', count: 1, keys: ['late'] }]);
  });

  it('keeps its quorum when the old nodes fail again, and accepts one with an empty disk', async (t) => {
    await Promise.all([a.powerOff(), b.powerOff()]);
    await write(d, putCall('later'));
    await peersAre('silent silent');
    b.replaceDisk(t);
    await b.powerOn();
    await a.powerOn();
    await peersAre('replica replica');
    await eventually('the phase is returning', () => d.control.advance('returning'));
    await peersAre('voter voter');
    await eventually('the phase is waiting', () => d.control.advance('waiting'));
    await eventually('the fence is lifted', async () => {
      assert.is((await b.control.status()).own.isFenced, false);
      assert.is((await d.control.status()).own.isStoreReady, true);
    });
    await d.powerOff();
    await write(b, putCall('z'));
    await d.powerOn();
    for (const node of [a, b, d]) await hasCalls(node, `${MERGED} z:1`);
    await Promise.all([a.powerOff(), b.powerOff()]);
  });

  it('can be promoted a second time', async () => {
    await d.control.promote('second', true);
    await d.control.advance('serving');
    assert.is(await d.readRole(), 'recovering');
    await write(d, putCall('z', 2));
    await a.powerOn();
    await peersAre('replica silent');
    await hasCalls(a, `${MERGED} z:2`);
    assert.is(await readInherited(d), 'b m1:delivered m2:unknown');
  });
});

spec('the store in a full-site drill', { deadlineMs: 120_000 }, (it) => {
  it('holds no work unless the primary site stops responding', async (t) => {
    const { a, b, d } = await EpochNode.startSite(t);
    await eventually('the tables exist', () =>
      applyMigrations(a.store, { nowWallMs: 0, deadlineMs: TIMEOUT_MS }),
    );
    await write(a, putSms('m1'), putCall('before'));
    await hasCalls(d, 'before:1');
    await d.control.promote('drill', true, true);
    await d.control.advance('serving');
    await eventually('the old nodes have rejoined', async () => {
      assertMayFailBack(await d.control.status(), 'replica');
    });
    assert.equal([await d.readRole(), await readInherited(d)], ['drill', 'm1:waiting']);
    await Promise.all([a.powerOff(), b.powerOff()]);
    await waitFor('it may send', async () => (await d.readRole()) === 'serving', WAIT);
    assert.is(await readInherited(d), 'm1:unknown');
  });
});

spec('the store of a single site with a DR node', { deadlineMs: 180_000 }, (it) => {
  it('is promoted and failed back twice, and needs no DR node afterwards', async (t) => {
    const { a, d } = await EpochNode.startSite(t, 'single');
    await eventually('the tables exist', () =>
      applyMigrations(a.store, { nowWallMs: 0, deadlineMs: TIMEOUT_MS }),
    );
    await write(a, putCall('before'));
    await hasCalls(d, 'before:1');
    await assertRejects(d.control.promote('early', false), /still responds/);

    for (const round of [1, 2]) {
      await d.powerOff();
      await write(a, putCall('unreplicated', round));
      await a.powerOff();
      await d.powerOn();
      await d.control.promote(`round${String(round)}`, false);
      await write(d, putCall('during', round));
      await d.control.advance('serving');

      await a.powerOn();
      for (const phase of ['returning', 'handingBack'] as const)
        await eventually(`the phase is ${phase}`, () => d.control.advance(phase));
      await eventually('the fence is lifted', async () => {
        assert.is((await a.control.status()).own.isFenced, false);
      });
      await eventually('the phase is waiting', () => d.control.advance('waiting'));
      await eventually('the DR node has rejoined', async () => {
        const { storeMode, isStoreReady } = (await d.control.status()).own;
        assert.equal([storeMode, isStoreReady], ['replica', true]);
      });

      await Promise.all([a.powerOff(), d.powerOff()]);
      await a.powerOn();
      await write(a, putCall('later', round));
      await d.powerOn();
      const all = `before:1 during:${String(round)} later:${String(round)} unreplicated:${String(round)}`;
      for (const node of [a, d]) await hasCalls(node, all);
      assert.is((await d.control.status()).own.storeMode, 'replica');
    }
  });
});
