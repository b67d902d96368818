import { assert, spec } from '#test/support/spec.js';
import {
  completePath,
  findHostProblem,
  findResourceProblem,
  FIRST_INSTALL_BYTES,
  MEMORY_BYTES,
  parseAvailableMemory,
  readResources,
  WARM_START_BYTES,
} from '#ops/tooling/setup/host.mjs';

const GOOD = {
  platform: 'linux',
  hasApt: true,
  nodeVersion: '26.15.1',
  arch: 'x64',
};

function problemWith(facts: Partial<typeof GOOD>): string {
  return findHostProblem({ ...GOOD, ...facts }) ?? 'no problem';
}

spec('host check', (it) => {
  it('accepts Debian with Node 26', () => {
    assert.is(problemWith({}), 'no problem');
  });

  it('rejects a host without apt-get or Linux', () => {
    assert.match(problemWith({ hasApt: false }), /no apt-get: use a Debian machine/);
    assert.match(problemWith({ platform: 'darwin' }), /use a Debian machine/);
  });

  it('rejects a Node version that is too old, and names it', () => {
    for (const nodeVersion of ['9.99.0', '18.20.4', '20.20.2', '24.17.0', '25.9.0']) {
      assert.match(problemWith({ nodeVersion }), new RegExp(`this is Node ${nodeVersion}: install`));
    }
    for (const nodeVersion of ['26.0.0', '27.0.0', '100.1.0']) {
      assert.is(problemWith({ nodeVersion }), 'no problem');
    }
  });

  it('rejects a processor for which there is no rqlited', () => {
    assert.match(problemWith({ arch: 'arm64' }), /this one is arm64: use an x86-64 machine/);
  });

  it("adds this Node and the administrator's programs to PATH, and keeps its order", () => {
    assert.is(completePath('/usr/bin', '/nvm/bin/node'), '/nvm/bin:/usr/bin:/usr/sbin:/sbin');
    assert.is(completePath('/sbin:/usr/bin', '/usr/bin/node'), '/sbin:/usr/bin:/usr/sbin');
  });
});

spec('disk and memory check', (it) => {
  const room = {
    freeBytes: FIRST_INSTALL_BYTES,
    freeAt: '/srv',
    memoryBytes: MEMORY_BYTES,
    isFirstInstall: true,
  };

  it('passes at exactly the limits', () => {
    assert.is(findResourceProblem(room), undefined);
    assert.is(
      findResourceProblem({ ...room, freeBytes: WARM_START_BYTES, isFirstInstall: false }),
      undefined,
    );
  });

  it('needs more disk for a first installation than for a warm start', () => {
    const freeBytes = FIRST_INSTALL_BYTES - 1;
    assert.match(
      findResourceProblem({ ...room, freeBytes }) ?? '',
      /disk of \/srv has 1999 MB left and a first installation/,
    );
    assert.is(findResourceProblem({ ...room, freeBytes, isFirstInstall: false }), undefined);
  });

  it('fails below 600 MB of disk or 1000 MB of memory', () => {
    const warm = { ...room, isFirstInstall: false };
    assert.match(
      findResourceProblem({ ...warm, freeBytes: WARM_START_BYTES - 1 }) ?? '',
      /a start needs 600 MB/,
    );
    assert.match(
      findResourceProblem({ ...warm, memoryBytes: MEMORY_BYTES - 1 }) ?? '',
      /999 MB of memory left/,
    );
  });

  it('measures the disk with the least free space', () => {
    const [proc, root] = [readResources(['/', '/proc']), readResources(['/'])];
    assert.is(proc.freeAt, '/proc');
    assert.is(proc.freeBytes, 0);
    assert.ok(root.freeBytes > 0 && root.memoryBytes > 0);
  });

  it('uses the available memory, and passes if the kernel does not report it', () => {
    assert.is(parseAvailableMemory('MemTotal: 9 kB\nMemAvailable:    1024 kB\n'), 1024 * 1024);
    assert.is(parseAvailableMemory(''), Infinity);
  });
});
