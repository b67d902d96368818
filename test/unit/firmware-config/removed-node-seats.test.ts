import { checkDevicesChange } from '#firmware-config/changes/check-devices-change.js';
import { devicesOf } from '#firmware-config/derive/devices.js';
import { dispatchNodeOfSeat } from '#firmware-config/derive/dispatch-settings.js';
import { staffOf } from '#firmware-config/derive/staff.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { decideDispatchProblems } from '#firmware-config/preflight/decide-dispatch-problems.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const { telephony, routing } = parseExampleCalls(site);
const [before, staff] = [devicesOf(telephony), staffOf(telephony)];

spec('a seat that prefers a node which the site lacks', (it) => {
  it('stays valid after that node was removed, and is dispatched by the other one', () => {
    const context = { routing, site: { ...site, nodes: site.nodes.filter(({ id }) => id !== 'a') } };
    checkDevicesChange({ config: before, staff }, telephony, context);
    checkDevicesChange({ config: before, before, staff }, telephony, context);
    assert.is(dispatchNodeOfSeat({ extension: '8001', dispatchNode: 'a' }, ['b']), 'b');
  });

  it('cannot be entered in the panel, and is reported in a hand-written config', () => {
    const mistype = <Seat>(seats: readonly Seat[]) =>
      seats.map((seat, index) => (index === 3 ? { ...seat, dispatchNode: 'z' } : seat));
    const config = { ...before, seats: mistype(before.seats) };
    assert.throws(
      () => checkDevicesChange({ config, before, staff }, telephony, { routing, site }),
      /seats\[3\]\.dispatchNode: there is no full node "z"/,
    );
    const [problem] = decideDispatchProblems(site, {
      telephony: { seats: mistype(telephony.seats) },
      routing,
    });
    assert.equal(
      [problem?.path, problem?.problem],
      ['telephony.seats[3].dispatchNode', 'there is no full node "z"'],
    );
  });
});
