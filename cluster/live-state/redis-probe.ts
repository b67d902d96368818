/** Health probes for this node's Redis instances. */
import type { Clock } from '../base/clock.js';
import type { DaemonProbe } from '../health/daemon-probe.js';
import type { RedisConnection } from './redis-connection.js';

/** Parses an INFO reply, which has one `field:value` per line. */
export function parseRedisInfo(text: string): ReadonlyMap<string, string> {
  return new Map(
    text.split('\r\n').flatMap((line) => {
      const at = line.indexOf(':');
      return at > 0 ? [[line.slice(0, at), line.slice(at + 1)] as const] : [];
    }),
  );
}

/** Probes the local primary, and reports whether the partner replicates it. */
export function redisOwnProbe(connection: RedisConnection): DaemonProbe {
  return {
    name: 'redis-own',
    ask: async () => {
      const info = parseRedisInfo(
        await connection.request('answer INFO', (client) => client.info('replication')),
      );
      const followers = Number(info.get('connected_slaves') ?? 0);
      return { state: 'up', detail: followers > 0 ? 'replica connected' : 'no replica connected' };
    },
  };
}

/** Probes the local replica of the partner's Redis. It counts as up only when it is in sync. */
export function redisPartnerProbe(connection: RedisConnection, clock: Clock): DaemonProbe {
  return {
    name: 'redis-partner',
    ask: async () => {
      const info = parseRedisInfo(
        await connection.request('answer INFO', (client) => client.info('replication')),
      );
      const of = info.get('master_host') ?? 'unknown';
      const isInSync = info.get('master_link_status') === 'up' && info.get('master_sync_in_progress') === '0';
      if (isInSync) return { state: 'up', detail: `in sync with ${of}` };
      // -1 means that the replication link has never been up.
      const seconds = Number(info.get('master_link_down_since_seconds') ?? -1);
      const since = seconds < 0 ? {} : { sinceWallMs: clock.wallMs() - seconds * 1000 };
      return { state: 'starting', detail: `cannot reach ${of}, serving the last replicated data`, ...since };
    },
  };
}
