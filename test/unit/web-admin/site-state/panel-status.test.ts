import { assert, spec } from '#test/support/spec.js';
import { describePanel, type PanelSituation } from '#web-admin/site-state/panel-status.js';

const HOME_NODE_IDS = new Map([
  ['10.77.0.11', 'a'],
  ['10.77.0.12', 'b'],
]);
const REPORT = { summary: 'all well', daemons: [{ name: 'redis-own', state: 'Up' }], serviceAddresses: [] };
const SITUATION: PanelSituation = {
  node: { id: 'b', location: 'site', address: '10.77.0.2', serviceAddress: '10.77.0.12' },
  status: { state: 'fresh', reportedAtMs: 1000, report: REPORT },
  askedAddress: '10.77.0.12',
  homeNodeIds: HOME_NODE_IDS,
  nowMs: 2000,
};

spec('describePanel', (it) => {
  it('reports the home node for a request to its own service address', () => {
    const shown = describePanel(SITUATION);
    assert.is(shown.light, 'home');
    assert.is(shown.homeNodeId, 'b');
    assert.is(shown.time, '1970-01-01T00:00:02.000Z');
    assert.is(shown.report.since, '1970-01-01T00:00:01.000Z');
    assert.is(shown.report.summary, 'all well');
  });

  it("reports a takeover for a request to the partner's service address", () => {
    const shown = describePanel({ ...SITUATION, askedAddress: '10.77.0.11' });
    assert.is(shown.light, 'failedOver');
    assert.is(shown.homeNodeId, 'a');
  });

  it("reports direct access for a request to the node's fixed address", () => {
    assert.is(describePanel({ ...SITUATION, askedAddress: '10.77.0.2' }).light, 'direct');
    assert.is(describePanel({ ...SITUATION, askedAddress: undefined }).light, 'direct');
  });

  it('reports an unknown state and hides old data without a fresh report', () => {
    const stale = describePanel({ ...SITUATION, status: { state: 'stale', reportedAtMs: 1000 } });
    assert.is(stale.light, 'unknown');
    assert.equal(stale.report, {
      state: 'stale',
      since: '1970-01-01T00:00:01.000Z',
      daemons: [],
      serviceAddresses: [],
    });
    const absent = describePanel({ ...SITUATION, status: { state: 'absent' } });
    assert.is(absent.light, 'unknown');
    assert.is(absent.report.since, undefined);
  });
});
