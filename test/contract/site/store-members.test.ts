/** The members of the store follow every change of a site's nodes, on real rqlited processes (docs/adr/0126). */
import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { MemberFiles } from '#cluster/dr/member-files.js';
import { launchRqlited } from '#firmware-config/services/rqlited-launcher.js';
import { launcherFiles } from '#test/support/store/launcher-files.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { EpochNode } from '#test/support/store/epoch-node.js';
import { eventually, Ledger, settle } from '#test/support/store/member-scene.js';

async function open(t: TestContext, layout: 'pair+dr' | 'pair' | 'single') {
  const nodes = await EpochNode.startSite(t, layout);
  const ledger = await Ledger.create(nodes.a);
  await ledger.assertOneStore(nodes.a, { 'pair+dr': 'a b d', pair: 'a b', single: 'a' }[layout]);
  return { ...nodes, ledger };
}

async function replace(t: TestContext, node: EpochNode): Promise<void> {
  await node.powerOff();
  node.replaceDisk(t);
  await node.members.markFounded();
  await node.powerOn();
  await eventually('it is a learner', async () => assert.ok((await node.control.status()).own.isLearner));
}

async function failBack(d: EpochNode): Promise<void> {
  for (const phase of ['returning', 'handingBack', 'waiting'] as const)
    await eventually(`the phase is ${phase}`, () => d.control.advance(phase));
  await settle(d);
}

spec('the members of the store', { deadlineMs: 300_000 }, (it) => {
  it('sets a rebuilt replica aside, but never the only copy', async (t) => {
    const { a, b, ledger } = await open(t, 'pair');
    const { tag } = (await a.members.find())!;
    await eventually('the partner has every entry', () => a.storeControl.rebuild());
    await eventually('it is a learner', async () => assert.ok((await a.control.status()).own.isLearner));
    assert.ok(existsSync(`${a.dataFolder}/set-aside/${tag}/raft.db`));
    await assertRejects(b.storeControl.rebuild(), /node b may have the only complete copy/);
    await assertRejects(a.storeControl.checkLoss('b'), /node b may have the only complete copy/);
    await assertRejects(a.storeControl.takeOver(0), /node a has no complete copy/);
    await a.powerOff();
    await assertRejects(b.storeControl.takeOver(0), /node a does not respond/);
    await a.powerOn();
    await eventually('the survivor takes over', () => b.storeControl.takeOver(0));
    // The power fails right after the decision, which is then repeated.
    await b.applySite();
    await b.storeControl.takeOver(0);
    await settle(b, a);
    await ledger.assertOneStore(a, 'a b');
    assert.is((await a.control.status()).own.epoch, 1);
  });

  it('rebuilds a new disk that was not told of the store', async (t) => {
    const { a, b, ledger } = await open(t, 'pair+dr');
    await a.powerOff();
    a.replaceDisk(t);
    await ledger.append(b);
    await a.powerOn();
    await eventually('it votes', async () => assert.is(await b.storeControl.settle('a'), null));
    await ledger.assertOneStore(a, 'a b d');
  });

  it('gives both nodes of a pair new addresses, and then removes the first', async (t) => {
    const { a, b, ledger } = await open(t, 'pair');
    for (const node of [a, b]) node.readdress();
    await a.applySite();
    await settle(a);
    await ledger.assertOneStore(a, 'a b');
    await a.leaveSite();
    assert.is(await settle(b), 'B');
    await ledger.assertOneStore(b, 'b');
  });

  it('follows new addresses while the DR site serves, and after the failback', async (t) => {
    const { a, b, d, ledger } = await open(t, 'pair+dr');
    const move = async (nodes: readonly EpochNode[], voterIds: string): Promise<void> => {
      for (const node of nodes) node.readdress();
      await d.applySite();
      await settle(d);
      await ledger.assertOneStore(d, voterIds);
    };
    await d.control.promote('drill', true, true);
    await d.control.advance('serving');
    await settle(d);
    await move([d], 'd');
    await move([b], 'd');
    await failBack(d);
    await move([a], 'a b d');
  });

  it('removes the first node after a drill, which takes the vote from the DR node', async (t) => {
    const { a, b, d, ledger } = await open(t, 'pair+dr');
    await d.control.promote('drill', true, true);
    await d.control.advance('serving');
    await failBack(d);
    await a.leaveSite();
    await settle(b);
    await ledger.assertOneStore(b, 'b');
  });

  it('fails back onto one new machine after both primary nodes were lost', async (t) => {
    const { a, b, d, ledger } = await open(t, 'pair+dr');
    await Promise.all([a.powerOff(), b.powerOff()]);
    await d.control.promote('fire', true);
    await d.control.advance('serving');
    await ledger.append(d);
    await b.leaveSite();
    await replace(t, a);
    assert.is(await settle(d, a), undefined);
    await ledger.assertOneStore(d, 'd');
    await failBack(d);
    await ledger.assertOneStore(d, 'a');
  });

  it('returns the store to the primary site when the serving DR node is replaced', async (t) => {
    const { a, d, ledger } = await open(t, 'single');
    await d.control.promote('outage', true);
    await d.control.advance('serving');
    await settle(d, a);
    await ledger.assertOneStore(d, 'd');
    await assertRejects(a.storeControl.takeOver(1), /node d has the newest copy/);
    await replace(t, d);
    await assertRejects(d.control.promote('empty', true), /node d has no complete copy/);
    assert.is(await settle(a, d), 'A');
    await ledger.assertOneStore(a, 'a');
    assert.is((await a.control.status()).own.isFenced, false);
  });

  it('refills the only primary node from the DR replica', async (t) => {
    const { a, ledger } = await open(t, 'single');
    await replace(t, a);
    assert.is(await settle(a), 'D');
    await ledger.assertOneStore(a, 'a');
  });

  it('promotes a DR node that has received nothing only with the override', async (t) => {
    const { a, d } = await open(t, 'single');
    await a.powerOff();
    await replace(t, d);
    await d.untilOpenedOrExited();
    await assertRejects(d.control.promote('fire', false), /only complete copy/);
    await d.control.promote('fire', true);
    await Ledger.create(d);
  });
});

spec("rqlited's launcher", (it) => {
  it('has an accepted learner join, because bootstrapping ends at any stray heartbeat', async (t) => {
    const folder = makeFolder(t);
    const files = launcherFiles(folder);
    const command = ['echo', '-node-id=a', '-bootstrap-expect', '2', '-join=a,b', `${folder}/data`] as const;
    const [program, ...args] = launchRqlited(files, command, '-raft-non-voter -bootstrap-expect=0 -join=b');
    const launch = () => execFileSync(program, args, { encoding: 'utf8' });
    const members = new MemberFiles(files);
    await members.markFounded();
    assert.match(launch(), '-raft-non-voter');
    writeFileSync(`${folder}/data/raft.db`, 'log');
    await members.order('accept', (await members.find())!);
    for (const line of [launch(), launch()]) assert.match(line, '-join=a,b -bootstrap-expect=0 -join=b');
  });
});
