import { FakeClock } from '#cluster/base/clock.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { HospitalTraffic } from '#ops/tooling/lab/traffic/hospital-traffic.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

/** Runs the demo's traffic with one caller, whom `extension` answers. The seat reports wrap-up all the time. */
async function openTraffic(t: TestContext, extension: string) {
  const clock = new FakeClock();
  const done = new Set<string>();
  const audio = { received: 1, heard: [{ hz: 1100 }, { hz: 1100 }] };
  const call = { id: 'c', agent: extension, caller: '', progress: 'up', endedBy: '', times: {}, audio };
  const farm = {
    open: () => undefined,
    register: () => undefined,
    onEvent: () => undefined,
    stop: () => undefined,
    takeEnded: () => [],
    allCalls: () => {
      audio.received += 1;
      return [call];
    },
    call: (_agent: string, dialled: string, caller?: string) => {
      if (dialled.startsWith('*15')) done.add('wrapUp');
      if (caller === undefined || call.caller !== '') return undefined;
      call.caller = caller;
      return call.id;
    },
    command: (command: { do: string }) => command.do === 'hangUp' && done.add('hangUp'),
  };
  const seats = [{ extension, dispatchNode: 'a', state: 'wrapUp' }];
  const traffic = new HospitalTraffic({
    box: {
      site: exampleSite(),
      calls: { telephony: { seats } },
      isOn: () => true,
      requestCallControl: () => seats,
    } as unknown as Box,
    startFarm: async () => farm as unknown as UaFarm,
    settings: { callsPerMinute: 1, talkMsMean: 0, nodes: ['a'] },
    addresses: { a: '10.77.0.11' },
    drAddresses: {},
    hasGuests: false,
    clock,
    rng: t.rng,
    report: (problem) => done.add(problem),
  });
  t.defer(() => traffic.stop());
  traffic.isSeatTaken = true;
  await traffic.start();
  const passMinute = async (): Promise<readonly string[]> => {
    for (let second = 0; second < 60; second += 1) await clock.advance(1000);
    return [...done].sort();
  };
  return { traffic, call, passMinute };
}

spec("the demo visitor's seat", (it) => {
  it('keeps its call and its wrap-up until the visitor gives the seat back', async (t) => {
    const { traffic, passMinute } = await openTraffic(t, '8001');
    assert.equal(await passMinute(), []);
    traffic.isSeatTaken = false;
    assert.equal(await passMinute(), ['hangUp', 'wrapUp']);
  });

  it('is freed for a chat, and gets no call for a minute', async (t) => {
    const { traffic, call, passMinute } = await openTraffic(t, '8001');
    await passMinute();
    traffic.freeSeatForChat();
    assert.equal(await passMinute(), ['hangUp', 'wrapUp']);
    call.caller = '';
    traffic.freeSeatForChat();
    await passMinute();
    assert.is(call.caller, '');
    await passMinute();
    assert.is.not(call.caller, '');
  });

  it('does not count a call that the visitor ends as failed', async (t) => {
    const { traffic, call, passMinute } = await openTraffic(t, '8001');
    await passMinute();
    Object.assign(call, { progress: 'over', endedBy: 'them' });
    await passMinute();
    assert.equal([traffic.report().ended, traffic.report().failed], [1, 0]);
  });

  it('leaves the other seats to the simulation', async (t) => {
    const { passMinute } = await openTraffic(t, '8002');
    assert.equal(await passMinute(), ['hangUp', 'wrapUp']);
  });
});
