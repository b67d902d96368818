import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import type { Client, RedisConnection } from '#cluster/live-state/redis-connection.js';
import { redisOwnProbe, redisPartnerProbe } from '#cluster/live-state/redis-probe.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

/** Returns a stub Redis whose INFO reply has these lines. */
function saying(...lines: readonly string[]): RedisConnection {
  const client = { info: () => Promise.resolve(lines.join('\r\n')) } as unknown as Client;
  const request: RedisConnection['request'] = (_what, command) => command(client);
  return { request } as unknown as RedisConnection;
}

spec('Redis health probes', (it) => {
  it('report whether the partner replicates the primary', async () => {
    const detail = async (followers: number): Promise<string> =>
      (await redisOwnProbe(saying(`connected_slaves:${String(followers)}`)).ask()).detail;
    assert.equal([await detail(1), await detail(0)], ['replica connected', 'no replica connected']);
  });

  it("report since when the partner's Redis has not been replicated", async () => {
    const ask = (link: string, downSeconds: string): Promise<unknown> =>
      redisPartnerProbe(
        saying(
          'master_host:10.77.0.2',
          `master_link_status:${link}`,
          'master_sync_in_progress:0',
          `master_link_down_since_seconds:${downSeconds}`,
        ),
        new FakeClock({ wallMs: 60_000 }),
      ).ask();
    assert.equal(await ask('up', '-1'), { state: 'up', detail: 'in sync with 10.77.0.2' });
    const detail = 'cannot reach 10.77.0.2, serving the last replicated data';
    assert.equal(await ask('down', '12'), { state: 'starting', detail, sinceWallMs: 48_000 });
    assert.equal(await ask('down', '-1'), { state: 'starting', detail }, 'the link has never been up');
    // The panel recognises the node service's messages by their prefixes.
    const known = await readFile(
      join(projectRoot, 'web-admin/features/site/nodes/ui/daemon-texts.ts'),
      'utf8',
    );
    const patterns = [...known.matchAll(/\[\/(.+)\/, '/g)].map(([, source = '']) => new RegExp(source));
    assert.ok(
      patterns.some((pattern) => pattern.test(detail)),
      'the message is translated into both languages',
    );
  });
});
