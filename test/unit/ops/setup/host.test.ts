import { chmod, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert, spec } from '../../../support/spec.js';
import {
  findClosedFolder,
  findHostProblem,
  findResourceProblem,
  FIRST_INSTALL_BYTES,
  MEMORY_BYTES,
  parseAvailableMemory,
  parseCapabilities,
  readResources,
  WARM_START_BYTES,
} from '../../../../ops/setup/host.mjs';

const GOOD = {
  platform: 'linux',
  hasApt: true,
  nodeVersion: '20.19.0',
  uid: 0,
  capabilities: (1n << 41n) - 1n,
  closedFolder: undefined as string | undefined,
};
const START = { name: 'start', startsBox: true };
const WITHOUT_SYS_ADMIN = GOOD.capabilities & ~(1n << 21n);

function problemWith(facts: Partial<typeof GOOD>, command = START): string {
  return findHostProblem({ ...GOOD, ...facts }, command) ?? 'no problem';
}

spec('host check', (it) => {
  it('accepts Debian with Node 20.19 as root', () => {
    assert.is(problemWith({}), 'no problem');
  });

  it('rejects a host without apt-get or Linux', () => {
    assert.match(problemWith({ hasApt: false }), /no apt-get: use a Debian machine/);
    assert.match(problemWith({ platform: 'darwin' }), /use a Debian machine/);
  });

  it('rejects a Node version that the bundler does not support, and names it', () => {
    for (const nodeVersion of ['9.99.0', '18.20.4', '20.18.3', '21.7.3', '22.11.0']) {
      assert.match(problemWith({ nodeVersion }), new RegExp(`this is Node ${nodeVersion}: install`));
    }
    for (const nodeVersion of ['20.19.0', '20.20.2', '22.12.0', '23.0.0', '100.1.0']) {
      assert.is(problemWith({ nodeVersion }), 'no problem');
    }
  });

  it('rejects a user other than root', () => {
    assert.match(problemWith({ uid: 1000 }), /as root/);
  });

  it('rejects root without namespace capabilities, except for tests and lab commands', () => {
    const capabilities = WITHOUT_SYS_ADMIN;
    assert.match(problemWith({ capabilities }), /--privileged/);
    assert.is(problemWith({ capabilities }, { name: 'test', startsBox: true }), 'no problem');
    assert.is(problemWith({ capabilities }, { name: 'lab', startsBox: false }), 'no problem');
  });

  it("rejects a start from a folder that services cannot enter, such as root's home", async (t) => {
    const closedFolder = '/root';
    assert.match(problemWith({ closedFolder }), /cannot access \/root: clone into another folder/);
    assert.is(problemWith({ closedFolder }, { name: 'test', startsBox: true }), 'no problem');
    const folder = await mkdtemp(join(tmpdir(), 'wardline-closed-'));
    t.defer(() => rm(folder, { recursive: true }));
    await mkdir(join(folder, 'project'), { mode: 0o755 });
    assert.is(findClosedFolder(join(folder, 'project')), folder);
    await chmod(folder, 0o711);
    assert.is.not(findClosedFolder(join(folder, 'project')), folder);
  });

  it("parses the capabilities in the kernel's format", () => {
    assert.is(parseCapabilities('CapPrm:\t0\nCapEff:\t000001ffffdfffff\nCapBnd:\tff\n'), WITHOUT_SYS_ADMIN);
    assert.is(parseCapabilities('nothing of the kind'), 0n);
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

  it('fails below 300 MB of disk or 1000 MB of memory', () => {
    const warm = { ...room, isFirstInstall: false };
    assert.match(
      findResourceProblem({ ...warm, freeBytes: WARM_START_BYTES - 1 }) ?? '',
      /a start needs 300 MB/,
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
