import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { planAttach } from '#ops/tooling/lab/attach.js';
import { planBox } from '#ops/tooling/lab/box-plan.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const box = planBox('t1', site);

spec('attaching a lab site to a host interface', (it) => {
  it('creates one macvlan from the host and configures the rest inside the hub', () => {
    const { batches } = planAttach(box, site, { interface: 'eth0' });
    const onHost = batches.filter(({ namespace }) => namespace === undefined).flatMap(({ lines }) => lines);
    assert.equal(onHost, ['link add link eth0 name att0 netns wl-t1-hub type macvlan mode bridge']);
    assert.equal([...new Set(batches.map(({ namespace }) => namespace))], [undefined, 'wl-t1-hub']);
  });

  it('forwards only traffic of the service addresses', () => {
    const { filter } = planAttach(box, site, { interface: 'eth0' });
    assert.match(filter, /iifname "att0" ip daddr != \{ 10\.77\.0\.11, 10\.77\.0\.12, 10\.78\.0\.11 \} drop/);
    assert.match(filter, /oifname "att0" ip saddr != .* drop/);
  });

  it('answers ARP only for the service addresses of the site LAN', () => {
    const lines = planAttach(box, site, { interface: 'eth0' }).batches.flatMap((batch) => batch.lines);
    assert.equal(
      lines.filter((line) => line.startsWith('neigh')),
      ['neigh add proxy 10.77.0.11 dev att0', 'neigh add proxy 10.77.0.12 dev att0'],
    );
  });

  it('adds an address only when one is given, and then prints the route that phones need', () => {
    const without = planAttach(box, site, { interface: 'eth0' });
    assert.not.match(JSON.stringify(without), /address add|a route to/);
    const given = planAttach(box, site, { interface: 'eth0', address: '192.0.2.9/24' });
    assert.match(JSON.stringify(given.batches), /address add 192\.0\.2\.9\/24 dev att0/);
    assert.match(given.messages.join('\n'), /a route to 10\.77\.0\.0\/24 via 192\.0\.2\.9/);
  });
});
