/** A media tap delivers PCMA whatever codec the parties use, also after DTMF and an rtpengine restart. */
import { withAgreedCodec } from '#appliance/call-control/media/sdp/codecs.js';
import { withSendRecv } from '#appliance/call-control/media/sdp/direction.js';
import { endpointOf } from '#appliance/call-control/media/sdp/endpoint.js';
import { receiverAnswer } from '#appliance/call-control/media/sdp/placeholders.js';
import { PATIENT } from '#test/support/media-lab/call-walk.js';
import { MediaLab } from '#test/support/media-lab/media-lab.js';
import { TapReceiver } from '#test/support/media-lab/tap-receiver.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const CODECS = {
  PCMA: 'm=audio 9 RTP/AVP 8',
  G722: 'm=audio 9 RTP/AVP 9',
  Opus: 'm=audio 9 RTP/AVP 96\r\na=rtpmap:96 opus/48000/2',
};

spec('a media tap', { deadlineMs: 40_000 }, (it) => {
  for (const [name, codec] of Object.entries(CODECS)) {
    it(`delivers ${name} as PCMA, and a stranger can neither listen nor add to it`, async (t) => {
      const lab = await MediaLab.open(t);
      const { media } = lab;
      const [receiver, peer] = [await TapReceiver.open(t), await TapReceiver.open(t)];
      const telephone = {
        name: 'patient',
        hz: 450,
        codecs: ['PCMA'],
        isSecure: false,
        alwaysRekeys: false,
      } as const;
      const line = await lab.invite(lab.add(telephone), PATIENT, 0);

      // The test phones have only G.711, so a first rtpengine call encodes the tone for the call that is tapped.
      const encoder = { mediaCallId: 'encoder', legTag: 'phone' };
      const wideband = withAgreedCodec(await media.offerFrom(encoder, line.offer(), 'wide', 'rtp'), codec);
      const caller = { mediaCallId: 'tapped', legTag: 'caller' };
      const offer = withAgreedCodec(await media.offerFrom(caller, wideband, 'callee', 'rtp'), codec);
      const calleeSdp = withSendRecv(receiverAnswer(offer, peer.destination));
      const answer = await media.joinTo(
        caller,
        wideband,
        { ...caller, legTag: 'callee' },
        calleeSdp,
        undefined,
      );
      line.acceptAnswer(
        await media.joinTo(encoder, line.offer(), { ...encoder, legTag: 'wide' }, answer, undefined),
      );

      const { destination } = receiver;
      const portsOfCalls = await lab.relay.listPorts();
      const tap = await media.taps.prepare({ ...caller, homeNodeId: 'a', tapId: 'tap-1', destination });
      await tap?.start();
      const stranger = await TapReceiver.open(t);
      const ports = (await lab.relay.listPorts()).filter((port) => !portsOfCalls.includes(port));
      assert.ok(ports.includes(tap!.source.port));
      const knocking = setInterval(() => {
        for (const port of ports) for (const type of [8, 9]) stranger.sendTo({ ...destination, port }, type);
      }, 20);
      t.defer(() => clearInterval(knocking));
      const untilCopied = (when: string): Promise<unknown> =>
        waitFor(`the copy is PCMA and the callee still gets ${name} ${when}`, async () => {
          receiver.forget();
          peer.forget();
          await lab.clock.sleep(300);
          const heard = [receiver.heard(tap?.source), peer.heard(endpointOf(offer))];
          return (
            (receiver.ssrcs.size === 1 &&
              heard[0] === '450 Hz' &&
              heard[1]!.startsWith(name === 'PCMA' ? '450' : 'payload type')) ||
            notYet([...heard, ...receiver.ssrcs])
          );
        });
      await untilCopied('at first');
      line.press('5');
      await lab.clock.sleep(500);
      await untilCopied('after a DTMF digit');
      await lab.relay.restart();
      await untilCopied('after a restart');
      assert.is(stranger.ssrcs.size, 0);
    });
  }
});
