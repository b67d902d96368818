import type { CallRecord, PastTrigger } from '../../../../../cluster/store/cdr/cdr-read-port.js';
import { RoutingBook } from '../../../../../appliance/call-control/config/routing-config.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { checkRoutingChange } from '../../../../../firmware-config/validate/check-routing-change.js';
import { checkTelephony } from '../../../../../firmware-config/validate/check-telephony.js';
import { exampleSite } from '../../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../../firmware-config/load/parse-site.js';
import { invalidDocument } from '../../../../../firmware-config/validate/problems.js';
import type { Routing } from '../../../../../firmware-config/schema/routing.js';
import { parseExampleCalls } from '../../../../support/example-calls.js';
import { FakeConfigurationDocuments } from '../../../../support/fakes/fake-configuration-documents.js';
import { assert, assertRejects, spec } from '../../../../support/spec.js';
import {
  activatesInsteadOf,
  changesPieceByPiece,
  keepsTheFirst,
  keepsVersions,
} from '../../../../support/store/documents-contract.js';

const site = parseSite(exampleSite());
const { telephony, routing: given } = parseExampleCalls(site, true);

/** The main line leads elsewhere. */
function changed(departmentId = 'complaints'): object {
  const numbers = given.numbers.map((rule) => (rule.id === 'main-line' ? { ...rule, departmentId } : rule));
  return { ...given, numbers };
}

class Bench {
  readonly clock = new FakeClock();
  readonly documents: FakeConfigurationDocuments;
  readonly seen: string[] = [];
  readonly book: RoutingBook;
  kept: unknown;
  calls: readonly Pick<CallRecord, 'callId' | 'direction' | 'dialled' | 'caller' | 'openedWallMs'>[] | Error =
    [];
  triggers: readonly PastTrigger[] = [];

  constructor(documents = new FakeConfigurationDocuments(), kept?: unknown) {
    this.documents = documents;
    this.kept = kept;
    this.book = new RoutingBook({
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
          return Promise.resolve(this.calls.slice(from, from + limit) as CallRecord[]);
        },
        findTriggers: ({ before, limit }) => {
          const from = this.triggers.findIndex(({ triggerId }) => triggerId === before?.triggerId) + 1;
          return Promise.resolve(this.triggers.slice(from, from + limit));
        },
      },
      check: (document) => Promise.resolve().then(() => checkRoutingChange(document, telephony, site)),
      checkFit: (routing) => {
        const problems = checkTelephony(telephony, { routing, site });
        if (problems.length > 0) throw invalidDocument('routing', problems);
      },
      acceptTogether: () => Promise.resolve(false),
      onRouting: (routing) => this.seen.push(mainLineOf(routing)),
    });
  }
}

function mainLineOf({ numbers }: Routing): string {
  return numbers.find(({ id }) => id === 'main-line')?.departmentId ?? '';
}

spec('versions of documents in memory', (it) => {
  it('are kept as the store keeps them', async () => {
    await keepsVersions(new FakeConfigurationDocuments());
    await keepsTheFirst(new FakeConfigurationDocuments());
    await changesPieceByPiece(new FakeConfigurationDocuments());
    await activatesInsteadOf(new FakeConfigurationDocuments());
  });
});

