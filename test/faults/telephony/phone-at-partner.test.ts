/** Tests calls at node A with TLS phones that are registered only at node B, through the failure of each node (ADR 180). */
import { CallLab, CARRIER_HZ, isOver, rings, type Party, type Phone } from '#test/support/box/call-lab.js';
import { isEverythingInSync, makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });

spec('TLS phones that are registered only at the partner', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let agent: Phone;
  let colleague: Phone;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier();
    const atB = { protocol: 'tls', server: { address: SERVICE_ADDRESSES.b, port: 5061 } } as const;
    agent = await lab.plugIn('8005', atB, 'b');
    colleague = await lab.plugIn('8006', atB, 'b');
    await lab.logIn(agent, '1005');
  });

  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];

  async function answer(phone: Phone, caller: Party): Promise<string> {
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, `${phone.extension} rings`);
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(caller, party(phone, id));
    return id;
  }

  async function connect(): Promise<{ patient: string; seat: string }> {
    const patient = await lab.trunk.call('carrier', '01065129000', '13800138000');
    return { patient, seat: await answer(agent, carrier(patient)) };
  }

  /** The hold shows that the phone's requests reach the call, and the BYE that the call's reach the phone. */
  async function holdAndEnd(patient: string, phone: Phone, seat: string): Promise<void> {
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
    assert.is(await lab.phones.command({ do: 'hold', call: seat, isHolding: true }), 200);
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await lab.until(lab.phones, phone.extension, seat, isOver, 'the call ends at the phone');
  }

  it('complete an attended transfer to each other', async () => {
    const { patient, seat } = await connect();
    assert.is(await lab.phones.command({ do: 'hold', call: seat, isHolding: true }), 200);
    const consultation = await lab.phones.call(agent.extension, colleague.extension);
    const consulted = await answer(colleague, party(agent, consultation));
    const refer = { do: 'refer', call: seat, to: colleague.extension, replaced: consultation } as const;
    assert.is(await lab.phones.command(refer), 202);
    await holdAndEnd(patient, colleague, consulted);
    await lab.reset([agent]);
  });

  it("keep a call when the call's node fails", async () => {
    const { patient, seat } = await connect();
    await box.kill('a');
    await holdAndEnd(patient, agent, seat);
    await lab.reset([agent], 'b');
  });

  it("keep a call when the call's address fails back", async () => {
    const { patient, seat } = await connect();
    await box.powerOn('a');
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 60_000 });
    assert.ok(await box.failBackAll());
    await waitFor(
      'node A has the call',
      async () => (await box.requestCallControl('a', 'calls')).length === 1,
    );
    await holdAndEnd(patient, agent, seat);
    await lab.reset([agent]);
  });

  it("keep a call when the phone's node fails", async () => {
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 60_000 });
    const { patient, seat } = await connect();
    await box.kill('b');
    await waitFor(
      'the phone has registered again',
      async () => (await lab.phones.register(agent.extension)) === 200,
      {
        deadlineMs: 60_000,
      },
    );
    await holdAndEnd(patient, agent, seat);
  });
});
