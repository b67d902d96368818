import {
  answerOfNobody,
  answerSameMedia,
  asTalk,
  codecOf,
  completeAnswer,
  isHold,
  isSameKey,
  profileOf,
  withAgreedCodec,
  withOneCodec,
} from '../../../../../appliance/call-control/media/sdp.js';
import { readKeyPress } from '../../../../../appliance/call-control/media/dtmf-listener.js';
import { readStatistics } from '../../../../../appliance/call-control/media/read-statistics.js';
import { isOperatingError } from '../../../../../cluster/base/errors.js';
import { seededRng } from '../../../../../cluster/base/rng.js';
import { cpuTimeMs } from '../../../../support/cpu-time.js';
import { assert, spec } from '../../../../support/spec.js';

const sdp = (...lines: string[]): string =>
  ['v=0', 'o=- 1 1 IN IP4 10.0.0.1', 's=-', 'c=IN IP4 10.0.0.1', 't=0 0', ...lines, ''].join('\r\n');
const AUDIO = [
  'm=audio 4000 RTP/AVP 9 0 8 96 101',
  'a=rtpmap:96 opus/48000/2',
  'a=rtpmap:101 telephone-event/8000',
  'a=fmtp:101 0-15',
  'a=fmtp:96 useinbandfec=1',
];

