import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { getSpace, namespacesOf, planBox } from '#ops/tooling/lab/box-plan.js';
import {
  connectWan,
  createLan,
  plugIn,
  renderCuts,
  routeWan,
  setPort,
} from '#ops/tooling/lab/network-commands.js';
import { assert, spec } from '#test/support/spec.js';

const plan = planBox('t1', parseSite(exampleSite()));

spec('lab site network plan', (it) => {
  it('puts the box ID in every namespace name, so that two lab sites share none', () => {
    const other = namespacesOf(planBox('t2', parseSite(exampleSite())));
    const names = namespacesOf(plan);
    assert.ok(names.every((name) => name.startsWith('wl-t1-')));
    assert.equal(
      names.filter((name) => other.includes(name)),
      [],
    );
    assert.is(new Set(names).size, names.length);
  });

  it('places nodes and clients according to the site configuration', () => {
    assert.equal(getSpace(plan, 'a').addresses, ['10.77.0.1/24']);
    assert.is(getSpace(plan, 'd').location, 'dr');
    assert.is(getSpace(plan, 'phones').addresses[0], '10.77.0.100/24');
    assert.equal(
      plan.wans.map((wan) => wan.location),
      ['dr'],
    );
  });

  it('gives two WAN links different addresses and ports', () => {
    const { wans } = planBox('t1', parseSite(exampleSite('two-two-one')));
    assert.is(wans.length, 2);
    assert.is(new Set(wans.flatMap((wan) => Object.values(wan.udpPorts))).size, 8);
    assert.is.not(wans[0]?.nearAddress, wans[1]?.nearAddress);
  });

  it('connects a node to the LAN of its location', () => {
    const [hub, node] = plugIn(plan, getSpace(plan, 'd'));
    assert.is(hub?.namespace, 'wl-t1-hub-dr');
    assert.is(node?.namespace, 'wl-t1-d');
    assert.ok(node?.lines.includes('route add default via 10.78.0.254'));
    assert.equal(setPort(plan, getSpace(plan, 'd'), 'down').lines, ['link set p-d down']);
  });

  it('creates a LAN as a bridge that forwards immediately and routes for its hosts', () => {
    const { lines } = createLan(plan.hub);
    assert.ok(lines.some((line) => line.includes('stp_state 0')));
    assert.ok(lines.includes('address add 10.77.0.254/24 dev lan'));
  });

  it('gives each end of a WAN link an address and a route to the other location', () => {
    const wan = plan.wans[0];
    assert.ok(wan);
    const lines = connectWan(plan, wan, 'emulated').flatMap((batch) => batch.lines);
    assert.ok(lines.includes('address add 10.76.0.2/30 dev far-dr noprefixroute'));
    const [near, far] = routeWan(plan, wan, 'emulated');
    assert.ok(near?.lines.includes('route replace 10.78.0.0/24 via 10.76.0.2 dev wan-dr'));
    assert.ok(far?.lines.includes('route replace default via 10.76.0.1 dev far-dr'));
  });

  it('matches a cut by bridge port within a LAN and by address between locations', () => {
    const text = renderCuts(plan, [
      { from: 'a', to: 'b', only: 'vrrp' },
      { from: 'a', to: 'd' },
    ]);
    assert.match(text, /iifname "p-a" oifname "p-b" ip protocol 112 drop/);
    assert.match(text, /ip saddr 10\.77\.0\.1 ip daddr 10\.78\.0\.1 drop/);
    assert.is(text.match(/ drop$/gm)?.length, 2);
  });

  it('removes all rules when there are no cuts', () => {
    assert.not.match(renderCuts(plan, []), / drop/);
    assert.match(renderCuts(plan, []), /delete table bridge cuts/);
  });
});
