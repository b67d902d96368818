import { mirrored, readSdp, writeSdp, type OwnMedia } from '#ops/softphone/ua-sdp.js';
import { assert, spec } from '#test/support/spec.js';

const OWN: OwnMedia = {
  address: '10.0.0.1',
  port: 4000,
  codecs: ['PCMA', 'PCMU'],
  version: 1,
  direction: 'sendrecv',
  key: undefined,
  rtcpPort: undefined,
  keyType: 101,
  cryptoTag: '1',
};

spec('softphone SDP', (it) => {
  it('round-trips SDP with and without an SRTP key', () => {
    const key = Buffer.alloc(30, 7);
    for (const own of [OWN, { ...OWN, key, direction: 'inactive' as const }]) {
      const read = readSdp(writeSdp(own));
      assert.ok(read);
      const { address, port, codecs, direction } = own;
      assert.equal(
        [read.address, read.port, read.codecs, read.direction],
        [address, port, codecs, direction],
      );
      assert.equal([read.isSecure, read.key, read.keyType], [own.key !== undefined, own.key, 101]);
    }
  });

  it('can offer G.722 and Opus', () => {
    const sdp = writeSdp({ ...OWN, codecs: ['G722', 'opus', 'PCMU'] });
    assert.match(sdp, 'm=audio 4000 RTP/AVP 9 96 0 101');
    assert.equal(readSdp(sdp)?.codecs, ['G722', 'opus', 'PCMU']);
  });

  it('accepts static payload types without rtpmap, and a session-level direction', () => {
    const sdp =
      'v=0\r\nc=IN IP4 10.0.0.9\r\na=sendonly\r\nm=audio 5000 RTP/AVP 8 0\r\nm=video 6000 RTP/AVP 99\r\na=inactive\r\n';
    const read = readSdp(sdp);
    assert.equal([read?.address, read?.codecs, read?.direction], ['10.0.0.9', ['PCMA', 'PCMU'], 'sendonly']);
  });

  it('omits telephone-event when it is disabled', () => {
    const sdp = writeSdp({ ...OWN, keyType: undefined });
    assert.not.match(sdp, 'telephone-event');
    assert.is(readSdp(sdp)?.keyType, undefined);
  });

  it('uses the declared RTCP port, otherwise the next port', () => {
    assert.is(readSdp(writeSdp({ ...OWN, rtcpPort: 4711 }))?.rtcpPort, 4711);
    assert.is(readSdp(writeSdp(OWN))?.rtcpPort, 4001);
  });

  it('ignores a key of the wrong length', () => {
    const sdp = writeSdp({ ...OWN, key: Buffer.alloc(30) }).replace(/inline:\S+/, 'inline:AAAA');
    assert.is(readSdp(sdp)?.key, undefined);
  });

  it('mirrors the offered direction in the answer', () => {
    assert.equal((['sendrecv', 'sendonly', 'recvonly', 'inactive'] as const).map(mirrored), [
      'sendrecv',
      'recvonly',
      'sendonly',
      'inactive',
    ]);
  });
});
