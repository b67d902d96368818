import { FakeClock } from '#cluster/base/clock.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { PlacedPair, specInEachPlacement } from '#test/support/fakes/placed-pair.js';
import { assert, spec } from '#test/support/spec.js';

const MAIN = '01065129000';
const EMERGENCY = '01065129120';
const PATIENT = '13800138000';
const OTHER = '13900139000';
const CARRIER = '10.77.0.20';
const SOON_MS = 500;

/** Two linked nodes. The phones 8005 to 8008 are registered, and an agent is logged in at 8005. */
async function openPair() {
  const clock = new FakeClock();
  const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
  a.connect(b);
  for (const extension of ['8005', '8006', '8007', '8008']) a.register(extension);
  await a.control.phones.command('seat-8005', { kind: 'login', agentId: '1005', pin: examplePin('1005') });
  const soon = (): Promise<void> => clock.advance(SOON_MS);
  await soon();
  /** Places a call and answers its first leg. */
  const connect = async (from: string, dialled: string): Promise<string> => {
    const callId = a.calls(from, dialled);
    await soon();
    a.answers(`${callId}-1`);
    await soon();
    return callId;
  };
  return { clock, a, b, soon, connect };
}

spec('connected identity', (it) => {
  it('is sent to the remaining phone after a blind transfer, and not in a plain call', async () => {
    const { a, soon, connect } = await openPair();
    const callId = await connect('8007', '8006');
    assert.equal(a.identities, []);
    void a.control.sip.onReferral(`${callId}-1`, { number: '8008', replaced: undefined });
    await soon();
    a.answers(`${callId}-2`);
    await soon();
    assert.equal(a.identities, [`${callId}-0 8008`]);
  });

  it("shows the patient to the consulted colleague, and nothing to the patient's carrier", async () => {
    const { a, soon, connect } = await openPair();
    const callId = await connect(PATIENT, MAIN);
    const consultation = await connect('8005', '8006');
    const sipCallId = a.control.calls.sessions.get(consultation)?.state.sipCallId ?? '';
    void a.control.sip.onReferral(`${callId}-1`, {
      number: '8006',
      replaced: { sipCallId, toTag: '', fromTag: '' },
    });
    await soon();
    assert.equal(a.identities, [`${consultation}-1 ${PATIENT}`]);
  });

  it('follows the carrier, keeps a withheld number withheld, and falls back to a re-INVITE', async () => {
    const { a, soon, connect } = await openPair();
    const callId = await connect(PATIENT, MAIN);
    a.updateStatus = 501;
    for (const number of [`+86${PATIENT}`, OTHER, '', OTHER]) {
      a.control.sip.onLeg({ kind: 'identity', legId: `${callId}-0`, number });
      await soon();
    }
    assert.equal(a.identities, [`${callId}-1 ${OTHER}`, `${callId}-1 `]);
    assert.equal(a.renegotiated, [`${callId}-1`, `${callId}-1`]);
  });

  it("ignores a phone's claim, and repeats an update that could not be delivered", async () => {
    const { a, clock, soon, connect } = await openPair();
    a.updateStatus = 503;
    const callId = await connect('8007', MAIN);
    a.control.sip.onLeg({ kind: 'identity', legId: `${callId}-0`, number: OTHER });
    await soon();
    a.updateStatus = 200;
    await clock.advance(10_000);
    assert.equal(a.identities, [`${callId}-0 8005`, `${callId}-0 8005`]);
  });
});

