import type { StorageView } from '#web-admin/features/console/storage/schemas.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

story("every node measures its disk, and one node's panel shows them all", async (site) => {
  const panel = await site.panel('operations');
  const { nodes } = await waitFor(
    'every node has been measured',
    async () => {
      const view = await panel.get<StorageView>('storage');
      return view.nodes.every(({ disk }) => disk !== null) ? view : notYet(view);
    },
    { deadlineMs: 30_000, intervalMs: 500 },
  );
  assert.is(nodes.length, site.box.site.nodes.length);
  for (const { nodeId, disk } of nodes) assert.ok(disk!.bytes.database > 0 && disk!.freeBytes > 0, nodeId);
});
