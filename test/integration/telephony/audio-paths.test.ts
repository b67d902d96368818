/**
 * Runs many concurrent random calls through a real rtpengine. After each step every party must hear the right peer,
 * with or without SRTP, with any codec, and even if rtpengine crashes. Most calls also have a media tap.
 */
import { seededRng } from '#cluster/base/rng.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { MediaLab } from '#test/support/media-lab/media-lab.js';
import { PATIENT, queuePositionOf, CallWalk } from '#test/support/media-lab/call-walk.js';
import { TapReceiver } from '#test/support/media-lab/tap-receiver.js';
import { notYet, waitFor } from '#test/support/wait.js';

const WALKS = 16;
/** Number of 20 ms packets until the RTP sequence number wraps. */
const PACKETS_UNTIL_WRAP = 250;
/** Long enough for two samples of the received audio. */
const LISTEN_MS = 500;
/** Time for all parties to get new media after rtpengine has lost its calls. */
const HEAL_MS = 2500;

/** @param interrupt Called while a leg of each call is ringing. */
async function walk(
  t: TestContext,
  steps: number,
  interrupt: (lab: MediaLab, step: number) => Promise<void>,
): Promise<void> {
  const lab = await MediaLab.open(t);
  const receiver = await TapReceiver.open(t);
  const walks = Array.from(
    { length: WALKS },
    (_, index) =>
      new CallWalk(
        lab,
        `c${String(index)}`,
        seededRng(`${t.seed} ${String(index)}`),
        index % 4 === 0 ? undefined : receiver,
      ),
  );
  for (let step = 0; step <= steps; step += 1) {
    await Promise.all(walks.map((one) => (step === 0 ? one.begin() : one.step())));
    await interrupt(lab, step);
    await Promise.all(walks.map((one) => one.finishStep()));
    await waitFor('every party hears the right peer', async () => {
      receiver.forget();
      for (const one of walks) one.listen();
      await lab.clock.sleep(LISTEN_MS);
      const complaints = walks.flatMap((one) => one.findAudioProblem() ?? []);
      return complaints.length === 0 || notYet(complaints);
    });
    assert.not(lab.relay.hasFailed, lab.relay.outputTail);
  }
}

spec('audio paths through rtpengine', (it) => {
  it('are correct after every step of a call', { deadlineMs: 60_000 }, async (t) => {
    await walk(t, 8, () => Promise.resolve());
  });

  it("detect in-band DTMF from a caller's carrier", async (t) => {
    const lab = await MediaLab.open(t);
    const kind = { codecs: ['PCMA'], isSecure: false, alwaysRekeys: false } as const;
    const line = await lab.invite(
      lab.add({ ...kind, name: 'patient', hz: 450, hasInbandDtmf: true }),
      PATIENT,
      0,
    );
    line.call?.apply({ kind: 'queued', queuePosition: queuePositionOf() });
    await waitFor('the caller is answered', () => line.call?.state.caller.isAnswered);
    await lab.untilDtmfReported(line, '1', 'while queued');
    lab.add({ ...kind, name: 'seat', hz: 550 });
    line.call?.apply({ kind: 'seatOffered', offerId: 'offer', seatId: 'seat' });
    await lab.ringsAt('seat');
    await lab.untilDtmfReported(line, '2', 'while a seat rings');
  });

  it(
    'reach an SRTP phone that answers after the RTP sequence number has wrapped',
    { deadlineMs: 30_000 },
    async (t) => {
      const lab = await MediaLab.open(t);
      const kind = { codecs: ['PCMA'], isSecure: false, alwaysRekeys: false } as const;
      const patient = await lab.invite(
        lab.add({ ...kind, name: 'patient', hz: 450, firstSequence: 65_536 - PACKETS_UNTIL_WRAP }),
        PATIENT,
        0,
      );
      patient.call?.apply({ kind: 'queued', queuePosition: queuePositionOf() });
      lab.add({ ...kind, name: 'seat', hz: 550 });
      patient.call?.apply({ kind: 'seatOffered', offerId: 'offer', seatId: 'seat' });
      const seat = await lab.ringsAt('seat');
      await seat.answer();
      await waitFor('the call is connected', () => patient.call?.state.name === 'talking');
      lab.add({ ...kind, name: 'colleague', hz: 650, isSecure: true });
      const to = { kind: 'seat', seatId: 'colleague' } as const;
      patient.call?.apply({ kind: 'transferRequested', legId: seat.legId, isReferred: true, to });
      const colleague = await lab.ringsAt('colleague');
      assert.match(colleague.remoteSdp ?? '', /a=crypto:\d+ AES_CM_128_HMAC_SHA1_80 /);
      assert.not.match(
        colleague.remoteSdp ?? '',
        /NULL_|F8_|a=fingerprint/,
        'no weak cipher and no DTLS is offered',
      );
      await lab.clock.sleep(PACKETS_UNTIL_WRAP * 20);
      await colleague.answer();
      await waitFor('the colleague hears the patient', async () => {
        colleague.heard();
        await lab.clock.sleep(LISTEN_MS);
        const heard = colleague.heard();
        return heard === '450 Hz' || notYet(heard);
      });
    },
  );

  for (const isPatientSecure of [false, true])
    it(
      `give a new key to an SRTP phone that changes its port while it hears ${isPatientSecure ? 'SRTP' : 'RTP'}, because its packet index starts again`,
      { deadlineMs: 30_000 },
      async (t) => {
        const lab = await MediaLab.open(t);
        const kind = { codecs: ['PCMA'], alwaysRekeys: false } as const;
        const patient = await lab.invite(
          lab.add({ ...kind, name: 'patient', hz: 450, isSecure: isPatientSecure }),
          PATIENT,
          0,
        );
        patient.call?.apply({ kind: 'queued', queuePosition: queuePositionOf() });
        lab.add({ ...kind, name: 'seat', hz: 550, isSecure: true });
        patient.call?.apply({ kind: 'seatOffered', offerId: 'offer', seatId: 'seat' });
        const seat = await lab.ringsAt('seat');
        await seat.answer();
        await waitFor('the call is connected', () => patient.call?.state.name === 'talking');
        const keyOf = ({ remoteSdp = '' }) => /AES_CM_128_HMAC_SHA1_80 inline:(\S+)/.exec(remoteSdp)?.[1];
        const patientKey = keyOf(patient);
        const keys = [keyOf(seat)];
        for (const change of [{}, { isMoved: true }, { codecs: ['PCMU'], isMoved: true }, {}] as const) {
          await waitFor('the phone sends its offer', () => seat.change(change));
          keys.push(keyOf(seat));
          await waitFor('both parties hear each other', async () => {
            for (const line of [seat, patient]) line.heard();
            await lab.clock.sleep(LISTEN_MS);
            const heard = `${seat.heard()}, ${patient.heard()}`;
            return heard === '450 Hz, 550 Hz' || notYet(heard);
          });
        }
        assert.equal(
          keys.map((key) => keys.indexOf(key)),
          [0, 0, 2, 3, 3],
        );
        assert.is(keyOf(patient), patientKey);
      },
    );

  it('recover after an rtpengine crash, even if it has lost all calls', { deadlineMs: 90_000 }, async (t) => {
    await walk(t, 6, async (lab, step) => {
      if (step % 4 === 1) await lab.relay.restart();
      if (step % 4 !== 3) return;
      await lab.relay.restartEmpty();
      await lab.clock.sleep(HEAL_MS);
    });
  });
});