spec('session descriptions', (it) => {
  it('are cut down to the codec that we like best, and its keys', () => {
    const cut = withOneCodec(sdp(...AUDIO));
    assert.match(cut, /^m=audio 4000 RTP\/AVP 8 101$/m);
    assert.not.match(cut, /opus|useinbandfec/);
    assert.match(cut, /^a=fmtp:101 0-15$/m);
    assert.is(withOneCodec(cut), cut, 'the same again gives the same');
  });

  it('have the codec that was agreed on: what we have answered, or what the party has answered first', () => {
    const offered = sdp(...AUDIO);
    assert.is(codecOf(offered), 'G722');
    assert.is(codecOf(withAgreedCodec(offered, withOneCodec(offered))), 'PCMA');
    const answer = sdp('m=audio 4000 RTP/AVP 0 8 101', 'a=rtpmap:101 telephone-event/8000');
    assert.match(withAgreedCodec(answer, offered), /^m=audio 4000 RTP\/AVP 0 101$/m);
    assert.is(withAgreedCodec(offered, undefined), offered);
    assert.is(withAgreedCodec(offered, sdp('m=audio 4000 RTP/AVP 18')), offered);
  });

  it('tell whether a party would decrypt what comes now with the key that it knows', () => {
    const keys = (...lines: string[]): string => sdp('m=audio 4000 RTP/SAVP 8', ...lines);
    const [one, two] = [
      'a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:',
      'a=crypto:2 AES_256_CM_HMAC_SHA1_80 inline:',
    ];
    const theirs = keys(`${two}own`);
    assert.ok(isSameKey(theirs, keys(`${one}x`, `${two}y==|2^31`), keys(`${one}z`, `${two}y`)));
    assert.not(isSameKey(theirs, keys(`${one}x`, `${two}y`), keys(`${one}x`, `${two}z`)));
    assert.ok(isSameKey(sdp(...AUDIO), sdp(...AUDIO), sdp(...AUDIO)), 'nobody encrypts');
  });

  it('without a codec of ours are refused, with what was offered', () => {
    for (const text of [
      sdp('m=audio 4000 RTP/AVP 18', 'a=rtpmap:18 G729/8000'),
      sdp('m=video 4000 RTP/AVP 0'),
      '',
    ]) {
      try {
        withOneCodec(text);
        assert.unreachable('it was taken');
      } catch (error) {
        assert.ok(isOperatingError(error, 'MEDIA_NO_CODEC'), String(error));
      }
    }
  });

  it('lose the suites that encrypt nothing', () => {
    const offer = sdp(
      'm=audio 4000 RTP/SAVP 8',
      'a=crypto:1 NULL_HMAC_SHA1_80 inline:x',
      'a=crypto:2 AES_CM_128_HMAC_SHA1_80 inline:y',
    );
    assert.equal(withOneCodec(offer).match(/^a=crypto.*$/gm), [
      'a=crypto:2 AES_CM_128_HMAC_SHA1_80 inline:y',
    ]);
  });

  it('lose keys that are offered beside plain RTP', () => {
    const crypto = 'a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:y';
    assert.not.match(withOneCodec(sdp('m=audio 4000 RTP/AVP 8', crypto)), /a=crypto/);
    assert.match(withOneCodec(sdp('m=audio 4000 RTP/SAVP 8', crypto)), /a=crypto/);
  });

  it('that change nothing but the direction are answered as before', () => {
    const phone = (...lines: string[]): string => sdp('m=audio 4000 RTP/AVP 0 101', ...lines);
    const KEYS = 'a=rtpmap:101 telephone-event/8000';
    const ours = sdp('m=audio 30000 RTP/AVP 8 0 9 96 101', 'a=rtpmap:96 opus/48000/2', KEYS, 'a=sendrecv');
    const held = answerSameMedia(ours, phone(KEYS), phone(KEYS, 'a=sendonly'));
    assert.match(held ?? '', /^m=audio 30000 RTP\/AVP 0 101$/m);
    assert.match(held ?? '', /^o=- 1 2 IN/m);
    assert.match(held ?? '', /^a=recvonly$/m);
    assert.not.match(held ?? '', /opus|sendrecv/);
    const back = answerSameMedia(held ?? '', phone(KEYS, 'a=sendonly'), phone(KEYS, 'a=sendrecv'));
    assert.match(back ?? '', /^a=sendrecv$/m);
    assert.match(back ?? '', /^o=- 1 3 IN/m);
  });

  it('are given to the relay as of somebody who talks', () => {
    assert.equal(asTalk(sdp(...AUDIO, 'a=sendonly')).match(/^a=(send|recv|inactive).*$/gm), ['a=sendrecv']);
    assert.match(asTalk('a=inactive\na=ssrc:1\n'), /^a=sendrecv$/m);
  });

  it('that change anything else are not', () => {
    const ours = sdp('m=audio 30000 RTP/AVP 8 0');
    const before = sdp('m=audio 4000 RTP/AVP 0');
    for (const offer of [
      sdp('m=audio 4002 RTP/AVP 0'),
      sdp('m=audio 4000 RTP/AVP 8'),
      sdp('m=audio 4000 RTP/SAVP 0'),
      sdp('m=audio 4000 RTP/AVP 0', 'c=IN IP4 10.0.0.2'),
      sdp('m=audio 0 RTP/AVP 0'),
      '',
    ])
      assert.is(answerSameMedia(ours, before, offer), undefined, offer);
  });

  it('of a party that encrypts keep our key, under the tag of the new offer', () => {
    const sealed = (...keys: string[]): string => sdp('m=audio 4000 RTP/SAVP 8', ...keys);
    const ours = sealed(
      'a=crypto:1 AES_256_CM_HMAC_SHA1_80 inline:o1',
      'a=crypto:2 AES_CM_128_HMAC_SHA1_80 inline:o2',
    );
    const before = sealed('a=crypto:2 AES_CM_128_HMAC_SHA1_80 inline:t');
    const same = sealed(
      'a=crypto:5 AES_CM_128_HMAC_SHA1_32 inline:x',
      'a=crypto:7 AES_CM_128_HMAC_SHA1_80 inline:t',
    );
    assert.equal(answerSameMedia(ours, before, same)?.match(/^a=crypto.*$/gm), [
      'a=crypto:7 AES_CM_128_HMAC_SHA1_80 inline:o2',
    ]);
    assert.is(
      answerSameMedia(ours, before, sealed('a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:new')),
      undefined,
    );
  });

  it('are answered stream by stream: what we do not take has port 0', () => {
    const offer = sdp('m=video 5000 RTP/AVP 97', ...AUDIO, 'a=sendonly');
    const answer = completeAnswer(sdp('m=audio 30000 RTP/AVP 8 101', 'a=sendrecv'), offer);
    assert.equal(answer.match(/^m=.*$/gm), ['m=video 0 RTP/AVP 97', 'm=audio 30000 RTP/AVP 8 101']);
    assert.match(answer, /a=recvonly/);
    assert.not.match(answer, /a=sendrecv/);
  });

  it('say whether a party holds, in either of the two ways', () => {
    assert.equal(
      [
        sdp(...AUDIO),
        sdp(...AUDIO, 'a=sendonly'),
        sdp(...AUDIO, 'a=inactive'),
        sdp('a=sendonly', ...AUDIO, 'a=sendrecv'),
        sdp(...AUDIO).replace('IP4 10.0.0.1\r\nt=', 'IP4 0.0.0.0\r\nt='),
      ].map(isHold),
      [false, true, true, false, true],
    );
  });

  it('say whether RTP is to be encrypted', () => {
    assert.is(profileOf(sdp(...AUDIO)), 'rtp');
    assert.is(profileOf(sdp('m=audio 4000 RTP/SAVP 8')), 'srtp');
  });

  it('of nobody lead to this machine only', () => {
    assert.match(answerOfNobody(sdp(...AUDIO)), /^c=IN IP4 127\.0\.0\.1$/m);
  });

  it('that make no sense are refused or left as they are, in time that grows with their length', () => {
    const rng = seededRng('sdp');
    const pieces = [
      'm=audio',
      ' 4000',
      ' RTP/AVP',
      ' 0 8',
      '\r\n',
      'a=rtpmap:',
      '96',
      ' opus/48000',
      'c=',
      '=',
      '\n',
    ];
    for (let count = 0; count < 2000; count += 1) {
      const text = Array.from({ length: rng.integer(0, 40) }, () => rng.pick(pieces)).join('');
      for (const read of [
        withOneCodec,
        isHold,
        profileOf,
        answerOfNobody,
        (one: string) => completeAnswer(one, one),
      ]) {
        try {
          read(text);
        } catch (error) {
          assert.ok(isOperatingError(error, 'MEDIA_NO_CODEC'), `${text}: ${String(error)}`);
        }
      }
    }
    const startMs = cpuTimeMs();
    withOneCodec(sdp(`m=audio 4000 RTP/AVP 0 ${'8 '.repeat(200_000)}`));
    assert.ok(cpuTimeMs() - startMs < 1000);
  });
});

