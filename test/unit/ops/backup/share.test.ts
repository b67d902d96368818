/** A share without its mount: the options for the kernel, and the files behind a real socket. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, mkdirSync, openSync, readdirSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { FakeClock, RealClock, type Clock } from '#cluster/base/clock.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { CHUNK_BYTES } from '#ops/backup/contract.js';
import { parseShare, planMount } from '#ops/backup/share/share-location.js';
import { shareTarget, testShare } from '#ops/backup/share/share-target.js';
import { FILE_TIMEOUT_MS, localFiles, PAGE_ENTRIES, serveFolder } from '#ops/backup/target/folder-files.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const SMB = { kind: 'smb', share: '//nas/备份/a b', username: 'HIS\\li', password: 'a,ip=1' } as const;
const address = '10.0.0.9';

async function open(
  t: TestContext,
  around: Parameters<typeof serveFolder>[2] = (_name, work) => work(),
  clock: Clock = new RealClock(),
) {
  const folder = makeFolder(t);
  const socket = `${folder}/s`;
  const server = await serveFolder(socket, folder, around);
  t.defer(() => server.close());
  const connector = { connect: async () => ({ remoteAddress: address, destroy: () => undefined }) };
  const services = {
    host: { siteId: 'site', nodeId: 'a' },
    connector: connector as unknown as Connector,
    openShare: async () => ({ socket }),
    clock,
  };
  return { folder, services, target: shareTarget(services, SMB) };
}

const failing = (method: string, message: string) => (name: string, work: () => unknown) =>
  name === method ? Promise.reject(new Error(message)) : work();

spec('a backup share', (it) => {
  it('is named as in Windows, and no field can add a mount option', () => {
    assert.equal(parseShare('smb', { ...SMB, share: ' \\\\nas\\备份\\a b\\' }), SMB);
    assert.is(parseShare('nfs', { share: 'nas:/' }).share, 'nas:/');
    assert.match(
      planMount({ location: SMB, address }).attempts[0]!,
      /,domain=HIS,username=li,password=a,,ip=1$/,
    );
    for (const change of [
      ...['//nas', '//nas/a,suid', '//nas/a/../b', 'nas:/a', '/dev/sda'].map((share) => ({ share })),
      { username: 'li,uid=0' },
      { password: 'a\0' },
    ])
      assert.throws(() => planMount({ location: { ...SMB, ...change }, address }), /missing or invalid/);
    assert.throws(() => planMount({ location: SMB, address: `${address},port=1` }), /no IP address/);
  });

  it('sends the stored password to no other share', () => {
    const { share, username } = SMB;
    assert.equal(parseShare('smb', { share, username }, SMB), SMB);
    assert.throws(() => parseShare('smb', { share: '//other/a', username }, SMB), /"password"/);
  });

  it('carries files of any size, and lists more than a page', async (t) => {
    const { folder, target } = await open(t);
    for (const bytes of [0, 1, CHUNK_BYTES, 2 * CHUNK_BYTES + 1]) {
      const [content, object] = [randomBytes(bytes), { folder: 'x/y', name: 'one', bytes }];
      await target.write('x/y', 'one', content);
      await target.download(object, `${folder}/copy`);
      await target.write('x/y', 'one', { path: `${folder}/copy` });
      assert.ok(content.equals(await target.read(object)));
      assert.equal((await target.list('x/y')).objects, [object]);
    }
    for (let index = 0; index <= PAGE_ENTRIES; index += 1) writeFileSync(`${folder}/site/x/${index}`, '');
    const { objects, folders } = await target.list('x');
    assert.equal([objects.length, folders], [PAGE_ENTRIES + 1, ['y']]);
    await assertRejects(target.list('../..'), /out of the folder/);
  });

  it('is tested with a file that does not stay, and a failure has a cause', async (t) => {
    const { folder, services } = await open(t);
    assert.equal([await testShare(services, SMB), readdirSync(`${folder}/site`)], [{}, []]);
    for (const [method, message, cause] of [
      ['probe', 'cannot mount (ENOENT, EACCES)', 'denied'],
      ['probe', 'cannot mount (ENOENT)', 'missing'],
      ['append', 'EACCES', 'unwritable'],
      ['remove', 'EPERM', 'unwritable'],
    ] as const) {
      const broken = await open(t, failing(method, message));
      assert.is((await testShare(broken.services, SMB)).failure?.cause, cause);
    }
    const { target } = await open(t, failing('append', 'ENOSPC: no space left on device'));
    await assertRejects(target.write('x', 'one', Buffer.alloc(1)), /is full/);
  });

  it('is given up when it hangs', async (t) => {
    const clock = new FakeClock();
    const hang = () => new Promise(() => void clock.advance(FILE_TIMEOUT_MS));
    await assertRejects((await open(t, hang, clock)).target.list('x'), /does not respond/);
  });

  it('leaves the panel its threads when it was mounted by hand and hangs', async (t) => {
    const [folder, clock] = [makeFolder(t), new FakeClock()];
    mkdirSync(`${folder}/site`);
    writeFileSync(`${folder}/other`, 'read');
    // Opening a pipe blocks a thread, as a hung mount does.
    execFileSync('mkfifo', [`${folder}/site/pipe`]);
    const reads = Array.from({ length: 8 }, () =>
      assertRejects(localFiles(folder, clock)('read', { path: 'site/pipe', offset: 0 }), /does not respond/),
    );
    assert.is(await readFile(`${folder}/other`, 'utf8'), 'read');
    await clock.advance(FILE_TIMEOUT_MS);
    await Promise.all(reads);
    closeSync(openSync(`${folder}/site/pipe`, 'w'));
  });

  it('cannot send more of a file than it has listed', async (t) => {
    const { folder, target } = await open(t);
    await target.write('x', 'one', Buffer.alloc(CHUNK_BYTES + 1));
    const object = { folder: 'x', name: 'one', bytes: 10 };
    await assertRejects(target.read(object), /larger than it was listed/);
    await assertRejects(target.download(object, `${folder}/copy`), /larger than it was listed/);
  });
});
