import { stat, symlink, writeFile } from 'node:fs/promises';
import { sha256Of } from '#cluster/base/sha256.js';
import { hashedCollection, HashedFolder, type FilePeers } from '#cluster/files/hashed-files.js';
import { pullFile, syncFiles } from '#cluster/files/replicate.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const CONTENT = Buffer.from('content');
const [NAME, OTHER] = [sha256Of(CONTENT), sha256Of('other')];
const PEERS: FilePeers = {
  nodeIds: () => ['down', 'damaged', 'intact'],
  fetch: async (nodeId) => {
    if (nodeId === 'down') throw new Error('no answer');
    return nodeId === 'intact' ? CONTENT : CONTENT.subarray(1);
  },
};

spec('replicated files', (it) => {
  it('come from the first node with an intact copy, even if another file is lost', async (t) => {
    const folder = new HashedFolder(`${makeFolder(t)}/files`);
    const failures = await syncFiles(hashedCollection(folder, PEERS), {
      missing: [OTHER, NAME],
      obsolete: [],
    });
    assert.equal(failures, [{ file: OTHER }]);
    assert.equal([[...(await folder.list())], await folder.find(NAME)], [[NAME], CONTENT]);
  });

  it('are deleted only by name, and a partial file is not listed', async (t) => {
    const folder = new HashedFolder(makeFolder(t), { suffix: '.wav' });
    await Promise.all([NAME, OTHER].map((name) => folder.put(name, CONTENT)));
    await writeFile(`${folder.pathOf(OTHER)}.new`, '');
    await syncFiles(hashedCollection(folder, PEERS), { missing: [], obsolete: [OTHER] });
    assert.equal([...(await folder.list())], [NAME]);
  });

  it('keep the last of overlapping writes, with a mode that ignores the umask', async (t) => {
    const folder = new HashedFolder(makeFolder(t), { mode: 0o666 });
    await Promise.all([Buffer.alloc(1 << 20), CONTENT].map((content) => folder.put(NAME, content)));
    assert.equal([await folder.find(NAME), (await stat(folder.pathOf(NAME))).mode & 0o777], [CONTENT, 0o666]);
  });

  it('are never written through a planted link', async (t) => {
    const folder = new HashedFolder(makeFolder(t));
    await symlink(folder.pathOf(OTHER), `${folder.pathOf(NAME)}.new`);
    await assertRejects(pullFile(hashedCollection(folder, PEERS), NAME), /ELOOP/);
    assert.is(await folder.find(OTHER), undefined);
  });
});
