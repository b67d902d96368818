import { offerOwnEventType } from '#appliance/call-control/media/sdp/codecs.js';
import { answerEarlyOffer, asLaterOffer, withOrigin } from '#appliance/call-control/media/sdp/dialog.js';
import { assert, spec } from '#test/support/spec.js';

const sdp = (origin: string, ...lines: string[]): string =>
  ['v=0', `o=${origin} IN IP4 10.0.0.1`, 's=-', 'c=IN IP4 10.0.0.1', 't=0 0', ...lines, ''].join('\r\n');
const [PCMA, PCMU] = ['m=audio 4000 RTP/AVP 8', 'm=audio 4000 RTP/AVP 0'];
const events = (type: number): string => `a=rtpmap:${String(type)} telephone-event/8000`;

spec('the SDPs of one dialog', (it) => {
  it('share the first origin, whose version counts the changes', () => {
    const previous = sdp('x$& 7 9007199254740993', PCMA);
    assert.is(withOrigin(sdp('- 1 1', PCMA), previous), previous);
    assert.is(withOrigin(sdp('- 1 1', PCMU), previous), sdp('x$& 7 9007199254740994', PCMU));
    assert.is(withOrigin(previous, undefined), previous);
  });

  it('keep their m-lines and the meaning of their payload types', () => {
    const previous = sdp('- 1 1', 'm=video 0 RTP/AVP 31', `${PCMA} 96`, events(96));
    const offer = sdp('- 1 1', `${PCMU} 96 101`, 'a=rtpmap:96 opus/48000/2', events(101), 'a=fmtp:101 0-15');
    const expected = sdp('- 1 1', 'm=video 0 RTP/AVP 31', `${PCMU} 96`, events(96), 'a=fmtp:96 0-15');
    assert.is(asLaterOffer(offer, previous), expected);
  });

  it('can offer a party the event type with which it has answered', () => {
    const previous = sdp('- 1 1', `${PCMA} 0 96`, events(96), 'a=fmtp:96 0-15');
    const offer = offerOwnEventType(previous, sdp('- 2 2', `${PCMA} 101`, events(101)));
    assert.is(asLaterOffer(offer ?? '', previous, true), sdp('- 1 1', `${PCMA} 101`, events(101)));
    assert.is(offerOwnEventType(previous, sdp('- 2 2', `${PCMA} 96`, events(96))), undefined);
    assert.is(offerOwnEventType(previous, sdp('- 2 2', PCMA)), undefined);
  });
});

spec("a callee's early offer", (it) => {
  const crypto = (tag: number, bits: number, key: string): string =>
    `a=crypto:${String(tag)} AES_CM_128_HMAC_SHA1_${String(bits)} inline:${key}`;
  const invited = sdp(
    '- 1 1',
    'm=audio 30000 RTP/SAVP 8 0 101',
    events(101),
    crypto(1, 32, 'a'),
    crypto(2, 80, 'b'),
  );

  it('is answered with our port and key, and with its own payload types and crypto tag', () => {
    const offer = sdp(
      '- 2 2',
      'm=audio 4002 RTP/SAVP 7 0 8 96',
      events(96),
      crypto(5, 80, 'c'),
      'a=sendonly',
    );
    assert.equal(answerEarlyOffer(invited, offer), {
      localSdp: sdp('- 1 1', 'm=audio 30000 RTP/SAVP 0 96', events(96), crypto(5, 80, 'b'), 'a=recvonly'),
      remoteSdp: sdp(
        '- 2 2',
        'm=audio 4002 RTP/SAVP 0 96 101',
        events(96),
        'a=sendonly',
        events(101),
        crypto(2, 80, 'c'),
      ),
    });
  });

  it('is refused without a common codec, profile or cipher suite', () => {
    for (const lines of [
      ['m=audio 4002 RTP/SAVP 9', crypto(1, 80, 'c')],
      [PCMA],
      ['m=audio 4002 RTP/SAVP 8'],
      [],
    ])
      assert.is(answerEarlyOffer(invited, sdp('- 2 2', ...lines)), undefined, lines.join());
  });
});
