import { exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { assert, spec } from '#test/support/spec.js';
import {
  decideDrainEffect,
  decideMoveEffect,
  hasEmergencyCover,
} from '#web-admin/features/site/nodes/model/decide-effects.js';
import type { SnapshotNode } from '#web-admin/site-state/site-snapshot.js';

interface State {
  readonly a?: Partial<SnapshotNode>;
  /** Null if node A has no partner. */
  readonly b?: Partial<SnapshotNode> | null;
  readonly holdsBoth?: true;
}

/** The effects of commands for node A: a drain, a move, and whether the partner covers a restart of call control. */
const CASES: Readonly<Record<string, readonly [State, string, string, boolean]>> = {
  'a healthy pair': [{}, 'diverted', 'seamless', true],
  'a single node': [{ b: null }, 'alone', 'notReady', false],
  'a drained partner': [{ b: { isDraining: true } }, 'partnerDraining', 'partnerDraining', true],
  'two drained nodes': [
    { a: { isDraining: true }, b: { isDraining: true } },
    'partnerDraining',
    'seamless',
    true,
  ],
  'a dead partner': [
    { a: { isLinked: false }, b: { isControlReachable: false } },
    'partnerOffline',
    'notReady',
    false,
  ],
  'a lost link between the nodes': [{ a: { isLinked: false } }, 'partnerOffline', 'notReady', true],
  'a partner without its SIP engine': [
    { b: { isEngineReachable: false } },
    'partnerFaulty',
    'notReady',
    false,
  ],
  'a partner without its media relay': [
    { b: { isMediaReachable: false } },
    'partnerFaulty',
    'notReady',
    false,
  ],
  'a partner without an address': [{ holdsBoth: true }, 'partnerNoAddress', 'seamless', true],
};

spec("the confirmation of a node's command", (it) => {
  for (const [name, [{ a, b, holdsBoth }, ...expected]] of Object.entries(CASES))
    it(`fits ${name}`, () => {
      const { nodes, addresses } = exampleSnapshot(0);
      const node = { ...nodes[0]!, ...a };
      const site = {
        nodes: [node, ...(b === null ? [] : [{ ...nodes[1]!, ...b }]), ...nodes.slice(2)],
        addresses: addresses.map((one) => (holdsBoth && one.holder === 'b' ? { ...one, holder: 'a' } : one)),
      };
      assert.equal(
        [decideDrainEffect(node, site), decideMoveEffect(node, site), hasEmergencyCover(node, site)],
        expected,
      );
    });
});
