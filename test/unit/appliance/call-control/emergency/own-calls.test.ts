/** Wardline's own calls that come back (ADR 159), with real call control on virtual time. */
import type { Forward } from '#test/support/sim/emergency-sites.js';
import { AGENT, DUTY_MOBILE, NightShift, PATIENT } from '#test/support/sim/night-shift.js';
import { assert, spec } from '#test/support/spec.js';

const [HOSPITAL, DOCTOR, SECOND, STRANGER] = [
  '+861065129000',
  '+8613900139000',
  '+8613800000426',
  '+8617000000001',
];

const countDialled = (site: NightShift, number: string): number =>
  [...site.legs.values()].filter(({ party, isIncoming }) => party === number && !isIncoming).length;

const listEntries = ({ nodes }: NightShift): readonly string[] => [
  ...new Set(
    [nodes.a, nodes.b].flatMap(({ emergencyReports }) => emergencyReports.map(({ entry }) => entry.id)),
  ),
];

spec('a duty mobile that is forwarded to the hospital', (it) => {
  const FORWARDS: Readonly<Record<string, Partial<Forward>>> = {
    "from the patient's number": {},
    'at the other node': { homeNodeId: 'b' },
    "from the mobile's number": { caller: DUTY_MOBILE },
    "from the hospital's number": { caller: HOSPITAL },
    "from the patient's number in national format": { caller: '13800000425' },
    'after ringing for 12 s': { afterMs: 12_000 },
    'at the main number': { to: HOSPITAL },
  };
  for (const [how, forward] of Object.entries(FORWARDS))
    for (const callsMax of [1, 8]) {
      it(`without Diversion, keeps to its lines, is suspected and leaves at most one callback: ${how}, ${String(callsMax)} lines`, async () => {
        const site = await new NightShift().start({ callsMax });
        site.forward(DUTY_MOBILE, forward);
        const caller = site.callIn();
        assert.ok((await site.peakDuring(120_000)) <= 1 + 2 * callsMax);
        assert.equal(site.loopAlarms, ['externalMayLoop']);
        await site.bye(caller);
        await site.clock.advance(5000);
        const entries = listEntries(site).length;
        // Each line is dialled about twice a minute.
        assert.ok(entries <= 1 + 4 * callsMax, `${String(entries)} entries`);
        assert.ok(site.callbacks.filter(({ number }) => number !== PATIENT).length <= 1);
        await site.clock.advance(60_000);
        assert.equal([site.channels, listEntries(site).length], [0, entries]);
      });

      it(`with Diversion, takes three channels, raises the alarm and causes no callback: ${how}, ${String(callsMax)} lines`, async () => {
        const site = await new NightShift().start({ callsMax });
        site.forward(DUTY_MOBILE, { ...forward, hasDiversion: true });
        const caller = site.callIn();
        assert.is(await site.peakDuring(35_000), 3);
        assert.equal(site.loopAlarms, ['externalLoops']);
        await site.pickUp(AGENT);
        await site.clock.advance(5000);
        await site.bye(caller);
        await site.clock.advance(5000);
        assert.equal(
          [site.callbacks, site.channels, site.closings, listEntries(site).length],
          [[], 0, ['conversation'], 1],
        );
      });
    }

  for (const caller of [STRANGER, ''])
    it(`is bounded and reported if the carrier presents ${caller || 'no number'}, and checked the next time`, async () => {
      const site = await new NightShift().start();
      site.forward(DUTY_MOBILE, { caller });
      site.callIn();
      assert.is(await site.peakDuring(35_000), 3);
      await site.pickUp(AGENT);
      assert.equal(site.loopAlarms, ['externalMayLoop']);
      assert.not.ok(site.callbacks.some(({ number }) => number === PATIENT));
      site.callIn(SECOND);
      await site.clock.advance(20_000);
      assert.equal([site.loopAlarms, listEntries(site).length], [['externalMayLoop'], 4]);
    });

  it('keeps to its lines with the copies of a withheld caller', async () => {
    const site = await new NightShift().start({ callsMax: 8 });
    site.forward(DUTY_MOBILE);
    site.callIn('');
    assert.is(await site.peakDuring(35_000), 17);
  });

  it('is tried again twice a minute, and clears the alarm on both nodes once a person accepts', async () => {
    const site = await new NightShift().start();
    site.forward(DUTY_MOBILE, { hasDiversion: true });
    site.callIn();
    await site.clock.advance(60_000);
    // Each of the two trunks is tried after 15 s and after 45 s.
    assert.is(countDialled(site, DUTY_MOBILE), 4);
    site.forwards.clear();
    await site.press(await site.pickUp(DUTY_MOBILE), '1');
    await site.clock.advance(1000);
    assert.equal([site.loopAlarms, site.control.calls.states[0]?.name], [[], 'talking']);
  });

  it('still has the patient called back who gives up while a copy is being checked', async () => {
    const site = await new NightShift().start();
    site.forward(DUTY_MOBILE);
    site.delayMs = 1000;
    const caller = site.callIn();
    await site.timeUntil(
      () => site.channels === 2 && countDialled(site, DUTY_MOBILE) === 1 && !site.rings(DUTY_MOBILE),
    );
    await site.bye(caller);
    await site.clock.advance(4000);
    assert.equal(
      site.callbacks.map(({ number }) => number),
      [PATIENT],
    );
  });

  it('causes no callback with a copy that arrives just after an agent has answered', async () => {
    const site = await new NightShift().start();
    site.callIn();
    await site.timeUntil(() => site.rings(DUTY_MOBILE));
    await site.answer(AGENT);
    await site.bye(site.callIn());
    assert.equal([site.callbacks, listEntries(site).length], [[], 1]);
  });

  for (const forward of [{ hasDiversion: true }, { homeNodeId: 'b' }] as const)
    it(`fails the test call without ringing a seat: ${JSON.stringify(forward)}`, async () => {
      const site = await new NightShift().start();
      site.forward(DUTY_MOBILE, forward);
      let outcome = '';
      void site.control.dutyMobileTest.run().then((result) => (outcome = result.outcome));
      assert.is(await site.peakDuring(5000, () => site.ringing(AGENT).length), 0);
      assert.equal([outcome, site.loopAlarms, listEntries(site)], ['loops', ['externalLoops'], []]);
    });
});

