/** The limit on the calls to the external emergency number (ADR 159), with real call control on virtual time. */
import { DUTY_MOBILE, EMERGENCY_NUMBER, NightShift, PATIENT } from '#test/support/sim/night-shift.js';
import { assert, spec } from '#test/support/spec.js';

const [SECOND, STRANGER] = ['+8613800000426', '+8617000000001'];

/** The callers for whom the external number is ringing, on both nodes. */
const listPassedOn = ({ nodes }: NightShift): readonly string[] =>
  [nodes.a, nodes.b].flatMap(({ control }) =>
    control.calls.states.flatMap(({ caller: { party }, ringing }) =>
      party.kind === 'trunk' && Object.values(ringing).some(({ target }) => target.kind === 'trunk')
        ? party.number
        : [],
    ),
  );

spec('an emergency that is due at the external number', (it) => {
  for (const homeNodeId of ['a', 'b'] as const)
    it(`waits until the doctor has finished with the first, at node ${homeNodeId}`, async () => {
      const site = await new NightShift().start();
      const first = site.callIn();
      await site.timeUntil(() => site.rings(DUTY_MOBILE));
      site.dial(homeNodeId, SECOND, EMERGENCY_NUMBER);
      await site.clock.advance(1000);
      site.dial('a', STRANGER, EMERGENCY_NUMBER);
      await site.press(await site.answer(DUTY_MOBILE), '1');
      assert.is(await site.peakDuring(20_000, () => site.ringing(DUTY_MOBILE).length), 0);
      assert.equal(await site.control.dutyMobileTest.run(), { outcome: 'inUse' });
      await site.bye(first);
      await site.clock.advance(500);
      assert.equal(listPassedOn(site), [SECOND]);
    });

  it('gives the line up if the partner has taken it just before, unheard', async () => {
    const site = await new NightShift().start();
    site.nodes.a.disconnect();
    site.delayMs = 60_000;
    site.callIn();
    await site.timeUntil(() => site.rings(DUTY_MOBILE));
    site.dial('b', SECOND, EMERGENCY_NUMBER);
    await site.timeUntil(() => listPassedOn(site).length === 2);
    site.nodes.a.connect(site.nodes.b);
    await site.clock.advance(100);
    assert.equal(listPassedOn(site), [PATIENT]);
  });

  it('gets the line after a takeover while it waits', async () => {
    const site = await new NightShift().start();
    const first = site.dial('b', PATIENT, EMERGENCY_NUMBER);
    await site.timeUntil(() => site.rings(DUTY_MOBILE));
    site.callIn(SECOND);
    await site.clock.advance(16_000);
    await site.kill('a');
    assert.is(await site.peakDuring(2000, () => site.ringing(DUTY_MOBILE).length), 1);
    await site.bye(first);
    await site.clock.advance(500);
    assert.equal(listPassedOn(site), [SECOND]);
  });

  for (const [external, lines] of [
    [{}, 1],
    [{ callsMax: 3 }, 3],
    [{ isPublicService: true }, 10],
    [{ number: '120' }, 10],
    [{ number: '120', callsMax: 2 }, 2],
  ] as const)
    it(`shares ${String(lines)} lines between the nodes: ${JSON.stringify(external)}`, async () => {
      const site = await new NightShift().start(external);
      for (let count = 10; count < 22; count += 1)
        site.dial(count % 2 === 0 ? 'a' : 'b', `+86138000005${String(count)}`, EMERGENCY_NUMBER);
      assert.is(await site.peakDuring(20_000, () => listPassedOn(site).length), lines);
      assert.equal([site.control.queue.waiting.length, site.loopAlarms], [12, []]);
    });
});
