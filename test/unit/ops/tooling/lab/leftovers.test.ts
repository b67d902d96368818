import { chooseBox } from '#ops/tooling/lab/command/lab-client.js';
import { checkClaim, decideLeftover, groupNamespaces, type BoxTrace } from '#ops/tooling/lab/leftovers.js';
import { assert, spec } from '#test/support/spec.js';

const trace: BoxTrace = { id: 'x1', owner: 'unknown', namespaces: ['wl-x1-hub'], processCount: 0 };

spec('leftovers of a lab site', (it) => {
  it('are always removed when the owner is dead', () => {
    assert.is(decideLeftover({ ...trace, owner: 'dead', processCount: 3, folderAgeMs: 1 }).isLeftover, true);
  });

  it('are never touched while the owner is running', () => {
    assert.is(decideLeftover({ ...trace, owner: 'alive', folderAgeMs: 1e9 }).isLeftover, false);
  });

  it('are judged by running processes and age when the owner is unknown', () => {
    assert.is(decideLeftover(trace).isLeftover, true);
    assert.is(decideLeftover({ ...trace, processCount: 1 }).isLeftover, false);
    assert.is(decideLeftover({ ...trace, folderAgeMs: 1000 }).isLeftover, false);
    assert.is(decideLeftover({ ...trace, folderAgeMs: 61_000 }).isLeftover, true);
  });

  it('are found by namespace name, ignoring unrelated namespaces', () => {
    const listed = 'wl-x1-a (id: 3)\nwl-x1-hub-dr\nwl-y-b\nwl-NO-a\nother\nxwl-x1-a\n';
    assert.equal(
      [...groupNamespaces(listed)],
      [
        ['x1', ['wl-x1-a', 'wl-x1-hub-dr']],
        ['y', ['wl-y-b']],
      ],
    );
  });
});

spec('claiming a lab site', (it) => {
  it('fails when the ID or the attached interface is in use', () => {
    const running: BoxTrace = { ...trace, owner: 'alive', attach: 'eth0' };
    checkClaim('x2', 'eth1', [running]);
    checkClaim('x2', undefined, [running]);
    assert.throws(() => checkClaim('x1', undefined, [running]), /box "x1" is already running/);
    assert.throws(() => checkClaim('x2', 'eth0', [running]), /^--attach: box "x1" is attached to eth0/);
  });
});

spec('target lab site of a command', (it) => {
  const ready = (id: string) => ({ id, isReady: true });
  const starting = { id: 'new', isReady: false };

  it('is the named one, or the only one that accepts commands', () => {
    assert.is(chooseBox(undefined, [ready('x1')]), 'x1');
    assert.is(chooseBox(undefined, [starting, ready('x1')]), 'x1');
    assert.is(chooseBox('x2', [ready('x1'), ready('x2')]), 'x2');
  });

  it('must be unambiguous, running and ready', () => {
    assert.throws(
      () => chooseBox(undefined, [ready('x1'), ready('x2')]),
      /several boxes are running: x1, x2/,
    );
    assert.throws(() => chooseBox('z', [ready('x1')]), /there is no box "z"/);
    assert.throws(() => chooseBox(undefined, []), /no box is running/);
    assert.throws(() => chooseBox(undefined, [starting]), /box "new" is not accepting commands/);
    assert.throws(() => chooseBox('new', [starting, ready('x1')]), /box "new" is not accepting commands/);
  });
});
