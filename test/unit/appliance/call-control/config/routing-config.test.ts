import type { Cdr, PastTrigger } from '../../../../../cluster/store/cdr/cdr-read-port.js';
import { VersionedRouting } from '../../../../../appliance/call-control/config/routing-config.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { checkRoutingChange } from '../../../../../firmware-config/validate/check-routing-change.js';
import { checkTelephony } from '../../../../../firmware-config/validate/check-telephony.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { invalidConfig } from '../../../../../firmware-config/validate/problems.js';
import type { Routing } from '../../../../../firmware-config/schema/routing.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { FakeConfigVersions } from '../../../../support/fakes/fake-configuration-documents.js';
import { assert, assertRejects, spec } from '../../../../support/spec.js';
import {
  activatesInsteadOf,
  changesPieceByPiece,
  keepsTheFirst,
  keepsVersions,
} from '../../../../support/store/documents-contract.js';

const site = parseSite(exampleSite());
const { telephony, routing: given } = parseExampleCalls(site, true);

/** Returns the routing with the main number sent to another department. */
function changed(departmentId = 'complaints'): object {
  const numbers = given.numbers.map((rule) => (rule.id === 'main-line' ? { ...rule, departmentId } : rule));
  return { ...given, numbers };
}

class Bench {
  readonly clock = new FakeClock();
  readonly documents: FakeConfigVersions;
  readonly seen: string[] = [];
  readonly book: VersionedRouting;
  kept: unknown;
  calls: readonly Pick<Cdr, 'callId' | 'direction' | 'dialled' | 'caller' | 'openedWallMs'>[] | Error = [];
  triggers: readonly PastTrigger[] = [];

  constructor(documents = new FakeConfigVersions(), kept?: unknown) {
    this.documents = documents;
    this.kept = kept;
    this.book = new VersionedRouting({
      given,
      documents,
      clock: this.clock,
      log: openLog({ name: 'test', level: 'silent' }),
      file: {
        read: () => (this.kept instanceof Error ? Promise.reject(this.kept) : Promise.resolve(this.kept)),
        write: (value) => {
          this.kept = value;
          return Promise.resolve();
        },
      },
      past: {
        findCalls: (filter) => {
          if (this.calls instanceof Error) return Promise.reject(this.calls);
          const { before, limit } = filter;
          const from = this.calls.findIndex(({ callId }) => callId === before?.callId) + 1;
          return Promise.resolve(this.calls.slice(from, from + limit) as Cdr[]);
        },
        findTriggers: ({ before, limit }) => {
          const from = this.triggers.findIndex(({ triggerId }) => triggerId === before?.triggerId) + 1;
          return Promise.resolve(this.triggers.slice(from, from + limit));
        },
      },
      check: (document) => Promise.resolve().then(() => checkRoutingChange(document, telephony, site)),
      checkCompatible: (routing) => {
        const problems = checkTelephony(telephony, { routing, site });
        if (problems.length > 0) throw invalidConfig('routing', problems);
      },
      acceptTogether: () => Promise.resolve(false),
      onRouting: (routing) => this.seen.push(mainLineOf(routing)),
    });
  }
}

function mainLineOf({ numbers }: Routing): string {
  return numbers.find(({ id }) => id === 'main-line')?.departmentId ?? '';
}

spec('in-memory document store', (it) => {
  it('keeps versions in the same way as the real store', async () => {
    await keepsVersions(new FakeConfigVersions());
    await keepsTheFirst(new FakeConfigVersions());
    await changesPieceByPiece(new FakeConfigVersions());
    await activatesInsteadOf(new FakeConfigVersions());
  });
});

