/** The latest result of the start check, for the host service and the console. A reboot removes it. */
import { findJsonFile, replaceFile } from '#cluster/base/durable-file.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { StartReport } from '#cluster/schema/start-check.js';

const FILE = '/run/wardline-start-check.json';
/** A check that no longer runs must not leave a good result on show. */
const AGE_MS_MAX = 30 * MINUTE_MS;

export function saveStartReport(report: StartReport): Promise<void> {
  return replaceFile(FILE, JSON.stringify(report));
}

/** Never rejects. */
export async function findStartReport(nowWallMs: number): Promise<StartReport | undefined> {
  const report = (await findJsonFile(FILE).catch(() => undefined)) as StartReport | undefined;
  return report !== undefined && nowWallMs - report.checkedWallMs < AGE_MS_MAX ? report : undefined;
}
