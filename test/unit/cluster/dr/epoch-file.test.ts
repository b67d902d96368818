import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { EpochState } from '#cluster/contracts/node-service.js';
import { EpochFile } from '#cluster/dr/epoch-file.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const TOPOLOGY = { own: { id: 'd', address: 'host-d' }, peers: [], raftPort: 4002, raftLoopback: 'lo' };

const raiseEpoch = (state: EpochState): EpochState => ({ ...state, epoch: state.epoch + 1 });

async function open(t: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
  t.defer(() => rm(folder, { recursive: true }));
  const path = join(folder, 'epoch');
  return { path, file: new EpochFile(path, TOPOLOGY) };
}

spec('the epoch file', (it) => {
  it('keeps the old epoch until the new one is on disk', async (t) => {
    const { path, file } = await open(t);
    // A folder in the file's place makes the write fail, even for root.
    await mkdir(path);
    await assertRejects(file.update(raiseEpoch), /EISDIR/);
    assert.is(file.state.epoch, 0);

    await rm(path, { recursive: true });
    await file.update(raiseEpoch);
    const restarted = new EpochFile(path, TOPOLOGY);
    await restarted.open();
    assert.equal([file.state.epoch, restarted.state.epoch], [1, 1]);
  });
});
