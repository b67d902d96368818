/** The SRTP keys that Wardline gives to phones, with a real SIP engine and a real rtpengine. */
import { MUSIC_HZ } from '#test/support/media-lab/media-lab.js';
import { SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const PHONE = { events: 101, isSecure: true } as const;
const CARRIERS = { RTP: { events: 101 }, SRTP: PHONE } as const;

function keyIn(sdp: string): string | undefined {
  return /AES_CM_128_HMAC_SHA1_80 inline:(\S+)/.exec(sdp)?.[1];
}

/** Asserts that each SRTP party has been given one key in its whole dialog, and no key that another party knows. */
function assertOwnKeys(...parties: readonly SipParty[]): void {
  const secure = parties.filter(({ rtp }) => rtp.options.isSecure === true);
  for (const { sdps } of secure) assert.is(new Set(sdps.map(keyIn)).size, 1, sdps.join('\n'));
  const known = secure.flatMap(({ sdps, rtp }) => [keyIn(sdps[0] ?? ''), keyIn(rtp.sdp())]);
  assert.is(new Set(known).size, known.length, 'a key is used for two legs or two directions');
}

async function ringSeat(lab: SipLab, hz: number, start: (extension: string) => unknown) {
  const extension = lab.takeExtension({ ...PHONE, hz });
  lab.register(extension);
  await start(extension);
  return lab.ringsAt(extension, await lab.openRtp({ ...PHONE, hz }));
}

spec('SRTP keys', { deadlineMs: 60_000 }, (it) => {
  it('have their base64 padding in an answer', async (t) => {
    const lab = await SipLab.open(t);
    const rtp = await lab.openRtp({ ...PHONE, hz: 450 });
    const key = `AES_256_CM_HMAC_SHA1_80 inline:${Buffer.alloc(46, 7).toString('base64')}`;
    const { body } = await lab.callIn(rtp, undefined, rtp.sdp().replace(/AES_CM.*/, key)).until(200);
    assert.match(body, /^a=crypto:1 AES_256_CM_HMAC_SHA1_80 inline:[\w+/]{62}==\r$/m);
  });

  for (const [name, carrier] of Object.entries(CARRIERS)) {
    it(`stay through a consultation, the return and an attended transfer, with ${name} at the carrier`, async (t) => {
      const lab = await SipLab.open(t);
      const [patient, agent] = await lab.connect({ ...carrier, hz: 450 }, { ...PHONE, hz: 700 });
      // A consultation is refused until the call is connected.
      await waitFor('the call is connected', () => lab.callOf(patient)?.name === 'talking');
      const command = (action: 'consult' | 'cancelTransfer' | 'completeTransfer', number = '') => {
        const { callId = '' } = lab.control.calls.states.at(-1) ?? {};
        return lab.control.phoneControl.execute(
          'seat-8010',
          action === 'consult' ? { action, callId, to: { number } } : { action, callId },
        );
      };
      const consult = async (hz: number): Promise<SipParty> => {
        const colleague = await ringSeat(lab, hz, (extension) => command('consult', extension));
        colleague.reply(200);
        await Promise.all([lab.untilTalking(agent, colleague), patient.hears(MUSIC_HZ)]);
        return colleague;
      };

      const first = await consult(1100);
      command('cancelTransfer');
      await lab.untilTalking(patient, agent);
      const second = await consult(1300);
      command('completeTransfer');
      await lab.untilTalking(patient, second);

      assertOwnKeys(patient, agent, first, second);
      assert.is(patient.sdps.length, 1, 'the carrier gets no re-INVITE');
    });

    it(`of a phone that has dialled are not given to the target of its transfer, with ${name} at the carrier`, async (t) => {
      const lab = await SipLab.open(t, { trunkMedia: name === 'RTP' ? 'rtp' : 'srtp' });
      const [agent, patient] = await lab.dialOut({ ...PHONE, hz: 700 }, { ...carrier, hz: 450 });
      patient.reply(200);
      await agent.until(200);
      await lab.untilTalking(patient, agent);
      const colleague = await ringSeat(lab, 1100, (extension) => agent.refer(extension));
      colleague.reply(200);
      await lab.untilTalking(patient, colleague);
      assertOwnKeys(patient, agent, colleague);
    });

    it(`stay when a phone changes its tag, and are renewed when it changes its port, with ${name} at the carrier`, async (t) => {
      const lab = await SipLab.open(t);
      const [patient, agent] = await lab.connect({ ...carrier, hz: 450 }, { ...PHONE, hz: 700 });
      await waitFor('the call is connected', () => lab.callOf(patient)?.name === 'talking');
      const offer = async (): Promise<string | undefined> => {
        const answer = await agent.offer('INVITE', agent.rtp.sdp().replace(/a=crypto:\d+ /, 'a=crypto:31 '));
        assert.match(answer, /^a=crypto:31 /m);
        await lab.untilTalking(patient, agent);
        return keyIn(answer);
      };
      const before = await offer();
      assertOwnKeys(patient, agent);

      // rtpengine resets the packet indexes of a party that moves, so they would repeat under the old key.
      await lab.move(agent);
      const after = await offer();
      assert.not.ok([before, keyIn(agent.rtp.sdp()), keyIn(patient.rtp.sdp())].includes(after));
      assert.is(new Set(agent.sdps.map(keyIn)).size, 2, 'the key changes once');
      assert.is(patient.sdps.length, 1, 'the carrier gets no re-INVITE');
    });
  }
});
