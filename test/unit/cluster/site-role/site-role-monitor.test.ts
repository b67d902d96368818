import { mkdtemp, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeClock, RealClock, type Clock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { DrRole } from '#cluster/site-role/decide-site-role.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { serveDrQueries, DrQueryClient } from '#cluster/site-role/dr-query.js';
import {
  findSiteRole,
  isIsolated,
  SiteRoleMonitor,
  isStoreClosed,
} from '#cluster/site-role/site-role-monitor.js';
import { findFreePort } from '#test/support/free-port.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { removeAtEnd } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

class Node {
  readonly file: string;
  isPartnerFull = false;
  drSite: DrRole | undefined;
  hasReported = false;
  wasFenced = false;
  startsAlone = false;
  clock: Clock = clock;
  readonly logged: string[] = [];
  checks = 0;

  private constructor(folder: string) {
    this.file = join(folder, 'site-role');
  }

  static async make(t: TestContext): Promise<Node> {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    removeAtEnd(t, folder);
    return new Node(folder);
  }

  async start(t: TestContext): Promise<SiteRoleMonitor> {
    const monitor = new SiteRoleMonitor({
      file: this.file,
      hasDrSite: true,
      wasFenced: this.wasFenced,
      startsAlone: this.startsAlone,
      clock: this.clock,
      log: openLog({ name: 'test', destination: { write: (line) => this.logged.push(line) } }),
      isPartnerFull: () => this.isPartnerFull,
      hasReported: () => Promise.resolve(this.hasReported),
      queryDrSite: () => {
        this.checks += 1;
        return Promise.resolve(this.drSite);
      },
    });
    t.defer(() => {
      monitor.stop();
    });
    await monitor.start();
    return monitor;
  }

  isFull(): Promise<unknown> {
    return waitFor(
      'the role is full',
      async () => !(await isIsolated(this.file)) || notYet(await readFile(this.file)),
    );
  }
}

spec('site role monitor', (it) => {
  it('publishes the role at once, and again when the DR site responds', async (t) => {
    const node = await Node.make(t);
    assert.is(await isIsolated(node.file), false, 'no role has been published');
    assert.is(await isStoreClosed(node.file), true, 'the store may belong to an earlier epoch');
    const monitor = await node.start(t);
    assert.is(await isIsolated(node.file), true);
    assert.ok(monitor.isolatedSinceWallMs);
    node.drSite = 'waiting';
    await node.isFull();
    assert.equal([monitor.siteRole, monitor.isolatedSinceWallMs], ['full', null]);
  });

  it("logs isolation as an error only if it outlasts a site's start-up", async (t) => {
    const node = await Node.make(t);
    const time = new FakeClock();
    node.clock = time;
    await node.start(t);
    await time.advance(9000);
    assert.ok(node.checks > 2);
    assert.equal(node.logged, []);
    await time.advance(9000);
    assert.is(node.logged.length, 1);
    assert.match(node.logged.join(), /"level":"error".*is isolated/);
  });

  it('keeps the full role across a process restart', async (t) => {
    const node = await Node.make(t);
    node.isPartnerFull = true;
    await node.start(t);
    node.isPartnerFull = false;
    assert.is((await node.start(t)).siteRole, 'full');
    assert.is(await isIsolated(node.file), false);
    assert.is(await isStoreClosed(node.file), false);
  });

  it('assumes the full role if an older release has run since boot', async (t) => {
    const node = await Node.make(t);
    node.hasReported = true;
    assert.is((await node.start(t)).siteRole, 'full');
  });

  it('fences a node that hears of a promotion through its partner, and one that was fenced before it booted', async (t) => {
    const node = await Node.make(t);
    node.isPartnerFull = true;
    const time = new FakeClock();
    node.clock = time;
    (await node.start(t)).onFenceChanged(true);
    await waitFor(
      'the node takes calls until the DR site does',
      () => findSiteRole(node.file) === 'isolated',
    );
    await waitFor('the node is fenced', () =>
      time.advance(2000).then(() => findSiteRole(node.file) === 'fenced'),
    );
    const rebooted = await Node.make(t);
    rebooted.isPartnerFull = true;
    rebooted.wasFenced = true;
    assert.is((await rebooted.start(t)).siteRole, 'fenced');
  });

  it('keeps a node fenced across a process restart, regardless of its partner', async (t) => {
    const node = await Node.make(t);
    node.drSite = 'serving';
    const first = await node.start(t);
    await waitFor('the node is fenced', () => findSiteRole(node.file) === 'fenced');
    first.stop();
    node.drSite = undefined;
    node.isPartnerFull = true;
    assert.is((await node.start(t)).siteRole, 'fenced');
    assert.is(await isIsolated(node.file), true);
  });

  it('ends isolation when two operators confirm', async (t) => {
    const node = await Node.make(t);
    const monitor = await node.start(t);
    monitor.confirm();
    await node.isFull();
  });
});

spec('the primary node of a single site', (it) => {
  /** Boots a node, and returns a function that lets 12 s pass and returns the node's role. */
  async function boot(t: TestContext, state: Partial<Pick<Node, 'drSite' | 'wasFenced'>>) {
    const time = new FakeClock();
    const node = Object.assign(await Node.make(t), state, { startsAlone: true, clock: time });
    const monitor = await node.start(t);
    const settle = async (): Promise<string> => {
      const endMs = time.monotonicMs() + 12_000;
      while (time.monotonicMs() < endMs) {
        await waitFor('the monitor sleeps', () => time.pendingTimers > 0);
        await time.advance(1000);
      }
      return monitor.siteRole;
    };
    return { node, monitor, settle };
  }

  it('starts without its DR node after a short wait, and is fenced when it hears of a promotion', async (t) => {
    const { node, monitor, settle } = await boot(t, {});
    assert.is(monitor.siteRole, 'isolated');
    assert.is(await settle(), 'full');
    node.drSite = 'serving';
    assert.is(await settle(), 'fenced');
    node.drSite = undefined;
    assert.is(await settle(), 'fenced');
  });

  it('never starts alone once it knows of a promotion', async (t) => {
    assert.is(await (await boot(t, { wasFenced: true })).settle(), 'fenced');
    const { node, settle } = await boot(t, { drSite: 'promoting' });
    node.drSite = undefined;
    assert.is(await settle(), 'isolated');
  });
});

spec('DR site query', (it) => {
  it('succeeds only with the site key', async (t) => {
    const port = await findFreePort();
    const address = '127.0.0.1';
    const options = (siteKey: string) => ({ own: { id: 'a', address }, port, siteKey, clock, log });
    const phaseWith = async (key: string) => (await new DrQueryClient(options(key)).query(address))?.phase;
    assert.is(await phaseWith('right'), undefined, 'no server is listening');
    let phase: DrRole = 'waiting';
    t.defer(
      serveDrQueries(options('right'), () => ({ ...FIRST_EPOCH, phase, wallMs: 1, isStoreReady: true })),
    );
    await waitFor('it answers', async () => (await phaseWith('right')) === 'waiting');
    phase = 'serving';
    assert.is(await phaseWith('right'), 'serving');
    assert.is(await phaseWith('wrong'), undefined);
  });
});
