/** Runs the panel load generator in the users' network and returns its response times. */
import { fileURLToPath } from 'node:url';
import { getSpace } from '#ops/lab/box-plan.js';
import type { Box } from '#ops/lab/box.js';
import { inNamespace, run } from '#ops/lab/shell.js';
import { clock } from '../box/test-box.js';

export interface LoadOptions {
  readonly url: string;
  readonly cookie: string;
  readonly perSecond: number;
  readonly seconds: number;
}

export interface LoadReport {
  readonly answersMs: readonly number[];
  /** Requests that got no response or a status other than 200. */
  readonly failed: number;
}

/** Extra time for the last requests to complete. */
const GRACE_MS = 60_000;

/**
 * Runs the load generator to completion.
 * @throws COMMAND_FAILED if the process fails.
 */
export async function runPanelLoad(box: Box, options: LoadOptions): Promise<LoadReport> {
  const program = fileURLToPath(new URL('panel-reader-main.js', import.meta.url));
  const words = [process.execPath, program, JSON.stringify(options)];
  const { namespace } = getSpace(box.plan, 'his');
  const deadlineMs = options.seconds * 1000 + GRACE_MS;
  return JSON.parse(await run(inNamespace(namespace, words), { clock, deadlineMs })) as LoadReport;
}
