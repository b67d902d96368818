import type { Cdr, PastTrigger } from '#cluster/store/cdr/cdr-read-port.js';
import { VersionedRouting } from '#appliance/call-control/config/routing-config.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { checkRoutingChange } from '#firmware-config/changes/check-routing-change.js';
import { checkTelephony } from '#firmware-config/validate/check-telephony.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import type { Routing } from '#cluster/schema/routing.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { FakeConfigVersions } from '#test/support/fakes/fake-config-versions.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import {
  activatesInsteadOf,
  changesPieceByPiece,
  keepsTheFirst,
  keepsVersions,
  reinstatesLostVersions,
} from '#test/support/store/config-versions-contract.js';

const site = parseSite(exampleSite());
const { telephony, routing: given } = parseExampleCalls(site, true);

/** Returns the routing with the main number sent to another department. */
function changed(departmentId = 'complaints'): object {
  const numbers = given.numbers.map((rule) => (rule.id === 'main-line' ? { ...rule, departmentId } : rule));
  return { ...given, numbers };
}

class Bench {
  readonly clock = new FakeClock();
  readonly configVersions: FakeConfigVersions;
  readonly seen: string[] = [];
  readonly versioned: VersionedRouting;
  kept: unknown;
  calls: readonly Pick<Cdr, 'callId' | 'direction' | 'dialled' | 'caller' | 'openedWallMs'>[] | Error = [];
  triggers: readonly PastTrigger[] = [];

  constructor(configVersions = new FakeConfigVersions(), kept?: unknown) {
    this.configVersions = configVersions;
    this.kept = kept;
    this.versioned = new VersionedRouting({
      given,
      configVersions,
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
      check: (config) => Promise.resolve().then(() => checkRoutingChange(config, telephony, site)),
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
    await reinstatesLostVersions(new FakeConfigVersions());
    await keepsTheFirst(new FakeConfigVersions());
    await changesPieceByPiece(new FakeConfigVersions());
    await activatesInsteadOf(new FakeConfigVersions());
  });
});

