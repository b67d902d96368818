/** Audio from memory and the media tap of a lone caller on a real rtpengine, before and after a takeover. */
import { setTimeout as sleep } from 'node:timers/promises';
import { toneFrame } from '#cluster/base/tone.js';
import { aLawWav } from '#cluster/rules/speech/a-law-wav.js';
import { AGENT, flowOf, menu, voicemail } from '#test/support/flow-builder.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { forAll, IVR_NUMBER, SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const CALLERS: Readonly<Record<string, RtpPartyOptions>> = {
  'RFC 4733': { hz: 450, events: 101 },
  SRTP: { hz: 500, events: 101, isSecure: true },
  'in-band tones': { hz: 550 },
};
const BLOB_HZ = 1500;
/** 7 s, which is nearly the limit for audio from memory. */
const BLOB = aLawWav(Buffer.concat(Array.from({ length: 350 }, () => toneFrame(BLOB_HZ, 'PCMA'))));
/** An SRTP call gets new keys and a new session after a takeover. */
const REKEY_MS = 2000;

const flow = flowOf(
  { ...menu('main', { 2: 'message' }), timeoutMs: 60_000 } as never,
  voicemail('message', 'agent'),
  AGENT,
);

async function callIn(lab: SipLab): Promise<ReadonlyMap<string, SipParty>> {
  const callers = new Map<string, SipParty>();
  for (const [name, options] of Object.entries(CALLERS))
    callers.set(name, lab.callIn(await lab.openRtp(options), IVR_NUMBER));
  await forAll(callers, async (caller) => {
    await caller.until(200);
  });
  // The menu's prompt has ended by then.
  await sleep(2000);
  return callers;
}

async function untilRecorded(lab: SipLab, caller: SipParty): Promise<void> {
  await waitFor(
    'the recorder receives the caller',
    () => {
      const heard = lab.callOf(caller)?.tapStreams?.map(({ source }) => lab.daemons.recorder.heard(source));
      return heard?.join() === `${String(caller.rtp.options.hz)} Hz` || notYet(heard ?? 'no tap');
    },
    { deadlineMs: 10_000 },
  );
}

spec('voicemail media', { deadlineMs: 90_000 }, (it) => {
  it('plays audio from memory, records across a takeover, and then connects an agent', async (t) => {
    const lab = await SipLab.open(t, { flow });
    const callers = await callIn(lab);
    await forAll(callers, async (caller) => {
      const { mediaCallId, caller: leg } = lab.callOf(caller)!;
      const { lengthMs } = await lab.media.play({ mediaCallId, legTag: leg.legId }, [], { file: BLOB });
      assert.is(lengthMs, 7000);
      await caller.hears(BLOB_HZ);
      caller.rtp.press('2');
      await untilRecorded(lab, caller);
    });
    await lab.takeOver();
    await sleep(REKEY_MS);
    lab.daemons.recorder.forget();
    await forAll(callers, (caller) => untilRecorded(lab, caller));
    for (const caller of callers.values()) {
      caller.rtp.press('#');
      await waitFor(
        'the caller is queued',
        () => lab.callOf(caller)?.queuePosition ?? notYet(lab.digitsOf(caller)),
      );
      const phone = await lab.offerTo(await lab.openRtp({ hz: 2000 }));
      phone.reply(200);
      await lab.untilTalking(caller, phone);
    }
  });

  it('records a message that starts after a takeover', async (t) => {
    const lab = await SipLab.open(t, { flow });
    const callers = await callIn(lab);
    await lab.takeOver();
    await sleep(REKEY_MS);
    await forAll(callers, async (caller) => {
      caller.rtp.press('2');
      await untilRecorded(lab, caller);
    });
  });
});
