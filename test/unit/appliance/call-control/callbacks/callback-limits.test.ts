import type { QueueEntry } from '#appliance/call-control/acd/model/queue-entry.js';
import { isFull, limitedKindOf } from '#appliance/call-control/callbacks/callback-limits.js';
import { assert, spec } from '#test/support/spec.js';

const KINDS = [
  ['oneRing', 100, { reason: 'abandoned' }, 'number 120'],
  ['abandoned', 100, { reason: 'abandoned' }, 'key 1'],
  ['unreached', 100, { reason: 'abandoned', isGivenUp: true }, 'number'],
  ['written', 100, { reason: 'requested' }, 'text'],
  ['ordinary', 500, { reason: 'requested' }, undefined],
  ['lost', 500, { reason: 'lost' }, 'number'],
] as const;

spec('the limits of the callback queue (ADR 91)', (it) => {
  for (const [kind, max, callback, trigger] of KINDS)
    it(`allow ${String(max)} of the kind ${kind}, which take no room from the other kinds`, () => {
      const listFull = (length: number) => {
        const request = { callback, emergency: trigger && { trigger } } as QueueEntry;
        const entries = {
          ...Object.fromEntries(Array.from({ length }, () => request).entries()),
          caller: {} as QueueEntry,
        };
        return KINDS.map(([one]) => one).filter((one) => isFull(entries, one));
      };
      assert.is(limitedKindOf(callback, trigger), kind);
      assert.equal([listFull(max - 1), listFull(max)], [[], [kind]]);
    });
});
