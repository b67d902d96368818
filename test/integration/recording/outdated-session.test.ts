/** A call that continues in an outdated copy of its rtpengine session (docs/developer/media-relay.md, "Outdated sessions"). */
import { PATIENT, queuePositionOf } from '#test/support/media-lab/call-walk.js';
import { MediaLab } from '#test/support/media-lab/media-lab.js';
import { TapReceiver } from '#test/support/media-lab/tap-receiver.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PHONE = { codecs: ['PCMA'], isSecure: false, alwaysRekeys: false } as const;
/** What the caller and the agent hear, and what is copied of each. */
const WHOLE = ['550 Hz', '450 Hz', '450 Hz', '550 Hz'].join();
const LISTEN_MS = 500;
/** Longer than call control waits before it checks a restored session. */
const CHECKED_MS = 2000;

spec('a recorded call whose session is restored', { deadlineMs: 90_000 }, (it) => {
  for (const stage of ['queued', 'ringing', 'answered', 'recorded'] as const)
    it(`has both parties in its audio and its recording, if the copy is from when it was ${stage}`, async (t) => {
      const lab = await MediaLab.open(t);
      const receiver = await TapReceiver.open(t);
      const patient = await lab.invite(lab.add({ ...PHONE, name: 'patient', hz: 450 }), PATIENT, 0);
      const call = patient.call!;
      const { mediaCallId } = call.state;
      call.apply({ kind: 'queued', queuePosition: queuePositionOf() });
      await waitFor('the caller is answered', () => call.state.caller.isAnswered);
      const queued = await lab.relay.freezeRecord(mediaCallId);
      lab.add({ ...PHONE, name: 'seat', hz: 550 });
      call.apply({ kind: 'seatOffered', offerId: 'offer', seatId: 'seat' });
      const seat = await lab.ringsAt('seat');
      const ringing = await lab.relay.freezeRecord(mediaCallId);
      await seat.answer();
      await waitFor('the call is connected', () => call.state.name === 'talking');
      const answered = await lab.relay.freezeRecord(mediaCallId);
      call.taps.add('recorder', { destination: receiver.destination, announce: () => Promise.resolve() });
      const isWhole = async () => {
        const lines = [patient, seat];
        receiver.forget();
        for (const line of lines) line.heard();
        await lab.clock.sleep(LISTEN_MS);
        const sources = lines.map(
          (line) =>
            call.state.tapStreams?.find(({ name, legId }) => name === 'recorder' && legId === line.legId)
              ?.source,
        );
        const heard = [
          ...lines.map((line) => line.heard()),
          ...sources.map((source) => receiver.heard(source)),
        ];
        return heard.join() === WHOLE || notYet(heard);
      };
      await waitFor('both parties are heard and copied', isWhole);
      const recorded = await lab.relay.freezeRecord(mediaCallId);

      await { queued, ringing, answered, recorded }[stage]();
      await lab.untilReachable();
      // A new tap repeats the offer and answer before the check, which must not hide that the session is outdated.
      call.taps.add('speech', { destination: receiver.destination, announce: () => Promise.resolve() });
      await lab.clock.sleep(CHECKED_MS);
      await waitFor('both parties are heard and copied again', isWhole, { deadlineMs: 15_000 });
      if (stage === 'recorded') assert.is(call.state.mediaCallId, mediaCallId, 'a current session is kept');
    });
});