spec('what the relay tells', (it) => {
  it('of a key is its leg and which it was', () => {
    const told = { callid: 'c', source_tag: 't', type: 'DTMF', event: 11, duration: 100 };
    assert.equal(readKeyPress(JSON.stringify(told)), {
      leg: { mediaCallId: 'c', legTag: 't' },
      key: '#',
      durationMs: 100,
    });
    for (const text of [
      '',
      '{',
      '[]',
      'null',
      JSON.stringify({ ...told, event: 16 }),
      JSON.stringify({ event: 1 }),
    ])
      assert.is(readKeyPress(text), undefined, text);
  });

  it('of a call are packets and quality of each leg', () => {
    const stream = { flags: ['RTP', 'filled'], stats: { packets: 50 }, SSRC: 7 };
    const rtcp = { flags: ['RTCP'], stats: { packets: 3 } };
    const average = { MOS: 43, jitter: 2, 'round-trip time': 12_000, 'packet loss': 1 };
    const answer = {
      tags: { a: { medias: [{ streams: [stream, rtcp] }] }, b: { medias: [] }, c: null },
      SSRC: { 7: { 'average MOS': average } },
    };
    assert.equal(readStatistics(answer), {
      a: { packets: 50, quality: { mos: 4.3, jitterMs: 2, roundTripMs: 12, lossPercent: 1 } },
      b: { packets: 0, quality: undefined },
      c: { packets: 0, quality: undefined },
    });
    assert.equal(readStatistics({}), {});
  });
});
