import type { NodeView } from '#ops/tooling/lab/demo-page/protocol.js';
import { decideCutWaits } from '#ops/tooling/lab/demo-page/site-watch.js';
import { assert, spec } from '#test/support/spec.js';

type States = Readonly<Record<string, NodeView['state']>>;

const CASES: readonly (readonly [title: string, states: States, cut: string, waits: boolean])[] = [
  ['both nodes while the DR node starts', { a: 'serving', b: 'serving', d: 'starting' }, 'ab', true],
  ['the last node while the DR node starts', { a: 'off', b: 'serving', d: 'starting' }, 'b', true],
  ['one of two nodes while the DR node starts', { a: 'serving', b: 'serving', d: 'starting' }, 'a', false],
  ['a node whose partner starts', { a: 'serving', b: 'starting', d: 'standby' }, 'a', false],
  ['both nodes beside a DR node on standby', { a: 'serving', b: 'serving', d: 'standby' }, 'ab', false],
  ['both nodes beside a DR node without power', { a: 'serving', b: 'serving', d: 'off' }, 'ab', false],
  ['both nodes beside a silent DR node', { a: 'serving', b: 'serving', d: 'noAnswer' }, 'ab', false],
  ['the starting DR node itself', { a: 'off', b: 'off', d: 'starting' }, 'd', false],
  ['the node of a single site', { a: 'serving' }, 'a', false],
];

spec("the demo page's power cut", (it) => {
  for (const [title, states, cut, waits] of CASES)
    it(`${waits ? 'waits' : 'does not wait'} to cut ${title}`, () => {
      const nodes = Object.entries(states).map(([id, state]) => ({ id, isDr: id === 'd', state }));
      assert.is(decideCutWaits(nodes, cut.split('')), waits);
    });
});
