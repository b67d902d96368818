/**
 * A node fails with 500 established calls; its partner takes over the service address and continues all of them
 * (continuity rules 10 to 13). Failure detection time is not measured: the test moves the address itself.
 */
import { inspect } from 'node:util';
import { SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { scaledMs } from '#test/support/slowness.js';
import { TakeoverLab } from '#test/support/sip/takeover-lab.js';
import { assert, spec } from '#test/support/spec.js';

const CALLS = 500;
const WARM_UP_CALLS = 100;
/** A loose limit that holds on a busy machine. */
const IMPORT_MS_MAX = 1_000;
/** Measured from the node failure, excluding detection time. */
const FIRST_EXCHANGE_MS_MAX = 3_000;

let lab: TakeoverLab;

function printTiming(figure: string, ms: number): void {
  process.stdout.write(`  ${figure}: ${String(Math.round(ms))} ms\n`);
}

spec('takeover of 500 calls after a node failure', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await TakeoverLab.open(t);
    // Warm up the partner: in production both nodes serve calls, so a takeover never starts on a cold process.
    const warmUp = await lab.phones.do('pass', { count: WARM_UP_CALLS, engine: lab.at('b') });
    assert.is(warmUp.done, WARM_UP_CALLS);
    const { done, failures } = await lab.phones.do('establish', { count: CALLS, engine: lab.at('a') });
    assert.equal([done, failures.slice(0, 3)], [CALLS, []]);
    await lab.waitForDialogs('b', 'a', CALLS);
  });

  it('imports the dialogs promptly after the address moves, and the application adopts them', async () => {
    await lab.kill('a');
    const failureMs = performance.now();
    await lab.addAddress('b', SERVICE_ADDRESSES.a);
    const ownedMs = performance.now();
    const report = (await lab.takeOver('b', 'a', 2)) as { readonly dialogs: number };
    const importMs = performance.now() - ownedMs;
    const adopted = await lab.node('b').application.do('adopt');
    await lab.phones.do('first');
    const exchangeMs = performance.now() - failureMs;
    printTiming('takeoverImportMs', importMs);
    printTiming('takeoverFirstExchangeMs', exchangeMs);
    assert.is(report.dialogs, CALLS, inspect(report));
    assert.equal(adopted, { adopted: CALLS });
    assert.ok(importMs <= scaledMs(IMPORT_MS_MAX), `${inspect(report)} in ${String(importMs)} ms`);
    assert.ok(exchangeMs <= scaledMs(FIRST_EXCHANGE_MS_MAX), `${String(exchangeMs)} ms`);
  });

  it("answers the phones' OPTIONS and re-INVITE in all 500 calls", async () => {
    for (const what of ['OPTIONS', 'reinvite']) {
      const { done, failures } = await lab.phones.do('exchange', { what });
      assert.equal([what, done, failures.slice(0, 3)], [what, CALLS, []]);
    }
  });

  it("sends the application's OPTIONS and re-INVITE in all 500 calls", async () => {
    const { application } = lab.node('b');
    for (const [what, method] of [
      ['options', 'OPTIONS'],
      ['modify', 'INVITE'],
    ] as const) {
      const answering = lab.phones.do('expect', { what: method });
      assert.equal(await application.do('each', { what }, 15_000), { done: CALLS, failures: [] });
      const { done, failures } = await answering;
      assert.equal([method, done, failures.slice(0, 3)], [method, CALLS, []]);
    }
  });

  it('ends half of the calls with a BYE from each side', async () => {
    const half = CALLS / 2;
    const { done, failures } = await lab.phones.do('exchange', { what: 'BYE', from: 0, to: half });
    assert.equal([done, failures.slice(0, 3)], [half, []]);
    const answering = lab.phones.do('expect', { what: 'BYE', from: half });
    const ended = await lab.node('b').application.do('each', { what: 'destroy' }, 15_000);
    assert.equal(ended, { done: half, failures: [] });
    assert.is((await answering).done, half);
  });
});
