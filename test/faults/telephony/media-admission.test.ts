/** The firewall, source pinning and their alarms together on a lab site (docs/adr/0053). */
import type { ControlRejectedMedia } from '#cluster/contracts/call-control-status.js';
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import { CallLab, CARRIER_HZ, rings, type Party } from '#test/support/box/call-lab.js';
import { addNat, addPhoneAddress, assertSweepFails } from '#test/support/box/eavesdropper.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN_NUMBER = '01065129000';
/** rtpengine learns an endpoint until four seconds after an offer or answer. */
const LEARNING_MS = 4500;

spec('media admission', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;
  let callers = 0;

  before({ deadlineMs: 120_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
  });

  /** Logs in an agent, who answers a new call from the carrier. */
  async function connect(
    extension: string,
    options: Partial<OpenUaCommand> = {},
    number = MAIN_NUMBER,
  ): Promise<readonly [Party, Party]> {
    const phone = await lab.plugIn(extension, options);
    await lab.logIn(phone, `1${extension.slice(1)}`);
    callers += 1;
    const callerLeg = await lab.trunk.call('carrier', number, `1380013820${String(callers)}`);
    const { id } = await lab.until(lab.phones, extension, undefined, rings, `${extension} rings`);
    await lab.phones.command({ do: 'answer', call: id });
    return [
      [lab.trunk, 'carrier', callerLeg, CARRIER_HZ],
      [lab.phones, extension, id, phone.hz],
    ];
  }

  async function rejected(): Promise<readonly ControlRejectedMedia[]> {
    return (await box.requestCallControl('a', 'status')).rejectedMedia ?? [];
  }

  it('reports the sources that the firewall or pinning rejects, but no held or muted party', async (t) => {
    const [heldCaller, holder] = await connect('8005');
    await lab.waitForTwoWayAudio(heldCaller, holder);
    await lab.phones.command({ do: 'hold', call: holder[2], isHolding: true });
    await connect('8006', { rtpEvery: 0 });
    await addPhoneAddress(t, box, '10.77.0.60');
    await connect('8007', { address: '10.77.0.60' }, '01065129114');
    // This phone's own address is in the phone network, so it is pinned, but the NAT changes its address and port.
    await addNat(t, box, '10.77.0.108', '10.77.0.114');
    await connect('8008', {}, '01065129114');

    const findings = await waitFor(
      'both phones are reported',
      async () => {
        await assertSweepFails(box, lab, 'his');
        const found = await rejected();
        return found.length >= 2 ? found : notYet(found);
      },
      { deadlineMs: 30_000 },
    );
    assert.equal(
      findings
        .map(({ partyId, reason, source }) => `${partyId} ${reason} ${source.split(':')[0] ?? ''}`)
        .toSorted(),
      ['seat-8007 firewall 10.77.0.60', 'seat-8008 sdpMismatch 10.77.0.114'],
    );
    for (const extension of ['8005', '8006', '8007', '8008']) await lab.dialCode({ extension, hz: 0 }, '*12');
    await lab.reset([]);
  });

  it('resists a sweep from the phone network, also after a re-INVITE and a takeover', async (t) => {
    await addPhoneAddress(t, box, '192.168.50.2');
    await addNat(t, box, '192.168.50.2', '10.77.0.115');
    const calls = [
      await connect('8009', { address: '192.168.50.2' }, '01065129114'),
      await connect('8011'),
      await connect('8012', { isSecure: true }),
    ] as const;
    const untilTalking = (): Promise<unknown> =>
      Promise.all(calls.map((call) => lab.waitForTwoWayAudio(...call)));
    await untilTalking();
    await new Promise((resolve) => setTimeout(resolve, LEARNING_MS));
    await assertSweepFails(box, lab, 'phones');

    for (const [, agent] of calls.slice(1))
      assert.is(await lab.phones.command({ do: 'reinvite', call: agent[2] }), 200);
    await assertSweepFails(box, lab, 'phones');
    await untilTalking();
    assert.not.ok(
      (await rejected()).some(({ partyId }) => partyId === 'seat-8009'),
      'the phone behind NAT is not reported',
    );

    await box.kill('a');
    await assertSweepFails(box, lab, 'phones');
    await untilTalking();
    await assertSweepFails(box, lab, 'phones');
  });
});