spec("a carrier's redirect", (it) => {
  /** Redirects an outbound call repeatedly, and returns the URIs that were called after the first. */
  async function redirect(
    ...contacts: readonly (readonly [string, string, number?])[]
  ): Promise<readonly string[]> {
    const { a, soon } = await openPair();
    const callId = a.calls('8005', PATIENT);
    for (const [index, [number, host, port]] of contacts.entries()) {
      await soon();
      const legId = `${callId}-${String(index + 1)}`;
      a.control.sip.onLeg({ kind: 'failed', legId, status: 302, redirects: [{ number, host, port }] });
    }
    await soon();
    return [...a.addresses.values()].slice(1).map((uri) => uri.replace(/^sip:(\+86)?/, ''));
  }
  const backup = `${PATIENT}@${CARRIER}:5070`;

  it("is followed to another number, and to another of the carrier's servers", async () => {
    assert.equal(await redirect([OTHER, CARRIER]), [`${OTHER}@${CARRIER}:5060`]);
    assert.equal(await redirect([PATIENT, CARRIER, 5080]), [`${PATIENT}@${CARRIER}:5080`]);
  });

  it('never leaves the carrier', async () => {
    assert.equal(await redirect([OTHER, '203.0.113.9', 5080]), [`${OTHER}@${CARRIER}:5060`]);
    assert.equal(await redirect([PATIENT, '203.0.113.9']), [backup]);
  });

  it('is not followed abroad, to our own numbers, to the police or to a feature code', async () => {
    for (const number of ['0088213000000', MAIN, '8006', '110', '*12'])
      assert.equal(await redirect([number, CARRIER]), [backup], number);
  });

  it('cannot loop', async () => {
    const called = await redirect([OTHER, CARRIER], [PATIENT, CARRIER], [OTHER, CARRIER], [PATIENT, CARRIER]);
    assert.equal([called.length, called.at(-1)], [4, backup]);
  });
});

spec('a diverted call', (it) => {
  async function divert(from: string, dialled: string, number: string, isPrivate = false) {
    const { a } = await openPair();
    a.diversions = [{ number, isPrivate }];
    const state = a.control.calls.sessions.get(a.calls(from, dialled))?.state;
    const noted = a.steps.find((step) => step.includes('diverted'));
    return [
      state?.departmentId,
      state?.queuePosition?.trigger !== undefined,
      state?.divertedFrom,
      noted !== undefined,
    ];
  }

  it('follows the rule of the number that the caller dialled, if it has one', async () => {
    assert.equal(await divert(PATIENT, MAIN, EMERGENCY), ['emergency', true, EMERGENCY, true]);
    assert.equal(await divert(PATIENT, MAIN, OTHER), ['reception', false, OTHER, true]);
  });

  it('stays an emergency, and does not record a private number', async () => {
    assert.equal(await divert(PATIENT, EMERGENCY, MAIN, true), ['emergency', true, '', true]);
  });

  it('is not believed from a phone', async () => {
    assert.equal(await divert('8007', MAIN, EMERGENCY), ['reception', false, undefined, false]);
  });
});

specInEachPlacement('call pickup', (it, placement) => {
  const openPlaced = () => new PlacedPair(placement).start('8005', '8006', '8007', '8008');
  const partnerOf = (node: FakeCallNode, callId: string): unknown => {
    const state = node.control.calls.sessions.get(callId)?.state;
    return state?.name === 'talking' ? state.other?.party : undefined;
  };

  it('takes a queue call from a colleague of the same department, without a missed call', async () => {
    const { atPatient, atTarget, soon } = await openPlaced();
    const callId = atPatient.calls(PATIENT, MAIN);
    await soon();
    const pickup = atTarget.calls('8006', '*8');
    await soon();
    assert.equal(partnerOf(atPatient, callId), { kind: 'seat', seatId: 'seat-8006' });
    assert.equal(
      [atPatient.answeredElsewhere, atPatient.control.queue.waiting, atPatient.identities],
      [[`${callId}-1`], [], [`${pickup}-0 ${PATIENT}`]],
    );
  });

  it('takes a direct call once', async () => {
    const pair = await openPlaced();
    const { atPatient, atAgent, atTarget, soon } = pair;
    const callId = atPatient.calls('8006', '8007');
    await soon();
    const legs = [atAgent.calls('8012', '*8*8007'), atTarget.calls('8011', '*88007')].map((id) => `${id}-0`);
    await soon();
    const kept = legs.filter((legId) => !pair.recorded.includes(`end ${legId}`));
    assert.equal(kept, [atPatient.control.calls.sessions.get(callId)?.state.other?.legId]);
  });

  it("finds nothing in another group, at an idle seat, or for an external caller or the call's own caller", async () => {
    const { atPatient, atTarget, soon } = await openPlaced();
    const callId = atPatient.calls('8008', '8007');
    await soon();
    const tries = [
      atTarget.calls('8012', '*8'),
      atTarget.calls('8006', '*8*8005'),
      atTarget.calls('8008', '*8'),
      atTarget.calls('8006', '*8*7'),
    ];
    atTarget.calls(PATIENT, '*8*8007');
    await soon();
    for (const id of tries) assert.ok(atTarget.recorded.includes(`404 ${id}-0`), id);
    assert.is(partnerOf(atPatient, callId), undefined);
  });
});
