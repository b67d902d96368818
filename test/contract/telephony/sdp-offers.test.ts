/** Offers in early dialogs (RFC 3311, RFC 3262) and the SDP origin of a dialog (RFC 3264 8), with real SIP and RTP. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { findFreePort } from '#test/support/free-port.js';
import { ADDRESS } from '#test/support/media-lab/local-rtpengine.js';
import { MUSIC_HZ } from '#test/support/media-lab/media-lab.js';
import type { RtpPartyOptions } from '#test/support/media-lab/rtp-party.js';
import { forAll, SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { RawDialog } from '#test/support/sip/raw-dialog.js';
import type { ReceivedSip } from '#test/support/sip/raw-sip-peer.js';
import { headerOf, tagOf } from '#test/support/sip/sip-text.js';
import { Sipp } from '#test/support/sip/sipp.js';
import { earlyUpdateCallee } from '#test/support/sip/sipp-early-update.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const RELIABLE = [
  ['Require', '100rel'],
  ['RSeq', '1'],
] as const;

/** Asserts that all SDPs of a dialog have one origin, whose version increases by one with each change. */
function assertOrigin({ sdps }: SipParty, countMin: number): void {
  const origins = sdps.map((sdp) => /^o=.*$/m.exec(sdp)?.[0] ?? '');
  const [user, id, first = '0', ...rest] = origins[0]?.split(' ') ?? [];
  const bodies = sdps.map((sdp) => sdp.replace(/^o=.*$/m, ''));
  let version = BigInt(first);
  const expected = bodies.map((body, index) => {
    if (index > 0 && body !== bodies[index - 1]) version += 1n;
    return [user, id, version, ...rest].join(' ');
  });
  assert.ok(origins.join() === expected.join(), `${origins.join()} instead of ${expected.join()}`);
  assert.ok(sdps.length >= countMin, `only ${String(sdps.length)} SDPs were sent`);
}

/** Starts an outgoing call with reliable early media. */
async function ringWithEarlyMedia(lab: SipLab, seat: Partial<RtpPartyOptions>, isSecure: boolean) {
  const [phone, carrier] = await lab.dialOut(
    { events: 101, ...seat, hz: 450 },
    { events: 101, isSecure, hz: 550 },
  );
  assert.match(headerOf(carrier.invite as ReceivedSip, 'Supported'), /\b100rel\b/);
  const firstAnswer = carrier.accept(carrier.invite?.body ?? '');
  carrier.reply(183, RELIABLE, firstAnswer);
  assert.match(headerOf(await carrier.dialog.incoming('PRACK'), 'RAck'), /^1 \d+ INVITE$/);
  await phone.until(183);
  await lab.untilTalking(phone, carrier);
  return { phone, carrier, firstAnswer };
}

