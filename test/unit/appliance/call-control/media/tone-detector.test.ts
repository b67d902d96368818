import { ToneDetector } from '#appliance/call-control/media/tone-detector.js';
import { assert, spec } from '#test/support/spec.js';
import { babble, sound } from '#test/support/speech/sounds.js';
import { soxTones, type ToneShape } from '#test/support/speech/sox-tones.js';

const EVERY_KEY_TWICE = '112233AA445566BB778899CC**00##DD';

/** Splits mu-law audio into RTP packets, whose sequence numbers and timestamps soon wrap. */
function packetsOf(audio: Buffer, samples = 160): Buffer[] {
  return Array.from({ length: Math.ceil(audio.length / samples) }, (_, index) => {
    const header = Buffer.alloc(12);
    header[0] = 0x80;
    header.writeUInt16BE((65_530 + index) & 0xffff, 2);
    header.writeUInt32BE((index * samples - 800) >>> 0, 4);
    return Buffer.concat([header, audio.subarray(index * samples, (index + 1) * samples)]);
  });
}

/** @param steps `flush` stands for a time without packets. */
function detect(steps: readonly (Buffer | 'flush')[]): string {
  let keys = '';
  const detector = new ToneDetector(({ key }) => (keys += key));
  for (const step of steps) {
    if (step === 'flush') detector.flush();
    else detector.push(step);
  }
  return keys;
}

spec('tone detector', (it) => {
  const accepted: readonly ToneShape[] = [
    // With 41 ms, each tone starts elsewhere in a block.
    { toneMs: 40, pauseMs: 41 },
    { dbm0: -3 },
    { dbm0: -38 },
    { twistDb: -8 },
    { twistDb: 4 },
    { detune: 1.015 },
    { detune: 0.985 },
  ];
  const rejected: readonly ToneShape[] = [
    { toneMs: 23 },
    { dbm0: -55 },
    { detune: 1.035 },
    { detune: 0.965 },
  ];
  for (const shape of [...accepted, ...rejected])
    it(`${accepted.includes(shape) ? 'accepts' : 'rejects'} tones with ${JSON.stringify(shape)}`, () => {
      const audio = soxTones(EVERY_KEY_TWICE, shape);
      for (const samples of [80, 160, 240])
        assert.is(detect(packetsOf(audio, samples)), accepted.includes(shape) ? EVERY_KEY_TWICE : '');
    });

  it('finds no key in a voice, a single tone, or a pair with a third harmonic beside it', () => {
    const chord = (...amplitudes: readonly (readonly [hz: number, amplitude: number])[]): Buffer =>
      sound(500, (at) =>
        amplitudes.reduce((sum, [hz, one]) => sum + one * Math.sin(2 * Math.PI * hz * at), 0),
      );
    const vowel = chord([770, 0.2], [1209, 0.2], [1540, 0.14]);
    const highVoice = chord([788, 0.2], [1182, 0.2]);
    for (const audio of [babble(5000), chord([941, 0.3]), chord([1209, 0.3]), vowel, highVoice])
      assert.is(detect(packetsOf(audio)), '');
  });

  it('counts a long press once although packets are lost, repeated, late or delayed', () => {
    const packets = packetsOf(soxTones('1', { toneMs: 600 }));
    const disturbed = [
      packets.toSpliced(10, 3),
      packets.toSpliced(15, 0, ...packets.slice(5, 12)),
      [...packets.slice(0, 10), 'flush' as const, ...packets.slice(10)],
    ];
    assert.equal(disturbed.map(detect), ['1', '1', '1']);
  });

  it('separates presses between which the sender has suppressed the silence', () => {
    const packets = packetsOf(soxTones('77', { toneMs: 80, pauseMs: 60 })).filter((_, at) => at % 7 < 4);
    packets.forEach((packet, at) => packet.writeUInt16BE(at, 2));
    assert.is(detect([...packets, 'flush']), '77');
  });
});
