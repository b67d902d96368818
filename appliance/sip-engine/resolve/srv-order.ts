/** Orders SRV records (RFC 2782, "Usage rules" and the algorithm under "Weight"). */
import type { Rng } from '#cluster/base/rng.js';

export interface SrvRecord {
  readonly name: string;
  readonly port: number;
  readonly priority: number;
  readonly weight: number;
}

/** Removes and returns one record, chosen at random by weight. Records with weight 0 come first in the running sum. */
function draw(records: SrvRecord[], rng: Rng): SrvRecord {
  const total = records.reduce((sum, { weight }) => sum + weight, 0);
  let left = rng.integer(0, total);
  const found = records.findIndex(({ weight }) => (left -= weight) <= 0);
  return records.splice(Math.max(0, found), 1)[0] as SrvRecord;
}

function byWeight(records: readonly SrvRecord[], rng: Rng): SrvRecord[] {
  const left = [...records].sort((a, b) => Number(a.weight > 0) - Number(b.weight > 0));
  const ordered: SrvRecord[] = [];
  while (left.length > 0) ordered.push(draw(left, rng));
  return ordered;
}

/** Sorts by ascending priority, and randomly by weight within each priority. */
export function orderServers(records: readonly SrvRecord[], rng: Rng): readonly SrvRecord[] {
  const priorities = [...new Set(records.map(({ priority }) => priority))].sort((a, b) => a - b);
  return priorities.flatMap((priority) =>
    byWeight(
      records.filter((record) => record.priority === priority),
      rng,
    ),
  );
}