spec('another number that is forwarded to the hospital', (it) => {
  for (const [how, forward, attempts] of [
    ['with Diversion', { hasDiversion: true }, 3],
    ['without Diversion', {}, 3],
    // The first copy looks exactly like the patient who dials again.
    ["from the patient's number", { caller: PATIENT }, 4],
  ] as const)
    it(`gets a bounded number of callbacks: ${how}`, async () => {
      const site = await new NightShift().start();
      site.forward(PATIENT, forward);
      await site.bye(site.callIn());
      for (let count = 0; count < 6 && site.callbacks[0]?.isGivenUp !== true; count += 1) {
        site.nodes.a.register(AGENT, String(count));
        await site.pickUp(AGENT);
        await site.clock.advance(4000);
      }
      assert.equal(
        [countDialled(site, PATIENT), site.callbacks[0]?.isGivenUp, site.closings, site.loopAlarms],
        [attempts, true, [], ['forwardLoops']],
      );
    });

  it('returns an ordinary caller who was passed on to it to the queue', async () => {
    const site = await new NightShift().start();
    site.forward(DOCTOR, { to: HOSPITAL });
    const call = site.control.legs.findCall(site.dial('a', PATIENT, HOSPITAL).legId)!;
    call.apply({ kind: 'dialled', target: { kind: 'trunk', trunkIds: ['main'], number: DOCTOR } });
    await site.clock.advance(4000);
    assert.equal([site.channels, site.control.calls.states.length], [1, 1]);
    assert.equal(site.control.ownCalls.alarms, [{ code: 'forwardLoops', detail: '…9000' }]);
  });
});

