import { deriveSegmentKey, openSegment } from '#cluster/openpgp/open-segment.js';
import { readOggOpus, writeOggOpus } from '#cluster/recording/ogg-opus.js';
import { decodeOpus, encodeOpus } from '#cluster/recording/opus.js';
import { decodeSegment } from '#cluster/recording/segment-audio.js';
import { assert, spec } from '#test/support/spec.js';

/** Two samples of each party, in G.711, encrypted under a session key of sevens. */
const SEGMENT_OF_1_1 =
  '0n8CCQMMsuO0LYGNmpOLAwzt2Wng+ZQX26FNodB1EJtO06aQUpfATcYnfuXi9TVZLmSs7vRBi+/VYqfEWuuVvhi093iWFTQy8gwOlVN7lXXO3dm5v+SJjCO/awY1b93xkeR8RYXIrFu38Ksp2Gm03Telms9VMiYF3K2/IXxKMeel';

/** A rising tone, which matches itself at no other offset, on the caller's channel. The callee is silent. */
function sweep(samples: number): Int16Array {
  return Int16Array.from({ length: 2 * samples }, (_, index) => {
    const at = index / 2;
    return index % 2 === 0 ? 8000 * Math.sin(0.2 * at + (at * at) / 40_000) : 0;
  });
}

const energyOf = (samples: Iterable<number>): number => [...samples].reduce((sum, one) => sum + one * one, 0);

for (const mode of ['compact', 'fast'] as const)
  spec(`Opus segments in the ${mode} mode`, (it) => {
    it('return every sample at its place, from the first to the last', () => {
      // With the lead-in and the delay, 268 or 300 samples fill exactly one frame.
      for (const samples of [8, 160, 268, 272, 300, 304, 4008, 16_000]) {
        const audio = sweep(samples);
        const decoded = decodeOpus(encodeOpus(audio, mode), samples);
        assert.is(decoded.length, audio.length);
        for (const start of samples < 160 ? [] : [0, 2 * (samples - 160)]) {
          const wanted = audio.subarray(start, start + 320);
          const error = energyOf([...wanted].map((sample, at) => sample - decoded[start + at]!));
          assert.ok(error < energyOf(wanted) / 8, `${String(samples)} samples, from ${String(start / 2)}`);
        }
      }
    });

    it("keep a party out of the other's channel", () => {
      const callee = decodeOpus(encodeOpus(sweep(16_000), mode), 16_000).filter((_, at) => at % 2 === 1);
      assert.ok(callee.every((sample) => Math.abs(sample) < 16));
    });

    it('keep a steady sound to its end', () => {
      const hum = Int16Array.from({ length: 32_000 }, (_, at) => 2000 * Math.sin(0.35 * (at >> 1)));
      const decoded = decodeOpus(encodeOpus(hum, mode), 16_000);
      const error = energyOf([...hum].map((sample, at) => sample - decoded[at]!));
      assert.ok(error < energyOf(hum) / 8);
    });
  });

spec('Opus segments', (it) => {
  it('are CELT in the fast mode, and then take less than 40 % of the A-law even for noise', (t) => {
    const noise = Int16Array.from({ length: 32_000 }, () => t.rng.integer(-20_000, 20_000));
    const file = encodeOpus(noise, 'fast');
    // Configurations from 16 on are CELT (RFC 6716 section 3.1).
    assert.ok(readOggOpus(file).packets.every((packet) => packet.readUInt8(0) >> 3 >= 16));
    assert.ok(file.length < 0.4 * 32_000);
  });

  it('hold nothing of the segment before, and take less than a fifth of the A-law', () => {
    const first = encodeOpus(sweep(16_000));
    encodeOpus(sweep(4000).reverse());
    encodeOpus(sweep(4000), 'fast');
    assert.ok(encodeOpus(sweep(16_000)).equals(first));
    assert.ok(first.length < 32_000 / 5);
  });

  it('carry packets of any length', () => {
    const stream = {
      preSkip: 212,
      packets: [1, 254, 255, 256, 510].map((bytes) => Buffer.alloc(bytes, bytes)),
    };
    assert.equal(readOggOpus(writeOggOpus(stream, 2000)), stream);
  });

  it('are refused with a RangeError, or decode to their length, however they are damaged', (t) => {
    const file = encodeOpus(sweep(1600));
    assert.throws(() => decodeOpus(file, 999_999_999), RangeError);
    for (let round = 0; round < 500; round += 1) {
      const damaged = Buffer.from(
        file.subarray(0, round % 5 === 0 ? t.rng.integer(0, file.length) : undefined),
      );
      for (let count = 0; count < 3; count += 1)
        damaged[t.rng.integer(0, file.length)] = t.rng.integer(0, 255);
      let decoded: Int16Array | undefined;
      try {
        decoded = decodeOpus(damaged, 1600);
      } catch (error) {
        assert.instance(error, RangeError);
      }
      assert.is(decoded?.length ?? 3200, 3200);
    }
  });
});

spec('a stored G.711 segment', (it) => {
  it('still plays', async () => {
    const encrypted = Buffer.from(SEGMENT_OF_1_1, 'base64');
    const opened = openSegment(deriveSegmentKey(Buffer.alloc(32, 7), encrypted), encrypted);
    assert.equal([...(await decodeSegment(opened))], [8, -8, 32_256, -32_256]);
  });
});
