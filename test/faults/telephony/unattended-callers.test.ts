/** Checks on a lab site, with production timers, that no caller is left alone and that no working call is cut off. */
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import { CallLab, isOver, rings, type Phone } from '#test/support/box/call-lab.js';
import { greet } from '#test/support/box/emergency-ends.js';
import { BARESIP_HZ, LabBaresip, type BaresipOptions } from '#test/support/box/lab-baresip.js';
import { clock, DR_ADDRESSES, makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, StorySite } from '#test/support/site/story.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const APPOINTMENTS = '01065129114';
const QUIET_MS = 90_000;
const AT_DR = { server: { address: DR_ADDRESSES.d, port: 5060 } };

spec('callers without a person', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  let site: StorySite;

  before({ deadlineMs: 90_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    site = new StorySite(box, lab);
    await lab.openCarrier();
  });

  /** Plugs in a phone for one test, and logs its agent in unless told otherwise. */
  async function plugIn(t: TestContext, extension: string, more: Partial<OpenUaCommand> = {}, logsIn = true) {
    const phone = await lab.plugIn(extension, more);
    if (logsIn) await lab.logIn(phone, extension.replace(/^8/, '1'));
    t.defer(async () => {
      await lab.reset([], box.isOn('a') ? 'a' : 'b');
      await lab.dialCode(phone, '*12');
      await lab.phones.register(extension, 0);
      await lab.phones.command({ do: 'close', agent: extension });
    });
    return phone;
  }

  /** Takes the phone off the network without any signalling. It is back for the clean-up. */
  async function cutPower(t: TestContext, { extension }: Phone): Promise<void> {
    await lab.phones.command({ do: 'close', agent: extension });
    t.defer(async () => {
      await lab.plugIn(extension);
    });
  }

  async function ringsWithin({ extension }: Phone, limitMs: number): Promise<void> {
    const startMs = clock.monotonicMs();
    await lab.until(lab.phones, extension, undefined, rings, `${extension} rings`, limitMs);
    console.log(`${extension} rang after ${(clock.monotonicMs() - startMs).toFixed()} ms`);
  }

  /** Connects a caller to an agent whose phone we did not write. */
  async function connectBaresip(
    t: TestContext,
    extension: string,
    transport: BaresipOptions['transport'],
    number: string,
  ) {
    const baresip = new LabBaresip(t, box, { extension, server: SERVICE_ADDRESSES.a, transport });
    await baresip.program.shows(/200 OK.*binding/);
    const [seat, agentId] = [`seat-${extension}`, extension.replace(/^8/, '1')];
    await box.requestCallControl('a', 'commandSeat', {
      seat,
      command: 'login',
      numbers: [agentId, examplePin(agentId)],
    });
    t.defer(async () => {
      await box.requestCallControl(box.isOn('a') ? 'a' : 'b', 'commandSeat', { seat, command: 'logout' });
    });
    const callerLeg = await site.dial(number, `1380014${extension}`);
    await baresip.program.shows(/Incoming call from/);
    await baresip.command('accept');
    await lab.hears(lab.trunk, 'carrier', callerLeg, BARESIP_HZ);
    return { baresip, callerLeg };
  }

  it('returns an emergency to a phone that recovers before a colleague answers', async (t) => {
    const { baresip, callerLeg } = await connectBaresip(t, '8010', 'udp', EMERGENCY_NUMBER);
    const colleague = await plugIn(t, '8002');
    baresip.program.child.kill('SIGSTOP');
    await ringsWithin(colleague, 10_000);
    baresip.program.child.kill('SIGCONT');
    await lab.until(lab.phones, colleague.extension, undefined, isOver, 'the colleague stops ringing');
    await lab.hears(lab.trunk, 'carrier', callerLeg, BARESIP_HZ);
  });

  it("rings a colleague within 10 s when the agent's phone loses power in an emergency", async (t) => {
    const failing = await plugIn(t, '8001');
    const { callerLeg } = await site.answer(failing, await site.dial(EMERGENCY_NUMBER, '13800141001'));
    const colleague = await plugIn(t, '8002');
    await cutPower(t, failing);
    await ringsWithin(colleague, 10_000);
    await site.answer(colleague, callerLeg);
  });

  it('rings a colleague within 10 s when the phone loses power while it holds an emergency', async (t) => {
    const failing = await plugIn(t, '8001');
    const call = await site.answer(failing, await site.dial(EMERGENCY_NUMBER, '13800141002'));
    const colleague = await plugIn(t, '8002');
    await lab.phones.command({ do: 'hold', call: call.agentLeg, isHolding: true });
    await site.hearsMusic(call.callerLeg);
    await cutPower(t, failing);
    await ringsWithin(colleague, 10_000);
    await site.answer(colleague, call.callerLeg);
  });

  it('rings a colleague within 20 s of a transfer that the ward does not answer', async (t) => {
    const agent = await plugIn(t, '8001');
    const { callerLeg, agentLeg } = await site.answer(
      agent,
      await site.dial(EMERGENCY_NUMBER, '13800141003'),
    );
    const [colleague, ward] = [await plugIn(t, '8002'), await plugIn(t, '8009', {}, false)];
    await lab.phones.command({ do: 'refer', call: agentLeg, to: ward.extension });
    await lab.phones.command({ do: 'hangUp', call: agentLeg });
    await ringsWithin(colleague, 20_000);
    await ringsWithin(ward, 1000);
    await site.answer(colleague, callerLeg);
  });

  it("queues an ordinary caller again within 30 s when the agent's phone loses power", async (t) => {
    const failing = await plugIn(t, '8005');
    const { callerLeg } = await site.answer(failing, await site.dial(MAIN_NUMBER, '13800141004'));
    const colleague = await plugIn(t, '8006');
    await cutPower(t, failing);
    await ringsWithin(colleague, 30_000);
    await site.answer(colleague, callerLeg);
  });

  it('rings a registered emergency phone when no agent is logged in', async (t) => {
    const phone = await plugIn(t, '8003', {}, false);
    await site.answer(phone, await site.dial(EMERGENCY_NUMBER, '13800141005'));
  });

  it('hands an emergency to an agent at the DR site on standby', async (t) => {
    const phone = await plugIn(t, '8004', AT_DR);
    const callerLeg = await site.dial(EMERGENCY_NUMBER, '13800141006');
    await ringsWithin(phone, 3000);
    const { agentLeg } = await site.answer(phone, callerLeg);
    const [call] = await box.requestCallControl('d', 'calls');
    assert.equal([call?.caller.number, call?.isEmergency], ['13800141006', true]);
    await lab.untilConversations();
    await lab.phones.command({ do: 'hangUp', call: agentLeg });
    await lab.until(lab.trunk, 'carrier', callerLeg, isOver, 'the caller receives a BYE');
  });

  it('hands an emergency that reaches the DR site on standby to an agent at the primary site', async (t) => {
    const phone = await plugIn(t, '8002');
    const callerLeg = await lab.trunk.call(
      'carrier',
      `sip:${EMERGENCY_NUMBER}@${DR_ADDRESSES.d}`,
      '13800141007',
    );
    await ringsWithin(phone, 3000);
    await site.answer(phone, callerLeg);
  });

  it('tells a caller whom nobody answers how to get help, raises an alarm and keeps the call', async (t) => {
    const callerLeg = await site.dial(EMERGENCY_NUMBER, '13800141008');
    await waitFor(
      'the alarm is raised',
      async () => {
        const { alarms = [] } = await box.requestCallControl('a', 'status');
        return alarms.some(({ code }) => code === 'emergencyUnanswered') || notYet(alarms);
      },
      { deadlineMs: 35_000, intervalMs: 500 },
    );
    await lab.until(lab.trunk, 'carrier', callerLeg, ({ progress }) => progress === 'up', 'the advice plays');
    await site.answer(await plugIn(t, '8003', {}, false), callerLeg);
  });

  it(
    'cuts nobody off during 90 s of mute, hold and silence suppression, across a takeover',
    { deadlineMs: 180_000 },
    async (t) => {
      const connect = async (extension: string, more: Partial<OpenUaCommand>, number: string) => {
        const phone = await plugIn(t, extension, more);
        const callerLeg = await site.dial(number, `1380014${extension}`);
        const { id } = await lab.until(lab.phones, extension, undefined, rings, `${extension} rings`);
        await lab.phones.command({ do: 'answer', call: id });
        await site.untilCall(`1380014${extension}`, 'is connected', ({ name }) => name === 'talking');
        await greet(lab.phones, id);
        return { phone, callerLeg, agentLeg: id };
      };
      const [muted, suppressed] = [{ rtpEvery: 0 }, { rtpEvery: 400 }];
      await connect('8001', muted, EMERGENCY_NUMBER);
      await connect('8002', suppressed, EMERGENCY_NUMBER);
      await connect('8005', muted, MAIN_NUMBER);
      await connect('8006', suppressed, MAIN_NUMBER);
      await connect('8007', { ...muted, protocol: 'tcp' }, APPOINTMENTS);
      const held = [
        await connect('8003', muted, EMERGENCY_NUMBER),
        await connect('8008', muted, APPOINTMENTS),
      ];
      for (const { agentLeg } of held)
        await lab.phones.command({ do: 'hold', call: agentLeg, isHolding: true });
      // Its TLS connection is lost in the takeover.
      const { baresip } = await connectBaresip(t, '8011', 'tls', MAIN_NUMBER);
      await baresip.command('hold');
      const colleague = await plugIn(t, '8004');
      const connected = async (node: string) =>
        (await box.requestCallControl(node, 'calls'))
          .map(({ name, caller, other }) => `${name} ${String(caller.number)} ${String(other?.seatId)}`)
          .toSorted();
      const atFirst = await connected('a');
      const callsAtColleague = (await lab.phones.calls(colleague.extension)).length;

      // The sleeps are the subject of the test.
      await clock.sleep(QUIET_MS / 2);
      await box.kill('a');
      const shownBeforeTakeover = baresip.program.output.length;
      await clock.sleep(QUIET_MS / 2);

      assert.equal([atFirst.length, await connected('b')], [8, atFirst]);
      assert.is((await lab.phones.calls(colleague.extension)).length, callsAtColleague);
      // The phone that holds its call sends no audio, so it must have been asked over its new connection.
      const pings = baresip.program.output.slice(shownBeforeTakeover).match(/^CSeq: \d+ OPTIONS/gm) ?? [];
      assert.ok(pings.length >= 4, `${String(pings.length)} OPTIONS requests and responses`);
    },
  );
});
