/**
 * This node's status report for its panel. It is a file on tmpfs, replaced atomically so that readers never see a
 * partial report.
 */
import { renameSync, writeFileSync } from 'node:fs';
import type { DaemonHealth, NodeReport, ReportedAddress } from '../contracts/node-service.js';

function listed(words: readonly string[]): string {
  return words.join(' and ');
}

/** Summarises the node in one line for operators, giving priority to the worst problems. */
export function describeNode(
  daemons: readonly DaemonHealth[],
  addresses: readonly ReportedAddress[],
  alarms: readonly string[] = [],
): string {
  const down = daemons.filter(({ state }) => state === 'down').map(({ name }) => name);
  const starting = daemons
    .filter(({ state }) => state === 'starting')
    .map(({ name, detail }) => `${name} ${detail}`);
  const held = addresses.filter(({ isHeld }) => isHeld).map(({ address }) => address);
  const holds = held.length === 0 ? 'holds no service address' : `holds ${listed(held)}`;
  const problems = [...alarms, ...(down.length > 0 ? [`down: ${listed(down)}`] : [])];
  if (problems.length > 0) return `${holds}; ${problems.join('; ')}`;
  if (starting.length > 0) return `${holds}; ${listed(starting)}`;
  return `${holds}; all services are up`;
}

/**
 * Replaces the report file atomically. Synchronous, because that is cheaper for a file in memory.
 * @throws The system error if the directory is full or missing.
 */
export function writeNodeReport(path: string, report: NodeReport): void {
  writeFileSync(`${path}.new`, JSON.stringify(report));
  renameSync(`${path}.new`, path);
}