spec('the routing of a node', (it) => {
  it('is the one that it was set up with, which becomes the first version', async () => {
    const bench = new Bench();
    assert.is(mainLineOf(await bench.book.open()), 'reception');
    await bench.book.look();
    await bench.book.look();
    assert.is(bench.book.status().version, 1);
    assert.equal(bench.seen, []);
  });

  it('follows what is activated, also by the other node, and back', async () => {
    const [one, documents] = [new Bench(), new FakeConfigurationDocuments()];
    const [a, b] = [new Bench(documents), new Bench(documents)];
    await a.book.look();
    const { version } = await a.book.propose(changed(), 'wang');
    await b.book.look();
    assert.equal(b.seen, []);
    await a.book.activate(version, 'wang');
    await b.book.look();
    assert.equal([a.seen, b.seen], [['complaints'], ['complaints']]);
    await b.book.rollBack('li');
    await a.book.look();
    assert.equal([a.seen.at(-1), b.seen.at(-1)], ['reception', 'reception']);
    await assertRejects(one.book.rollBack('li'), /no routing document/);
  });

  it('is not changed over a version that somebody has activated at the other node a moment ago', async () => {
    const documents = new FakeConfigurationDocuments();
    const [a, b] = [new Bench(documents), new Bench(documents)];
    await a.book.look();
    await b.book.look();
    const first = await a.book.propose(changed(), 'wang');
    const second = await b.book.propose(changed('appointments'), 'li');
    await a.book.activate(first.version, 'wang', 1);
    assert.is(b.book.status().version, 1, 'b has not looked since');
    await assertRejects(b.book.activate(second.version, 'li', 1), /somebody else has changed "routing"/);
    assert.is((await documents.findActive('routing'))?.version, first.version);
    assert.ok((await b.book.activate(second.version, 'li', first.version)).isActive);
  });

  it('refuses a document with the path of what is wrong, and routes as before', async () => {
    const bench = new Bench();
    await bench.book.look();
    const wrong = { ...given, otherwise: { departmentId: 'nowhere', priority: 0, skills: [] } };
    await assertRejects(bench.book.propose(wrong, 'li'), /otherwise\.departmentId.*"nowhere"/s);
    await assertRejects(bench.book.propose('text', 'li'), /routing/);
    assert.is((await bench.book.versions()).length, 1);
  });

  it('refuses what is active in the store and does not fit this node, and says so', async () => {
    const bench = new Bench();
    await bench.book.look();
    const { version } = await bench.documents.add(
      'routing',
      JSON.stringify({ ...given, numbers: [] }),
      'old release',
    );
    await bench.documents.activate('routing', version, 'old release');
    await bench.book.look();
    assert.equal(bench.seen, []);
    assert.equal([bench.book.status().version, bench.book.status().refused?.version], [1, 2]);
    await bench.documents.rollBack('routing', 'li');
    await bench.book.look();
    assert.is(bench.book.status().refused, null);
  });

  it('is the last accepted one at a start without any store', async () => {
    const bench = new Bench();
    await bench.book.look();
    const { version } = await bench.book.propose(changed(), 'wang');
    await bench.book.activate(version, 'wang');
    const away = new FakeConfigurationDocuments();
    away.isAway = true;
    const next = new Bench(away, bench.kept);
    assert.is(mainLineOf(await next.book.open()), 'complaints');
    await next.book.look();
    assert.equal([next.book.status().version, next.book.status().isFollowing], [version, false]);
  });

  it('does not go back with a store that has just started and does not know the newest yet', async () => {
    const bench = new Bench();
    await bench.book.look();
    const old = await bench.documents.findActive('routing');
    const { version } = await bench.book.propose(changed(), 'wang');
    await bench.book.activate(version, 'wang');
    const next = new Bench(bench.documents, bench.kept);
    await next.book.open();
    next.documents.copy = old;
    for (const hasLeader of [false, true]) {
      next.documents.hasLeader = hasLeader;
      await next.book.look();
      assert.equal(
        [next.book.status().version, next.seen],
        [version, []],
        `with a leader: ${String(hasLeader)}`,
      );
      assert.is(next.book.status().isFollowing, hasLeader);
    }
    assert.is((next.kept as { readonly version: number }).version, version);
  });

  it('is the one that the store had when there is no file, also without a leader', async () => {
    const documents = new FakeConfigurationDocuments();
    const other = new Bench(documents);
    await other.book.look();
    await other.book.activate((await other.book.propose(changed(), 'wang')).version, 'wang');
    documents.hasLeader = false;
    const bench = new Bench(documents);
    await bench.book.look();
    assert.equal(bench.seen, ['complaints']);
  });

  it('is the one of the set-up when the file cannot be believed', async () => {
    for (const kept of [new RangeError('not signed'), { version: 3, json: '{', acceptedWallMs: 1 }]) {
      const bench = new Bench(undefined, kept);
      assert.is(mainLineOf(await bench.book.open()), 'reception');
    }
  });

  it('is tried on calls of the past, inbound ones', async () => {
    const bench = new Bench();
    await bench.book.look();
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

  it('is tried on all calls of thirty days, page by page, and says how far it is', async () => {
    const bench = new Bench();
    await bench.book.look();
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

  it('is tried on the keys and words of thirty days as well', async () => {
    const bench = new Bench();
    await bench.book.look();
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

  it('is tried anew by whoever starts another trial; without a store the trial says why it has failed', async () => {
    const bench = new Bench();
    await bench.book.look();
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
