/** The duty mobile's prompt and keys, with a real SIP engine and a real rtpengine. */
import { MUSIC_HZ } from '#test/support/media-lab/media-lab.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { EMERGENCY_NUMBER, SipLab } from '#test/support/media-lab/sip-lab.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const MOBILE = '+8613900000077';
const LINES: Readonly<Record<string, Omit<RtpPartyOptions, 'hz'>>> = {
  'telephone events': { events: 101 },
  tones: {},
  'telephone events in SRTP': { events: 101, isSecure: true },
};

spec('the duty mobile with real media', { deadlineMs: 60_000 }, (it) => {
  for (const [name, line] of Object.entries(LINES))
    it(`hears the prompt, accepts with 1 as ${name}, and talks with the caller`, async (t) => {
      const lab = await SipLab.open(t, {
        externalNumber: MOBILE,
        trunkMedia: line.isSecure === true ? 'srtp' : 'rtp',
      });
      const caller = lab.callIn(await lab.openRtp({ ...line, hz: 450 }), EMERGENCY_NUMBER);
      const mobile = await lab.ringsAt(MOBILE, await lab.openRtp({ ...line, hz: 1100 }));
      mobile.reply(200);
      await mobile.hears(MUSIC_HZ);
      assert.is(lab.callOf(caller)?.name, 'waiting');
      mobile.rtp.press('1');
      await caller.until(200);
      await lab.untilTalking(caller, mobile);
      await waitFor('the audio counts as a conversation', () => lab.callOf(caller)?.conversation);
      if (line.events === undefined) return;

      const digits = lab.digitsOf(caller);
      mobile.rtp.press('#');
      await waitFor('the first key has arrived', () => digits.length > 0);
      mobile.rtp.press('#');
      await waitFor('## has ended the call', () => lab.callOf(caller) === undefined);
      assert.equal(lab.control.queue.waiting, []);
    });

  for (const diversion of [`<tel:${MOBILE}>;reason=unconditional;counter=1`, undefined])
    it(`is recognised when it is forwarded back, ${diversion === undefined ? 'without' : 'with'} Diversion`, async (t) => {
      const lab = await SipLab.open(t, { externalNumber: MOBILE });
      const rtp = await lab.openRtp({ hz: 450 });
      const patient = ['P-Asserted-Identity', '<sip:+8613800000482@127.0.0.1>'] as const;
      const caller = lab.callIn(rtp, EMERGENCY_NUMBER, rtp.sdp(), [patient]);
      const mobile = await lab.ringsAt(MOBILE, rtp);
      const headers = diversion === undefined ? [patient] : [patient, ['Diversion', diversion] as const];
      const copy = lab.callIn(rtp, EMERGENCY_NUMBER, rtp.sdp(), headers);
      if (diversion === undefined) {
        await waitFor('the copy is queued', () => lab.control.queue.waiting.length === 2);
        caller.dialog.cancel(caller.invite!);
      }
      await waitFor('our leg is cancelled', () => mobile.received.some(({ method }) => method === 'CANCEL'));
      if (diversion === undefined) copy.dialog.cancel(copy.invite!);
      await copy.until(diversion === undefined ? 487 : 482);
      await waitFor('there is an alarm', () => lab.control.ownCalls.loops.alarms.length > 0);
      const code = diversion === undefined ? 'externalMayLoop' : 'externalLoops';
      assert.equal(lab.control.ownCalls.loops.alarms, [{ code, detail: '…0077' }]);
      assert.equal(
        lab.control.queue.waiting.map(({ callback }) => callback?.reason),
        [diversion === undefined ? 'abandoned' : undefined],
      );
    });

  it('is tested in the same way', async (t) => {
    const lab = await SipLab.open(t, { externalNumber: MOBILE });
    const result = lab.control.dutyMobileTest.run();
    const mobile = await lab.ringsAt(MOBILE, await lab.openRtp({ events: 101, hz: 1100 }));
    mobile.reply(200);
    await mobile.hears(MUSIC_HZ);
    mobile.rtp.press('1');
    await waitFor(
      'the mobile has had a re-INVITE',
      () => mobile.received.filter(({ method }) => method === 'ACK').length > 1,
    );
    await mobile.dialog.exchange('BYE', 200);
    assert.is((await result).outcome, 'accepted');
  });
});
