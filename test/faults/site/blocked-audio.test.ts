/** Phones and a carrier outside the media networks, on a lab site with its real firewall (docs/adr/0092). */
import type { GoLiveResult } from '#ops/drill/go-live-contract.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { wardline } from '#test/support/backup/backup-commands.js';
import { CallLab, CARRIER_HZ, rings } from '#test/support/box/call-lab.js';
import { addNat, addPhoneAddress } from '#test/support/box/eavesdropper.js';
import { makeTestBox, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { sendApproved } from '#test/support/site/operations.js';
import type { PanelSession } from '#test/support/site/panel-session.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, StorySite } from '#test/support/site/story.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 40_000, intervalMs: 500 };

spec('audio that the firewall would drop', { deadlineMs: 150_000 }, (it, before) => {
  const { box } = makeTestBox({ isManaged: true, isAllDay: true, hasDemoLogin: true, site: RELAXED_TIMERS });
  let site: StorySite;
  let operator: PanelSession;

  /** Runs the go-live check, and returns the problems of the lines for phones and the emergency path. */
  async function doctor(): Promise<string> {
    const { lines } = JSON.parse(await wardline(box, 'a', 'doctor', '--json')) as GoLiveResult;
    return lines
      .filter(({ id }) => id === 'phones' || id === 'emergency')
      .flatMap(({ id, problems }) => problems.map(({ code, text }) => `${id} ${code} ${text}`))
      .join('\n');
  }

  function untilAlarm(isRaised: boolean): Promise<unknown> {
    return waitFor(
      `the alarm is ${isRaised ? 'raised' : 'cleared'}`,
      async () => {
        const { alarms } = await operator.get<SiteSnapshot>('live');
        const found = alarms.some(({ code, severity }) => code === 'audioBlocked' && severity === 'critical');
        return found === isRaised || notYet(alarms);
      },
      SLOW,
    );
  }

  /** Applies the fix that the alarm offers, which must be for exactly these networks. */
  async function admit(...networks: string[]): Promise<void> {
    await untilAlarm(true);
    const fixes = await operator.get<readonly { network: string }[]>('devices/blocked-audio');
    assert.equal(fixes.map(({ network }) => network).toSorted(), networks);
    await operator.post('devices/blocked-audio/admit', { networks });
    await untilAlarm(false);
  }

  before(async (t) => {
    site = new StorySite(box, await CallLab.start(t, box));
    await site.lab.openCarrier({ policy: { kind: 'return' } });
    await site.lab.openCarrier({ agent: 'backup', user: 'backup', port: 5070, policy: { kind: 'return' } });
    operator = await site.panel('operations');
    for (const trunk of ['main', 'backup'])
      await operator.post('test-calls', { number: '+861065129120', trunk });
  });

  it('fails the emergency path before any call, and one request makes the phone audible', async (t) => {
    await addPhoneAddress(t, box, '10.77.0.60');
    const phone = await site.logInAgent('8001', 'a', { address: '10.77.0.60' });
    assert.match(await doctor(), /^emergency GO_LIVE_AUDIO_BLOCKED .*8001 \(10\.77\.0\.60\)/m);

    await admit('10.77.0.60');
    assert.not.match(await doctor(), /^emergency|AUDIO/m);
    const { agentLeg } = await site.answer(phone, await site.dial(EMERGENCY_NUMBER, '13800137411'));
    await site.lab.untilConversations();
    await site.lab.phones.command({ do: 'hangUp', call: agentLeg });
    await site.lab.phones.register('8001', 0);
  });

  it('admits the NAT router of a phone whose own address is in a phone network', async (t) => {
    await addPhoneAddress(t, box, '10.77.0.61');
    await addNat(t, box, '10.77.0.105', '10.77.0.61');
    const phone = await site.logInAgent('8005');
    await admit('10.77.0.105', '10.77.0.61');
    const { agentLeg } = await site.answer(phone, await site.dial(MAIN_NUMBER, '13800137412'));
    await site.lab.phones.command({ do: 'hangUp', call: agentLeg });
    await site.lab.dialCode(phone, '*12');
    await site.lab.phones.register('8005', 0);
  });

  it('finds a phone that is registered only at the DR site', async (t) => {
    await addPhoneAddress(t, box, '10.77.0.62');
    const { serviceAddress } = box.site.nodes.find(({ id }) => id === 'd')!;
    await site.registerPhone('8003', 'a', {
      address: '10.77.0.62',
      server: { address: serviceAddress!, port: 5060 },
    });
    assert.match(await doctor(), /^phones GO_LIVE_AUDIO_BLOCKED .*8003 \(10\.77\.0\.62\)/m);
    await admit('10.77.0.62');
    await site.lab.phones.register('8003', 0);
  });

  it("finds a carrier's unlisted media gateway in a call, and repairs that call", async () => {
    await box.runIn('trunk', ['ip', 'address', 'add', '10.77.0.21/32', 'dev', 'eth0']);
    const trunk = {
      id: 'second',
      kind: 'static',
      host: '10.77.0.21',
      allowedSources: ['10.77.0.21'],
      mediaNetworks: ['203.0.113.1'],
      callsMax: 30,
      callerId: '+861065129000',
      drWay: 'manual',
    };
    await sendApproved(await site.panel('dutyManager'), 'weakerCheck', () => operator.post('trunks', trunk));
    await site.lab.openCarrier({ agent: 'gateway', address: '10.77.0.21' });
    const phone = await site.logInAgent('8006');
    const callerLeg = await site.lab.trunk.call('gateway', MAIN_NUMBER, '13800137413');
    const ringing = await site.lab.until(site.lab.phones, '8006', undefined, rings, '8006 rings');
    await site.lab.phones.command({ do: 'answer', call: ringing.id });

    await admit('10.77.0.21');
    await site.lab.waitForTwoWayAudio(
      [site.lab.trunk, 'gateway', callerLeg, CARRIER_HZ],
      [site.lab.phones, '8006', ringing.id, phone.hz],
    );
  });
});