spec('an UPDATE during ringing', { deadlineMs: 60_000 }, (it) => {
  for (const trunkMedia of ['rtp', 'srtp'] as const) {
    it(`changes the media of either party, with ${trunkMedia} on the trunk`, async (t) => {
      const lab = await SipLab.open(t, { trunkMedia });
      const isSecure = trunkMedia === 'srtp';
      const cases = {
        'new port and codec of the callee, no SDP in the 200': ['callee', { codec: 'PCMU' }, 'none'],
        'new port of the callee, first answer repeated in the 200': ['callee', {}, 'first'],
        'new event type of the callee, new SDP in the 200': ['callee', { events: 96 }, 'last'],
        'new port and codec of the caller': ['caller', { codec: 'PCMU' }, 'first'],
        'new port of an SRTP caller': ['caller', { isSecure: true }, 'none'],
      } as const;
      await forAll(Object.entries(cases), async ([who, change, final]) => {
        const seat = 'isSecure' in change ? change : {};
        const { phone, carrier, firstAnswer } = await ringWithEarlyMedia(lab, seat, isSecure);
        const party = who === 'callee' ? carrier : phone;
        await lab.move(party, { ...change, hz: 650 });
        const answer = await party.offer('UPDATE');
        assert.match(answer, new RegExp(`^m=audio \\d+ \\S+ ${'codec' in change ? '0' : '8'} \\d+\r$`, 'm'));
        await party.hears(who === 'callee' ? 450 : 550);
        carrier.reply(200, [], { none: '', first: firstAnswer, last: carrier.rtp.sdp() }[final]);
        await phone.until(200);
        await lab.untilTalking(phone, carrier);
        await carrier.offer('INVITE');
        await lab.untilTalking(phone, carrier);
        assertOrigin(carrier, 2);
        assertOrigin(phone, 1);
      });
    });
  }

  it('is rejected as RFC 3311 5.2 requires, and each fork gets its own PRACK', async (t) => {
    const lab = await SipLab.open(t);
    const [phone, carrier] = await lab.dialOut({ hz: 450 }, { hz: 550 });
    const update = ({ dialog }: SipParty, status: number, body: string) =>
      dialog.exchange('UPDATE', status, { headers: [dialog.contact], body });
    carrier.reply(180, [], '');
    await phone.until(180);
    await update(carrier, 491, carrier.rtp.sdp());
    assert.match(headerOf(await update(phone, 500, phone.rtp.sdp()), 'Retry-After'), /^\d$/);
    for (const party of [carrier, phone]) assert.is((await update(party, 200, '')).body, '');

    const invite = carrier.invite as ReceivedSip;
    const fork = RawDialog.called({ peer: carrier.dialog.peer, engine: carrier.dialog.engine }, invite);
    fork.answer(invite, 180, { headers: RELIABLE });
    carrier.reply(183, RELIABLE);
    const pracks = [await fork.incoming('PRACK'), await fork.incoming('PRACK')];
    assert.equal(
      pracks.map((prack) => tagOf(headerOf(prack, 'To'))),
      [fork.localTag, carrier.dialog.localTag],
    );
    await phone.until(183);
    for (const party of [carrier, phone]) await update(party, 488, party.rtp.sdp().replace('AVP 8', 'AVP 7'));
    carrier.reply(200);
    await phone.until(200);
    await lab.untilTalking(phone, carrier);
  });

  it('from SIPp moves the audio to its new port and codec', async (t) => {
    const socket = createSocket('udp4');
    t.defer(() => void socket.close());
    await once(socket.bind(0, ADDRESS), 'listening');
    const types = new Set<number>();
    socket.on('message', (packet) => types.add(packet.readUInt8(1) & 0x7f));
    const port = await findFreePort();
    const lab = await SipLab.open(t, { carrierPort: port });
    const sipp = new Sipp({ scenario: earlyUpdateCallee(ADDRESS, socket.address().port), port });
    t.defer(async () => {
      await sipp.stop().catch(() => undefined);
    });
    const phone = lab.callOut(await lab.openRtp({ hz: 450 }), '8005', '13900000042');
    await phone.until(200);
    types.clear();
    await waitFor('PCMU arrives', () => [...types].join() === '0' || notYet(types));
    await phone.dialog.exchange('BYE', 200);
    const { successful, errors } = await sipp.stop();
    assert.is(successful, 1, errors);
  });
});

spec('the SDP origin', { deadlineMs: 60_000 }, (it) => {
  it('continues through re-INVITEs, hold, a transfer, a takeover and a media rebuild', async (t) => {
    const lab = await SipLab.open(t);
    const rtp = await lab.openRtp({ events: 96, hz: 450 });
    const withVideo = (sdp: string): string => `${sdp}m=video 5000 RTP/AVP 31\r\n`;
    const caller = lab.callIn(rtp, undefined, withVideo(rtp.sdp()));
    await caller.until(200);
    const agent = await lab.offerTo(await lab.openRtp({ events: 96, hz: 550 }));
    agent.reply(200);
    await lab.untilTalking(caller, agent);
    const change = async (changes: Partial<RtpPartyOptions>, method: 'INVITE' | 'UPDATE'): Promise<void> => {
      await lab.move(caller, changes);
      await caller.offer(method, withVideo(caller.rtp.sdp()));
    };
    await change({}, 'INVITE');
    await change({ codec: 'PCMU' }, 'INVITE');
    await caller.offer('INVITE', withVideo(caller.rtp.sdp()));
    await agent.hold();
    await caller.hears(MUSIC_HZ);
    const target = { events: 101, isSecure: true, hz: 650 };
    const extension = lab.takeExtension(target);
    lab.register(extension);
    await agent.refer(extension);
    const colleague = await lab.ringsAt(extension, await lab.openRtp(target));
    colleague.reply(200);
    await lab.untilTalking(caller, colleague);
    await change({ codec: 'PCMA' }, 'UPDATE');

    const untilOffered = async (fail: () => Promise<void>): Promise<void> => {
      const count = caller.sdps.length;
      await fail();
      await waitFor('the caller gets new media', () => caller.sdps.length > count, { deadlineMs: 15_000 });
      await lab.untilTalking(caller, colleague);
    };
    await untilOffered(() => lab.takeOver());
    await untilOffered(() => lab.daemons.relay.restartEmpty());
    await change({ codec: 'PCMU' }, 'INVITE');
    await lab.untilTalking(caller, colleague);
    assertOrigin(caller, 8);
    assertOrigin(agent, 2);
    assertOrigin(colleague, 3);
    for (const sdp of caller.sdps) {
      assert.match(sdp, /^m=audio[^]*^m=video 0 /m, 'no m-line is removed');
      assert.not.match(sdp, /^a=rtpmap:96 (?!telephone-event\/8000)/m, 'no payload type changes its meaning');
    }
  });
});
