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
    for (const [callsMax, hasDiversion] of [
      [1, true],
      [1, false],
      [8, true],
      [8, false],
    ] as const)
      it(`takes three channels, raises the alarm and causes no callback: ${how}, ${String(callsMax)} lines, ${hasDiversion ? 'with' : 'without'} Diversion`, async () => {
        const site = await new NightShift().start({ callsMax });
        site.forward(DUTY_MOBILE, { ...forward, hasDiversion });
        const caller = site.callIn();
        await site.wait(120);
        assert.equal(site.loopAlarms, [hasDiversion ? 'externalLoops' : 'externalMayLoop']);
        await site.pickUp(AGENT);
        await site.clock.advance(5000);
        await site.bye(caller);
        await site.clock.advance(5000);
        assert.equal(
          [site.channelsPeak, site.callbacks, site.channels, site.closings, site.entryIds.length],
          [3, [], 0, ['conversation'], 1],
        );
        // All copies of one emergency share a question, unless the carrier has answered it or they were no emergencies.
        const isRejected = hasDiversion && forward.caller !== HOSPITAL;
        assert.is(site.doubtedNumbers.length, Number(!isRejected && forward.to === undefined));
      });

  // The first copy cannot be told from a real caller who gives up, so it has an entry, and so has one that
  // comes over the backup trunk before the first has ended. The later ones have none.
  for (const [how, forward, delayMs, entries] of [
    ['presents an unrelated number', { caller: STRANGER }, 20, 2],
    [
      'presents it after 12 s, at the other node',
      { caller: STRANGER, afterMs: 12_000, homeNodeId: 'b' },
      20,
      2,
    ],
    ['presents no number', { caller: '' }, 20, 2],
    ['presents an unrelated number at the main number', { caller: STRANGER, to: HOSPITAL }, 20, 1],
    ['takes 3.5 s for a CANCEL', {}, 3500, 2],
    ['takes 9 s for it, and presents the mobile', { caller: DUTY_MOBILE, homeNodeId: 'b' }, 9000, 2],
    ['takes 3.5 s for it, and presents an unrelated number', { caller: STRANGER }, 3500, 3],
  ] as const)
    for (const callsMax of [1, 8])
      it(`is bounded and reported if the carrier ${how}: ${String(callsMax)} lines`, async () => {
        const site = await new NightShift().start({ callsMax });
        site.forward(DUTY_MOBILE, forward);
        site.delayMs = delayMs;
        const caller = site.callIn();
        await site.wait(300);
        await site.bye(caller);
        await site.wait(60);
        assert.equal(
          [site.loopAlarms, site.channels, site.entryIds.length],
          [['externalMayLoop'], 0, entries],
        );
        assert.ok(site.callbacks.some(({ number }) => number === PATIENT));
        assert.ok(site.callbacks.length <= entries && site.channelsPeak <= 7, String(site.channelsPeak));
      });

  it('is recognised in the next emergency by the unrelated number that it has presented', async () => {
    const site = await new NightShift().start();
    site.forward(DUTY_MOBILE, { caller: STRANGER });
    for (const from of [PATIENT, SECOND]) {
      const caller = site.callIn(from);
      await site.wait(20);
      await site.bye(caller);
      await site.wait(1);
    }
    assert.equal([site.loopAlarms, site.entryIds.length, site.channelsPeak], [['externalMayLoop'], 3, 3]);
  });

  it('asks once, and lists no second emergency, if the carrier names the mobile and withholds the caller', async () => {
    const site = await new NightShift().start({ callsMax: 8 });
    site.forward(DUTY_MOBILE, { caller: '', hasDiversion: true });
    const caller = site.callIn();
    await site.wait(120);
    await site.bye(caller);
    await site.wait(5);
    assert.equal(
      [site.loopAlarms, site.channelsPeak, site.entryIds.length, site.doubtedNumbers],
      [['externalLoops'], 3, 1, ['']],
    );
  });

  it('does not fill several lines with the copies of a withheld caller', async () => {
    const site = await new NightShift().start({ callsMax: 8 });
    site.forward(DUTY_MOBILE);
    site.callIn('');
    await site.wait(300);
    assert.equal([site.channelsPeak, site.entryIds.length], [5, 2]);
  });

  for (const caller of [undefined, HOSPITAL])
    it(`gives each of three patients one entry if it presents ${caller ?? 'their numbers'}`, async () => {
      const site = await new NightShift().start({ callsMax: 8 });
      site.forward(DUTY_MOBILE, { caller });
      for (const from of [PATIENT, SECOND, STRANGER]) site.callIn(from);
      await site.wait(300);
      assert.equal([site.channelsPeak, site.entryIds.length, site.callbacks], [9, 3, []]);
    });

  it('loses no second caller from the same ward', async () => {
    const site = await new NightShift().start();
    site.forward(DUTY_MOBILE);
    const first = site.callIn();
    await site.wait(20);
    const second = site.callIn();
    await site.pickUp(AGENT);
    await site.bye(second);
    await site.wait(5);
    await site.bye(first);
    assert.equal([site.entryIds.length, site.callbacks.length], [2, 1]);
  });

  it('is tried again twice a minute, and clears the alarm on both nodes once a person accepts', async () => {
    const site = await new NightShift().start();
    site.forward(DUTY_MOBILE, { hasDiversion: true });
    site.callIn();
    await site.clock.advance(60_000);
    // Each of the two trunks is tried after 15 s and after 45 s.
    assert.is(site.countDialled(DUTY_MOBILE), 4);
    site.forwards.clear();
    await site.press(await site.pickUp(DUTY_MOBILE), '1');
    await site.clock.advance(1000);
    assert.equal([site.loopAlarms, site.control.calls.states[0]?.name], [[], 'talking']);
  });

  for (const homeNodeId of ['a', 'b'] as const)
    it(`still has the patient called back who gives up while a copy rings at node ${homeNodeId}`, async () => {
      const site = await new NightShift().start();
      site.forward(DUTY_MOBILE, { homeNodeId });
      site.delayMs = 1000;
      const caller = site.callIn();
      await site.wait(20);
      await site.bye(caller);
      await site.wait(4);
      assert.equal([site.callbacks.map(({ number }) => number), site.entryIds.length], [[PATIENT], 1]);
    });

  it('causes no callback with a copy that arrives just after an agent has answered', async () => {
    const site = await new NightShift().start();
    site.callIn();
    await site.timeUntil(() => site.rings(DUTY_MOBILE));
    await site.answer(AGENT);
    await site.bye(site.callIn());
    await site.wait(1);
    assert.equal([site.callbacks, site.entryIds.length], [[], 1]);
  });

  for (const forward of [{ hasDiversion: true }, { homeNodeId: 'b' }] as const)
    it(`fails the test call without ringing a seat: ${JSON.stringify(forward)}`, async () => {
      const site = await new NightShift().start();
      site.forward(DUTY_MOBILE, forward);
      let outcome = '';
      void site.control.dutyMobileTest.run().then((result) => (outcome = result.outcome));
      assert.is(await site.peakDuring(5000, () => site.ringing(AGENT).length), 0);
      assert.equal([outcome, site.loopAlarms, site.entryIds], ['loops', ['externalLoops'], []]);
    });

  it("fails the test call although an agent accepts its copy with the hospital's number", async () => {
    const site = await new NightShift().start();
    site.forward(DUTY_MOBILE, { caller: HOSPITAL });
    const test = site.control.dutyMobileTest.run();
    await site.pickUp(AGENT);
    await site.press(
      [...site.legs.values()].find(({ party }) => party === DUTY_MOBILE)!,
      '1',
    );
    await site.wait(40);
    assert.equal([(await test).outcome, site.loopAlarms], ['loops', ['externalLoops']]);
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
        const agent = await site.pickUp(AGENT);
        // Without Diversion, the agent hears the hospital's own announcement.
        await site.clock.advance(13_000);
        if (agent.state !== 'over') await site.bye(agent);
        await site.wait(1);
      }
      assert.equal(
        [site.countDialled(PATIENT), site.callbacks[0]?.isGivenUp, site.closings, site.loopAlarms],
        [attempts, true, [], ['forwardLoops']],
      );
    });

  it('queues an ordinary caller whom it would be rung for again and again', async () => {
    const site = await new NightShift().start();
    site.forward(DOCTOR, { to: HOSPITAL });
    const { control } = site;
    const target = { kind: 'trunk', trunkIds: ['main'], number: DOCTOR } as const;
    control.dialPlan.planCall = () => ({ kind: 'dial', target, isOutbound: false });
    const caller = site.dial('a', PATIENT, HOSPITAL);
    await site.wait(10);
    assert.equal([site.channelsPeak, control.queue.waiting.length], [3, 1]);
    await site.bye(caller);
    await site.wait(1);
    assert.equal(
      [site.channels, control.ownCalls.loops.alarms],
      [0, [{ code: 'forwardLoops', detail: '…9000' }]],
    );
  });
});
