/** Tests the retransmission of responses until they are acknowledged. */
import { FakeClock } from '#cluster/base/clock.js';
import { ResponseRepeater } from '#appliance/sip-engine/dialog/response-repeater.js';
import { TimerWheel } from '#appliance/sip-engine/transaction/timer-wheel.js';
import { assert, spec } from '#test/support/spec.js';

async function run(options: { intervalMsMax?: number; stopAtMs?: number }) {
  const clock = new FakeClock();
  const times: number[] = [];
  const givenUp: number[] = [];
  const { stopAtMs = Infinity, ...rest } = options;
  const response = {
    bytes: Buffer.from('x'),
    send: () => void times.push(clock.monotonicMs()),
    onGivenUp: () => void givenUp.push(clock.monotonicMs()),
    ...rest,
  };
  const repeater = new ResponseRepeater(new TimerWheel(clock), response, 500);
  clock.schedule(stopAtMs, () => {
    repeater.stop();
    repeater.stop();
  });
  await clock.advance(100_000);
  return { times, givenUp, pending: clock.pendingTimers };
}

spec('response retransmission', (it) => {
  it('starts at T1, doubles up to T2 and gives up after 64 * T1 (RFC 3261 13.3.1.4)', async () => {
    const { times, givenUp } = await run({ intervalMsMax: 4000 });
    assert.equal(times, [500, 1500, 3500, 7500, 11_500, 15_500, 19_500, 23_500, 27_500, 31_500]);
    assert.equal(givenUp, [32_000]);
  });

  it('keeps doubling without a T2 cap (RFC 3262 3)', async () => {
    const { times } = await run({});
    assert.equal(times, [500, 1500, 3500, 7500, 15_500, 31_500]);
  });

  it('neither retransmits nor times out after stop()', async () => {
    const { times, givenUp, pending } = await run({ stopAtMs: 2000 });
    assert.equal([times, givenUp], [[500, 1500], []]);
    assert.ok(pending <= 1);
  });
});
