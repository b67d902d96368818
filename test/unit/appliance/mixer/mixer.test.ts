import { JitterBuffer } from '#appliance/mixer/jitter-buffer.js';
import { MixEncoder } from '#appliance/mixer/mix-encoder.js';
import { seededRng } from '#cluster/base/rng.js';
import { decodeALaw, encodeALaw, SAMPLES } from '#cluster/base/tone.js';
import { assert, spec } from '#test/support/spec.js';

/** Just below the wrap-around. */
const START = 2 ** 32 - 2 * SAMPLES;

/** Delivers the listed packets before each frame. Packet n starts at frame n and has the value n + 1; 0 is silence. */
function play(arrivals: readonly (readonly number[])[], frames = 1): string {
  const buffer = new JitterBuffer();
  const played = arrivals.map((numbers) => {
    for (const number of numbers) {
      const samples = new Uint8Array(frames * SAMPLES).fill(encodeALaw(((number % 10) + 1) * 1000));
      buffer.add({ ssrc: 1, timestamp: (START + number * SAMPLES) >>> 0, samples });
    }
    buffer.advance();
    return Math.round((buffer.frame[0] ?? 0) / 1000);
  });
  return played.join('');
}

spec('the mixer', (it) => {
  it('orders packets, fills a loss with silence and drops a packet that comes too late', () => {
    assert.is(play([[0], [2], [1], [], [4], [5], [3], []]), '00123056');
  });

  it('accepts longer packets, and follows a timestamp jump and a longer delay', () => {
    assert.is(play([[0], [], [2], [], [], []], 2), '001133');
    assert.is(play([[0], [1], [2], [5003], [5004], [5005]]), '001004');
    assert.is(play([[0], [], [], [], [], [1], [2], [3], []]), '001000023');
  });

  it('clips a loud sum, and starts a new stream before the sequence number wraps', () => {
    const encoder = new MixEncoder(seededRng('mixer'));
    const sumOf = (...values: number[]): number =>
      decodeALaw(
        encoder
          .encode(
            values.map((value) => new Int16Array(SAMPLES).fill(value)),
            0,
          )
          .readUInt8(12),
      );
    assert.equal([sumOf(100, -300), sumOf(30_000, 30_000), sumOf(-30_000, -30_000)], [-200, 32_256, -32_256]);
    const first = encoder.encode([], 0).readUInt32BE(8);
    let packet = encoder.encode([], 0);
    while (packet.readUInt32BE(8) === first && packet.readUInt16BE(2) > 0) packet = encoder.encode([], 0);
    assert.equal([packet.readUInt16BE(2), packet.readUInt32BE(8) === first], [0, false]);
  });
});