spec('a second emergency while the external number rings', (it) => {
  async function ringMobile() {
    const site = await new NightShift().start();
    const first = site.callIn();
    await site.timeUntil(() => site.rings(DUTY_MOBILE));
    return { site, first };
  }

  for (const [who, from, isDiverted] of [
    ['another patient', SECOND, false],
    ['a patient who has dialled the duty mobile', SECOND, true],
    ['the same ward', PATIENT, false],
    ['the duty doctor', DUTY_MOBILE, false],
  ] as const)
    it(`is queued within 3 s, and is called back if it gives up: ${who}`, async () => {
      const { site } = await ringMobile();
      site.nodes.a.diversions = isDiverted ? [{ number: DUTY_MOBILE, isPrivate: false }] : [];
      const second = site.callIn(from);
      await site.clock.advance(from === SECOND ? 0 : 3000);
      assert.equal([second.state, site.control.queue.waiting.length], ['ringing', 2]);
      await site.clock.advance(1000);
      assert.equal(
        [site.ringing(DUTY_MOBILE).length, site.loopAlarms],
        [1, isDiverted ? ['externalLoops'] : []],
      );
      await site.bye(second);
      assert.equal(
        site.callbacks.map(({ number }) => number),
        [from],
      );
    });

  it('interrupts the duty mobile only once, however many calls come from the same number', async () => {
    const { site } = await ringMobile();
    for (let count = 0; count < 3; count += 1) {
      site.callIn();
      await site.clock.advance(4000);
    }
    assert.equal([countDialled(site, DUTY_MOBILE), site.control.queue.waiting.length], [2, 4]);
  });

  it('is not delayed if it is the first caller, who has hung up and dials again', async () => {
    const { site, first } = await ringMobile();
    await site.bye(first);
    site.callIn();
    assert.equal([site.control.queue.waiting.length, site.callbacks], [1, []]);
  });
});

spec('an outsider who forges a caller number', (it) => {
  for (const from of [HOSPITAL, DUTY_MOBILE, PATIENT])
    for (const [node, holdMs] of [
      ['a', 500],
      ['b', 1000],
      ['a', 2900],
    ] as const)
      it(`takes at most 4 s of ringing from an emergency: ${from}, ${String(holdMs)} ms at node ${node}`, async () => {
        const site = await new NightShift().start();
        site.callIn();
        await site.timeUntil(() => site.rings(DUTY_MOBILE));
        let silentMs = 0;
        for (let count = 0; count < 15; count += 1) {
          const forged = site.dial(node, from, HOSPITAL);
          for (let ms = 0; ms < 4000; ms += 100) {
            await (ms === holdMs ? site.bye(forged) : site.clock.advance(100));
            if (!site.rings(DUTY_MOBILE)) silentMs += 100;
          }
        }
        assert.ok(silentMs <= holdMs + 300, `silent for ${String(silentMs)} ms`);
        assert.equal([countDialled(site, DUTY_MOBILE), site.loopAlarms], [2, ['externalMayLoop']]);
      });

  it('cannot cancel a later attempt for the same emergency', async () => {
    const site = await new NightShift().start();
    site.callIn();
    await site.timeUntil(() => site.rings(DUTY_MOBILE));
    await site.bye(site.dial('a', HOSPITAL, HOSPITAL));
    await site.bye(await site.pickUp(DUTY_MOBILE));
    await site.timeUntil(() => site.rings(DUTY_MOBILE));
    const [leg] = site.ringing(DUTY_MOBILE);
    await site.bye(site.dial('a', HOSPITAL, HOSPITAL));
    assert.is(leg?.state, 'ringing');
  });

  it('cannot have the duty mobile paused with emergencies of its own', async () => {
    const site = await new NightShift().start();
    for (const from of [STRANGER, SECOND]) {
      const own = site.callIn(from);
      await site.timeUntil(() => site.rings(DUTY_MOBILE));
      await site.bye(site.dial('a', from, HOSPITAL));
      await site.bye(own);
    }
    site.callIn();
    assert.ok((await site.timeUntil(() => site.rings(DUTY_MOBILE))) < 16_000);
  });
});
