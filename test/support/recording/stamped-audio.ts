/** Audio in which the 8 samples of each millisecond spell the wall time at which it was sent, so that a loss can be dated. */
const STAMP_BYTES = 8;

export interface Stretch {
  readonly fromWallMs: number;
  readonly toWallMs: number;
}

export function stampAudio(startWallMs: number, durationMs: number): Buffer {
  const samples = Buffer.alloc(durationMs * STAMP_BYTES);
  for (let ms = 0; ms < durationMs; ms += 1) samples.writeDoubleBE(startWallMs + ms, ms * STAMP_BYTES);
  return samples;
}

/** @param channels The samples of each party. */
export function findMissingStretches(
  channels: readonly Buffer[],
  startWallMs: number,
  durationMs: number,
): Stretch[] {
  return channels.flatMap((samples) => {
    const heard = new Set<number>();
    for (let at = 0; at < samples.length; at += STAMP_BYTES) heard.add(samples.readDoubleBE(at));
    const stretches: { readonly fromWallMs: number; toWallMs: number }[] = [];
    for (let wallMs = startWallMs; wallMs < startWallMs + durationMs; wallMs += 1) {
      if (heard.has(wallMs)) continue;
      const last = stretches.at(-1);
      if (last?.toWallMs === wallMs) last.toWallMs += 1;
      else stretches.push({ fromWallMs: wallMs, toWallMs: wallMs + 1 });
    }
    return stretches;
  });
}
