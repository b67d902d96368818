import { findRewrapTarget } from '#appliance/key-vault/keys/key-plan.js';
import type { VaultKey } from '#cluster/contracts/key-vault.js';
import { assert, spec } from '#test/support/spec.js';

function keyOf(fingerprint: string, period: string, destroyableWallMs: number): VaultKey {
  return {
    fingerprint,
    period,
    destroyableWallMs,
    retentionClass: 'outpatient',
    createdWallMs: 0,
    expiresWallMs: 0,
    destroyedWallMs: null,
  };
}

const KEYS: readonly VaultKey[] = [
  keyOf('first', '2030Q1', 10),
  keyOf('replaced', '2030Q2', 20),
  keyOf('second', '2030Q2', 20),
  { ...keyOf('destroyed', '2030Q3', 30), destroyedWallMs: 1 },
  keyOf('fourth', '2030Q4', 40),
  { ...keyOf('inpatient', '2030Q4', 90), retentionClass: 'inpatient' },
];

const find = (keptUntilWallMs: number, period?: string) =>
  findRewrapTarget(KEYS, keyOf('source', '2030Q1', keptUntilWallMs), 'outpatient', period)?.fingerprint;

spec('the target of a rewrap', (it) => {
  it('is the newest live key of the class for the quarter, or else for a later one', () => {
    assert.equal([find(0, '2030Q2'), find(0, '2030Q3'), find(0)], ['second', 'fourth', 'fourth']);
  });

  it('can never be destroyed before the present key', () => {
    assert.equal(
      [10, 11, 41].map((wallMs) => find(wallMs, '2030Q1')),
      ['first', 'second', undefined],
    );
  });
});
