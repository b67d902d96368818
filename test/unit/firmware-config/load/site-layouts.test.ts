import { layoutOf, LAYOUT_NAMES } from '#cluster/base/site-layout.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { rqlitedArguments } from '#firmware-config/services/rqlited-arguments.js';
import { assert, spec } from '#test/support/spec.js';

const full = parseSite(exampleSite());
const [a, b, d] = full.nodes;
const siteOf = (layout: string, ...nodes: readonly unknown[]) => parseSite({ ...full, layout, nodes });
const raftOf = (site: typeof full, nodeId: string): string =>
  rqlitedArguments(site, parseNode({ version: 1, nodeId })).join(' ');

spec('site layouts', (it) => {
  it('are recognised from the nodes, and the error for a wrong name gives the right one', () => {
    for (const layout of LAYOUT_NAMES) assert.is(layoutOf(parseSite(exampleSite(layout)).nodes), layout);
    assert.throws(() => siteOf('pair+dr', a, b), /set the layout to "pair"/);
  });

  it('allow one address and NAT only for a node without a partner', () => {
    const oneAddress = { ...a, serviceAddress: a?.address };
    const behindNat = { ...a, publicAddress: '203.0.113.10' };
    for (const node of [oneAddress, behindNat]) assert.is(siteOf('single', node).nodes.length, 1);
    assert.throws(() => siteOf('pair', oneAddress, b), /nodes\[0\]\.serviceAddress/);
    assert.throws(() => siteOf('pair', behindNat, b), /nodes\[0\]\.publicAddress/);
  });

  it('give the DR node of a single site no vote, and another Raft port than it has after growing', () => {
    const single = siteOf('single', a, d);
    assert.not.match(raftOf(single, 'a'), /-join |-bootstrap-expect/);
    assert.match(
      raftOf(single, 'd'),
      /-raft-adv-addr 10.78.0.1:4010 .*-raft-non-voter .*-join 10.77.0.1:4002 /,
    );
    assert.match(raftOf(full, 'd'), /-raft-adv-addr 10.78.0.1:4002 /);
  });
});
