import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeClock, RealClock, type Clock } from '../../../../cluster/base/clock.js';
import { openLog } from '../../../../cluster/base/log.js';
import type { DrStanding } from '../../../../cluster/site-role/decide-site-role.js';
import { answerNodes, askDrSite } from '../../../../cluster/site-role/dr-answer.js';
import { findStanding, isIsland, StandingWatch } from '../../../../cluster/site-role/site-role-monitor.js';
import { findFreePort } from '../../../support/free-port.js';
import { assert, spec, type TestContext } from '../../../support/spec.js';
import { notYet, waitFor } from '../../../support/wait.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

class Node {
  readonly file: string;
  isPartnerFull = false;
  drSite: DrStanding | undefined;
  hasReported = false;
  clock: Clock = clock;
  readonly logged: string[] = [];
  looks = 0;

  private constructor(folder: string) {
    this.file = join(folder, 'standing');
  }

  static async make(t: TestContext): Promise<Node> {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    t.defer(() => rm(folder, { recursive: true }));
    return new Node(folder);
  }

  async start(t: TestContext): Promise<StandingWatch> {
    const watch = new StandingWatch({
      file: this.file,
      hasDrSite: true,
      clock: this.clock,
      log: openLog({ name: 'test', destination: { write: (line) => this.logged.push(line) } }),
      isPartnerFull: () => this.isPartnerFull,
      hasReported: () => Promise.resolve(this.hasReported),
      askDrSite: () => {
        this.looks += 1;
        return Promise.resolve(this.drSite);
      },
    });
    t.defer(() => {
      watch.stop();
    });
    await watch.start();
    return watch;
  }

  isFull(): Promise<unknown> {
    return waitFor(
      'it is full',
      async () => !(await isIsland(this.file)) || notYet(await readFile(this.file)),
    );
  }
}

spec('whether a node is an island', (it) => {
  it('is told to its processes at once, and again when the DR site answers', async (t) => {
    const node = await Node.make(t);
    assert.is(await isIsland(node.file), false, 'nobody has said anything');
    const watch = await node.start(t);
    assert.is(await isIsland(node.file), true);
    assert.ok(watch.islandSinceWallMs);
    node.drSite = 'waiting';
    await node.isFull();
    assert.equal([watch.standing, watch.islandSinceWallMs], ['full', null]);
  });

  it('is an error in the log only when it lasts longer than a site needs to be switched on', async (t) => {
    const node = await Node.make(t);
    const time = new FakeClock();
    node.clock = time;
    await node.start(t);
    await time.advance(9000);
    assert.ok(node.looks > 2);
    assert.equal(node.logged, []);
    await time.advance(9000);
    assert.is(node.logged.length, 1);
    assert.match(node.logged.join(), /"level":"error".*is an island/);
  });

  it('is asked no more after a restart of the process', async (t) => {
    const node = await Node.make(t);
    node.isPartnerFull = true;
    await node.start(t);
    node.isPartnerFull = false;
    assert.is((await node.start(t)).standing, 'full');
    assert.is(await isIsland(node.file), false);
  });

  it('is no question for a node that has run an older release since its power came', async (t) => {
    const node = await Node.make(t);
    node.hasReported = true;
    assert.is((await node.start(t)).standing, 'full');
  });

  it('stays so for a fenced node through a restart of the process, whatever its partner says', async (t) => {
    const node = await Node.make(t);
    node.drSite = 'serving';
    const first = await node.start(t);
    await waitFor('it is fenced', () => findStanding(node.file) === 'fenced');
    first.stop();
    node.drSite = undefined;
    node.isPartnerFull = true;
    assert.is((await node.start(t)).standing, 'fenced');
    assert.is(await isIsland(node.file), true);
  });

  it('ends when two persons say so', async (t) => {
    const node = await Node.make(t);
    const watch = await node.start(t);
    watch.confirm();
    await node.isFull();
  });
});

spec('the question to the DR site', (it) => {
  it('is answered to whoever has the key of the site, and by nobody else', async (t) => {
    const port = await findFreePort();
    const address = '127.0.0.1';
    const options = (siteKey: string) => ({ own: { id: 'a', address }, port, siteKey, clock, log });
    assert.is(await askDrSite(options('right'), address), undefined, 'nobody is there');
    let standing: DrStanding = 'waiting';
    t.defer(answerNodes(options('right'), () => standing));
    await waitFor('it answers', async () => (await askDrSite(options('right'), address)) === 'waiting');
    standing = 'serving';
    assert.is(await askDrSite(options('right'), address), 'serving');
    assert.is(await askDrSite(options('wrong'), address), undefined);
  });
});