spec('routing configuration', (it) => {
  it('uses the initial setup and stores it as the first version', async () => {
    const bench = new Bench();
    assert.is(mainLineOf(await bench.book.open()), 'reception');
    await bench.book.poll();
    await bench.book.poll();
    assert.is(bench.book.status().version, 1);
    assert.equal(bench.seen, []);
  });

  it('follows activations and rollbacks from either node', async () => {
    const [one, documents] = [new Bench(), new FakeConfigVersions()];
    const [a, b] = [new Bench(documents), new Bench(documents)];
    await a.book.poll();
    const { version } = await a.book.propose(changed(), 'wang');
    await b.book.poll();
    assert.equal(b.seen, []);
    await a.book.activate(version, 'wang');
    await b.book.poll();
    assert.equal([a.seen, b.seen], [['complaints'], ['complaints']]);
    await b.book.rollBack('li');
    await a.book.poll();
    assert.equal([a.seen.at(-1), b.seen.at(-1)], ['reception', 'reception']);
    await assertRejects(one.book.rollBack('li'), /no routing config/);
  });

  it('rejects an activation when the other node has just activated a different version', async () => {
    const documents = new FakeConfigVersions();
    const [a, b] = [new Bench(documents), new Bench(documents)];
    await a.book.poll();
    await b.book.poll();
    const first = await a.book.propose(changed(), 'wang');
    const second = await b.book.propose(changed('appointments'), 'li');
    await a.book.activate(first.version, 'wang', 1);
    assert.is(b.book.status().version, 1, 'b has not polled since');
    await assertRejects(
      b.book.activate(second.version, 'li', 1),
      /"routing" was changed or removed by another user/,
    );
    assert.is((await documents.findActive('routing'))?.version, first.version);
    assert.ok((await b.book.activate(second.version, 'li', first.version)).isActive);
  });

  it('rejects an invalid document with the path of the error and keeps the current routing', async () => {
    const bench = new Bench();
    await bench.book.poll();
    const wrong = { ...given, otherwise: { departmentId: 'nowhere', priority: 0, skills: [] } };
    await assertRejects(bench.book.propose(wrong, 'li'), /otherwise\.departmentId.*"nowhere"/s);
    await assertRejects(bench.book.propose('text', 'li'), /routing/);
    assert.is((await bench.book.versions()).length, 1);
  });

  it('rejects and reports an active version that is incompatible with this node', async () => {
    const bench = new Bench();
    await bench.book.poll();
    const { version } = await bench.documents.add(
      'routing',
      JSON.stringify({ ...given, numbers: [] }),
      'old release',
    );
    await bench.documents.activate('routing', version, 'old release');
    await bench.book.poll();
    assert.equal(bench.seen, []);
    assert.equal([bench.book.status().version, bench.book.status().refused?.version], [1, 2]);
    await bench.documents.rollBack('routing', 'li');
    await bench.book.poll();
    assert.is(bench.book.status().refused, null);
  });

  it('starts from the last accepted version when the store is unavailable', async () => {
    const bench = new Bench();
    await bench.book.poll();
    const { version } = await bench.book.propose(changed(), 'wang');
    await bench.book.activate(version, 'wang');
    const away = new FakeConfigVersions();
    away.isAway = true;
    const next = new Bench(away, bench.kept);
    assert.is(mainLineOf(await next.book.open()), 'complaints');
    await next.book.poll();
    assert.equal([next.book.status().version, next.book.status().isFollowing], [version, false]);
  });

  it('does not revert to an older version from a lagging replica', async () => {
    const bench = new Bench();
    await bench.book.poll();
    const old = await bench.documents.findActive('routing');
    const { version } = await bench.book.propose(changed(), 'wang');
    await bench.book.activate(version, 'wang');
    const next = new Bench(bench.documents, bench.kept);
    await next.book.open();
    next.documents.copy = old;
    for (const hasLeader of [false, true]) {
      next.documents.hasLeader = hasLeader;
      await next.book.poll();
      assert.equal(
        [next.book.status().version, next.seen],
        [version, []],
        `with a leader: ${String(hasLeader)}`,
      );
      assert.is(next.book.status().isFollowing, hasLeader);
    }
    assert.is((next.kept as { readonly version: number }).version, version);
  });

  it("uses the replica's version when there is no local file, even without a leader", async () => {
    const documents = new FakeConfigVersions();
    const other = new Bench(documents);
    await other.book.poll();
    await other.book.activate((await other.book.propose(changed(), 'wang')).version, 'wang');
    documents.hasLeader = false;
    const bench = new Bench(documents);
    await bench.book.poll();
    assert.equal(bench.seen, ['complaints']);
  });

  it('falls back to the initial setup when the local file is invalid', async () => {
    for (const kept of [new RangeError('not signed'), { version: 3, json: '{', acceptedWallMs: 1 }]) {
      const bench = new Bench(undefined, kept);
      assert.is(mainLineOf(await bench.book.open()), 'reception');
    }
  });

  it('dry-runs a version against past inbound calls', async () => {
    const bench = new Bench();
    await bench.book.poll();
    const { version } = await bench.book.propose(changed(), 'wang');
    const openedWallMs = bench.clock.wallMs();
    const call = { direction: 'inbound', dialled: '01065129000', caller: '13800138000', openedWallMs };
    bench.calls = [
      { ...call, callId: 'c1' },
      { ...call, callId: 'c2', dialled: '01065129120' },
      { ...call, callId: 'c3', direction: 'outbound' },
    ];
    await bench.book.startDryRun(version, 'wang');
    await bench.clock.advance(0);
    const { state, share, by, report } = bench.book.dryRun ?? {};
    assert.equal([state, share, by, report?.calls, report?.same], ['done', 1, 'wang', 2, 1]);
    assert.equal(report?.moves, [{ from: 'reception', to: 'complaints', calls: 1 }]);
    assert.equal(bench.seen, []);
  });

  it('dry-runs thirty days of calls page by page and reports progress', async () => {
    const bench = new Bench();
    await bench.book.poll();
    const { version } = await bench.book.propose(changed(), 'wang');
    const nowMs = bench.clock.wallMs();
    const call = { direction: 'inbound', dialled: '01065129000', caller: '13800138000' };
    bench.calls = Array.from({ length: 1200 }, (_, index) => ({
      ...call,
      callId: `c${String(index)}`,
      openedWallMs: nowMs - index * 1_800_000,
    }));
    await bench.book.startDryRun(version, 'wang');
    await bench.clock.advance(0);
    const { state, share = 0, report } = bench.book.dryRun ?? {};
    assert.equal([state, report?.calls], ['running', 500]);
    assert.ok(share > 0.15 && share < 0.2, String(share));
    await bench.clock.advance(1000);
    assert.equal([bench.book.dryRun?.state, bench.book.dryRun?.report.calls], ['done', 1200]);
    assert.equal(bench.book.dryRun?.report.moves, [{ from: 'reception', to: 'complaints', calls: 1200 }]);
  });

  it('dry-runs thirty days of DTMF and keyword triggers too', async () => {
    const bench = new Bench();
    await bench.book.poll();
    const words = given.words.map((rule) => ({
      ...rule,
      words: rule.words.filter((word) => word !== '胸痛'),
    }));
    const { version } = await bench.book.propose({ ...given, words }, 'wang');
    const wallMs = bench.clock.wallMs();
    bench.triggers = Array.from({ length: 250 }, (_, index) => ({
      triggerId: `t${String(index)}`,
      callId: `c${String(index)}`,
      node: 'a',
      input: 'text',
      word: index < 3 ? '胸痛' : '发热',
      source: 'wang',
      confidence: 1,
      reason: 'rule',
      outcome: 'done',
      wallMs,
      openedWallMs: wallMs,
      undoneWallMs: null,
      dialled: '01065129000',
      caller: '',
    }));
    await bench.book.startDryRun(version, 'wang');
    await bench.clock.advance(1000);
    const { state, share, triggers } = bench.book.dryRun ?? {};
    assert.equal([state, share, triggers?.triggers, triggers?.same], ['done', 1, 250, 247]);
    assert.equal(triggers?.emergenciesLost, ['c0', 'c1', 'c2']);
  });

  it('replaces a dry run when another starts, and reports a store failure', async () => {
    const bench = new Bench();
    await bench.book.poll();
    const { version } = await bench.book.propose(changed(), 'wang');
    bench.calls = new Error('the store is away');
    await bench.book.startDryRun(version, 'wang');
    await bench.clock.advance(0);
    assert.equal([bench.book.dryRun?.state, bench.book.dryRun?.problem], ['failed', 'the store is away']);
    bench.calls = [];
    await bench.book.startDryRun(1, 'wang');
    await bench.book.startDryRun(version, 'li');
    await bench.clock.advance(1000);
    assert.equal([bench.book.dryRun?.state, bench.book.dryRun?.by], ['done', 'li']);
  });
});
