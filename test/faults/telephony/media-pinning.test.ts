/** Attacks a real rtpengine from a host that the firewall would admit (docs/adr/0053). */
import { findEndpoint } from '#appliance/call-control/media/sdp/endpoint.js';
import { PATIENT, queuePositionOf } from '#test/support/media-lab/call-walk.js';
import type { Line, Telephone } from '#test/support/media-lab/line.js';
import { ADDRESS } from '#test/support/media-lab/local-rtpengine.js';
import { MediaLab } from '#test/support/media-lab/media-lab.js';
import { sweep } from '#test/support/port-sweep.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const ATTACKER = '127.66.0.1';
const PHONE = { codecs: ['PCMA'], isSecure: false, alwaysRekeys: false } as const;
/** rtpengine learns an endpoint until four seconds after an offer or answer. */
const LEARNING_MS = 4500;
/** Long enough for two samples of the received audio. */
const LISTEN_MS = 500;

async function ringSeat(
  lab: MediaLab,
  caller: Partial<Telephone>,
  seat: Partial<Telephone>,
): Promise<[Line, Line]> {
  const patient = await lab.invite(lab.add({ ...PHONE, name: 'patient', hz: 450, ...caller }), PATIENT, 0);
  patient.call?.apply({ kind: 'queued', queuePosition: queuePositionOf() });
  await lab.untilDtmfReported(patient, '1', 'while queued');
  lab.add({ ...PHONE, name: 'seat', hz: 550, ...seat });
  patient.call?.apply({ kind: 'seatOffered', offerId: 'offer', seatId: 'seat' });
  return [patient, await lab.ringsAt('seat')];
}

async function untilTalking(lab: MediaLab, lines: readonly Line[]): Promise<void> {
  await waitFor('the parties hear each other', async () => {
    for (const line of lines) line.heard();
    await lab.clock.sleep(LISTEN_MS);
    const heard = lines.map((line) => line.heard()).join();
    return heard === '550 Hz,450 Hz' || notYet(heard);
  });
}

/** Floods the RTP and RTCP ports of the lines, and asserts that no packet comes back or reaches a party. */
async function assertAttackFails(lines: readonly Line[], when: string): Promise<void> {
  const ports = lines.map(({ remoteSdp }) => findEndpoint(remoteSdp ?? '')?.port ?? 0);
  const received = await sweep(ATTACKER, [ADDRESS], [...ports, ...ports.map((port) => port + 1)], 15);
  const injected = lines.filter((line) => line.hasHeardSweep).map(({ name }) => name);
  assert.equal(
    { received, injected },
    { received: 0, injected: [] },
    `${when}: ${String(received)} ${injected.join()}`,
  );
}

spec('a stream whose SDP address is right', { deadlineMs: 40_000 }, (it) => {
  for (const [kind, isCallerSecure, isSeatSecure] of [
    ['RTP', false, false],
    ['bridged SRTP', false, true],
    ['SRTP', true, true],
  ] as const)
    it(`cannot be stolen or injected into at any time: ${kind}`, async (t) => {
      const lab = await MediaLab.open(t);
      const lines = await ringSeat(lab, { isSecure: isCallerSecure }, { isSecure: isSeatSecure });
      const [patient, seat] = lines;
      await assertAttackFails(lines, 'while the seat rings');
      await seat.answer();
      await assertAttackFails(lines, 'in the first second');
      await untilTalking(lab, lines);

      assert.ok(await seat.change({ isMoved: true, hasNewKey: true }));
      await assertAttackFails(lines, 'after a re-INVITE');
      await untilTalking(lab, lines);

      await seat.change({ isHolding: true });
      await assertAttackFails(lines, 'on hold');
      await seat.change({ isHolding: false });
      await untilTalking(lab, lines);

      await lab.relay.restart();
      await untilTalking(lab, lines);
      await assertAttackFails(lines, 'after a restore from Redis');
      assert.is(patient.call?.state.name, 'talking');
    });
});

spec('a phone behind NAT', { deadlineMs: 40_000 }, (it) => {
  for (const isSecure of [false, true])
    it(`is learned, then protected, and learned again after a re-INVITE: ${isSecure ? 'SRTP' : 'RTP'}`, async (t) => {
      const lab = await MediaLab.open(t);
      const lines = await ringSeat(lab, {}, { isBehindNat: true, isSecure });
      const [, seat] = lines;
      await seat.answer();
      await untilTalking(lab, lines);
      await lab.clock.sleep(LEARNING_MS);
      await assertAttackFails(lines, 'once learned');

      assert.ok(await seat.change({ isMoved: true }));
      await untilTalking(lab, lines);
      await lab.relay.restart();
      await untilTalking(lab, lines);
      await lab.clock.sleep(LEARNING_MS);
      await assertAttackFails(lines, 'after a restore from Redis');
    });

  it('cannot be stolen while it is being learned if it uses SRTP', async (t) => {
    const lab = await MediaLab.open(t);
    const lines = await ringSeat(lab, {}, { isBehindNat: true, isSecure: true });
    await lines[1].answer();
    await untilTalking(lab, lines);
    await assertAttackFails(lines, 'while learning');
  });
});
