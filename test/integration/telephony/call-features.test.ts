/** Checks redirects, diversions, pickup and connected identity on a lab site, with SIPp and baresip as peers. */
import { readFile } from 'node:fs/promises';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { CallLab, CARRIER_HZ, isOver, rings, type Phone } from '#test/support/box/call-lab.js';
import { BARESIP_HZ, LabBaresip } from '#test/support/box/lab-baresip.js';
import { makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { Sipp } from '#test/support/sip/sipp.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const APPOINTMENTS = '01065129114';

function redirectScenario(contact: string): string {
  const lines = [
    'SIP/2.0 302 Moved Temporarily',
    '[last_Via:]',
    '[last_From:]',
    '[last_To:];tag=r[call_number]',
    '[last_Call-ID:]',
    '[last_CSeq:]',
    contact,
    'Content-Length: 0',
  ];
  return `<?xml version="1.0" encoding="UTF-8"?>
<scenario name="redirect">
<recv request="INVITE"/>
<send><![CDATA[\n\n${lines.join('\n')}\n\n]]></send>
<recv request="ACK"/>
</scenario>`;
}

spec('call features with other SIP stacks', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  let agent: Phone;

  before({ deadlineMs: 90_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    // Port 5060 is left to SIPp.
    await lab.openCarrier({ port: 5070, policy: { kind: 'answer', afterMs: 0 } });
    agent = await lab.plugIn('8007');
    await lab.logIn(agent, '1007');
  });

  const untilRinging = () => lab.until(lab.phones, agent.extension, undefined, rings, 'the seat rings');

  it("follows a carrier's 302 past a forbidden target", async (t) => {
    t.defer(() => lab.reset([agent]));
    const contact =
      'Contact: <sip:0088213000000@10.77.0.20:5070>\nContact: <sip:13900139000@10.77.0.20:5070>;q=0.5';
    const { namespace } = getSpace(box.plan, 'trunk');
    const sipp = new Sipp({
      scenario: redirectScenario(contact),
      address: '10.77.0.20',
      port: 5060,
      namespace,
      extra: ['-aa'],
    });
    t.defer(() => sipp.stop());
    await waitFor(
      'SIPp answers for the main trunk',
      async () => {
        const trunks = await box.requestCallControl('a', 'trunks');
        return trunks[0]?.isUp === true || notYet(trunks);
      },
      { deadlineMs: 40_000 },
    );
    const call = await lab.phones.call(agent.extension, '13800138000');
    await lab.hears(lab.phones, agent.extension, call, CARRIER_HZ);
    assert.equal(
      (await lab.trunk.calls('carrier')).map(({ dialled }) => dialled.slice(-11)),
      ['13900139000'],
    );
  });

  it('routes a diverted call by the original number, which it stores encrypted', async (t) => {
    t.defer(() => lab.reset([agent]));
    const headers = [
      ['Diversion', '<sip:01088880000@carrier.example>;reason=no-answer'],
      ['Diversion', `"Booking, desk" <sip:${APPOINTMENTS}@carrier.example>;reason=unconditional`],
    ] as const;
    await lab.trunk.command({ do: 'call', agent: 'carrier', to: MAIN, from: '13800150001', headers });
    await untilRinging();
    const [call] = await box.requestCallControl('a', 'calls');
    assert.is(call?.divertedFrom, APPOINTMENTS);
    const [[detail] = []] = await waitFor('the step is stored', async () => {
      const rows = await lab.query("SELECT detail FROM call_steps WHERE kind = 'diverted'");
      return rows.length > 0 && rows;
    });
    assert.not.match(String(detail), /65129114/);
  });

  for (const [code, node, extension] of [
    ['*8*8007', 'a', '8009'],
    ['*8', 'b', '8010'],
  ] as const)
    it(`lets baresip pick up with ${code} at node ${node}, and shows it who is there`, async (t) => {
      t.defer(() => lab.reset([agent]));
      const phone = new LabBaresip(t, box, { extension, server: SERVICE_ADDRESSES[node], transport: 'udp' });
      await phone.program.shows(/200 OK.*binding/);
      const patient = await lab.trunk.call('carrier', APPOINTMENTS, '13800150002');
      const { id } = await untilRinging();
      await phone.command('dial', code);
      await lab.until(lab.phones, agent.extension, id, isOver, 'the seat stops ringing');
      await lab.hears(lab.trunk, 'carrier', patient, BARESIP_HZ);
      await phone.program.shows(
        /INVITE sip:[^]{0,700}P-Asserted-Identity: "13800150002" <sip:13800150002@10/,
      );
      const headers = [['P-Asserted-Identity', '<sip:13800150003@carrier.example>']] as const;
      await lab.trunk.command({ do: 'ask', call: patient, method: 'UPDATE', headers });
      await phone.program.shows(/P-Asserted-Identity: "13800150003"/);
      await lab.hears(lab.trunk, 'carrier', patient, BARESIP_HZ);
      await phone.command('hangup');
      await lab.until(lab.trunk, 'carrier', patient, isOver, 'the call ends');
    });

  it('keeps a call that was picked up across nodes when its node fails, and logs a 403', async () => {
    const picker = await lab.plugIn('8012', { isSecure: true }, 'b');
    const patient = await lab.trunk.call('carrier', APPOINTMENTS, '13800150004');
    await untilRinging();
    const call = await lab.phones.call(picker.extension, '*88007');
    const hearEachOther = () =>
      lab.waitForTwoWayAudio(
        [lab.trunk, 'carrier', patient, CARRIER_HZ],
        [lab.phones, picker.extension, call, picker.hz],
      );
    await hearEachOther();
    assert.is(await lab.trunk.command({ do: 'refer', call: patient, to: '8005' }), 403);
    await waitFor('the refusal is logged', async () =>
      /"method":"REFER","address":"10\.77\.0\.20".*"reason":.*403/.test(
        await readFile(`${box.stateFolder}/a/log/calls.log`, 'utf8'),
      ),
    );
    await box.kill('a');
    await hearEachOther();
    await lab.phones.command({ do: 'hangUp', call });
    await lab.until(lab.trunk, 'carrier', patient, isOver, 'the call ends');
  });
});
