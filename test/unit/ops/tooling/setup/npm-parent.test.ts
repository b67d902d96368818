import { assert, spec } from '#test/support/spec.js';
import { findNpm } from '#ops/tooling/setup/npm-parent.mjs';

/** pid -> [parent, title] */
function processes(table: Readonly<Record<number, readonly [parent: number, title: string]>>) {
  return {
    parentOf: (pid: number): number | undefined => table[pid]?.[0],
    titleOf: (pid: number): string => table[pid]?.[1] ?? '',
  };
}

spec('parent npm process', (it) => {
  it('is found through an intermediate shell', () => {
    const found = findNpm(
      processes({ 30: [20, 'node'], 20: [10, 'sh\0-c'], 10: [5, 'npm start'], 5: [1, 'bash'] }),
      30,
    );
    assert.equal(found, { child: 20, npm: 10 });
  });

  it('is found as the direct parent', () => {
    assert.equal(findNpm(processes({ 30: [10, 'node'], 10: [5, 'npm test'] }), 30), { child: 30, npm: 10 });
  });

  it('is not found when the set-up was started manually, even if npm is a distant ancestor', () => {
    const table = {
      30: [20, 'node'],
      20: [10, 'bash'],
      10: [5, 'login'],
      5: [4, 'x'],
      4: [1, 'npm exec bash'],
    } as const;
    assert.is(findNpm(processes(table), 30), undefined);
  });

  it('is not found when it exited before the check', () => {
    assert.is(findNpm(processes({ 30: [1, 'node'] }), 30), undefined);
  });
});
