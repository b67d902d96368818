import { nextPairState, type PairEvent, type PairState } from '#cluster/live-state/pair-state.js';
import { assert, spec } from '#test/support/spec.js';

const STATES: Readonly<Record<string, PairState>> = {
  unavailable: { name: 'unavailable' },
  alone: { name: 'alone' },
  'paired(0)': { name: 'paired', misses: 0 },
  'paired(1)': { name: 'paired', misses: 1 },
};

const EVENTS: Readonly<Record<string, PairEvent>> = {
  lost: { kind: 'lost' },
  resumed: { kind: 'resumed' },
  acked: { kind: 'acked' },
  missed: { kind: 'missed' },
  'probed in 9.9 ms': { kind: 'probed', ackMs: 9.9 },
  'probed in 10 ms': { kind: 'probed', ackMs: 10 },
  'probe failed': { kind: 'probed', ackMs: undefined },
};

/** Each row is a starting state and each column an event, in the order above. `-` means no change. */
const MATRIX: Readonly<Record<string, readonly string[]>> = {
  unavailable: ['-', 'alone', '-', '-', '-', '-', '-'],
  alone: ['unavailable', '-', '-', '-', 'paired(0)', '-', '-'],
  'paired(0)': ['unavailable', '-', '-', 'paired(1)', '-', '-', '-'],
  'paired(1)': ['unavailable', '-', 'paired(0)', 'alone', '-', '-', '-'],
};

spec('pair state', (it) => {
  for (const [before, row] of Object.entries(MATRIX)) {
    it(`makes the expected transition from ${before} for every event`, () => {
      Object.entries(EVENTS).forEach(([title, event], index) => {
        const after = row[index] === '-' ? before : row[index]!;
        assert.equal(nextPairState(STATES[before]!, event), STATES[after], `${before}, ${title}`);
      });
    });
  }
});
