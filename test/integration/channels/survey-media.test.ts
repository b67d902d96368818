/** The keypad survey's prompts and keys on a real rtpengine, after the agent has hung up and after a takeover. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '#cluster/base/contract.js';
import { MUSIC_HZ, writeTone } from '#test/support/media-lab/media-lab.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { forAll, SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const CALLERS: Readonly<Record<string, Omit<RtpPartyOptions, 'hz'>>> = {
  'RFC 4733': { events: 101 },
  'payload type 96 and PCMU': { events: 96, codec: 'PCMU' },
  SRTP: { events: 101, isSecure: true },
  'in-band tones': {},
};
const HZ = { surveyIntro: 1000, surveyResolved: 1500, surveyThanks: 2000 };
/** One minute, so that only a key ends a prompt. */
const PROMPT_FRAMES = 3000;
/** An SRTP call gets new keys and a new session after a takeover. */
const REKEY_MS = 2000;
const questions = [
  { id: 'overall', kind: 'rating', promptId: 'surveyOverall' },
  { id: 'resolved', kind: 'yesNo', promptId: 'surveyResolved' },
];

spec('survey media', { deadlineMs: 120_000 }, (it) => {
  it('asks after the agent has hung up, continues after a takeover, and obeys the emergency key', async (t) => {
    const folder = makeFolder(t);
    const files = Object.entries(HZ).map(
      ([id, hz]) => [`zh-CN/${id}`, writeTone(`${folder}/${id}.wav`, hz, PROMPT_FRAMES)] as const,
    );
    const lab = await SipLab.open(t, {
      recordings: new Map(files),
      business: createClient((name) =>
        name === 'planCallSurvey'
          ? Promise.resolve({ survey: { questionnaireId: 'q', questions } })
          : Promise.reject(new Error('not supported')),
      ),
    });
    const callers = new Map<string, SipParty>();
    for (const [name, kind] of Object.entries(CALLERS)) {
      const [caller, agent] = await lab.connect({ ...kind, hz: 450 }, { events: 101, hz: 3000 });
      agent.dialog.request('BYE');
      await caller.hears(HZ.surveyIntro);
      caller.rtp.press('4');
      await caller.hears(HZ.surveyResolved);
      callers.set(name, caller);
      // The next caller must ring a new seat.
      for (const seatId of ['seat-8001', 'seat-8002', 'seat-8003'])
        await lab.control.phones.command(seatId, { kind: 'logout' });
    }
    await lab.takeOver();
    await sleep(REKEY_MS);
    await forAll(callers, async (caller) => {
      await caller.hears(HZ.surveyResolved);
      caller.rtp.press('3');
      await caller.hears(HZ.surveyThanks);
      assert.is(lab.callOf(caller)?.application?.exitStep.detail['answers'], 'overall=4&resolved=0');
      caller.rtp.press('1');
      await waitFor(
        'the call is an emergency',
        () => lab.callOf(caller)?.queuePosition?.trigger ?? notYet('no'),
      );
      await caller.hears(MUSIC_HZ);
    });
  });
});
