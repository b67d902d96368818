/** Operates phones by command on a lab site, and checks what each party hears. */
import type { PhoneCommand } from '#cluster/contracts/phone-control.js';
import { CallLab, CARRIER_HZ, isOver, rings, type Phone } from '#test/support/box/call-lab.js';
import { untilHeardTogether } from '#test/support/box/hearing.js';
import { BARESIP_HZ, LabBaresip } from '#test/support/box/lab-baresip.js';
import {
  clock,
  makeTestBox,
  RELAXED_TIMERS,
  SERVICE_ADDRESSES,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true, site: RELAXED_TIMERS });
const APPOINTMENTS = '01065129114';
const EXTERNAL = '13900139000';

spec('phone control', { deadlineMs: 60_000 }, (it, before) => {
  let lab: CallLab;
  let agent: Phone;
  let colleague: Phone;
  let callers = 0;

  before({ deadlineMs: 90_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    await lab.openCarrier({ policy: { kind: 'answer', afterMs: 0 } });
    agent = await lab.plugIn('8007');
    colleague = await lab.plugIn('8008', { remoteAnswer: 'header' });
    await lab.logIn(agent, '1007');
  });

  /** Sends the command to node b; the calls are on node a. */
  async function send(command: PhoneCommand, extension = agent.extension): Promise<void> {
    const answer = await box.requestCallControl('b', 'controlPhone', { seat: `seat-${extension}`, command });
    assert.equal(answer, { outcome: 'done' }, command.action);
  }

  /** Returns the ID of the newest call that is ringing at or connected to the extension. */
  function callAt(extension: string, node: SiteNodeId = 'a'): Promise<string> {
    const seatId = `seat-${extension}`;
    return waitFor(`${extension} has a call`, async () => {
      const calls = await box.requestCallControl(node, 'calls');
      const found = calls.findLast(
        ({ name, caller, other, ringingSeatIds = [] }) =>
          name !== 'ended' && [caller.seatId, other?.seatId, ...ringingSeatIds].includes(seatId),
      );
      return found?.callId ?? notYet(calls);
    });
  }

  const hears = (phone: Phone, id: string, sound: number | 'music') =>
    lab.hears(lab.phones, phone.extension, id, sound);
  const patientHears = (id: string, sound: number | 'music') => lab.hears(lab.trunk, 'carrier', id, sound);

  /** Answers the ringing phone by command, and returns the phone's ID of the call. */
  async function answer(phone: Phone): Promise<string> {
    await lab.until(lab.phones, phone.extension, undefined, rings, `${phone.extension} rings`);
    await send({ action: 'answer', callId: await callAt(phone.extension) }, phone.extension);
    const isUp = ({ progress }: { readonly progress: string }): boolean => progress === 'up';
    return (await lab.until(lab.phones, phone.extension, undefined, isUp, `${phone.extension} answers`)).id;
  }

  /** Connects a patient to the agent. */
  async function connect() {
    callers += 1;
    const patient = await lab.trunk.call('carrier', APPOINTMENTS, `1380016000${String(callers)}`);
    const own = await answer(agent);
    await hears(agent, own, CARRIER_HZ);
    return { patient, own, callId: await callAt(agent.extension) };
  }

  /** Consults the colleague, and checks that the patient is kept out of the conversation. */
  async function consult({ patient, own, callId }: Awaited<ReturnType<typeof connect>>) {
    await send({ action: 'consult', callId, to: { number: colleague.extension } });
    const consulted = await answer(colleague);
    await Promise.all([
      hears(agent, own, colleague.hz),
      hears(colleague, consulted, agent.hz),
      patientHears(patient, 'music'),
    ]);
    return { consulted, consultationId: await callAt(colleague.extension) };
  }

  it('answers by NOTIFY, holds, consults, returns, and completes an attended transfer', async (t) => {
    t.defer(() => lab.reset([agent, colleague]));
    const call = await connect();
    const { patient, own, callId } = call;
    assert.is((await lab.phones.calls(agent.extension)).filter(({ isIncoming }) => isIncoming).length, 1);
    await send({ action: 'hold', callId });
    await patientHears(patient, 'music');
    await send({ action: 'resume', callId });
    await patientHears(patient, agent.hz);
    await lab.phones.command({ do: 'hold', call: own, isHolding: true });
    await patientHears(patient, 'music');
    await send({ action: 'resume', callId });
    await patientHears(patient, agent.hz);
    await send({ action: 'cancelTransfer', callId: (await consult(call)).consultationId });
    await Promise.all([patientHears(patient, agent.hz), hears(agent, own, CARRIER_HZ)]);
    const { consulted, consultationId } = await consult(call);
    await send({ action: 'completeTransfer', callId: consultationId });
    await Promise.all([patientHears(patient, colleague.hz), hears(colleague, consulted, CARRIER_HZ)]);
    await lab.until(lab.phones, agent.extension, own, isOver, 'the agent is released');
  });

  it('dials an external number, returns from a rejected consultation, and transfers blind', async (t) => {
    t.defer(() => lab.reset([agent, colleague]));
    await send({ action: 'dial', to: { number: EXTERNAL } });
    const { id: patient } = await lab.until(
      lab.trunk,
      'carrier',
      undefined,
      (one) => !isOver(one),
      'the carrier is called',
    );
    await patientHears(patient, agent.hz);
    const callId = await callAt(agent.extension);
    await send({ action: 'consult', callId, to: { number: colleague.extension } });
    const { id } = await lab.until(lab.phones, colleague.extension, undefined, rings, 'the colleague rings');
    await lab.phones.command({ do: 'reject', call: id, status: 486 });
    await clock.sleep(1000);
    await patientHears(patient, 'music');
    await send({ action: 'resume', callId });
    await patientHears(patient, agent.hz);
    await send({ action: 'transfer', callId, to: { number: colleague.extension } });
    await hears(colleague, await answer(colleague), CARRIER_HZ);
    await send({ action: 'hangUp', callId }, colleague.extension);
    await lab.until(lab.trunk, 'carrier', patient, isOver, 'the patient is hung up');
  });

  it('moves an SRTP phone to a consultation and back', async (t) => {
    t.defer(() => lab.reset([agent, colleague]));
    const secure = await lab.plugIn('8012', { isSecure: true });
    const caller = await lab.phones.call(agent.extension, secure.extension);
    const own = await answer(secure);
    await hears(secure, own, agent.hz);
    const callId = await callAt(secure.extension);
    await send({ action: 'consult', callId, to: { number: colleague.extension } }, secure.extension);
    await Promise.all([
      hears(colleague, await answer(colleague), secure.hz),
      hears(secure, own, colleague.hz),
    ]);
    await send({ action: 'cancelTransfer', callId: await callAt(colleague.extension) }, secure.extension);
    await Promise.all([hears(agent, caller, secure.hz), hears(secure, own, agent.hz)]);
  });

  it('holds and consults in a call that a supervisor has barged into', async (t) => {
    t.defer(() => lab.reset([agent, colleague]));
    await lab.plugIn('8005', { policy: { kind: 'answer', afterMs: 0 } });
    const call = await connect();
    const { patient, own, callId } = call;
    const seats = { seat: 'seat-8005', agentSeat: `seat-${agent.extension}` };
    await box.requestCallControl('a', 'monitorCall', { ...seats, call: callId, mode: 'barge', account: 'x' });
    await untilHeardTogether(lab.trunk, patient, [agent.hz, 1500]);
    await send({ action: 'hold', callId });
    await patientHears(patient, 'music');
    await send({ action: 'resume', callId });
    await untilHeardTogether(lab.trunk, patient, [agent.hz, 1500]);
    await send({ action: 'cancelTransfer', callId: (await consult(call)).consultationId });
    await Promise.all([patientHears(patient, agent.hz), hears(agent, own, CARRIER_HZ)]);
  });

  it('operates baresip, which ignores a remote answer and rings again', async (t) => {
    t.defer(() => lab.reset([agent, colleague]));
    const extension = '8009';
    const phone = new LabBaresip(t, box, { extension, server: SERVICE_ADDRESSES.a, transport: 'udp' });
    await phone.program.shows(/200 OK.*binding/);
    const caller = await lab.phones.call(agent.extension, extension);
    await phone.program.shows(/Incoming call from/);
    const callId = await callAt(extension);
    await send({ action: 'answer', callId }, extension);
    await phone.program.shows(/answer-after=0[^]*Incoming call from/);
    await phone.command('accept');
    await hears(agent, caller, BARESIP_HZ);
    await send({ action: 'consult', callId, to: { number: colleague.extension } }, extension);
    const consulted = await answer(colleague);
    await Promise.all([hears(colleague, consulted, BARESIP_HZ), hears(agent, caller, 'music')]);
    await send({ action: 'cancelTransfer', callId: await callAt(colleague.extension) }, extension);
    await hears(agent, caller, BARESIP_HZ);
    await send({ action: 'hangUp', callId }, extension);
    await phone.program.shows(/BYE sip:8009/);
  });

  it('keeps a consultation when its node is killed, and returns to the caller on the other node', async () => {
    const call = await connect();
    const { patient, own } = call;
    const { consulted, consultationId } = await consult(call);
    await box.kill('a');
    await callAt(colleague.extension, 'b');
    await Promise.all([hears(agent, own, colleague.hz), patientHears(patient, 'music')]);
    await send({ action: 'cancelTransfer', callId: consultationId });
    await Promise.all([patientHears(patient, agent.hz), hears(agent, own, CARRIER_HZ)]);
    await lab.until(lab.phones, colleague.extension, consulted, isOver, 'the colleague is released');
  });
});
