import { TrunkMonitor } from '#appliance/call-control/trunks/trunk-monitor.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));

spec('trunk monitor', (it) => {
  it('moves a trunk to the end after two misses and restores it after one response', async (t) => {
    const clock = new FakeClock();
    const asked: string[] = [];
    let main = 200;
    let isUntrusted = false;
    const watch = new TrunkMonitor({
      trunks: telephony.trunks,
      signalling: {
        probe: (uri) => {
          asked.push(uri);
          return Promise.resolve({ status: uri.endsWith(':5060') ? main : 404, isUntrusted });
        },
      },
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    t.defer(() => {
      watch.stop();
    });
    const everyMs = (telephony.trunks[0]?.optionsEverySeconds ?? 0) * 1000;
    const order = (): string => watch.inOrder(['main', 'backup']).join(' ');
    assert.is(order(), 'main backup');
    watch.start();
    await clock.advance(0);
    assert.equal(asked, ['sip:10.77.0.20:5060', 'sip:10.77.0.20:5070']);
    main = 408;
    await clock.advance(everyMs);
    assert.is(order(), 'main backup', 'a single miss is tolerated');
    await clock.advance(everyMs);
    assert.is(order(), 'backup main');
    assert.equal(
      watch.list().map(({ isUp }) => isUp),
      [false, true],
    );
    main = 486;
    await clock.advance(everyMs);
    assert.is(order(), 'main backup', 'any other response counts as alive');
    assert.is(watch.list()[0]?.isUntrusted, false);
    [main, isUntrusted] = [503, true];
    await clock.advance(everyMs);
    assert.ok(watch.list()[0]?.isUntrusted, 'the reason is known at the first miss');
  });

  it('knows nothing of a silent trunk while the node has no address, and counts misses anew afterwards', async (t) => {
    const clock = new FakeClock();
    let hasAddress = false;
    const watch = new TrunkMonitor({
      trunks: telephony.trunks.slice(0, 1),
      signalling: { probe: () => Promise.resolve({ status: 408, isUntrusted: false }) },
      hasAddress: () => hasAddress,
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    t.defer(() => watch.stop());
    watch.start();
    await clock.advance(0);
    const states = [];
    for (hasAddress of [false, false, false, true, true, false]) {
      await clock.advance(telephony.trunks[0]!.optionsEverySeconds * 1000);
      states.push(watch.list()[0]?.isUp);
    }
    assert.equal(states, [undefined, undefined, undefined, undefined, false, undefined]);
  });

  it("reports the primary site's dedicated line as down only once the DR node serves", async () => {
    const clock = new FakeClock();
    let isStandby = true;
    const watch = new TrunkMonitor({
      trunks: telephony.trunks.with(0, {
        ...telephony.trunks[0]!,
        line: { port: 'eth1', address: '10.79.5.2/29' },
      }),
      signalling: { probe: () => Promise.resolve({ status: 408, isUntrusted: false }) },
      isStandby: () => isStandby,
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    const reported = (): string[] => watch.listReported().map(({ trunkId }) => trunkId);
    watch.start();
    await clock.advance(120_000);
    assert.equal(reported(), ['backup']);
    isStandby = false;
    assert.equal(reported(), ['main', 'backup']);
  });

  it('does not probe a trunk for which probing is disabled', async () => {
    const clock = new FakeClock();
    const watch = new TrunkMonitor({
      trunks: telephony.trunks.map((trunk) => ({ ...trunk, optionsEverySeconds: 0 })),
      signalling: { probe: () => Promise.reject(new Error('the trunk was probed unexpectedly')) },
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    watch.start();
    await clock.advance(60_000);
    assert.is(watch.inOrder(['main', 'backup']).join(' '), 'main backup');
  });
});
