import type { GapReason, PartManifest } from '#cluster/contracts/recorder.js';
import { stitchParts } from '#cluster/recording/timeline.js';
import { assert, spec } from '#test/support/spec.js';

type Range = readonly [fromMs: number, toMs: number, gapBefore?: GapReason];

function part(partId: string, ranges: readonly Range[], fields: Partial<PartManifest> = {}): PartManifest {
  const segments = ranges.map(([fromMs, toMs, gapBefore], seq) => ({
    seq,
    startWallMs: fromMs,
    durationMs: toMs - fromMs,
    bytes: 1,
    sha256: '',
    ...(gapBefore && { gapBefore }),
  }));
  return {
    partId,
    callId: 'c',
    nodeId: 'a',
    generation: 1,
    retentionClass: 'outpatient',
    segments,
    ...fields,
  };
}

function spansOf(parts: readonly PartManifest[]): unknown {
  return stitchParts(parts).spans.map((span) => [
    span.partId,
    span.startWallMs,
    span.durationMs,
    span.offsetMs,
  ]);
}

spec('recording timeline', (it) => {
  it('is empty without segments', () => {
    assert.equal(stitchParts([part('p', [])]), { startWallMs: 0, endWallMs: 0, spans: [], gaps: [] });
  });

  it('prefers the higher generation, then stored audio to a mirrored tail, in any order', () => {
    const parts = [
      part('tail', [[1000, 3000]], { isMirrored: true }),
      part('z-own', [[0, 2000]]),
      part('next', [[2400, 2600]], { generation: 2 }),
    ];
    const expected = [
      ['z-own', 0, 2000, 0],
      ['tail', 2000, 400, 1000],
      ['next', 2400, 200, 0],
      ['tail', 2600, 400, 1600],
    ];
    assert.equal(spansOf(parts), expected);
    assert.equal(spansOf([...parts, ...parts].reverse()), expected);
  });

  it('states each gap in milliseconds with its reason', () => {
    const { gaps } = stitchParts([
      part('first', [
        [0, 100],
        [400, 500, 'paused'],
        [900, 1000],
      ]),
      part('restarted', [[2000, 2100, 'noAudio']]),
      part('adopted', [[2412, 2500]], { generation: 2 }),
    ]);
    assert.equal(gaps, [
      { startWallMs: 100, durationMs: 300, reason: 'paused' },
      { startWallMs: 500, durationMs: 400, reason: 'noAudio' },
      { startWallMs: 1000, durationMs: 1000, reason: 'interrupted' },
      { startWallMs: 2100, durationMs: 312, reason: 'failover' },
    ]);
  });
});
