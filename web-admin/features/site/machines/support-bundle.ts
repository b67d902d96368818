/** Collects what support staff need to diagnose a node. Only the parts named here are included, and all are scrubbed. */
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { describeErrorChain } from '#cluster/base/errors.js';
import { scrub } from '#ops/host/scrub.js';
import type { DrillSite } from '../drills/drill-site.js';

const LOG_LINES = 2000;

/** A part that cannot be read is replaced by the reason, because a bundle is needed most when a node is unwell. */
export async function makeSupportBundle(
  { command, snapshot }: Pick<DrillSite, 'command' | 'snapshot'>,
  node: string,
  settings: object,
): Promise<Buffer> {
  const orProblem = <T>(read: Promise<T>) =>
    read.catch((error: unknown) => ({ problem: describeErrorChain(error) }));
  const { atWallMs, nodes, addresses, takeovers, trunks, alarms, capacity } = snapshot();
  const services = await orProblem(command(node, 'host', 'services'));
  const parts = {
    node,
    atWallMs,
    settings,
    site: { nodes, addresses, takeovers, trunks, alarms, capacity },
    services,
    facts: await orProblem(command(node, 'host', 'hostFacts')),
    status: await orProblem(command(node, 'host', 'hostStatus')),
    usage: await orProblem(command(node, 'host', 'usageHistory', { range: 'day' })),
  };
  const state = JSON.stringify(parts, (_, value: unknown) =>
    typeof value === 'string' ? scrub(value) : value,
  );
  const logs: Record<string, readonly string[]> = {};
  // The host service scrubs the logs, so that their original text never reaches the panel.
  for (const service of 'problem' in services ? [] : [...services.map(({ name }) => name), 'packet-filter']) {
    const log = await orProblem(command(node, 'host', 'readLog', { service, lines: LOG_LINES }));
    logs[service] = ('text' in log ? log.text : scrub(log.problem)).split('\n');
  }
  return promisify(gzip)(JSON.stringify({ ...(JSON.parse(state) as object), logs }, undefined, 1));
}
