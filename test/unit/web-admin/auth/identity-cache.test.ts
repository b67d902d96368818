import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { refusalOf } from '#cluster/store/refusal.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { IdentityCache, mergeApprovals, mergeRevocations } from '#web-admin/auth/identity-cache.js';
import { FakeIdentityStore } from '#test/support/panel/fake-identity-store.js';
import { assert, spec } from '#test/support/spec.js';

const approval = (approvalId: string, revision: number): ApprovalRecord => ({
  approvalId,
  revision,
  kind: 'general',
  summary: 's',
  reason: 'r',
  details: {},
  requestedBy: 'li',
  requestedWallMs: 1,
  expiresWallMs: 2,
  state: 'pending',
  decidedBy: null,
  decidedWallMs: null,
  decisionNote: null,
});

spec('merging identity data from two nodes', (it) => {
  it('keeps the higher revision of an approval', () => {
    const [early, late] = [approval('x', 1), approval('x', 2)];
    assert.equal(mergeApprovals([late], [early]), [late]);
    assert.equal(mergeApprovals([early], [late]), [late]);
    assert.is(mergeApprovals([approval('x', 1)], [approval('y', 1)]).length, 2);
  });

  it('keeps the later cut-off time of a revocation', () => {
    const [early, late] = [1, 2].map((beforeWallMs) => ({ subject: 'li', beforeWallMs }));
    if (early === undefined || late === undefined) throw new Error('expected two items');
    assert.equal(mergeRevocations([late], [early]), [late]);
    assert.equal(mergeRevocations([early], [late]), [late]);
  });
});

spec('revocations', (it) => {
  it('are kept for the maximum session lifetime, and indefinitely for a whole account because wall board sessions do not expire', async () => {
    const clock = new FakeClock();
    const store = new FakeIdentityStore();
    const cache = new IdentityCache({
      store,
      clock,
      log: openLog({ name: 'test', destination: { write: () => undefined } }),
      file: { read: () => Promise.resolve(undefined), write: () => Promise.resolve() },
    });
    await store.add({
      accountId: 'board',
      name: 'board',
      displayName: '',
      roles: ['wallBoard'],
      departments: [],
      passkeys: [],
      isDisabled: false,
      revision: 1,
      changedBy: '',
      changedWallMs: 0,
    });
    const endedWallMs = clock.wallMs();
    for (const subject of ['board', 'a session']) store.revoke({ subject, beforeWallMs: endedWallMs });
    const remembered = async (): Promise<readonly string[]> => {
      await cache.refresh();
      return cache.revocations.map(({ subject }) => subject);
    };
    await clock.advance(12 * 3_600_000);
    assert.equal(await remembered(), ['board', 'a session']);
    await clock.advance(3_600_000);
    assert.equal(await remembered(), ['board']);
  });
});

spec('identity cache when the store fails', (it) => {
  /**
   * Refreshes the cache against a failing store for `forMs`.
   * @returns The level of each log line.
   */
  async function levelsOf(problem: string, forMs: number): Promise<readonly unknown[]> {
    const clock = new FakeClock();
    const lines: string[] = [];
    const log = openLog({ name: 'test', destination: { write: (line: string) => void lines.push(line) } });
    const refused = refusalOf('SELECT json FROM accounts', problem);
    const cache = new IdentityCache({
      store: Object.assign(new FakeIdentityStore(), { readSnapshot: () => Promise.reject(refused) }),
      file: { read: () => Promise.resolve(undefined), write: () => Promise.resolve() },
      clock,
      log,
    });
    for (let passedMs = 0; passedMs <= forMs; passedMs += 2000) {
      await cache.refresh();
      await clock.advance(2000);
    }
    return lines.map((line) => (JSON.parse(line) as { readonly level: unknown }).level);
  }

  it("does not trust a replaced machine's key from its file", async () => {
    const nodes = ['a', 'd'].map((nodeId) => ({ nodeId, tokenKey: 'key', certificate: '' }));
    const cache = new IdentityCache({
      store: Object.assign(new FakeIdentityStore(), {
        readSnapshot: () => new Promise<never>(() => undefined),
      }),
      file: {
        read: () => Promise.resolve({ accounts: [], nodes, revocations: [], approvals: [] }),
        write: () => Promise.resolve(),
      },
      selectTrusted: async (cached) => cached.filter(({ nodeId }) => nodeId !== 'a'),
      clock: new FakeClock(),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    await cache.open();
    cache.stop();
    assert.equal([cache.findNode('a'), cache.findNode('d')], [undefined, nodes[1]]);
  });

  it('logs one warning for a persistent error', async () => {
    assert.equal(await levelsOf('disk I/O error', 60_000), ['warn']);
  });

  it('logs nothing during a short leader election or schema creation', async () => {
    assert.equal(await levelsOf('no such table: accounts', 8000), []);
  });
});
