/** The IVR's prompts and keys on a real rtpengine, for each way of sending DTMF, before and after a takeover. */
import { setTimeout as sleep } from 'node:timers/promises';
import { AGENT, collect, flowOf, menu, prompt } from '#test/support/flow-builder.js';
import { MUSIC_HZ, writeTone } from '#test/support/media-lab/media-lab.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { forAll, IVR_NUMBER, SipLab } from '#test/support/media-lab/sip-lab.js';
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
const HZ = { first: 1000, second: 1500, third: 2000 };
/** One minute, so that only a key ends a prompt. */
const PROMPT_FRAMES = 3000;
/** Keeps the tones of two digits apart. */
const KEY_INTERVAL_MS = 400;
/** An SRTP call gets new keys and a new session after a takeover. */
const REKEY_MS = 2000;

const steps = [menu('first', { 2: 'second' }), menu('second', { 3: 'third' }), collect('third', 'agent')];
const flow = flowOf(...steps.map((step) => ({ ...step, say: [prompt(step.id)] })), AGENT);

async function press({ rtp }: SipParty, keys: string): Promise<void> {
  for (const key of keys) {
    await sleep(KEY_INTERVAL_MS);
    rtp.press(key);
  }
}

spec('IVR media', { deadlineMs: 90_000 }, (it) => {
  it('interrupts a prompt at a key, and repeats it after a takeover', async (t) => {
    const folder = makeFolder(t);
    const files = Object.entries(HZ).map(
      ([id, hz]) => [`zh-CN/${id}`, writeTone(`${folder}/${id}.wav`, hz, PROMPT_FRAMES)] as const,
    );
    const lab = await SipLab.open(t, { flow, recordings: new Map(files) });
    const callers = new Map<string, SipParty>();
    for (const [name, kind] of Object.entries(CALLERS))
      callers.set(name, lab.callIn(await lab.openRtp({ ...kind, hz: 450 }), IVR_NUMBER));
    await forAll(callers, async (caller) => {
      lab.digitsOf(caller).length = 0;
      await caller.until(200);
      await caller.hears(HZ.first);
      await press(caller, '2');
      await caller.hears(HZ.second);
    });
    await lab.takeOver();
    await sleep(REKEY_MS);
    await forAll(callers, async (caller) => {
      await caller.hears(HZ.second);
      await press(caller, '3');
      await caller.hears(HZ.third);
      await press(caller, '10#');
      await caller.hears(MUSIC_HZ);
      assert.is(lab.callOf(caller)?.queuePosition?.trigger, undefined);
      await press(caller, '1');
      await waitFor(
        'the call is an emergency',
        () => lab.callOf(caller)?.queuePosition?.trigger ?? notYet(lab.digitsOf(caller)),
      );
      assert.is(lab.digitsOf(caller).join('').replaceAll('trunk ', ''), '2310#1');
    });
  });
});
