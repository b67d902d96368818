import { runCommand } from '#cluster/base/run-command.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { clock } from '../box/test-box.js';
import { projectRoot } from '../project-files.js';

/** Runs a program of test/support/recording on node a. */
export async function runOnNode(box: Box, program: string, args: readonly string[]): Promise<void> {
  const main = `${projectRoot}/dist/test/support/recording/${program}-main.js`;
  const [command = '', ...words] = await box.commandOn('a', [process.execPath, main, ...args]);
  await runCommand([command, ...words], { clock, deadlineMs: 300_000 });
}
