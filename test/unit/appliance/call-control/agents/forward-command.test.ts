import { executeCommand } from '#appliance/call-control/agents/forward-command.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

/** Scripts each node's successive outcomes; the last one repeats. */
function ask(here: readonly string[], partner: readonly (string | undefined)[]) {
  const clock = new FakeClock();
  const times = { here: 0, partner: 0 };
  const nth = <T>(answers: readonly T[], n: number): T => answers[Math.min(n, answers.length - 1)] as T;
  const outcome = executeCommand({
    here: () => Promise.resolve(nth(here, times.here++)),
    atPartner: () => Promise.resolve(nth(partner, times.partner++)),
    clock,
  });
  return { clock, times, outcome };
}

spec("executing an agent's command", (it) => {
  it('runs locally when possible, without involving the partner', async () => {
    const { outcome, times } = ask(['readyOk'], ['readyOk']);
    assert.is(await outcome, 'readyOk');
    assert.is(times.partner, 0);
  });

  it('runs on the partner when it dispatches the seat or has the call', async () => {
    assert.is(await ask(['notNow'], ['loginWrong']).outcome, 'loginWrong');
    assert.is(await ask(['noCall'], ['emergencyRaised']).outcome, 'emergencyRaised');
    assert.is(await ask(['noCall'], ['noCall']).outcome, 'noCall');
  });

  it("runs locally as soon as a failed node's seat or call has been taken over", async () => {
    for (const [notYet, done] of [
      ['notNow', 'readyOk'],
      ['noCall', 'emergencyRaised'],
    ] as const) {
      const { clock, outcome } = ask([notYet, notYet, notYet, done], [undefined]);
      await clock.advance(300);
      assert.is(await outcome, done);
    }
  });

  it('retries while the partner is about to hand over the seat', async () => {
    const { clock, outcome } = ask(['notNow', 'notNow', 'readyOk'], ['notNow']);
    await clock.advance(200);
    assert.is(await outcome, 'readyOk');
  });

  it('gives up after two seconds', async () => {
    const { clock, outcome, times } = ask(['notNow'], [undefined]);
    await clock.advance(2000);
    assert.is(await outcome, 'notNow');
    assert.is(times.here, 21);
  });
});
