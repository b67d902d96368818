import { FakeClock } from '#cluster/base/clock.js';
import type { ClientRequest } from '#ops/softphone/ua-transactions.js';
import { Registration } from '#ops/softphone/ua-registration.js';
import type { UserAgent } from '#ops/softphone/user-agent.js';
import { assert, spec } from '#test/support/spec.js';

const SERVER = { address: '10.77.0.11', port: 5060 };
const CONTACT = 'sip:8001@10.77.0.101:5060';
const EXPIRES_SECONDS = 60;

class Bench {
  readonly clock = new FakeClock();
  /** REGISTER requests that have not been answered. */
  readonly sent: ClientRequest[] = [];
  readonly registration = new Registration(
    {
      options: { name: '8001', user: '8001', clock: this.clock, onEvent: () => undefined },
      contactUri: CONTACT,
      token: () => 'token',
      authorize: () => [],
      transactions: { request: (request: ClientRequest) => void this.sent.push(request) },
    } as unknown as UserAgent,
    SERVER,
  );

  answer(): void {
    const headers = new Map([['contact', [`<${CONTACT}>;expires=${String(EXPIRES_SECONDS)}`]]]);
    this.sent.shift()?.onResponse({ method: '', uri: '', status: 200, headers, body: '' });
  }
}

spec('softphone registration', (it) => {
  it('re-registers after a lost connection, then refreshes at half the expiry', async () => {
    const bench = new Bench();
    void bench.registration.register(EXPIRES_SECONDS);
    bench.answer();
    await bench.clock.advance(10_000);
    bench.registration.onLost(SERVER);
    await bench.clock.advance(1000);
    assert.is(bench.sent.length, 1);
    bench.answer();
    await bench.clock.advance(29_000);
    assert.is(bench.sent.length, 0);
    await bench.clock.advance(1000);
    assert.is(bench.sent.length, 1);
  });

  it('re-registers only once when the connection breaks during a REGISTER', async () => {
    const bench = new Bench();
    void bench.registration.register(EXPIRES_SECONDS);
    bench.answer();
    await bench.clock.advance(30_000);
    assert.is(bench.sent.length, 1);
    bench.registration.onLost(SERVER);
    bench.answer();
    await bench.clock.advance(29_000);
    assert.is(bench.sent.length, 0);
    await bench.clock.advance(1000);
    assert.is(bench.sent.length, 1);
  });
});