spec('routing configuration', (it) => {
  it('refuses a second rule for a number in another spelling, and keeps one that is already stored', async () => {
    const rule = given.numbers.find(({ number }) => /^\+8610\d+$/.test(number))!;
    const twice = {
      ...given,
      numbers: [...given.numbers, { ...rule, id: 'again', number: rule.number.replace('+86', '0') }],
    };
    const { versioned, configVersions } = new Bench();
    await versioned.open();
    await versioned.poll();
    await assertRejects(versioned.propose(twice, 'li'), /is the same as \+8610\d+, which already has a rule/);
    const { version } = await configVersions.add('routing', checkRoutingChange(twice, telephony, site), 'li');
    await versioned.activate(version, 'li');
    await versioned.propose(twice, 'li');
  });

  it('refuses a new on-call mobile with ten digits, and keeps one that is already stored', async () => {
    const onCall = (onCallNumber: string) => ({
      ...given,
      departments: given.departments.map((one) => ({ ...one, onCallNumber })),
    });
    const bench = new Bench();
    const { versioned } = bench;
    await versioned.open();
    await versioned.poll();
    await assertRejects(versioned.propose(onCall('1380013800'), 'li'), /not a whole mobile number/);
    await versioned.propose(onCall('13800138000'), 'li');
    const text = checkRoutingChange(onCall('1380013800'), telephony, site);
    await versioned.activate((await bench.configVersions.add('routing', text, 'li')).version, 'li');
    await versioned.propose(onCall('1380013800'), 'li');
  });

  it('uses the initial setup and stores it as the first version', async () => {
    const bench = new Bench();
    assert.is(mainLineOf(await bench.versioned.open()), 'reception');
    await bench.versioned.poll();
    await bench.versioned.poll();
    assert.is(bench.versioned.status().version, 1);
    assert.equal(bench.seen, []);
  });

  it('follows activations and rollbacks from either node', async () => {
    const [one, configVersions] = [new Bench(), new FakeConfigVersions()];
    const [a, b] = [new Bench(configVersions), new Bench(configVersions)];
    await a.versioned.poll();
    const { version } = await a.versioned.propose(changed(), 'wang');
    await b.versioned.poll();
    assert.equal(b.seen, []);
    await a.versioned.activate(version, 'wang');
    await b.versioned.poll();
    assert.equal([a.seen, b.seen], [['complaints'], ['complaints']]);
    await b.versioned.rollBack('li');
    await a.versioned.poll();
    assert.equal([a.seen.at(-1), b.seen.at(-1)], ['reception', 'reception']);
    await assertRejects(one.versioned.rollBack('li'), /no routing config/);
  });

  it('rejects an activation when the other node has just activated a different version', async () => {
    const configVersions = new FakeConfigVersions();
    const [a, b] = [new Bench(configVersions), new Bench(configVersions)];
    await a.versioned.poll();
    await b.versioned.poll();
    const first = await a.versioned.propose(changed(), 'wang');
    const second = await b.versioned.propose(changed('appointments'), 'li');
    await a.versioned.activate(first.version, 'wang', 1);
    assert.is(b.versioned.status().version, 1, 'b has not polled since');
    await assertRejects(
      b.versioned.activate(second.version, 'li', 1),
      /"routing" was changed or removed by another user/,
    );
    assert.is((await configVersions.findActive('routing'))?.version, first.version);
    assert.ok((await b.versioned.activate(second.version, 'li', first.version)).isActive);
  });

  it('rejects an invalid document with the path of the error and keeps the current routing', async () => {
    const bench = new Bench();
    await bench.versioned.poll();
    const wrong = { ...given, otherwise: { departmentId: 'nowhere', priority: 0, skills: [] } };
    await assertRejects(bench.versioned.propose(wrong, 'li'), /otherwise\.departmentId.*"nowhere"/s);
    await assertRejects(bench.versioned.propose('text', 'li'), /routing/);
    assert.is((await bench.versioned.versions()).length, 1);
  });

  it('rejects and reports an active version that is incompatible with this node', async () => {
    const bench = new Bench();
    await bench.versioned.poll();
    const { version } = await bench.configVersions.add(
      'routing',
      JSON.stringify({ ...given, numbers: [] }),
      'old release',
    );
    await bench.configVersions.activate('routing', version, 'old release');
    await bench.versioned.poll();
    assert.equal(bench.seen, []);
    assert.equal([bench.versioned.status().version, bench.versioned.status().refused?.version], [1, 2]);
    await bench.configVersions.rollBack('routing', 'li');
    await bench.versioned.poll();
    assert.is(bench.versioned.status().refused, null);
  });

  it('starts from the last accepted version when the store is unavailable', async () => {
    const bench = new Bench();
    await bench.versioned.poll();
    const { version } = await bench.versioned.propose(changed(), 'wang');
    await bench.versioned.activate(version, 'wang');
    const unavailable = new FakeConfigVersions();
    unavailable.isUnavailable = true;
    const next = new Bench(unavailable, bench.kept);
    assert.is(mainLineOf(await next.versioned.open()), 'complaints');
    await next.versioned.poll();
    assert.equal([next.versioned.status().version, next.versioned.status().isFollowing], [version, false]);
  });

  it('does not revert to an older version from a lagging replica', async () => {
    const bench = new Bench();
    await bench.versioned.poll();
    const old = await bench.configVersions.findActive('routing');
    const { version } = await bench.versioned.propose(changed(), 'wang');
    await bench.versioned.activate(version, 'wang');
    const next = new Bench(bench.configVersions, bench.kept);
    await next.versioned.open();
    next.configVersions.copy = old;
    for (const hasLeader of [false, true]) {
      next.configVersions.hasLeader = hasLeader;
      await next.versioned.poll();
      assert.equal(
        [next.versioned.status().version, next.seen],
        [version, []],
        `with a leader: ${String(hasLeader)}`,
      );
      assert.is(next.versioned.status().isFollowing, hasLeader);
    }
    assert.is((next.kept as { readonly version: number }).version, version);
  });

  it("uses the replica's version when there is no local file, even without a leader", async () => {
    const configVersions = new FakeConfigVersions();
    const other = new Bench(configVersions);
    await other.versioned.poll();
    await other.versioned.activate((await other.versioned.propose(changed(), 'wang')).version, 'wang');
    configVersions.hasLeader = false;
    const bench = new Bench(configVersions);
    await bench.versioned.poll();
    assert.equal(bench.seen, ['complaints']);
  });

  it('falls back to the initial setup when the local file is invalid', async () => {
    for (const kept of [new RangeError('not signed'), { version: 3, json: '{', acceptedWallMs: 1 }]) {
      const bench = new Bench(undefined, kept);
      assert.is(mainLineOf(await bench.versioned.open()), 'reception');
    }
  });

  it('dry-runs a version against past inbound calls', async () => {
    const bench = new Bench();
    await bench.versioned.poll();
    const { version } = await bench.versioned.propose(changed(), 'wang');
    const openedWallMs = bench.clock.wallMs();
    const call = { direction: 'inbound', dialled: '01065129000', caller: '13800138000', openedWallMs };
    bench.calls = [
      { ...call, callId: 'c1' },
      { ...call, callId: 'c2', dialled: '01065129120' },
      { ...call, callId: 'c3', direction: 'outbound' },
    ];
    await bench.versioned.startDryRun(version, 'wang');
    await bench.clock.advance(0);
    const { state, share, by, report } = bench.versioned.dryRun ?? {};
    assert.equal([state, share, by, report?.calls, report?.same], ['done', 1, 'wang', 2, 1]);
    assert.equal(report?.moves, [{ from: 'reception', to: 'complaints', calls: 1 }]);
    assert.equal(bench.seen, []);
  });

  it('dry-runs thirty days of calls page by page and reports progress', async () => {
    const bench = new Bench();
    await bench.versioned.poll();
    const { version } = await bench.versioned.propose(changed(), 'wang');
    const nowMs = bench.clock.wallMs();
    const call = { direction: 'inbound', dialled: '01065129000', caller: '13800138000' };
    bench.calls = Array.from({ length: 1200 }, (_, index) => ({
      ...call,
      callId: `c${String(index)}`,
      openedWallMs: nowMs - index * 1_800_000,
    }));
    await bench.versioned.startDryRun(version, 'wang');
    await bench.clock.advance(0);
    const { state, share = 0, report } = bench.versioned.dryRun ?? {};
    assert.equal([state, report?.calls], ['running', 500]);
    assert.ok(share > 0.15 && share < 0.2, String(share));
    await bench.clock.advance(1000);
    assert.equal([bench.versioned.dryRun?.state, bench.versioned.dryRun?.report.calls], ['done', 1200]);
    assert.equal(bench.versioned.dryRun?.report.moves, [
      { from: 'reception', to: 'complaints', calls: 1200 },
    ]);
  });

  it('dry-runs thirty days of DTMF and keyword triggers too', async () => {
    const bench = new Bench();
    await bench.versioned.poll();
    const keywords = given.keywords.map((rule) => ({
      ...rule,
      keywords: rule.keywords.filter((word) => word !== '急救'),
    }));
    const { version } = await bench.versioned.propose({ ...given, keywords }, 'wang');
    const wallMs = bench.clock.wallMs();
    bench.triggers = Array.from({ length: 250 }, (_, index) => ({
      triggerId: `t${String(index)}`,
      callId: `c${String(index)}`,
      node: 'a',
      input: 'text',
      word: index < 3 ? '急救' : '发热',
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
    await bench.versioned.startDryRun(version, 'wang');
    await bench.clock.advance(1000);
    const { state, share, triggers } = bench.versioned.dryRun ?? {};
    assert.equal([state, share, triggers?.triggers, triggers?.same], ['done', 1, 250, 247]);
    assert.equal(triggers?.emergenciesLost, ['c0', 'c1', 'c2']);
  });

  it('replaces a dry run when another starts, and reports a store failure', async () => {
    const bench = new Bench();
    await bench.versioned.poll();
    const { version } = await bench.versioned.propose(changed(), 'wang');
    bench.calls = new Error('the store is unavailable');
    await bench.versioned.startDryRun(version, 'wang');
    await bench.clock.advance(0);
    assert.equal(
      [bench.versioned.dryRun?.state, bench.versioned.dryRun?.problem],
      ['failed', 'the store is unavailable'],
    );
    bench.calls = [];
    await bench.versioned.startDryRun(1, 'wang');
    await bench.versioned.startDryRun(version, 'li');
    await bench.clock.advance(1000);
    assert.equal([bench.versioned.dryRun?.state, bench.versioned.dryRun?.by], ['done', 'li']);
  });
});
