import {
  decodeALaw,
  decodeMuLaw,
  encodeALaw,
  encodeMuLaw,
  findTone,
  SAMPLES,
  toneFrame,
} from '#cluster/base/tone.js';
import { assert, spec } from '#test/support/spec.js';

const BYTES = Array.from({ length: 256 }, (_, byte) => byte);

spec('tones', (it) => {
  it('detects every tone from 300 to 3400 Hz in both G.711 laws', () => {
    for (let hz = 300; hz <= 3400; hz += 50)
      for (const codec of ['PCMU', 'PCMA'] as const)
        assert.is(findTone(toneFrame(hz, codec), codec), hz, `${String(hz)} Hz in ${codec}`);
  });

  it('detects an attenuated, phase-shifted tone, as after a media relay', () => {
    const frame = Buffer.from(
      Array.from({ length: SAMPLES }, (_, n) =>
        encodeMuLaw(Math.round(900 * Math.sin((2 * Math.PI * 950 * (n + 37)) / 8000))),
      ),
    );
    assert.is(findTone(frame, 'PCMU'), 950);
  });

  it('detects no tone in silence, comfort noise or an empty packet', (t) => {
    assert.is(findTone(toneFrame(0, 'PCMA'), 'PCMA'), 0);
    const noise = Buffer.from(Array.from({ length: SAMPLES }, () => encodeALaw(t.rng.integer(-150, 150))));
    assert.is(findTone(noise, 'PCMA'), 0);
    assert.is(findTone(Buffer.alloc(0), 'PCMA'), 0);
  });

  it('round-trips every G.711 value', () => {
    // Skip mu-law's negative zero, which encodes back as zero.
    for (const byte of BYTES) if (byte !== 0x7f) assert.is(encodeMuLaw(decodeMuLaw(byte)), byte);
    for (const byte of BYTES) assert.is(encodeALaw(decodeALaw(byte)), byte);
  });

  it('matches the extreme values in the G.711 tables', () => {
    assert.equal([decodeMuLaw(0x00), decodeMuLaw(0x80), decodeMuLaw(0xff)], [-32_124, 32_124, 0]);
    assert.equal([decodeALaw(0x2a), decodeALaw(0xaa), decodeALaw(0xd5)], [-32_256, 32_256, 8]);
  });
});
