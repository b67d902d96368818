/**
 * End-to-end call scenarios for patients and agents. Each party sends its own tone, and the tests check which tone it
 * receives.
 */
import { examplePassword } from '#ops/tooling/lab/example-telephony.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const MAIN = '01065129000';
const EMERGENCY = '01065129120';
const PATIENT = '13800138000';
/** The hospital's caller ID on the trunk. */
const HOSPITAL_NUMBER = '+861065129000';

interface TriggerAnswer {
  readonly outcome: string;
  readonly reason: { readonly ruleId: string };
  readonly departmentId: string;
}

/** Returns the received INVITE as text, to search it for the caller's identity. */
async function inviteText(farm: UaFarm, call: string): Promise<string> {
  return JSON.stringify(await farm.command({ do: 'invite', call }));
}

spec('calls', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  /** A seat that takes emergency calls. */
  let first: Phone;
  let second: Phone;
  let third: Phone;

  before(async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ codecs: ['PCMA'] });
    first = await lab.plugIn('8001');
    second = await lab.plugIn('8005');
    third = await lab.plugIn('8006', { codecs: ['PCMU'] });
    await lab.logIn(first, '1001');
    await lab.logIn(second, '1005');
  });

  const carrierCall = (id: string, fits: (call: CallReport) => boolean, description: string) =>
    lab.until(lab.trunk, 'carrier', id, fits, description);
  const phoneCall = (phone: Phone, fits: (call: CallReport) => boolean, description: string) =>
    lab.until(lab.phones, phone.extension, undefined, fits, description);
  const carrier = (id: string): Party => [lab.trunk, 'carrier', id, CARRIER_HZ];
  const party = (phone: Phone, id: string): Party => [lab.phones, phone.extension, id, phone.hz];
  const isUp = ({ progress }: CallReport): boolean => progress === 'up';

  const reset = (): Promise<void> => lab.reset([first, second, third]);

  async function stateOf({ extension }: Phone): Promise<string | undefined> {
    const seats = await lab.request<readonly { extension: string; state: string }[]>('a', 'seats');
    return seats.find((seat) => seat.extension === extension)?.state;
  }

  /** Connects a patient to the agent at this phone. */
  async function talkTo(phone: Phone, dialled = MAIN): Promise<{ patient: string; seat: string }> {
    const patient = await lab.trunk.call('carrier', dialled, PATIENT);
    const { id: seat } = await phoneCall(phone, rings, `${phone.extension} rings`);
    await lab.phones.command({ do: 'answer', call: seat });
    await carrierCall(patient, isUp, 'the patient is connected');
    await lab.waitForTwoWayAudio(carrier(patient), party(phone, seat));
    return { patient, seat };
  }

  it('connects a patient to the agent that answers and puts the agent in wrap-up afterwards', async (t) => {
    t.defer(reset);
    const { patient, seat } = await talkTo(second);
    const report = await phoneCall(second, isUp, 'the call is up');
    assert.is(report.caller, PATIENT);
    await lab.trunk.command({ do: 'hangUp', call: patient });
    const { endedBy } = await lab.until(lab.phones, second.extension, seat, isOver, 'the seat is free');
    assert.is(endedBy, 'them');
    assert.is(await stateOf(second), 'wrapUp');
    await lab.dialCode(second, '*15*2#');
    assert.is(await stateOf(second), 'ready');
  });

  it('plays music on hold to a queued caller until a seat is free', async (t) => {
    t.defer(reset);
    const { patient: talking, seat } = await talkTo(second);
    const waiting = await lab.trunk.call('carrier', MAIN, PATIENT);
    await carrierCall(waiting, isUp, 'the queued caller is answered');
    await lab.hears(lab.trunk, 'carrier', waiting, 'music');
    const [entry] = await lab.request<readonly { departmentId: string }[]>('a', 'queue');
    assert.is(entry?.departmentId, 'reception');
    await lab.phones.command({ do: 'hangUp', call: seat });
    await carrierCall(talking, isOver, "the first patient's call has ended");
    await lab.dialCode(second, '*13');
    const { id } = await phoneCall(second, rings, 'the seat rings for the queued caller');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(waiting), party(second, id));
    await lab.trunk.command({ do: 'hangUp', call: waiting });
  });

  it('rings the reserved seat immediately for an emergency and gives the caller ringback until it answers', async (t) => {
    t.defer(reset);
    const patient = await lab.trunk.call('carrier', EMERGENCY, PATIENT);
    const { id } = await phoneCall(first, rings, 'the emergency seat rings');
    await carrierCall(patient, ({ progress }) => progress === 'ringing', 'the caller hears ringing');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(patient), party(first, id));
    await lab.untilConversations();
    await lab.trunk.command({ do: 'hangUp', call: patient });
  });

  it('raises an emergency on a typed symptom keyword and undoes it in one step', async (t) => {
    t.defer(reset);
    const { patient, seat } = await talkTo(second);
    const urgent = await lab.trunk.call('carrier', MAIN, PATIENT);
    await carrierCall(urgent, isUp, 'the second caller waits');
    const [entry] = await lab.request<readonly { callId: string }[]>('a', 'queue');
    const call = entry?.callId ?? '';
    const params = { call, text: '病人胸痛半小时', source: 'registration desk' };
    const { outcome, reason, departmentId } = await lab.request<TriggerAnswer>('a', 'trigger', params);
    assert.equal([outcome, reason.ruleId, departmentId], ['done', 'life-threatening', 'reception']);
    const { id } = await phoneCall(first, rings, 'the emergency seat rings');
    assert.equal(await lab.request('a', 'undoEmergency', { call }), { isUndone: true });
    await lab.until(lab.phones, first.extension, id, isOver, 'the emergency seat stops ringing');
    await lab.hears(lab.trunk, 'carrier', urgent, 'music');
    for (const one of [patient, urgent]) await lab.trunk.command({ do: 'hangUp', call: one });
    await lab.until(lab.phones, second.extension, seat, isOver, 'the other seat is free');
  });

  it('keeps both parties connected after an emergency is raised, until an emergency seat answers or it is undone', async (t) => {
    t.defer(reset);
    const { patient, seat } = await talkTo(second);
    const ringing = async (): Promise<string> =>
      (await phoneCall(first, rings, 'the emergency seat rings')).id;
    const request = { seat: 'seat-8005', command: 'emergency', numbers: [] };
    assert.equal(await lab.request('a', 'commandSeat', request), { outcome: 'emergencyRaised' });
    const rung = await ringing();
    await lab.waitForTwoWayAudio(carrier(patient), party(second, seat));
    const [call] = await lab.request<readonly { callId: string }[]>('a', 'calls');
    await lab.request('a', 'undoEmergency', { call: call?.callId });
    await lab.until(lab.phones, first.extension, rung, isOver, 'the emergency seat stops ringing');
    await lab.waitForTwoWayAudio(carrier(patient), party(second, seat));
    assert.is(
      await lab.dialCode(second, '*99'),
      200,
      "the hot key is accepted on a second line of the agent's phone",
    );
    const id = await ringing();
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(patient), party(first, id));
    await lab.until(
      lab.phones,
      second.extension,
      seat,
      isOver,
      'the agent that raised the emergency is released',
    );
    await lab.untilConversations();
    await lab.trunk.command({ do: 'hangUp', call: patient });
  });

  it('queues and connects a caller whose INVITE has no SDP offer', async (t) => {
    t.defer(reset);
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT, { isDelayedOffer: true });
    const { id } = await phoneCall(second, rings, 'the seat rings');
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(patient), party(second, id));
    await lab.trunk.command({ do: 'hangUp', call: patient });
  });

  it('performs a blind transfer to a phone with a different codec', async (t) => {
    t.defer(reset);
    const { patient, seat } = await talkTo(second);
    assert.is(await lab.phones.command({ do: 'refer', call: seat, to: third.extension }), 202);
    const { id } = await phoneCall(third, rings, 'the target rings');
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.phones.command({ do: 'answer', call: id });
    const { referred } = await lab.until(
      lab.phones,
      second.extension,
      seat,
      isOver,
      'the transferor is released',
    );
    assert.is(referred.at(-1), 200);
    await lab.waitForTwoWayAudio(carrier(patient), party(third, id));
    await lab.phones.command({ do: 'hold', call: id, isHolding: true });
    await lab.hears(lab.trunk, 'carrier', patient, 'music');
    await lab.phones.command({ do: 'hold', call: id, isHolding: false });
    await lab.waitForTwoWayAudio(carrier(patient), party(third, id));
    await lab.phones.command({ do: 'hangUp', call: id });
    await carrierCall(patient, isOver, 'the call ends for the patient');
  });

  it('transfers the callee of an internal call to another seat', async (t) => {
    t.defer(reset);
    const asked = await lab.phones.call(second.extension, third.extension);
    const { id } = await phoneCall(third, rings, 'the colleague rings');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(party(second, asked), party(third, id));
    assert.is(await lab.phones.command({ do: 'refer', call: asked, to: first.extension }), 202);
    const taken = await phoneCall(first, rings, 'the transfer target rings');
    await lab.phones.command({ do: 'answer', call: taken.id });
    await lab.waitForTwoWayAudio(party(third, id), party(first, taken.id));
  });

  it('leaves the caller with the transferor when the target is busy', async (t) => {
    t.defer(reset);
    await lab.phones.command({ do: 'policy', agent: '8006', policy: { kind: 'refuse', status: 486 } });
    const { patient, seat } = await talkTo(second);
    assert.is(await lab.phones.command({ do: 'refer', call: seat, to: third.extension }), 202);
    await lab.until(
      lab.phones,
      '8005',
      seat,
      ({ referred }) => referred.at(-1) === 486,
      'the transferor is notified of the failure',
    );
    await lab.waitForTwoWayAudio(carrier(patient), party(second, seat));
    await lab.trunk.command({ do: 'hangUp', call: patient });
  });

  it('rings the transferor again who hangs up although the transfer was refused', async (t) => {
    t.defer(reset);
    const { patient, seat } = await talkTo(second);
    assert.is(await lab.phones.command({ do: 'hold', call: seat, isHolding: true }), 200);
    assert.is(await lab.phones.command({ do: 'refer', call: seat, to: 'conference' }), 404);
    await lab.phones.command({ do: 'hangUp', call: seat });
    const { id } = await phoneCall(second, rings, 'the transferor rings');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(patient), party(second, id));
    await lab.trunk.command({ do: 'hangUp', call: patient });
  });

  it('rejects a REFER to a conference and keeps the call', async (t) => {
    t.defer(reset);
    const { patient, seat } = await talkTo(second);
    assert.is(await lab.phones.command({ do: 'refer', call: seat, to: 'conference' }), 404);
    await lab.waitForTwoWayAudio(carrier(patient), party(second, seat));
    await lab.trunk.command({ do: 'hangUp', call: patient });
  });

  it('performs an attended transfer', async (t) => {
    t.defer(reset);
    const { patient, seat } = await talkTo(second);
    assert.is(await lab.phones.command({ do: 'hold', call: seat, isHolding: true }), 200);
    const consultation = await lab.phones.call(second.extension, third.extension);
    const { id } = await phoneCall(third, rings, 'the colleague rings');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(party(second, consultation), party(third, id));
    const request = { do: 'refer', call: seat, to: third.extension, replaced: consultation } as const;
    assert.is(await lab.phones.command(request), 202);
    await lab.waitForTwoWayAudio(carrier(patient), party(third, id));
    await lab.until(lab.phones, second.extension, seat, isOver, 'the transferor is released');
    await lab.until(lab.phones, second.extension, consultation, isOver, 'the consultation call ends');
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await lab.until(lab.phones, third.extension, id, isOver, 'the call ends for the colleague');
  });

  it('connects internal calls between agents and external calls over the trunk', async (t) => {
    t.defer(reset);
    // The registered extension is displayed, whatever identity the phone claims.
    const inside = await lab.phones.call(second.extension, third.extension, '8001', {
      headers: [['P-Asserted-Identity', '<sip:8001@10.77.0.11>']],
    });
    const { id, caller } = await phoneCall(third, rings, 'the colleague rings');
    assert.is(caller, second.extension);
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(party(second, inside), party(third, id));
    await lab.phones.command({ do: 'hangUp', call: inside });
    await lab.waitUntilIdle();
    const external = await lab.phones.call(second.extension, '01088880000');
    const there = await lab.until(lab.trunk, 'carrier', undefined, rings, 'the carrier receives the call');
    assert.is(there.dialled, '+861088880000');
    await lab.trunk.command({ do: 'answer', call: there.id });
    await lab.waitForTwoWayAudio(party(second, external), carrier(there.id));
    await lab.phones.command({ do: 'hangUp', call: external });
    await carrierCall(there.id, isOver, 'the call ends at the carrier');
  });

  it("plays the carrier's early-media announcement when an external number is unreachable", async (t) => {
    t.defer(reset);
    t.defer(() => lab.trunk.command({ do: 'policy', agent: 'carrier', policy: { kind: 'ring' } }));
    const policy = { kind: 'announce', forMs: 2500, status: 404 } as const;
    await lab.trunk.command({ do: 'policy', agent: 'carrier', policy });
    const id = await lab.phones.call(second.extension, '01088880000');
    await lab.hears(lab.phones, second.extension, id, CARRIER_HZ);
    const { status } = await lab.until(lab.phones, second.extension, id, isOver, 'the call is rejected');
    assert.is(status, 404);
  });

  it("presents the hospital's number on external calls and hides the extension", async (t) => {
    t.defer(reset);
    const id = await lab.phones.call(second.extension, '01088880000');
    const there = await lab.until(lab.trunk, 'carrier', undefined, rings, 'the carrier receives the call');
    assert.is(there.caller, HOSPITAL_NUMBER);
    assert.not.match(await inviteText(lab.trunk, there.id), new RegExp(`\\b${second.extension}\\b`));
    await lab.phones.command({ do: 'hangUp', call: id });
  });

  it('shows a withheld number only at emergency seats', async (t) => {
    t.defer(reset);
    const headers = [
      ['P-Asserted-Identity', `<sip:${PATIENT}@carrier.example>`],
      ['Privacy', 'id'],
    ] as const;
    const callIn = (dialled: string): Promise<string> =>
      lab.trunk.call('carrier', dialled, 'anonymous', { headers });
    const urgent = await callIn(EMERGENCY);
    assert.is((await phoneCall(first, rings, 'the emergency seat rings')).caller, PATIENT);
    await lab.trunk.command({ do: 'hangUp', call: urgent });
    await lab.endCallbacks();
    const patient = await callIn(MAIN);
    const { id, caller } = await phoneCall(second, rings, 'the seat rings');
    assert.is(caller, 'anonymous');
    assert.not.match(await inviteText(lab.phones, id), PATIENT);
    assert.not.match(JSON.stringify(await lab.request('a', 'calls')), PATIENT);
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(patient), party(second, id));
    assert.is(await lab.phones.command({ do: 'refer', call: id, to: '01088880000' }), 202);
    const external = await lab.until(
      lab.trunk,
      'carrier',
      undefined,
      rings,
      'the call is transferred to the external number',
    );
    const text = await inviteText(lab.trunk, external.id);
    assert.not.match(text, PATIENT);
    assert.match(text, '"privacy":["id"]');
  });

  it('connects an SRTP phone to an RTP trunk on node b', async (t) => {
    t.defer(reset);
    const secure = await lab.plugIn('8012', { isSecure: true }, 'b');
    await lab.logIn(secure, '1012');
    await lab.openCarrier({ agent: 'carrier-b', port: 5062 }, 'b');
    const patient = await lab.trunk.call('carrier-b', '01065129315', PATIENT);
    const { id } = await phoneCall(secure, rings, 'the secure phone rings');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio([lab.trunk, 'carrier-b', patient, CARRIER_HZ], party(secure, id));
  });

  it('removes an abandoned call from the queue', async (t) => {
    t.defer(reset);
    const patient = await lab.trunk.call('carrier', '01065129114', PATIENT);
    await carrierCall(patient, isUp, 'the patient waits');
    await lab.trunk.command({ do: 'hangUp', call: patient });
    await lab.waitUntilIdle();
    assert.equal(await lab.request('a', 'queue'), []);
  });

  it('leaves nothing behind when callers hang up at the moment of answer', async (t) => {
    t.defer(reset);
    for (let count = 0; count < 30; count += 1) {
      const request = { agent: 'carrier', to: '01065129114', from: PATIENT, hangUpAfterMs: 0 };
      await lab.trunk.command({ do: 'call', ...request });
    }
    await waitFor('all calls have ended', async () => {
      const calls = await lab.trunk.allCalls();
      return calls.every(isOver) || notYet(calls.length);
    });
    await lab.waitUntilIdle();
  });

  it('offers the call to the next seat when one rejects it', async (t) => {
    t.defer(reset);
    const next = await lab.plugIn('8011');
    await lab.logIn(next, '1011');
    await lab.phones.command({ do: 'policy', agent: '8005', policy: { kind: 'refuse', status: 486 } });
    const patient = await lab.trunk.call('carrier', MAIN, PATIENT);
    const { id } = await phoneCall(next, rings, 'the next seat rings');
    await lab.phones.command({ do: 'answer', call: id });
    await lab.waitForTwoWayAudio(carrier(patient), party(next, id));
    await lab.trunk.command({ do: 'hangUp', call: patient });
  });

  it('rejects a wrong PIN and locks the login after repeated failures', async (t) => {
    t.defer(reset);
    for (let count = 0; count < 4; count += 1) await lab.dialCode(third, '*11*1006*9999#');
    await lab.dialCode(third, '*11*1006*4006#');
    assert.is(await stateOf(third), 'loggedOut');
  });

  it("executes seat commands regardless of the seat's dispatch node", async () => {
    const request = (extension: string, command: string, ...numbers: string[]) =>
      lab.request<{ outcome: string }>('a', 'commandSeat', { seat: `seat-${extension}`, command, numbers });
    assert.equal(await request('8005', 'notReady', '2'), { outcome: 'notReadyOk' });
    assert.is(await stateOf(second), 'notReady');
    assert.equal(await request('8005', 'ready'), { outcome: 'readyOk' });
    assert.equal(await request('8002', 'login', '1002', '4002'), { outcome: 'loginOk' });
    assert.equal(await request('8002', 'logout'), { outcome: 'loggedOut' });
    await assertRejects(request('8002', 'login', '1002'), /command/);
    await assertRejects(request('9999', 'ready'), /unknown seat "seat-9999"/);
  });

  it('rings a phone with two flows once and falls back to the second flow when the first fails', async (t) => {
    t.defer(reset);
    const instance = '5f1d0f6c-0c2e-4d5b-9a54-0b6d2c1e8007';
    const flows = ['8007', '8007-2'];
    for (const [index, agent] of flows.entries()) {
      const { user, password } = { user: '8007', password: examplePassword('8007') };
      const more = { agent, user, password, instance, regId: index + 1, address: '10.77.0.107' };
      await lab.phones.open({ ...more, server: { address: SERVICE_ADDRESSES.a, port: 5060 } });
      assert.is(await lab.phones.register(agent), 200);
    }
    const ringing = async (): Promise<readonly string[]> => {
      const all = await Promise.all(flows.map((agent) => lab.phones.calls(agent)));
      return all
        .flat()
        .filter(rings)
        .map(({ id }) => id);
    };
    const first = await lab.phones.call(second.extension, '8007');
    const [rung = ''] = await waitFor('the phone rings', async () => {
      const ids = await ringing();
      return ids.length > 0 ? ids : notYet('silence');
    });
    await lab.until(
      lab.phones,
      second.extension,
      first,
      ({ progress }) => progress === 'ringing',
      'is heard',
    );
    assert.equal(await ringing(), [rung]);
    await lab.phones.command({ do: 'hangUp', call: first });
    const [newest = '', older = ''] = rung.startsWith('8007-2-') ? ['8007-2', '8007'] : ['8007', '8007-2'];
    await lab.phones.command({ do: 'policy', agent: newest, policy: { kind: 'refuse', status: 503 } });
    await lab.phones.call(second.extension, '8007');
    await lab.until(lab.phones, older, undefined, rings, 'the other flow rings');
  });

  it('rejects unknown numbers with 404', async (t) => {
    t.defer(reset);
    const id = await lab.phones.call(second.extension, '7777');
    const { status } = await lab.until(lab.phones, second.extension, id, isOver, 'the call is rejected');
    assert.is(status, 404);
    const unknown = await lab.trunk.call('carrier', '09999', PATIENT);
    assert.is((await carrierCall(unknown, isOver, 'the call is rejected')).status, 404);
  });

  it('writes exactly one closed CDR with its steps for every call', async () => {
    const opened = await Promise.all(
      (['a', 'b'] as const).map(
        async (node) => (await lab.request<{ opened: number }>(node, 'status')).opened,
      ),
    );
    const count = opened.reduce((sum, one) => sum + one, 0);
    assert.ok(count >= 18, `${String(count)} calls`);
    await waitFor('all CDRs are in the store', async () => {
      const [row = []] = await lab.query(
        'SELECT count(*), count(ended_wall_ms), count(end_reason) FROM calls',
      );
      return row.every((value) => value === count) || notYet(row);
    });
    const refused = await lab.query(
      "SELECT dialled FROM calls WHERE end_reason = 'refused' ORDER BY dialled",
    );
    for (const dialled of ['7777', '09999']) assert.ok(refused.flat().includes(dialled), dialled);
    const [answered] = await lab.query(
      'SELECT count(*) FROM calls WHERE seat IS NOT NULL AND agent IS NOT NULL AND answered_wall_ms > 0 AND generation > 0',
    );
    assert.ok(Number(answered?.[0]) > 10, 'CDRs have the agent and the answer time');
    const written = await lab.query('SELECT disposition FROM calls WHERE disposition IS NOT NULL');
    assert.equal(written, [['2']]);
    const kinds = (await lab.query('SELECT DISTINCT kind FROM call_steps')).map(([kind]) => String(kind));
    for (const kind of [
      'queued',
      'offered',
      'answered',
      'held',
      'resumed',
      'transferRequested',
      'ended',
      'emergencyRaised',
    ])
      assert.ok(kinds.includes(kind), kind);
    const triggers = await lab.query("SELECT input, word, outcome FROM trigger_log WHERE input = 'text'");
    assert.equal(triggers, [['text', '胸痛', 'done']]);
  });
});
